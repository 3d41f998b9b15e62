package redisha.backup;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import redisha.cluster.NamespaceClient;
import redisha.finding.UserError;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.redis.RedisClient;
import redisha.redis.RedisFailure;
import redisha.redis.RedisInfo;

/**
 * The master of a release and the replicas that are in sync with it, at one moment.
 *
 * @param replicas the furthest first
 */
record Members(Member master, List<Member> replicas) {
    private static final int MILLIS = 10_000;

    record Member(LivePod pod, RedisInfo info) {
        String name() {
            return pod.name();
        }

        long keys() {
            return info.fields().entrySet().stream()
                    .filter(field -> field.getKey().matches("db\\d+"))
                    .mapToLong(field -> Long.parseLong(field.getValue().split("[=,]")[1]))
                    .sum();
        }

        boolean follows(Member master) {
            return info.isLinked() && info.field("master_replid").equals(master.info.field("master_replid"));
        }
    }

    /** @throws RedisFailure when it does not answer */
    static Member ask(NamespaceClient client, LiveRelease release, LivePod pod) {
        try (RedisClient redis =
                RedisClient.ofRedis(release.connections(client, MILLIS), pod.name(), pod.port(Program.REDIS))) {
            return new Member(pod, redis.info());
        }
    }

    /** @throws UserError unless the release has a member of this name */
    static LivePod named(LiveRelease release, String name) {
        List<LivePod> all = release.running(Program.REDIS);
        return all.stream()
                .filter(pod -> pod.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new UserError(
                        release.name() + " has no member '" + name + "'",
                        "Its members are " + all.stream().map(LivePod::name).collect(Collectors.joining(", ")) + "."));
    }

    /**
     * @param otherwise what else the user can do without exactly one master
     * @throws UserError unless there is exactly one master
     */
    static Members of(NamespaceClient client, LiveRelease release, String otherwise) {
        Map<String, Member> members = new LinkedHashMap<>();
        String failure = "";
        for (LivePod pod : release.running(Program.REDIS)) {
            try {
                members.put(pod.name(), ask(client, release, pod));
            } catch (RedisFailure e) {
                failure = "; " + e.getMessage();
            }
        }
        List<Member> masters =
                members.values().stream().filter(each -> each.info.isMaster()).toList();
        if (masters.size() != 1) {
            throw new UserError(
                    masters.isEmpty()
                            ? "no member of " + release.name() + " answers as master" + failure
                            : masters.stream().map(Member::name).collect(Collectors.joining(" and ")) + " are masters",
                    otherwise + "See why: redisha status " + release.name() + client.options());
        }
        return new Members(
                masters.get(0),
                members.values().stream()
                        .filter(each -> each.follows(masters.get(0)))
                        .sorted(Comparator.comparingLong(each -> -each.info.number("slave_repl_offset")))
                        .toList());
    }
}
