package redisha.drill.load;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redisha.drill.stage.StagePod;
import redisha.redis.Connections;
import redisha.redis.RedisInfo;

/**
 * Whether a release is as redundant as it was meant to be: each pod is ready; there is one master, which all Redis and
 * Sentinels know; every replica follows it; every Sentinel knows all replicas and Sentinels, believes that they are up, and is
 * not in TILT.
 */
public final class HealthCheck {
    /** The only problem of a release that has not taken over from another server yet. */
    public static final String NO_MASTER = "no member says that it is the master";

    /** Enough for a TLS handshake on a busy machine. */
    private static final int TIMEOUT = 2000;

    private static final Set<String> NORMAL_FLAGS = Set.of("master", "slave", "sentinel");

    private final int expectedMembers;
    private final List<String> problems = new ArrayList<>();

    HealthCheck(int expectedMembers) {
        this.expectedMembers = expectedMembers;
    }

    /**
     * Asks every member, which takes up to four seconds for each that does not answer.
     *
     * @return all problems in one line; empty when the release is healthy
     */
    public static String problems(
            Connections connections,
            List<StagePod> members,
            int expectedMembers,
            List<StagePod> proxies,
            int expectedProxies) {
        HealthCheck check = new HealthCheck(expectedMembers);
        check.addPods(members, proxies, expectedProxies);
        if (members.size() == expectedMembers) {
            Connections quick = connections.withTimeout(TIMEOUT);
            check.addAnswers(
                    ask(members, pod -> replication(quick, pod)), ask(members, pod -> SentinelState.ask(quick, pod)));
        }
        return check.toString();
    }

    private static RedisInfo replication(Connections connections, StagePod pod) {
        try (Jedis jedis = connections.redis(pod.address(), pod.redisPort())) {
            return RedisInfo.ask(jedis, "replication");
        }
    }

    /** Members that do not answer are left out. */
    private static <T> Map<StagePod, T> ask(List<StagePod> pods, Function<StagePod, T> question) {
        Map<StagePod, T> answers = new LinkedHashMap<>();
        for (StagePod pod : pods) {
            try {
                answers.put(pod, question.apply(pod));
            } catch (JedisException e) {
                // It is reported as missing.
            }
        }
        return answers;
    }

    /**
     * What a Sentinel says about itself and the others, each as fields by name.
     *
     * @param tilt it does not trust its clock and takes no part in failovers
     * @param sentinels the other ones that it knows
     */
    record SentinelState(
            boolean tilt,
            Map<String, String> master,
            List<Map<String, String>> replicas,
            List<Map<String, String>> sentinels) {

        static SentinelState ask(Connections connections, StagePod pod) {
            try (Jedis jedis = connections.sentinel(pod.address(), pod.sentinelPort())) {
                String group = connections.access().group();
                return new SentinelState(
                        RedisInfo.ask(jedis, "sentinel").field("sentinel_tilt").equals("1"),
                        jedis.sentinelMaster(group),
                        jedis.sentinelReplicas(group),
                        jedis.sentinelSentinels(group));
            }
        }
    }

    void addPods(List<StagePod> members, List<StagePod> proxies, int expectedProxies) {
        addCount("there are ", "members", members.size(), expectedMembers);
        addCount("there are ", "proxies", proxies.size(), expectedProxies);
        Stream.concat(members.stream(), proxies.stream())
                .filter(pod -> !pod.ready())
                .forEach(pod -> problems.add(pod.name() + " is not ready"));
    }

    private void addCount(String start, String what, int seen, int expected) {
        if (seen != expected) {
            problems.add(start
                    + (seen < expected
                            ? seen + " of " + expected + " " + what
                            : seen + " " + what + " instead of " + expected));
        }
    }

    /** Pods that are not in a map did not answer. */
    void addAnswers(Map<StagePod, RedisInfo> redis, Map<StagePod, SentinelState> sentinels) {
        addMissing("Redis", redis);
        addMissing("Sentinel", sentinels);
        List<StagePod> masters =
                redis.keySet().stream().filter(pod -> redis.get(pod).isMaster()).toList();
        if (masters.size() == 1) {
            addReplication(masters.get(0), redis);
            sentinels.forEach((pod, state) -> addSentinel("the Sentinel of " + pod.name(), state, masters.get(0)));
        } else {
            problems.add(masters.isEmpty() ? NO_MASTER : names(masters) + " say that they are master");
        }
    }

    private void addMissing(String what, Map<StagePod, ?> answers) {
        if (answers.isEmpty()) {
            problems.add("no " + what + " answers");
        } else if (answers.size() < expectedMembers) {
            problems.add(what + " answers on " + names(List.copyOf(answers.keySet())) + " only");
        }
    }

    private void addReplication(StagePod master, Map<StagePod, RedisInfo> redis) {
        redis.forEach((pod, info) -> {
            String follows = info.field("master_host");
            if (pod != master && !info.isLinked()) {
                problems.add(pod.name() + " is not linked to its master");
            } else if (pod != master && !isAddressOf(master, follows)) {
                problems.add(pod.name() + " follows " + follows + " instead of " + master.name());
            }
        });
        long online = redis.get(master).onlineReplicas();
        if (online != expectedMembers - 1) {
            problems.add(master.name() + " has " + online + " of " + (expectedMembers - 1) + " replicas online");
        }
    }

    private void addSentinel(String sentinel, SentinelState state, StagePod master) {
        if (state.tilt()) {
            problems.add(sentinel + " is in TILT");
        }
        String named = state.master().getOrDefault("ip", "");
        if (!isAddressOf(master, named)) {
            problems.add(sentinel + " names " + named + " instead of " + master.name());
        }
        // A replica that is no member has the port 0, so Sentinel can neither reach nor promote it.
        List<Map<String, String>> replicas = state.replicas().stream()
                .filter(replica -> !"0".equals(replica.get("port")))
                .toList();
        addCount(sentinel + " lists ", "replicas", replicas.size(), expectedMembers - 1);
        addCount(sentinel + " lists ", "other Sentinels", state.sentinels().size(), expectedMembers - 1);
        Stream.of(List.of(state.master()), replicas, state.sentinels())
                .flatMap(List::stream)
                .filter(server -> !abnormalFlags(server).isEmpty())
                .forEach(server -> problems.add(sentinel + " says of " + server.get("ip") + ":" + server.get("port")
                        + ": " + abnormalFlags(server)));
    }

    /** {@code s_down,o_down} and the like. */
    private static String abnormalFlags(Map<String, String> server) {
        return Stream.of(server.getOrDefault("flags", "").split(","))
                .filter(flag -> !NORMAL_FLAGS.contains(flag))
                .collect(Collectors.joining(","));
    }

    /** A host name counts as right, since only pods of the release can resolve it. */
    private static boolean isAddressOf(StagePod pod, String address) {
        boolean numeric = address.indexOf(':') >= 0 || address.matches("[\\d.]+");
        return !numeric || pod.isAt(address);
    }

    private static String names(List<StagePod> pods) {
        return pods.stream().map(StagePod::name).collect(Collectors.joining(", "));
    }

    /** All problems in one line, empty when there are none. */
    @Override
    public String toString() {
        return String.join("; ", problems);
    }
}
