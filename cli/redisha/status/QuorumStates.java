package redisha.status;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.manifest.Manifest;

/** Recognises programs that do not answer, and whether enough Sentinels are left for a failover. */
final class QuorumStates {
    private static final String NODE_MAY_BE_GONE = ". The node may be gone, which Kubernetes notices after 40 seconds.";

    private final Observation seen;
    private final Troubles found;
    private final LiveRelease release;
    private final Optional<LivePod> master;

    QuorumStates(Observation seen, Troubles found) {
        this.seen = seen;
        this.found = found;
        this.release = seen.release();
        this.master = seen.master();
    }

    /**
     * Whether a pod may be deleted because a program in it does not answer. Not while Sentinels reach it, since then only the
     * way to it from here is slow, and not when nothing on its node answers.
     */
    private boolean hangs(LivePod pod, String what) {
        List<String> views = seen.sentinels().stream()
                .flatMap(each -> seen.views(each, pod))
                .map(view -> view.getOrDefault("flags", ""))
                .filter(flags -> flags.contains("sentinel") == what.equals("sentinel"))
                .toList();
        return seen.isSilent(pod, what)
                && seen.of(pod).silence().get(what) >= Observation.PATIENCE
                && !isNodeSilent(pod)
                && (views.isEmpty() || views.stream().anyMatch(flags -> flags.contains("s_down")));
    }

    private boolean isNodeSilent(LivePod pod) {
        return seen.isSilent(pod, "volume") && !seen.of(pod).hasAnswered();
    }

    /** The node that may be gone; empty if a program of the pod has answered. */
    private String silentNode(LivePod pod) {
        return seen.of(pod).hasAnswered() ? "" : pod.node();
    }

    /** How many Sentinels there are, as they know each other. */
    private int voters() {
        return seen.sentinels().stream()
                .mapToInt(pod -> 1 + Integer.parseInt(seen.of(pod).sentinel().getOrDefault("num-other-sentinels", "0")))
                .max()
                .orElse(0);
    }

    boolean hasQuorum() {
        List<LivePod> answering = seen.sentinels().stream()
                .filter(pod -> !seen.of(pod).sentinel().isEmpty())
                .filter(pod -> pod.ready() || !found.has("change-stalled"))
                .toList();
        int quorum = answering.stream()
                .mapToInt(pod -> Integer.parseInt(seen.of(pod).sentinel().getOrDefault("quorum", "0")))
                .max()
                .orElse(0);
        return answering.size()
                >= Math.max(quorum, Math.max(voters(), seen.sentinels().size()) / 2 + 1);
    }

    void quorum() {
        List<LivePod> hanging =
                seen.sentinels().stream().filter(pod -> hangs(pod, "sentinel")).toList();
        boolean asked = !hanging.isEmpty()
                || seen.sentinels().stream()
                        .anyMatch(pod -> !seen.of(pod).sentinel().isEmpty());
        boolean slow = seen.sentinels().stream()
                .anyMatch(pod ->
                        seen.runs(pod, "sentinel") && seen.of(pod).isUnknown("sentinel") && !hanging.contains(pod));
        if (!asked || slow || hasQuorum()) {
            return;
        }
        LivePod first = seen.sentinels().get(0);
        int all = Math.max(voters(), seen.sentinels().size());
        Optional<Manifest> workload = release.workload(first);
        int replicas =
                workload.map(each -> each.at("spec", "replicas").integerOr(1)).orElse(all);
        // Sentinels beyond those for which the release was made are not brought back by more replicas.
        long provided = seen.sentinelIds().count();
        if (replicas < all && replicas != provided) {
            found.add(
                    "too-few-members",
                    first,
                    "The StatefulSet has " + replicas + " replica(s), and there are " + all + " Sentinels.",
                    "statefulset",
                    workload.orElseThrow().name(),
                    "count",
                    provided > replicas ? Math.min(all, provided) : all);
        } else if (hanging.isEmpty()) {
            found.add("no-quorum", first, "Of " + all + " Sentinels, too few run.", "spare-pod", "");
        } else {
            hanging.forEach(pod -> found.add(
                    "no-quorum",
                    pod,
                    "The Sentinel of " + pod.name() + ", one of " + all + ", has not answered for "
                            + Observation.PATIENCE + " seconds or longer."));
        }
    }

    /** A proxy is as silent as the member that it leads to, and holds its clients while there is no master. */
    void silence() {
        boolean member = master.isEmpty()
                || seen.members().stream()
                        .anyMatch(pod ->
                                seen.isSilent(pod, "redis") || seen.of(pod).runsScript());
        for (LivePod pod : release.pods()) {
            for (String what : List.of("redis", "sentinel")) {
                boolean judged = seen.isSilent(pod, what)
                        && !(member && pod.runs(Program.HAPROXY))
                        && !(what.equals("redis") && found.isExplained(pod));
                String said =
                        pod.name() + ": " + what + " gives " + seen.of(pod).failure(what);
                if (judged && !hangs(pod, what)) {
                    found.add(
                            seen.of(pod).silence().get(what) < Observation.PATIENCE ? "slow" : "not-reached",
                            pod,
                            said + (isNodeSilent(pod) ? ", nor does " + pod.node() + NODE_MAY_BE_GONE : "."),
                            "silent-node",
                            silentNode(pod));
                } else if (judged && !found.has("no-quorum")) {
                    found.add("no-answer", pod, said + "." + aboutDisk(pod, what));
                }
            }
        }
    }

    private String aboutDisk(LivePod pod, String what) {
        if (!what.equals("redis") || !pod.runs(Program.REDIS)) {
            return "";
        }
        Map<String, Integer> waits = seen.of(pod)
                .diskWaits()
                .get(pod.container(Program.REDIS).orElseThrow().name());
        if (waits == null) {
            return " Whether it waits for its disk is not known.";
        }
        return waits.isEmpty()
                ? " It does not wait for its disk."
                : " It waits for its disk at times, so the disk may be slow.";
    }

    /** A missing permission is reported as such. */
    void notAsked(LivePod pod) {
        Stream.of("redis", "sentinel")
                .filter(what -> pod.ready()
                        && pod.state().equals("Running")
                        && seen.of(pod).isNotAsked(what))
                .filter(what -> seen.missing().stream()
                        .noneMatch(each -> each.resource().equals("pods/portforward")))
                .forEach(what -> found.add(
                        "not-reached",
                        pod,
                        pod.name() + ": " + seen.of(pod).failure(what),
                        "silent-node",
                        silentNode(pod)));
    }

    /** Dead replicas and Sentinels that nobody will bring back. A reset while there is no master would prevent a failover. */
    void peers() {
        if (release.services().isEmpty() || master.isEmpty() || found.has("failover")) {
            return;
        }
        Set<String> services = release.services().stream()
                .flatMap(service -> LiveRelease.addressesOf(service).stream())
                .collect(Collectors.toSet());
        // Not all Sentinels notice it at once, but all that list it have to forget it.
        Set<String> gone = seen.sentinels().stream()
                .flatMap(pod -> seen.of(pod).peers().stream())
                .filter(peer -> peer.getOrDefault("flags", "").matches(".*(s_down|disconnected).*"))
                .map(peer -> peer.getOrDefault("ip", ""))
                .filter(address -> !services.contains(address)
                        && seen.at(address).isEmpty()
                        && release.pods().stream().noneMatch(each -> release.isAt(each, address)))
                .collect(Collectors.toSet());
        for (LivePod pod : seen.sentinels()) {
            for (Map<String, String> peer : seen.of(pod).peers()) {
                String address = peer.getOrDefault("ip", "");
                if (gone.contains(address)) {
                    String kind = peer.get("flags").contains("sentinel") ? "Sentinel " : "replica ";
                    found.add(
                            "dead-peers",
                            pod,
                            "The Sentinel of " + pod.name() + " lists the " + kind + address + ":" + peer.get("port")
                                    + ".");
                }
            }
        }
    }
}
