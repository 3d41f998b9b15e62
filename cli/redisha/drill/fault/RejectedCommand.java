package redisha.drill.fault;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.drill.stage.StagePod;
import redisha.redis.RedisInfo;

/**
 * A step of the random scenarios: a replica has fewer databases than its master, as during an update, and rejects a MOVE. It keeps the
 * offset of the master, but has other data.
 *
 * @param settings with which each Redis starts apart from this step
 */
record RejectedCommand(FaultTarget release, RandomStep step, Map<String, String> settings) {
    private static final String KEY = "redisha-drill:moved";
    private static final String DATABASES = "databases";

    void run() {
        release.awaitHealthy();
        release.awaitWrites();
        StagePod master = release.master();
        // A Redis cannot load keys of a database that it lacks, and earlier runs may have moved some.
        List<Integer> used =
                RedisInfo.parse(release.redis(master, "INFO", "keyspace")).databases();
        String database = Integer.toString(used.stream().reduce(0, Math::max) + 1);
        String usual = release.redis(master, "CONFIG", "GET", DATABASES).replaceFirst("(?s).*\n", "");
        String obstacle = obstacle(master, database, usual);
        if (!obstacle.isEmpty()) {
            release.recordNote(master, step.describe(false, "no replica is made to reject a command, as " + obstacle));
            return;
        }
        StagePod replica = step.oneOf(release.replicas());
        release.recordFault(
                replica, step.describe(false, "its pod is replaced by one with 'databases " + database + "'"));
        release.repairLater(replica, "step " + step.number() + " is over", () -> release.stage()
                .startRedisWith(settings));
        startWith(database);
        release.stage().delete(replica);
        release.awaitReplaced(List.of(replica));
        // Named, since CONFIG REWRITE may put the smaller number into the file of that pod.
        startWith(usual);
        release.awaitHealthy();
        move(replica, database);
    }

    /** Empty when the step can be taken. */
    private String obstacle(StagePod master, String database, String usual) {
        if (release.replicas().size() < 2) {
            return "no other replica would be left";
        }
        if (!usual.matches("\\d+")) {
            return "the number of databases is not known";
        }
        String answer = release.redis(master, "MOVE", KEY + ":none", database);
        return answer.equals("0") ? "" : "MOVE gets " + (answer.isEmpty() ? "no answer" : "the answer " + answer);
    }

    private void startWith(String databases) {
        Map<String, String> all = new LinkedHashMap<>(settings);
        all.put(DATABASES, databases);
        release.stage().startRedisWith(all);
    }

    private void move(StagePod replica, String database) {
        StagePod master = release.master();
        release.recordFault(
                master,
                step.describe(true, "a key is moved to database " + database + ", which " + replica.name() + " lacks"));
        release.redis(master, "SET", KEY, database);
        awaitAnswer(release.replicas(), "1");
        if (!release.redis(master, "MOVE", KEY, database).equals("1")) {
            release.recordNote(master, step.describe(true, "the key was not moved"));
            return;
        }
        awaitAnswer(
                release.replicas().stream()
                        .filter(other -> !other.name().equals(replica.name()))
                        .toList(),
                "0");
        release.recordDeletion(KEY);
        release.sleep(Duration.ofMillis(step.length()));
        if (step.action() == RandomStep.Action.REJECT_AND_HAND_OVER) {
            release.recordFault(master, step.describe(true, "its pod is deleted"));
            release.stage().delete(master);
            release.awaitReplaced(List.of(master));
        } else if (step.action() == RandomStep.Action.REJECT_AND_CRASH) {
            release.recordFault(master, step.describe(true, "its Redis is killed, and the kubelet restarts it"));
            release.stage().crash(master, Fault.REDIS);
            release.recordAbsence(master);
        }
        // The release looks healthy until it has noticed.
        release.sleep(Duration.ofMillis(release.timers().downAfter()));
        finishUpdate(replica);
    }

    /** Only a new pod gives the replica its databases back. */
    private void finishUpdate(StagePod former) {
        release.await("every other member is in sync", Limits.NEW_POD, () -> members()
                .filter(member -> !member.name().equals(former.name()) && !isInSync(member))
                .map(member -> member.name() + " is not")
                .collect(Collectors.joining("; ")));
        StagePod replica = members()
                .filter(member -> member.name().equals(former.name()))
                .findFirst()
                .orElseThrow();
        release.recordFault(replica, step.describe(true, "its pod is replaced by one with the usual databases"));
        release.stage().delete(replica);
        release.awaitReplaced(List.of(replica));
        release.awaitHealthy();
    }

    private boolean isInSync(StagePod member) {
        RedisInfo info = RedisInfo.parse(release.redis(member, "INFO", "replication"));
        return member.ready() && (info.isMaster() || info.isLinked());
    }

    private Stream<StagePod> members() {
        return Stream.concat(Stream.of(release.master()), release.replicas().stream());
    }

    /** Until these replicas say so when they are asked whether database 0 has the key. */
    private void awaitAnswer(List<StagePod> replicas, String exists) {
        release.await("the replicas have the last write to " + KEY, Limits.NEW_POD, () -> replicas.stream()
                .filter(replica -> !release.redis(replica, "EXISTS", KEY).equals(exists))
                .map(replica -> replica.name() + " lacks it")
                .collect(Collectors.joining("; ")));
    }
}
