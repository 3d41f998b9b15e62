package redisha.backup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import redisha.cluster.NamespaceClient;
import redisha.finding.UserError;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.live.Side;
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

    record Member(LivePod pod, RedisInfo info, Side side) {
        String name() {
            return pod.name();
        }

        long keys() {
            return info.fields().entrySet().stream()
                    .filter(field -> field.getKey().matches("db\\d+"))
                    .mapToLong(field -> Long.parseLong(field.getValue().split("[=,]")[1]))
                    .sum();
        }

        /** Whether it is part of a standby, and has applied what the source has sent. */
        boolean copiesSource() {
            return side.isCurrent()
                    && info.isLinked()
                    && !side.field("diverged").equals("yes");
        }

        boolean follows(Member master) {
            return info.isLinked() && info.field("master_replid").equals(master.info.field("master_replid"));
        }
    }

    /** @throws RedisFailure when it does not answer */
    static Member ask(NamespaceClient client, LiveRelease release, LivePod pod) {
        try (RedisClient redis =
                RedisClient.ofRedis(release.connections(client, MILLIS), pod.name(), pod.port(Program.REDIS))) {
            RedisInfo info = redis.info();
            return new Member(pod, info, Side.askIfStandby(redis, info));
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

    /** The members of a standby that answer; none if the release is no standby. */
    static List<Member> ofStandby(NamespaceClient client, LiveRelease release) {
        if (release.config(Side.SETTINGS).isEmpty()) {
            return List.of();
        }
        List<Member> members = askAll(client, release, new ArrayList<>());
        return members.stream().anyMatch(each -> each.info.isMaster())
                ? List.of()
                : members.stream().filter(each -> each.side.isStandby()).toList();
    }

    private static List<Member> askAll(NamespaceClient client, LiveRelease release, List<String> failures) {
        List<Member> members = new ArrayList<>();
        for (LivePod pod : release.running(Program.REDIS)) {
            try {
                members.add(ask(client, release, pod));
            } catch (RedisFailure e) {
                failures.add(e.getMessage());
            }
        }
        return members;
    }

    /**
     * @param otherwise what else the user can do without exactly one master
     * @throws UserError unless there is exactly one master
     */
    static Members of(NamespaceClient client, LiveRelease release, String otherwise) {
        List<String> failures = new ArrayList<>();
        List<Member> members = askAll(client, release, failures);
        String failure = failures.isEmpty() ? "" : "; " + failures.getLast();
        List<Member> masters =
                members.stream().filter(each -> each.info.isMaster()).toList();
        if (masters.size() != 1) {
            throw new UserError(
                    masters.isEmpty()
                            ? "no member of " + release.name() + " answers as master" + failure
                            : masters.stream().map(Member::name).collect(Collectors.joining(" and ")) + " are masters",
                    otherwise + "See why: redisha status " + release.name() + client.options());
        }
        return new Members(
                masters.get(0),
                members.stream()
                        .filter(each -> each.follows(masters.get(0)))
                        .sorted(Comparator.comparingLong(each -> -each.info.number("slave_repl_offset")))
                        .toList());
    }
}
