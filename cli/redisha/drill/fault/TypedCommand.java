package redisha.drill.fault;

import java.util.List;
import java.util.stream.Stream;
import redisha.drill.stage.StagePod;

/** A step of the scenario {@code random} in which a person sends a command to one member. Nobody undoes it. */
record TypedCommand(FaultTarget release, RandomStep step, StagePod pod) implements Runnable {
    /** The defaults of Redis for two settings that a release changes, and a backlog so small that replicas need full copies. */
    private static final List<List<String>> SETTINGS = List.of(
            List.of("masteruser", ""),
            List.of("proc-title-template", "{title} {listen-addr} {server-mode}"),
            List.of("repl-backlog-size", "16kb"));

    @Override
    public void run() {
        switch (step.action()) {
            case ACL_DELUSER -> deleteUsers();
            case CONFIG_SET -> changeSetting();
            case CONFIG_REWRITE -> toRedis("CONFIG", "REWRITE");
            case REPLICAOF -> changeRole();
            case CLIENT_KILL -> killClients();
            case SENTINEL_RESET -> toSentinel("RESET");
            case SENTINEL_REMOVE -> toSentinel("REMOVE");
            case SENTINEL_FAILOVER -> failOver();
            default -> throw new IllegalArgumentException(step + " is no command");
        }
    }

    /** All but 'default' and the person's own. */
    private void deleteUsers() {
        announce("ACL DELUSER with all users that they do not know");
        String own = send("ACL", "WHOAMI");
        String all = release.redis(pod, "ACL", "USERS");
        if (own.isEmpty() || own.matches(FaultTarget.ERROR) || all.matches(FaultTarget.ERROR)) {
            return;
        }
        List<String> unknown = all.lines()
                .filter(user -> !user.equals("default") && !user.equals(own))
                .toList();
        if (!unknown.isEmpty()) {
            dropReplicas(
                    Stream.concat(Stream.of("ACL", "DELUSER"), unknown.stream()).toArray(String[]::new));
        }
    }

    private void changeSetting() {
        List<String> setting = step.oneOf(SETTINGS);
        announce("CONFIG SET " + setting.get(0) + " \"" + setting.get(1) + "\"");
        send("CONFIG", "SET", setting.get(0), setting.get(1));
    }

    /** The master becomes a replica. A replica becomes a second master, or follows another replica. */
    private void changeRole() {
        String master = release.lastMaster();
        List<StagePod> others = release.stage().members().stream()
                .filter(each -> !each.name().equals(pod.name()) && !each.name().equals(master))
                .toList();
        if (others.isEmpty() || !pod.name().equals(master) && step.choice() % 3 > 0) {
            toRedis("REPLICAOF", "NO", "ONE");
            return;
        }
        StagePod other = step.oneOf(others);
        announce("REPLICAOF with the address of " + other.name());
        if (mayHaveRun(send("REPLICAOF", other.announceAddress(), Integer.toString(other.redisPort())))) {
            release.recordDeposal(pod.name());
        }
    }

    private void killClients() {
        String links = pod.name().equals(release.lastMaster()) ? "replica" : "master";
        String type = step.oneOf(List.of("normal", "pubsub", links));
        if (type.equals("replica")) {
            announce("CLIENT KILL TYPE replica");
            dropReplicas("CLIENT", "KILL", "TYPE", type);
        } else {
            toRedis("CLIENT", "KILL", "TYPE", type);
        }
    }

    /** As in a crash, the last writes may not have left the master. */
    private void dropReplicas(String... command) {
        if (mayHaveRun(send(command))) {
            release.recordAbsence(pod);
        }
    }

    private void failOver() {
        String master = release.lastMaster();
        if (mayHaveRun(toSentinel("FAILOVER"))) {
            release.recordDeposal(master);
        }
    }

    private void toRedis(String... command) {
        announce(String.join(" ", command));
        send(command);
    }

    private String toSentinel(String command) {
        announce("SENTINEL " + command);
        return noted(release.sentinel(pod, command));
    }

    private String send(String... command) {
        return noted(release.redis(pod, command));
    }

    /** Other steps may have taken the member away, and the report is to show that. */
    private String noted(String answer) {
        if (answer.isEmpty() || answer.matches(FaultTarget.ERROR)) {
            release.recordNote(
                    pod,
                    "step " + step.number() + " gets " + (answer.isEmpty() ? "no answer" : "the answer " + answer));
        }
        return answer;
    }

    /** Also without an answer: a server that was stopped reads the command when it continues. */
    private static boolean mayHaveRun(String answer) {
        return !answer.matches(FaultTarget.ERROR);
    }

    private void announce(String command) {
        release.recordFault(pod, step.describe(pod.name().equals(release.lastMaster()), "a person sends " + command));
    }
}
