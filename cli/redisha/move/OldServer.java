package redisha.move;

import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.finding.UserError;
import redisha.live.Credentials;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.manifest.Manifest;
import redisha.manifest.Selector;
import redisha.redis.Connections;
import redisha.redis.RedisAccess;
import redisha.redis.RedisInfo;

/**
 * The Redis that applications use before the move: one server, or a master with its replicas, Sentinels and proxies.
 *
 * @param front where clients reach the master: its own address, or that of a proxy
 * @param selector of a Service that leads there
 * @param pods all that belong to it, by name; none outside of the cluster
 * @param sentinels by the name of a pod, what its Sentinel knows about the master
 */
record OldServer(
        Address master,
        Address front,
        Map<String, String> selector,
        Map<String, LivePod> pods,
        Map<String, Map<String, String>> sentinels,
        Connections connections) {
    private static final int TIMEOUT = 5000;
    private static final int SENTINEL_PORT = 26379;
    private static final String QUORUM = "quorum";
    /** A server with fewer replicas than this setting says refuses writes. */
    static final String REPLICAS = "min-replicas-to-write";

    private static final String HISTORY = "master_replid";

    /** More replicas or Sentinels than anybody has. */
    static final String NEVER = "1000";

    /** @param host a pod, or a host outside of the cluster */
    record Address(String host, int port) {
        private static Address of(LivePod pod, Program program) {
            return new Address(pod.name(), pod.port(program));
        }

        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    /**
     * A server outside of the cluster, to which redisha connects from where it runs.
     *
     * @param release how the new release is reached: the old server has the same password and authority
     */
    static OldServer outside(URI url, RedisAccess release) {
        Address address = new Address(url.getHost(), url.getPort());
        Optional<RedisAccess.Tls> tls = release.tls().filter(given -> isSecure(url));
        RedisAccess access = new RedisAccess("", release.password(), "", address.port, SENTINEL_PORT, tls);
        return new OldServer(address, address, Map.of(), Map.of(), Map.of(), new Connections(access, TIMEOUT));
    }

    static boolean isSecure(URI url) {
        return url.getScheme().equals("rediss");
    }

    /**
     * Finds the master behind a Service, which leads to its pod, to proxies, or to members whose Sentinels clients ask for it.
     *
     * @throws UserError when there is none, or several
     */
    static OldServer behind(NamespaceClient client, Manifest service) {
        Selector selector = Selector.ofLabels(service.at("spec", "selector"));
        Map<String, LivePod> behind = new TreeMap<>();
        client.list(Kind.POD).stream()
                .map(LivePod::of)
                .filter(pod -> !selector.isEmpty() && selector.matches(pod.labels()))
                .filter(pod -> pod.state().equals("Running"))
                .forEach(pod -> behind.put(pod.name(), pod));
        LivePod first = behind.values().stream()
                .filter(pod -> pod.runs(Program.REDIS) || pod.runs(Program.HAPROXY))
                .findFirst()
                .orElseThrow(() -> notOne(service, "no running pod of Redis or HAProxy"));
        boolean proxied = !first.runs(Program.REDIS);
        Address front = Address.of(first, proxied ? Program.HAPROXY : Program.REDIS);
        LiveRelease release = LiveRelease.find(client, LiveRelease.nameOf(first), Runnable::run);
        Connections connections = new Connections(
                Credentials.of(
                        client,
                        proxied
                                ? release.running(Program.REDIS).stream()
                                        .findFirst()
                                        .orElse(first)
                                : first),
                TIMEOUT,
                client::connect);

        // All members of a set have the same history of writes, which no other Redis of the release has.
        String history = info(connections, front).get(HISTORY);
        Map<String, LivePod> pods = new TreeMap<>();
        Address master = front;
        int following = -1;
        for (LivePod pod : release.running(Program.REDIS)) {
            Address address = Address.of(pod, Program.REDIS);
            String answer = pod.state().equals("Running")
                    ? ask(connections, address, "INFO").get(0)
                    : "";
            Map<String, String> info = RedisInfo.parse(answer).fields();
            if (history.equals(info.get(HISTORY))) {
                pods.put(pod.name(), pod);
                // While clients are led back, the old master is a replica itself.
                int replicas = info.get("role").equals("master")
                        ? Integer.MAX_VALUE
                        : Integer.parseInt(info.get("connected_slaves"));
                if (replicas > following) {
                    following = replicas;
                    master = address;
                }
            }
        }
        boolean leadsToMaster = proxied || behind.size() == 1 && !isForSentinel(service);
        if (pods.isEmpty()) {
            throw notOne(service, "no Redis of the release " + release.name());
        } else if (!proxied && !pods.keySet().containsAll(behind.keySet())
                || !leadsToMaster && !isForSentinel(service)) {
            throw notOne(service, behind.size() + " pods that are not all in sync with one master");
        }
        pods.putAll(behind);
        String id = info(connections, master).get("run_id");
        Map<String, Map<String, String>> sentinels = new TreeMap<>();
        for (LivePod pod : release.running(Program.SENTINEL)) {
            try (Jedis jedis = connections.sentinel(pod.name(), pod.port(Program.SENTINEL))) {
                jedis.sentinelMasters().stream()
                        .filter(group -> id.equals(group.get("runid")))
                        .forEach(group -> sentinels.put(pod.name(), group));
            } catch (JedisException none) {
                // hasOtherSentinels() notices it.
            }
            if (sentinels.containsKey(pod.name())) {
                pods.put(pod.name(), pod);
            }
        }
        return new OldServer(
                master,
                leadsToMaster ? front : master,
                leadsToMaster ? selector.labels() : Map.of(LiveRelease.POD_NAME, master.host),
                pods,
                sentinels,
                connections);
    }

    /** Whether clients of the Service ask a Sentinel for the master. */
    static boolean isForSentinel(Manifest service) {
        return service.at("spec", "ports").items().stream()
                .anyMatch(port -> port.at("port").integerOr(0) == SENTINEL_PORT
                        || port.at("name").textOrEmpty().contains("sentinel"));
    }

    private static UserError notOne(Manifest service, String found) {
        return new UserError(
                "Service " + service.name() + " leads to " + found,
                "Name the Service by which applications reach the master, its HAProxy or its Sentinels."
                        + " If a pod is restarting, try again.");
    }

    /**
     * What it answers to a command: its text, or the items of a list, or the text of an error.
     *
     * @throws UserError when it does not answer
     */
    List<String> ask(String... command) {
        return ask(connections, master, command);
    }

    private static List<String> ask(Connections connections, Address address, String... command) {
        try (Jedis jedis = connections.redis(address.host, address.port)) {
            Object answer = SafeEncoder.encodeObject(jedis.sendCommand(
                    Protocol.Command.valueOf(command[0]), Arrays.copyOfRange(command, 1, command.length)));
            return answer instanceof List<?> items
                    ? items.stream().map(String::valueOf).toList()
                    : List.of(String.valueOf(answer));
        } catch (JedisDataException error) {
            return List.of(String.valueOf(error.getMessage()));
        } catch (JedisException e) {
            Throwable cause = Optional.ofNullable(e.getCause()).orElse(e);
            throw new UserError(
                    "the Redis at " + address + " does not answer: " + cause.getMessage(),
                    "For a pod, you need the right to get and create pods/portforward. A server outside of the cluster must be"
                            + " in reach of this machine, too. Or try again when it runs.");
        }
    }

    /** The fields of INFO. */
    Map<String, String> info() {
        return info(connections, master);
    }

    private static Map<String, String> info(Connections connections, Address address) {
        String text = ask(connections, address, "INFO").get(0);
        Map<String, String> fields = RedisInfo.parse(text).fields();
        if (!fields.containsKey("role")) {
            throw new UserError(
                    "the Redis at " + address + " refuses to answer: " + text,
                    "The password of a pod must be in a variable of its container, such as REDIS_PASSWORD. A server outside of"
                            + " the cluster must have the password of the new release.");
        }
        return fields;
    }

    boolean speaksTls() {
        return connections.tlsPorts().getOrDefault(front.toString(), false);
    }

    String password() {
        return connections.access().password();
    }

    /** Sentinels that watch the master and are not part of its release, or do not answer. */
    boolean hasOtherSentinels() {
        return Long.parseLong(ask("PUBSUB", "NUMSUB", "__sentinel__:hello").get(1)) > sentinels.size();
    }

    /** What {@link #hold} changes, as it is now. */
    Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        settings.put(REPLICAS, ask("CONFIG", "GET", REPLICAS).get(1));
        sentinels.values().forEach(group -> settings.put(QUORUM, group.get(QUORUM)));
        return settings;
    }

    /** Whether it refuses writes, as it does from the switch on. */
    boolean isShut() {
        return ask("CONFIG", "GET", REPLICAS).contains(NEVER);
    }

    /** From now on its Sentinels replace no master, and a replica that becomes one refuses writes. */
    void hold() {
        if (hasOtherSentinels()) {
            throw new UserError(
                    "not all Sentinels of " + master.host
                            + " answer, and one could replace the master in the wrong moment",
                    "Try again when all of them run.");
        }
        setQuorum(NEVER);
        pods.keySet().stream().filter(name -> !name.equals(master.host)).forEach(name -> set(name, NEVER));
    }

    /** All members work as before, with the {@link #settings} of that time. */
    void release(Map<String, String> settings) {
        setQuorum(settings.getOrDefault(QUORUM, "" + (sentinels.size() / 2 + 1)));
        pods.keySet().forEach(name -> set(name, settings.getOrDefault(REPLICAS, "0")));
    }

    private void set(String pod, String replicas) {
        if (pods.get(pod).runs(Program.REDIS)) {
            ask(connections, Address.of(pods.get(pod), Program.REDIS), "CONFIG", "SET", REPLICAS, replicas);
        }
    }

    private void setQuorum(String quorum) {
        sentinels.forEach((pod, group) -> {
            try (Jedis jedis = connections.sentinel(pod, pods.get(pod).port(Program.SENTINEL))) {
                jedis.sentinelSet(group.get("name"), Map.of(QUORUM, quorum));
            } catch (JedisException e) {
                throw new UserError("the Sentinel in pod " + pod + " does not answer: " + e.getMessage(), "Try again.");
            }
        });
    }
}
