package redisha.status;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import redisha.live.LivePod;
import redisha.live.Side;

/** Recognises what is wrong between a source and its standby, on either side. */
final class StandbyStates {
    private static final Pattern UNREADABLE =
            Pattern.compile("handle RDB format|Unknown RDB|Wrong signature|module data|configured to handle more than");

    /** The lines in which Redis or Valkey gives the reason of a failed full sync. */
    static final Pattern FAILED_SYNC = Pattern.compile(UNREADABLE.pattern()
            + "|No space|short write|Opening the temp file|Wrong RDB checksum|Short read|I/O error (trying to sync|reading bulk)"
            + "|Timeout receiving bulk|aborted replication|reply to PSYNC");

    /** A line of INFO. A standby that has fallen silent stays there until {@code repl-timeout}, with a growing lag. */
    private static final Pattern COPYING_STANDBY = Pattern.compile("ip=port=99999,.*state=online,.*lag=\\d(,.*)?");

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
                    "No member has seen the new standby.takeOver yet. Kubernetes takes up to 2 minutes to bring it into the pods.");
        }
        password(members.get(0));
        if (anyNotes(members, "other", "yielded")) {
            return;
        }
        if (anyNotes(members, "other", "standby") && !pair.hasMemberInSync()) {
            found.add("two-standbys", members.get(0), whichToPromote(members));
            return;
        }
        members.stream().filter(pair::isInSync).forEach(pod -> cause(pod)
                .ifPresent(cause -> found.add("source-not-reached", pod, cause)));
        // A member that starts beside a good copy is reported as such.
        List<LivePod> behind = members.stream()
                .filter(pod -> !seen.of(pod).redis().isEmpty() && !pair.isInSync(pod))
                .filter(pod -> pod.ready() || !pair.hasMemberInSync())
                .toList();
        behind.forEach(this::failedSyncs);
        behind.forEach(this::copy);
    }

    private boolean anyNotes(List<LivePod> members, String field, String value) {
        return members.stream().anyMatch(pod -> seen.of(pod).side().field(field).equals(value));
    }

    private void password(LivePod member) {
        seen.proxies().stream()
                .filter(pair::isRefusedBySource)
                .forEach(proxy ->
                        found.add("source-password", member, other + " refuses the password of this release."));
    }

    /** Each member compares its own copy, and a promotion takes the best one. */
    private String whichToPromote(List<LivePod> members) {
        String promote = "promote this release with standby.takeOver=" + pair.nextTakeOver() + ".";
        if (members.stream()
                .anyMatch(pod -> !seen.of(pod).side().field("yields").isEmpty())) {
            return "This release has stepped down for " + other
                    + ", which should finish the switchover by itself. Only if that side has lost its data, " + promote;
        }
        if (anyNotes(members, "better", "here")) {
            return other + " has the older copy, so " + promote;
        }
        if (anyNotes(members, "better", "there")) {
            return other + " has the newer copy, so promote that side.";
        }
        return "Neither copy is known to be newer. Either promote " + other + ", or " + promote;
    }

    private void source(LivePod master) {
        if (seen.of(master).isBlocked()) {
            found.add("writes-blocked", master, master.name() + " has min-replicas-to-write 1000.");
            return;
        }
        switch (pair.isSource() ? seen.of(master).side().field("other") : "") {
            case "writable" ->
                found.add("two-sources", master, other + " takes writes, and so does " + master.name() + ".");
            case "silent" -> notReached(master, other + " does not answer.");
            case "refusing" -> notReached(master, refusal());
            case "blocked" ->
                found.add("standby-missing", master, other + " refuses writes, but has not become the standby.");
            case "standby" -> {
                if (seen.of(master).side().field("copy").equals("stopped")) {
                    found.add(
                            "standby-missing",
                            master,
                            "The member that answers at " + other + " does not copy this release.");
                }
            }
            default -> {}
        }
    }

    /** A standby that is down or not installed yet does not copy the source either. */
    private void notReached(LivePod master, String cause) {
        boolean isCopied = seen.of(master).redis().entrySet().stream()
                .anyMatch(field -> field.getKey().matches("slave\\d+")
                        && COPYING_STANDBY.matcher(field.getValue()).matches());
        found.add(isCopied ? "standby-not-reached" : "standby-missing", master, cause);
    }

    private String refusal() {
        return other + " is busy, is not a master, or refuses the password or certificate of this release.";
    }

    private void takeOver(LivePod pod) {
        Side side = seen.of(pod).side();
        boolean hasYielded = side.field("other").equals("yielded");
        if (side.field("told").isEmpty() && !hasYielded) {
            return;
        }
        String waits = side.field("waits");
        String otherwise = hasYielded
                ? "The source has stepped down, and this release finishes the switchover by itself."
                : pod.name() + " has seen the request for the promotion.";
        found.add("take-over-waits", pod, reasonToWait(waits).orElse(otherwise));
        if (waits.matches("behind|refusing|rejected|no-copy|unheard|declined|alive|other-keys")) {
            found.note(
                    "take-over-waits",
                    pod,
                    "As a last resort, stop the source for good. Then empty standby.host and raise standby.takeOver to "
                            + pair.nextOrder() + " in one change. That loses the writes which the standby lacks.");
        }
    }

    /** The reason, and then the way out that loses nothing. */
    private Optional<String> reasonToWait(String waits) {
        String raise = "raise standby.takeOver again, to " + pair.nextTakeOver();
        return Optional.ofNullable(
                switch (waits) {
                    case "majority" ->
                        "A promotion needs a majority of this release's members and Sentinels. Bring the missing pods back.";
                    case "missing" -> "The promotion waits 15 s for the members that do not answer.";
                    case "loading" -> "A member is loading its data, and may have the best copy.";
                    case "behind" ->
                        "The standby has not caught up with the source. The promotion goes on when it is in sync.";
                    case "silent" ->
                        "The source has been silent for less than 15 s, and may only be changing its master.";
                    case "grace" ->
                        "The source refuses writes for lack of replicas. It gets 15 s to step down or recover, and then the promotion goes on.";
                    case "refusing" ->
                        "The source runs, but does not let this release block its writes. Check the password, the certificates and the right to run CONFIG.";
                    case "rejected" ->
                        "The standby has rejected commands of the source, so its data differs. Give the standby the source's version, modules and commands, and replace its pods.";
                    case "no-copy" ->
                        "No running member has a copy of the source. Bring the other members or the source back.";
                    case "unheard" ->
                        "The standby has asked the source to step down. The source does so only if its own standby.host leads to the HAProxy of this release, so check that value and the network from there.";
                    case "declined" ->
                        "The standby has asked the source to step down. The source reaches a standby, but steps down only if that is this release, and only while a majority of its Sentinels name its master. Run status on the source.";
                    case "alive" ->
                        "No new connection reaches the source, but the source is alive: its writes or its guard's messages arrive. Repair DNS or the network.";
                    case "stalled" ->
                        "The source took writes after the promotion was requested, and refuses them now. Bring its replicas back, or "
                                + raise + ".";
                    case "planned" ->
                        "The source was alive after the promotion was requested, and is gone now. Bring it back. To promote without its last writes, "
                                + raise + ".";
                    case "other-keys" ->
                        "The source serves other or older keys than the standby has. To keep the source's keys, cancel the promotion.";
                    case "both" ->
                        "Both sides are standbys, and both are to be promoted. Lower standby.takeOver on the side that is to stay the standby.";
                    case "linked" -> "A member has not seen the empty standby.host yet.";
                    default -> null;
                });
    }

    private void failedSyncs(LivePod pod) {
        Answers own = seen.of(pod);
        if (own.side().failedSyncs() == 0 || cause(pod).isPresent()) {
            return;
        }
        String next = own.side()
                .number("retry")
                .map(time -> ", and tries again in " + Math.max(0, time - pair.clock(pod)) + " s.")
                .orElse(".");
        found.add(
                "standby-sync-fails",
                pod,
                pod.name() + " has had " + own.side().failedSyncs() + " failed full sync(s)" + next);
        own.log().stream()
                .findFirst()
                .ifPresent(line -> found.note(
                        "standby-sync-fails",
                        pod,
                        (UNREADABLE.matcher(line).find()
                                        ? "Its Redis cannot read the dump of the source: "
                                        : "Its Redis says: ")
                                + line));
    }

    /** What the guard finds wrong with the source. */
    private Optional<String> cause(LivePod pod) {
        return Optional.ofNullable(
                switch (seen.of(pod).side().field("other")) {
                    case "empty" -> other + " has come back empty.";
                    case "older" -> other + " has come back with older data than the standby has.";
                    case "unrelated" ->
                        other + " has data that the standby does not recognize as the data that it has copied.";
                    case "silent" -> other + " does not answer.";
                    case "refusing" -> refusal();
                    case "none" -> "standby.host is empty, so nothing is copied.";
                    default -> null;
                });
    }

    private void copy(LivePod pod) {
        Answers own = seen.of(pod);
        Optional<String> cause = cause(pod);
        String lag = pair.secondsBehind(pod)
                .map(seconds -> "is up to " + seconds + " s behind.")
                .orElse("has not been in sync yet.");
        if (cause.isEmpty() && found.has("standby-sync-fails")) {
            found.note(
                    "standby-sync-fails",
                    pod,
                    pod.name() + (own.keys() == 0 ? " has no keys." : " has " + own.keys() + " key(s), and " + lag));
            return;
        }
        String state = own.side().field("other").matches("empty|older|unrelated") ? "source-changed" : "standby-behind";
        cause.ifPresent(text -> found.note(state, pod, text));
        found.add(state, pod, pod.name() + " " + link(own) + ", and " + lag);
        if (own.side().field("keeps").equals("yes")) {
            found.note(
                    state,
                    pod,
                    pod.name()
                            + " has the only running copy, and takes no full sync until another member runs. Bring another member back.");
        } else if (cause.isEmpty() && !own.isLinked()) {
            own.log().stream().limit(1).forEach(line -> found.note(state, pod, pod.name() + ": " + line));
        }
    }

    private static String link(Answers member) {
        if (member.side().field("copy").equals("syncing")) {
            return "is getting a full sync";
        }
        return member.side().isCurrent() && member.isLinked() ? "copies the source" : "has no link to the source";
    }
}
