package redisha.capacity.advice;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.capacity.advice.Change.Cost;
import redisha.capacity.advice.Change.Steps;
import redisha.capacity.schedule.Cluster.Quota;
import redisha.capacity.schedule.ClusterState;
import redisha.capacity.schedule.JobPod;
import redisha.capacity.schedule.Pod;
import redisha.capacity.schedule.PodSet;
import redisha.capacity.schedule.PodSet.Update;
import redisha.capacity.schedule.ReleasePods;
import redisha.capacity.schedule.Resources;

/**
 * Quotas that are just large enough: for the pods of the release with any one of its jobs, and then also for the
 * pods that a rollout adds.
 */
final class LargerQuotas {
    private final ClusterState state;
    private final Map<Quota, Resources> ofOthers = new LinkedHashMap<>();

    /** The most that was needed so far, where that is more than the quota allows. */
    private final Map<Quota, Resources> needed = new LinkedHashMap<>();

    private final List<Change> steps = new ArrayList<>();

    LargerQuotas(ReleaseInCluster trial) {
        ReleasePods release = trial.release().in(trial.cluster());
        state = new ClusterState(trial.cluster());
        trial.cluster().pods().stream()
                .filter(pod -> pod.state() != Pod.State.TERMINATED && release.owns(pod)
                        || release.jobs().stream().anyMatch(job -> job.isRun(pod)))
                .forEach(state::delete);
        trial.cluster().quotas().forEach(quota -> ofOthers.put(quota, state.used(quota)));
        release.inOrder()
                .forEach(member ->
                        state.create(member.wanted().pod(), member.wanted().claims()));
        release.jobs().forEach(this::run);
        addStep();
        release.sets().stream()
                .flatMap(set -> set.next().stream().limit(surge(set)))
                .forEach(next -> state.create(next.pod(), next.claims()));
        addStep();
    }

    Stream<Steps> steps() {
        return Steps.of(steps);
    }

    /** What the quotas have too little of, by their names for it, such as {@code limits.cpu}. */
    Set<String> lacking() {
        return needed.values().stream()
                .flatMap(amounts -> amounts.amounts().keySet().stream())
                .collect(Collectors.toSet());
    }

    private void run(JobPod job) {
        if (job.besideRelease()) {
            state.create(job.wanted().pod(), job.wanted().claims());
            measure();
            state.delete(job.wanted().pod());
        }
    }

    private static int surge(PodSet set) {
        if (set.update() instanceof Update.Rolling rolling) {
            return rolling.surge();
        }
        if (set.update() instanceof Update.NodeByNode nodeByNode) {
            return nodeByNode.surge() ? 1 : 0;
        }
        return set.update() instanceof Update.SideBySide ? set.replicas() : 0;
    }

    private void measure() {
        ofOthers.forEach((quota, others) -> {
            Map<String, Long> used = new TreeMap<>(state.used(quota).amounts());
            used.entrySet()
                    .removeIf(each -> !quota.hard().has(each.getKey())
                            || each.getValue() <= Math.max(quota.hard().of(each.getKey()), others.of(each.getKey())));
            if (!used.isEmpty()) {
                needed.merge(quota, new Resources(used), Resources::max);
            }
        });
    }

    private void addStep() {
        measure();
        needed.entrySet().stream()
                .map(each -> patch(each.getKey(), each.getValue()))
                .reduce(Change::and)
                .ifPresent(steps::add);
    }

    private static Change patch(Quota quota, Resources needed) {
        StringJoiner hard = new StringJoiner(",");
        needed.amounts()
                .forEach((name, amount) -> hard.add("\"" + name + "\":\"" + Resources.written(name, amount) + "\""));
        Quota larger =
                new Quota(quota.namespace(), quota.name(), quota.scopes(), needed.orElse(quota.hard()), quota.used());
        return Change.ofCluster(
                Cost.QUOTA,
                "it needs the right to change the quota",
                "kubectl patch resourcequota " + quota.name() + " -n " + quota.namespace()
                        + " -p '{\"spec\":{\"hard\":{" + hard + "}}}'",
                cluster -> cluster.withQuotas(cluster.quotas().stream()
                        .map(each -> each.equals(quota) ? larger : each)
                        .toList()));
    }
}
