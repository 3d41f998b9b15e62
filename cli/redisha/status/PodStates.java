package redisha.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import redisha.cluster.NamespaceClient;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.PodSpec;
import redisha.manifest.Quantity;

/** Recognises pods that are Pending, missing, starting or failing, and finds the cause. */
final class PodStates {
    private static final List<String> REVISION = List.of("controller-revision-hash", "pod-template-hash");
    private static final Pattern DAMAGED = Pattern.compile(
            "Bad file format|Unexpected end of file reading|Wrong RDB checksum|RDB CRC error|Wrong signature trying"
                    + "|Short read or OOM loading|Internal error in RDB reading|Invalid AOF manifest|AOF MANIFEST FILE ERROR");
    private static final Pattern NOT_FETCHED = Pattern.compile("restore: .*(failed|is empty)");

    /** A guard sees less than redisha does, so a command that it suggests may do harm. */
    private static final Pattern SUGGESTION = Pattern.compile("(?<=\\.) [A-Z][^.]*kubectl .*");

    /** Events of the kubelet about something that the pod needs, and that somebody has to create or correct. */
    private static final Pattern NEEDS_A_CHANGE = Pattern.compile(String.join(
            "|",
            "FailedMount: .*(secret|configmap) \"[^\"]+\" not found",
            "FailedMount: .*references non-existent (secret|config) key",
            "FailedMount: .*hostPath type check failed",
            "FailedMount: .*path \"[^\"]+\" does not exist",
            "FailedCreatePodSandBox: .*(no runtime for .* is configured|failed to find runtime handler)"));

    /** Seconds for a pod to become ready. */
    private static final int PATIENCE = 300;

    /** Seconds: the same for a pod that loads data, and for how long a past failure is reported. */
    private static final int HOUR = 3600;

    private static final int LINES = 3;

    private final Observation seen;
    private final Troubles found;
    private final LiveRelease release;
    private final Optional<LivePod> master;

    PodStates(Observation seen, Troubles found) {
        this.seen = seen;
        this.found = found;
        this.release = seen.release();
        this.master = seen.master();
    }

    void check() {
        List<LivePod> waiting = new ArrayList<>();
        for (LivePod pod : release.pods()) {
            Observation.NoNode noNode = seen.noNode().get(pod.name());
            if (noNode != null && noNode.opened().isEmpty() && seen.isOutdated(pod)) {
                found.add("update-blocked", pod, pod.name() + ": " + noNode.sentence());
            } else if (noNode != null) {
                found.add(
                        noNode.opened().isEmpty() ? "pending" : "pending-cordoned",
                        pod,
                        pod.name() + ": " + noNode.sentence(),
                        "node",
                        noNode.opened());
            } else if (seen.lostNodes().containsKey(pod.name())) {
                found.add(
                        "node-lost",
                        pod,
                        pod.name() + " is on " + seen.lostNodes().get(pod.name()) + ".");
            } else if (pod.state().equals("Terminating")) {
                boolean late = seen.secondsSince(pod.manifest().at("metadata", "deletionTimestamp")) > PATIENCE;
                found.add(late ? "not-ready" : "starting", pod, pod.name() + ": Terminating.");
            } else {
                boolean explained = false;
                for (ContainerStatus container : ContainerStatus.of(pod)) {
                    explained |= failure(pod, container);
                }
                if (!explained && !pod.ready() && !found.isExplained(pod)) {
                    waiting.add(pod);
                }
                emptyRestore(pod);
            }
        }
        // Those that run wait for the members that hold the release up.
        waiting.stream()
                .filter(pod -> !found.isBlocked() || !pod.state().equals("Running"))
                .forEach(this::notReady);
        release.workloads().stream()
                .filter(each -> release.missingPods(each) > 0)
                .forEach(this::missing);
    }

    /** Whether the container has failed. */
    private boolean failure(LivePod pod, ContainerStatus container) {
        String log = log(pod, container);
        String summary = pod.name() + ": container " + container.summary() + ".";
        Field end = container.lastEnd();
        if (container.ranOutOfMemory() && seen.secondsSince(end.at("finishedAt")) < HOUR) {
            outOfMemory(pod, container, summary);
        } else if (container.restores()
                && !container.isDone()
                && (container.fails() || NOT_FETCHED.matcher(log).find())) {
            explain(
                    "restore-fails",
                    pod,
                    container,
                    container.fails() ? summary : pod.name() + " waits for its restore.");
        } else if (!container.fails() || container.isRunning() && loads(pod)) {
            return false;
        } else if (DAMAGED.matcher(log).find() && pod.runs(Program.REDIS)) {
            damaged(pod, log.lines().filter(DAMAGED.asPredicate()).findFirst().orElseThrow());
        } else {
            crashes(pod, container, summary);
        }
        return true;
    }

    private void crashes(LivePod pod, ContainerStatus container, String summary) {
        List<String> lines = log(pod, container).lines().toList();
        Optional<String> diskError = lines.stream()
                .skip(Math.max(0, lines.size() - LINES))
                .filter(ResourceStates.DISK_ERROR.asPredicate())
                .findFirst();
        if (diskError.isPresent() && pod.runs(Program.REDIS)) {
            new ResourceStates(seen, found).cannotSave(pod, diskError.get());
        } else {
            explain(fault(pod, "pod-fails"), pod, container, summary);
            noteOutage(pod);
        }
    }

    /** A member whose Redis answers still serves, although a sidecar fails. */
    private void noteOutage(LivePod pod) {
        if (pod.runs(Program.REDIS) && !pod.ready() && (seen.of(pod).redis().isEmpty() || loads(pod))) {
            found.markExplained(pod);
        }
    }

    /** What it means that a pod cannot start. */
    private String fault(LivePod pod, String otherwise) {
        return seen.isOutdated(pod) ? "update-blocked" : isNewer(pod) ? "rollout-hangs" : otherwise;
    }

    private void outOfMemory(LivePod pod, ContainerStatus killed, String summary) {
        Optional<Quantity> limit = memoryLimit(pod.spec(), killed);
        Optional<Quantity> wanted = release.workload(pod)
                .flatMap(workload -> memoryLimit(new PodSpec(workload.at("spec", "template", "spec")), killed));
        boolean isRaised = seen.isOutdated(pod)
                && limit.filter(now ->
                                wanted.map(each -> each.whole() > now.whole()).orElse(true))
                        .isPresent();
        noteOutage(pod);
        String detail =
                summary + " That was at " + killed.lastEnd().at("finishedAt").textOr("?")
                        + limit.map(each -> "; its limit is " + each + ".")
                                .orElse("; it has no limit, so the node ran out of memory.");
        if (isRaised) {
            found.add(
                    "out-of-memory",
                    pod,
                    detail + " A new pod gets " + wanted.map(Quantity::toString).orElse("no limit") + ".");
        } else {
            String more =
                    limit.map(each -> ResourceStates.rounded(2 * each.whole())).orElse("");
            found.add("out-of-memory", pod, detail, "container", killed.name(), "more", more, "outdated-pods", "");
        }
    }

    private static Optional<Quantity> memoryLimit(PodSpec spec, ContainerStatus container) {
        return spec.allContainers().stream()
                .filter(each -> each.name().equals(container.name()))
                .findFirst()
                .flatMap(each -> Quantity.at(each.at("resources", "limits", "memory")));
    }

    /** The files can be moved from another container that runs and has the same volume. */
    private void damaged(LivePod pod, String line) {
        List<String> running = ContainerStatus.of(pod).stream()
                .filter(each -> each.isRunning() && !each.fails())
                .map(ContainerStatus::name)
                .toList();
        String container = pod.spec().runningContainers().stream()
                .filter(each -> running.contains(each.name()))
                .filter(each -> each.at("volumeMounts").items().stream()
                        .anyMatch(mount -> mount.plain().equals(pod.dataMount().plain())))
                .map(Container::name)
                .findFirst()
                .orElse("");
        found.add(
                "damaged-file",
                pod,
                pod.name() + ": " + line,
                "container",
                container,
                "data",
                NamespaceClient.quoted(pod.dataMount().at("mountPath").textOr("/data")));
    }

    private void explain(String state, LivePod pod, ContainerStatus container, String summary) {
        found.add(state, pod, summary);
        lastLines(state, pod, container, LINES);
        warning(state, pod);
    }

    private boolean loads(LivePod pod) {
        return seen.of(pod).number("loading") == 1 || seen.of(pod).number("master_sync_in_progress") == 1;
    }

    private void notReady(LivePod pod) {
        Field changed = pod.condition("Ready").at("lastTransitionTime");
        long seconds =
                seen.secondsSince(changed.exists() ? changed : pod.manifest().at("metadata", "creationTimestamp"));
        List<ContainerStatus> running = ContainerStatus.of(pod).stream()
                .filter(ContainerStatus::isRunning)
                .toList();
        boolean loads = loads(pod) || running.stream().anyMatch(ContainerStatus::restores);
        boolean rewrites = seen.of(pod).number("aof_rewrite_in_progress") == 1;
        boolean late = seconds > (loads || rewrites ? HOUR : PATIENCE);
        boolean blocked = needsChange(pod);
        String fault = blocked ? fault(pod, "pod-fails") : isNewer(pod) ? "rollout-hangs" : "not-ready";
        String state = late || blocked ? fault : "starting";
        found.add(
                state,
                pod,
                pod.name() + ": " + (pod.state().equals("Running") ? "not ready" : pod.state()) + " for "
                        + Math.max(0, seconds) + " s" + (loads ? ", loading data." : "."));
        Optional.ofNullable(seen.of(pod).containerLogs().get(Answers.WAITING))
                .map(PodStates::withoutSuggestion)
                .filter(why -> !why.isEmpty())
                .ifPresent(why -> found.add(state, pod, "The guard of " + pod.name() + " waits: " + why));
        warning(state, pod);
        running.stream().filter(each -> late || each.init()).forEach(each -> lastLines(state, pod, each, 1));
    }

    /** The event outlasts its cause, so it counts only until a container has started. */
    private boolean needsChange(LivePod pod) {
        return NEEDS_A_CHANGE
                        .matcher(seen.warnings().getOrDefault(pod.name(), ""))
                        .find()
                && ContainerStatus.of(pod).stream().noneMatch(ContainerStatus::hasStarted);
    }

    private void emptyRestore(LivePod pod) {
        boolean fetched = ContainerStatus.of(pod).stream()
                .anyMatch(each -> each.restores()
                        && log(pod, each).contains("restore: done")
                        && seen.secondsSince(each.lastEnd().at("finishedAt")) < HOUR);
        master.filter(each -> fetched && seen.of(each).keys() == 0 && !loads(each))
                .ifPresent(each -> found.add(
                        "restore-empty",
                        pod,
                        pod.name() + " has fetched data, and the master " + each.name() + " has no keys."));
    }

    private void missing(Manifest workload) {
        String refusal = workload.at("status", "conditions").items().stream()
                .filter(each -> each.at("type").textOrEmpty().equals("ReplicaFailure"))
                .map(each -> each.at("message").textOrEmpty())
                .findFirst()
                .orElse(seen.warnings().getOrDefault(workload.name(), ""));
        long wanted = LiveRelease.wantedPods(workload);
        int patience = seen.isShortOfPods(workload) ? Troubles.STEADY_SECONDS : PATIENCE;
        found.add(
                refusal.isEmpty() && seen.steady() < patience ? "starting" : "pods-missing",
                release.pods().get(0),
                workload.name() + " has " + (wanted - release.missingPods(workload)) + " of " + wanted + " pods. "
                        + refusal,
                "object",
                workload.kind().toLowerCase(Locale.ROOT) + "/" + workload.name());
    }

    private void warning(String state, LivePod pod) {
        Optional.ofNullable(seen.warnings().get(pod.name()))
                .ifPresent(text -> found.add(state, pod, pod.name() + ": " + text));
    }

    private void lastLines(String state, LivePod pod, ContainerStatus container, int count) {
        List<String> lines =
                log(pod, container).lines().filter(line -> !line.isBlank()).toList();
        lines.stream()
                .skip(Math.max(0, lines.size() - count))
                .forEach(line -> found.add(state, pod, container.name() + ": " + withoutSuggestion(line)));
    }

    private static String withoutSuggestion(String line) {
        return SUGGESTION.matcher(line).replaceAll(" The runbook has the next steps.");
    }

    private String log(LivePod pod, ContainerStatus container) {
        return seen.of(pod).containerLogs().getOrDefault(container.name(), "");
    }

    /** Other pods of its workload have another revision, and are older. */
    private boolean isNewer(LivePod pod) {
        return release.pods().stream()
                .filter(other -> release.workload(other).equals(release.workload(pod)))
                .anyMatch(other -> REVISION.stream().anyMatch(label -> !pod.labels()
                                .getOrDefault(label, "")
                                .equals(other.labels().getOrDefault(label, "")))
                        && other.created().compareTo(pod.created()) < 0);
    }
}
