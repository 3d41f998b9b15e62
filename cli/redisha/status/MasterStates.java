package redisha.status;

import static redisha.status.Answers.number;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;

/** Recognises two masters, none, a failover, and Sentinels or proxies that have another master. */
final class MasterStates {
    private static final int LONGEST_FAILOVER_MILLIS = 60_000;

    /** Sentinel asks every second. */
    static final int MISSED_MILLIS = 2500;

    private final Observation seen;
    private final Troubles found;
    private final LiveRelease release;
    private final Optional<LivePod> master;

    MasterStates(Observation seen, Troubles found) {
        this.seen = seen;
        this.found = found;
        this.release = seen.release();
        this.master = seen.master();
    }

    /** Until it takes over from another server, it has no master and elects none. */
    boolean joins() {
        seen.joining().ifPresent(this::copy);
        return seen.joining().isPresent();
    }

    private void copy(LivePod pod) {
        Answers answers = seen.of(pod);
        String copies = pod.name() + " replicates from " + answers.redis("master_host");
        if (answers.number("unexpected_error_replies") > 0) {
            found.add("join-fails", pod, copies + " and has rejected some of its commands, so the data differs.");
        } else if (answers.isLinked()) {
            found.add("joining", pod, copies + ".");
        } else {
            found.add(
                    ReplicaStates.isSyncing(answers) ? "joining" : "join-fails",
                    pod,
                    copies + "; the link is down. "
                            + answers.log().stream().findFirst().orElse(""));
        }
    }

    void check(boolean quorum) {
        List<LivePod> answering = seen.sentinels().stream()
                .filter(pod -> !seen.of(pod).sentinel().isEmpty())
                .toList();
        List<Map<String, String>> views =
                answering.stream().map(pod -> seen.of(pod).sentinel()).toList();
        String named = "Sentinel names " + seen.nameAt(seen.named()) + " as the master.";
        boolean replacing = quorum && isReplacing(views) && !allHang();
        if (replacing && views.stream().noneMatch(MasterStates::isLate)) {
            found.add("failover", seen.at(seen.named()).orElse(release.pods().get(0)), named);
            return;
        }
        answering.stream()
                .filter(pod -> !seen.of(pod).named().equals(seen.named()))
                .forEach(pod -> found.add(
                        "sentinels-disagree",
                        pod,
                        "The Sentinel of " + pod.name() + " names "
                                + seen.nameAt(seen.of(pod).named()) + " as the master, but most name "
                                + seen.nameAt(seen.named())
                                + "."));
        boolean possible =
                seen.members().stream().map(seen::of).anyMatch(each -> each.isMaster() || each.isUnknown("redis"));
        if (quorum && !possible) {
            noMaster(answering.get(0), named);
        } else if (replacing
                || quorum
                        && seen.at(seen.named()).isEmpty()
                        && !release.services().isEmpty()) {
            found.add("failover-stuck", answering.get(0), named);
        }
        seen.members().stream()
                .filter(pod -> seen.of(pod).isMaster() && !master.equals(Optional.of(pod)))
                .forEach(this::secondMaster);
    }

    /** Then Sentinel has no replica to promote. */
    private boolean allHang() {
        return seen.members().stream().allMatch(pod -> seen.of(pod).redis().isEmpty())
                && seen.at(seen.named())
                        .filter(pod -> seen.isSilent(pod, "redis"))
                        .isPresent();
    }

    /** That redisha does not reach the master is not enough: Sentinel may. */
    private boolean isReplacing(List<Map<String, String>> views) {
        boolean missed = views.stream().anyMatch(view -> number(view, "last-ok-ping-reply") > MISSED_MILLIS);
        boolean gone = seen.at(seen.named())
                .map(pod -> seen.of(pod).redis().isEmpty()
                        && !seen.of(pod).refuses("redis")
                        && (missed || !pod.ready() && !seen.of(pod).isUnknown("redis")))
                .orElse(missed);
        return gone || views.stream().anyMatch(view -> view.get("flags").matches(".*(o_down|failover_in_progress).*"));
    }

    private static boolean isLate(Map<String, String> view) {
        return Math.max(number(view, "o-down-time"), number(view, "s-down-time")) > LONGEST_FAILOVER_MILLIS;
    }

    /** Sentinel never promotes the member that it names, although that one may have the last writes. */
    private void noMaster(LivePod sentinel, String detail) {
        List<LivePod> newest =
                seen.members().stream().filter(new DataSafety(seen)::isNewest).toList();
        Optional<LivePod> named = seen.at(seen.named()).filter(newest::contains);
        if (named.isPresent()) {
            found.add("no-master", named.get(), detail);
        } else {
            found.add("no-master", sentinel, detail, "redis-cli", "");
            newest.forEach(
                    pod -> found.add("no-master", sentinel, pod.name() + " has the newest data.", "redis-cli", ""));
        }
    }

    private void secondMaster(LivePod pod) {
        if (master.isPresent()) {
            found.add(
                    "two-masters",
                    pod,
                    pod.name() + " says that it is master, and so does "
                            + master.get().name() + ".",
                    "master",
                    seen.address(master.get()),
                    "port",
                    master.get().port(Program.REDIS),
                    "replicas",
                    seen.usualSetting(pod, Answers.NEEDS).orElse(""));
        } else {
            found.add("two-masters", pod, pod.name() + " says that it is master, and Sentinel does not name it.");
        }
    }

    void proxy(LivePod pod) {
        boolean asked = !seen.of(pod).redis().isEmpty()
                || !seen.of(pod).failure("redis").isEmpty()
                        && seen.missing().isEmpty()
                        && !seen.of(pod).isUnknown("redis");
        if (master.isPresent()
                && asked
                && pod.ready()
                && !found.has("failover")
                && !(seen.of(pod).isFullProxy() && seen.of(pod).redis().isEmpty())
                && !seen.behind(pod).equals(master)) {
            String to = seen.behind(pod).map(LivePod::name).orElse("no member");
            found.add("proxy-astray", pod, pod.name() + " routes to " + to + ".");
        }
    }
}
