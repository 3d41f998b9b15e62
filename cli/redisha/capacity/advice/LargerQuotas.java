package redisha.capacity.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import redisha.capacity.advice.Change.Cost;
import redisha.capacity.advice.Change.Steps;
import redisha.capacity.schedule.Cluster.Quota;
import redisha.capacity.schedule.ClusterState;
import redisha.capacity.schedule.Pod;
import redisha.capacity.schedule.PodSet;
import redisha.capacity.schedule.PodSet.Update;
import redisha.capacity.schedule.ReleasePods;
import redisha.capacity.schedule.Resources;

/** Quotas that are just large enough: for the pods of the release, and then also for those that a rollout adds. */
final class LargerQuotas {
    private LargerQuotas() {}

    static Stream<Steps> of(ReleaseInCluster trial) {
        ReleasePods release = trial.release().in(trial.cluster());
        ClusterState state = new ClusterState(trial.cluster());
        trial.cluster().pods().stream()
                .filter(pod -> pod.state() != Pod.State.TERMINATED && release.owns(pod))
                .forEach(state::delete);
        List<Resources> ofOthers =
                trial.cluster().quotas().stream().map(state::used).toList();
        List<Change> steps = new ArrayList<>();
        release.inOrder()
                .forEach(member ->
                        state.create(member.wanted().pod(), member.wanted().claims()));
        raised(state, ofOthers).ifPresent(steps::add);
        release.sets().stream()
                .flatMap(set -> set.next().stream().limit(surge(set)))
                .forEach(next -> state.create(next.pod(), next.claims()));
        raised(state, ofOthers).ifPresent(steps::add);
        return Steps.of(steps);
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

    private static Optional<Change> raised(ClusterState state, List<Resources> ofOthers) {
        List<Change> changes = new ArrayList<>();
        for (int index = 0; index < ofOthers.size(); index++) {
            Quota quota = state.cluster().quotas().get(index);
            Resources others = ofOthers.get(index);
            Map<String, Long> needed = new TreeMap<>(state.used(quota).amounts());
            needed.entrySet()
                    .removeIf(each -> !quota.hard().has(each.getKey())
                            || each.getValue() <= Math.max(quota.hard().of(each.getKey()), others.of(each.getKey())));
            if (!needed.isEmpty()) {
                changes.add(patch(quota, new Resources(needed)));
            }
        }
        return changes.stream().reduce(Change::and);
    }

    private static Change patch(Quota quota, Resources needed) {
        StringJoiner hard = new StringJoiner(",");
        needed.amounts()
                .forEach((name, amount) -> hard.add("\"" + name + "\":\"" + Resources.written(name, amount) + "\""));
        Quota larger =
                new Quota(quota.namespace(), quota.name(), quota.scopes(), needed.orElse(quota.hard()), quota.used());
        return Change.ofCluster(
                Cost.CLUSTER_SETTINGS,
                Change.NOTHING,
                "kubectl patch resourcequota " + quota.name() + " -n " + quota.namespace()
                        + " -p '{\"spec\":{\"hard\":{" + hard + "}}}'",
                cluster -> cluster.withQuotas(cluster.quotas().stream()
                        .map(each -> each.equals(quota) ? larger : each)
                        .toList()));
    }
}
