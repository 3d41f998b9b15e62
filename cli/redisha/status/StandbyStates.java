package redisha.status;

import java.util.List;
import redisha.live.LivePod;
import redisha.live.Side;

/** Recognises what is wrong between a source and its standby, on either side. */
final class StandbyStates {
    private final Observation seen;
    private final Troubles found;
    private final Pair pair;
    private final String other;

    StandbyStates(Observation seen, Troubles found) {
        this.seen = seen;
        this.found = found;
        this.pair = seen.pair();
        this.other = pair.address().orElse("The other side");
    }

    void check() {
        if (!pair.isStandby()) {
            seen.master().ifPresent(this::source);
            return;
        }
        List<LivePod> members = seen.members().stream()
                .filter(pod -> seen.of(pod).side().isStandby())
                .toList();
        if (pair.lacksValues()) {
            members.forEach(pod -> found.add("standby-forgotten", pod, pod.name() + " is part of a standby."));
        }
        members.forEach(this::takeOver);
        if (pair.isToldByValues() && !found.has("take-over-waits")) {
            found.add(
                    "take-over-waits",
                    members.get(0),
                    "No member has seen the new standby.takeOver yet, which takes up to 2 minutes.");
        }
        // A member that starts beside a good copy is reported as such.
        members.stream()
                .filter(pod -> !seen.of(pod).redis().isEmpty() && !pair.isInSync(pod))
                .filter(pod -> pod.ready() || !pair.hasMemberInSync())
                .forEach(this::copy);
    }

    private void source(LivePod master) {
        if (seen.of(master).isBlocked()) {
            found.add("writes-blocked", master, master.name() + " has min-replicas-to-write 1000.");
            return;
        }
        switch (pair.isSource() ? seen.of(master).side().field("other") : "") {
            case "writable" ->
                found.add("two-sources", master, other + " takes writes, and so does " + master.name() + ".");
            case "silent" -> found.add("standby-missing", master, other + " does not answer.");
            case "refusing" -> found.add("standby-missing", master, refusal());
            case "blocked" ->
                found.add("standby-missing", master, other + " refuses writes, but has not become the standby.");
            default -> {}
        }
    }

    private String refusal() {
        return other + " is busy, is no master, or refuses the password or certificate.";
    }

    private void takeOver(LivePod pod) {
        Side side = seen.of(pod).side();
        if (side.field("told").isEmpty()) {
            return;
        }
        String reason =
                switch (side.field("waits")) {
                    case "majority" -> "It needs a majority of the members and of their Sentinels.";
                    case "missing" -> "It waits a while for the members that do not answer.";
                    case "loading" -> "A member loads its data.";
                    case "behind" -> "The standby has not caught up with the source.";
                    case "silent" -> "The source has not been silent for long, and may only be changing its master.";
                    case "refusing" -> "The source runs, but does not let this release block its writes.";
                    case "rejected" -> "The standby has rejected commands of the source.";
                    case "no-copy" -> "The standby has never copied the source.";
                    default -> pod.name() + " has the order.";
                };
        found.add("take-over-waits", pod, reason);
    }

    private void copy(LivePod pod) {
        String source = seen.of(pod).side().field("other");
        String state = source.matches("empty|unrelated") ? "source-changed" : "standby-behind";
        String cause =
                switch (source) {
                    case "empty" -> other + " has come back empty.";
                    case "unrelated" -> other + " is not known to have the data that the standby has copied.";
                    case "silent" -> other + " does not answer.";
                    case "refusing" -> refusal();
                    case "none" -> "standby.host is empty, so nothing is copied.";
                    default -> "";
                };
        if (!cause.isEmpty()) {
            found.note(state, pod, cause);
        }
        String lag = pair.secondsBehind(pod)
                .map(seconds -> "is up to " + seconds + " s behind.")
                .orElse("has not been in sync yet.");
        found.add(state, pod, pod.name() + " " + link(seen.of(pod)) + ", and " + lag);
        if (cause.isEmpty() && !seen.of(pod).isLinked()) {
            seen.of(pod).log().stream().limit(1).forEach(line -> found.note(state, pod, pod.name() + ": " + line));
        }
    }

    private static String link(Answers member) {
        if (member.side().field("copy").equals("syncing")) {
            return "gets a full sync";
        }
        return member.side().isCurrent() && member.isLinked() ? "copies the source" : "has no link to the source";
    }
}
