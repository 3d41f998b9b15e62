package redisha.drill.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.drill.stage.Neighbour;
import redisha.drill.stage.Stage;
import redisha.drill.stage.StagePod;
import redisha.redis.Await;

/**
 * A step of the random scenarios: the Sentinel of another release has learned of the Sentinels of this one, and tells them every two
 * seconds about its own master, which has a higher epoch. The release is judged while that goes on.
 */
record Stranger(FaultTarget release, RandomStep step) {
    /** The neighbour has had so many more failovers. */
    private static final int EPOCHS_AHEAD = 100;

    /** Three of its messages. */
    private static final Duration UNTIL_HEARD = Duration.ofSeconds(6);

    /** For the neighbour to start, and for a release that has listened to it to get rid of it. */
    private static final Duration LIMIT = Duration.ofSeconds(60);

    void run() {
        release.awaitHealthy();
        release.awaitWrites();
        StagePod master = release.master();
        StagePod replica = release.replicas().isEmpty() ? master : step.oneOf(release.replicas());
        Stage stage = release.stage();
        Neighbour plan = new Neighbour(epoch() + EPOCHS_AHEAD, sentinels());
        release.recordFault(
                master,
                step.describe(false, "a Sentinel of another release begins to tell all Sentinels of its master"));
        StagePod neighbour = stage.addNeighbour(plan);
        release.repairLater(neighbour, "step " + step.number() + " is over", () -> stage.delete(neighbour));
        try {
            release.await("the other release runs", LIMIT, () -> neighbour.ready() ? "" : "it is not ready");
        } catch (Await.TimedOut timeout) {
            release.recordNote(neighbour, step.describe(false, "it is left out: " + timeout.getMessage()));
            return;
        }
        if (step.action() == RandomStep.Action.STRANGER_AT_ADDRESS) {
            takeAddress(replica, neighbour);
        }
        release.sleep(UNTIL_HEARD);
        release.await("no Sentinel names or counts a server of the other release", LIMIT, () -> misled(neighbour));
        release.awaitWrites();
    }

    /** The Service still has the address of the lost pod, and the network has given that address to the neighbour. */
    private void takeAddress(StagePod member, StagePod neighbour) {
        if (member.announceAddress().equals(member.address())) {
            release.recordNote(member, step.describe(false, "it has no Service that could lead to the other release"));
            return;
        }
        Stage stage = release.stage();
        release.recordFault(
                member,
                step.describe(
                        false,
                        "its node is lost, and its Service leads to the other release for " + step.length() + " ms"));
        stage.lose(member);
        release.recordAbsence(member);
        Runnable correct = stage.misroute(member, neighbour);
        release.sleep(Duration.ofMillis(step.length()));
        correct.run();
        stage.recover(member);
        release.recordRepair(member, "its node is back");
    }

    private long epoch() {
        return seenByAll("MASTER")
                .mapToLong(master -> Long.parseLong(master.getOrDefault("config-epoch", "0")))
                .max()
                .orElse(0);
    }

    /** As they announce themselves. */
    private List<String> sentinels() {
        return seenByAll("SENTINELS")
                .map(sentinel -> sentinel.get("ip") + " " + sentinel.get("port") + " " + sentinel.get("runid"))
                .distinct()
                .toList();
    }

    private Stream<Map<String, String>> seenByAll(String question) {
        return release.stage().members().stream().flatMap(member -> seenBy(member, question).stream());
    }

    /** What is wrong with the Sentinels; empty when each answers, and none knows the neighbour. */
    private String misled(StagePod neighbour) {
        return release.stage().members().stream()
                .flatMap(member -> problems(member, neighbour).map(("the Sentinel of " + member.name() + " ")::concat))
                .collect(Collectors.joining("; "));
    }

    private Stream<String> problems(StagePod member, StagePod neighbour) {
        if (seenBy(member, "MASTER").isEmpty()) {
            return Stream.of("names no master");
        }
        // Sentinel can neither reach nor promote a server with the port 0.
        return Stream.of("MASTER", "REPLICAS", "SENTINELS")
                .filter(question -> seenBy(member, question).stream()
                        .anyMatch(server ->
                                neighbour.isAt(server.getOrDefault("ip", "")) && !"0".equals(server.get("port"))))
                .map(question -> "has " + neighbour.name() + " in SENTINEL " + question);
    }

    /** The fields of each server in the answer of a member's Sentinel; none after an error. */
    private List<Map<String, String>> seenBy(StagePod member, String question) {
        String[] lines = release.sentinel(member, question).split("\n", -1);
        List<Map<String, String>> servers = new ArrayList<>();
        for (int i = 0; i + 1 < lines.length; i += 2) {
            if (servers.isEmpty() || lines[i].equals("name")) {
                servers.add(new LinkedHashMap<>());
            }
            servers.getLast().put(lines[i], lines[i + 1]);
        }
        return servers;
    }
}
