package redisha.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;

/** Recognises members that answer redisha, which comes through the kubelet, but not each other. */
record NetworkStates(Observation seen, Troubles found) {
    /** Seconds in which the others find a new pod. Sentinel keeps a connection that gets no answer for 15 seconds. */
    private static final int NEW_POD = 15 + Observation.PATIENCE;

    private record Link(LivePod one, LivePod other) {
        Stream<LivePod> ends() {
            return Stream.of(one, other);
        }
    }

    /** Logins, certificates and Services part members too, so they must have been checked. */
    void check() {
        boolean missesAny =
                seen.answers().values().stream().flatMap(Answers::views).anyMatch(this::isSilent);
        if (!missesAny || found.keepsMembersApart() || found.has("announce-missing") || found.has("announce-empty")) {
            return;
        }
        List<Link> broken = brokenLinks();
        List<LivePod> members = broken.stream().flatMap(Link::ends).distinct().toList();
        Optional<LivePod> alone = members.stream()
                .filter(pod -> broken.size() > 1
                        && broken.stream().allMatch(link -> link.ends().anyMatch(pod::equals)))
                .findFirst();
        for (Link link : broken) {
            String detail = alone.map(pod -> cutOff(pod, members))
                    .orElse(place(link.one) + " is cut off from " + place(link.other) + ".");
            seen.release().pods().stream()
                    .filter(pod -> link.ends()
                            .anyMatch(end -> end.equals(pod)
                                    || pod.runs(Program.HAPROXY) && pod.node().equals(end.node())))
                    .forEach(pod -> found.add("network-broken", pod, detail));
        }
        if (!broken.isEmpty() && broken.stream().allMatch(this::joinsSentinels)) {
            found.add(
                    "network-broken",
                    members.get(0),
                    "Their Sentinels still exchange short messages, so large packets may be lost (MTU), or only the port of Redis is blocked.");
        }
        members.forEach(this::replacedMaster);
    }

    private List<Link> brokenLinks() {
        List<LivePod> pods =
                seen.members().stream().filter(this::shouldBeReached).toList();
        List<Link> broken = new ArrayList<>();
        for (int first = 0; first < pods.size(); first++) {
            for (LivePod other : pods.subList(first + 1, pods.size())) {
                Link link = new Link(pods.get(first), other);
                if (isBroken(link, Program.REDIS) || isBroken(link, Program.SENTINEL)) {
                    broken.add(link);
                }
            }
        }
        return broken;
    }

    /** To Sentinel, a failed TLS handshake is silence too. */
    private boolean shouldBeReached(LivePod pod) {
        boolean isNew = ContainerStatus.of(pod, Program.SENTINEL)
                .map(container -> container.status().at("state", "running", "startedAt"))
                .filter(start -> start.exists() && seen.secondsSince(start) < NEW_POD)
                .isPresent();
        return seen.runs(pod, "sentinel")
                && !isNew
                && seen.of(pod).log().stream().limit(1).noneMatch(line -> line.contains("SSL routines"));
    }

    private boolean isBroken(Link link, Program program) {
        return misses(link.one, link.other, program) || misses(link.other, link.one, program);
    }

    private boolean joinsSentinels(Link link) {
        return link.ends().noneMatch(pod -> seen.of(pod).sentinel().isEmpty()) && !isBroken(link, Program.SENTINEL);
    }

    /** Whether a program answers redisha, while the Sentinel of another member gets no reply from it, not even an error. */
    private boolean misses(LivePod watcher, LivePod pod, Program program) {
        Map<String, String> answer =
                program == Program.REDIS ? seen.of(pod).redis() : seen.of(pod).sentinel();
        List<Map<String, String>> views = seen.views(watcher, pod)
                .filter(view -> pod.listensOn(program, Answers.number(view, "port")))
                .toList();
        return !answer.isEmpty() && !views.isEmpty() && views.stream().allMatch(this::isSilent);
    }

    /** The Sentinels of a standby take the member that they name for down although it replies, since it is no master. */
    private boolean isSilent(Map<String, String> view) {
        return view.containsKey("s-down-time")
                && Answers.number(view, "last-ping-reply") > Answers.number(view, "s-down-time")
                && (Answers.number(view, "last-ping-reply") > MasterStates.MISSED_MILLIS
                        || !seen.pair().isStandby());
    }

    private void replacedMaster(LivePod pod) {
        seen.master()
                .filter(master -> !master.equals(pod) && seen.of(pod).isMaster())
                .ifPresent(master -> found.add(
                        "network-broken",
                        pod,
                        master.name() + " is the master now. " + pod.name()
                                + " still calls itself master, and becomes a"
                                + " replica when the network works. It then drops the writes that no other member has, so the command"
                                + " with --rdb saves its data to this machine.",
                        "old-master",
                        pod.name()));
    }

    private static String cutOff(LivePod alone, List<LivePod> members) {
        return members.stream()
                .filter(pod -> !pod.equals(alone))
                .map(NetworkStates::place)
                .collect(Collectors.joining(" and ", place(alone) + " is cut off from ", "."));
    }

    private static String place(LivePod pod) {
        return pod.name() + " on " + pod.node();
    }
}
