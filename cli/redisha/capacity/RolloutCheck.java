package redisha.capacity;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import redisha.capacity.RunningPods.Snapshot;
import redisha.capacity.schedule.Pod;
import redisha.capacity.schedule.PodPlacement;
import redisha.capacity.schedule.PodSet;
import redisha.capacity.schedule.PodSet.NewPod;
import redisha.capacity.schedule.PodSet.Role;
import redisha.capacity.schedule.PodSet.Update;
import redisha.capacity.schedule.ReleasePods.Budget;

/** Replaces the pods of every workload as its controller does, and checks how many pods the budgets let a drain take. */
record RolloutCheck(RunningPods running) {

    /** Afterwards the pods run where they ran before. */
    static Rollout ask(RunningPods running) {
        Snapshot before = running.snapshot();
        Rollout rollout = new RolloutCheck(running).ask();
        running.restore(before);
        return rollout;
    }

    private Rollout ask() {
        List<Rollout.Guard> guards =
                running.release().budgets().stream().map(this::guard).toList();
        List<Rollout.Step> steps =
                running.release().sets().stream().map(this::change).toList();
        Fit verdict = Stream.concat(
                        steps.stream().map(Rollout.Step::verdict),
                        guards.stream().map(Rollout.Guard::verdict))
                .reduce(Fit.FITS, Fit::worse);
        return new Rollout(verdict, steps, guards);
    }

    private Rollout.Step change(PodSet set) {
        int there = running.of(set).size();
        if (there < set.replicas()) {
            String missing = there + " of " + set.replicas() + " pods run before the change";
            return new Rollout.Step(set.id(), Fit.DOES_NOT_FIT, 0, 0, List.of(), null, List.of(missing));
        }
        if (set.update() instanceof Update.Rolling rolling) {
            return roll(set, rolling.surge(), rolling.unavailable(), blocked(rolling));
        }
        if (set.update() instanceof Update.Recreate) {
            running.of(set).forEach(running::delete);
            return roll(set, 0, set.replicas(), "there is no node for a new pod");
        }
        if (set.update() instanceof Update.SideBySide) {
            return startBeside(set);
        }
        if (set.update() instanceof Update.NodeByNode nodeByNode) {
            return replaceOnEachNode(set, nodeByNode.surge() ? 1 : 0);
        }
        int partition = set.update() instanceof Update.OneByOne one ? one.partition() : 0;
        return replace(set, partition);
    }

    /** New pods are created while the surge allows it, old ones are deleted while enough pods are available. */
    private Rollout.Step roll(PodSet set, int surge, int unavailable, String why) {
        List<Pod> old = new ArrayList<>(running.of(set));
        List<PodPlacement> moved = new ArrayList<>();
        PodPlacement stuck = null;
        int made = 0;
        while (moved.size() < set.replicas()) {
            boolean comes = made < set.replicas() && old.size() + made < set.replicas() + surge;
            boolean goes = old.size() + moved.size() > set.replicas() - unavailable && !old.isEmpty();
            if (stuck == null && comes) {
                PodPlacement placement = running.place(set.next().get(made));
                made++;
                if (placement.isPlaced()) {
                    moved.add(placement);
                } else {
                    stuck = placement;
                }
            } else if (goes) {
                running.delete(old.removeLast());
                if (stuck != null) {
                    running.delete(set.next().get(--made).pod());
                    stuck = null;
                }
            } else {
                break;
            }
        }
        return step(set, surge, unavailable, moved, stuck, why);
    }

    private Rollout.Step startBeside(PodSet set) {
        List<Pod> old = running.of(set);
        List<PodPlacement> moved = new ArrayList<>();
        for (NewPod next : set.next()) {
            PodPlacement placement = running.place(next);
            if (!placement.isPlaced()) {
                String why = "all new pods must run before an old one may go, and there is no node for one of them";
                return step(set, set.replicas(), 0, moved, placement, why);
            }
            moved.add(placement);
        }
        old.forEach(running::delete);
        return step(set, set.replicas(), 0, moved, null, "");
    }

    private static String blocked(Update.Rolling rolling) {
        return rolling.unavailable() == 0
                ? "deadlock: a new pod must run before an old one may go (maxSurge " + rolling.surge()
                        + ", maxUnavailable 0), and there is no node for it"
                : "there is no node for a new pod, though " + rolling.unavailable() + " of the old ones may go";
    }

    /** From the last pod to the first; each runs again before the next one is deleted. */
    private Rollout.Step replace(PodSet set, int partition) {
        List<PodPlacement> moved = new ArrayList<>();
        for (int index = set.replicas() - 1; index >= 0; index--) {
            NewPod next = set.next().get(index);
            if (number(next.pod()) < partition) {
                break;
            }
            running.delete(set.pods().get(index).pod());
            PodPlacement placement = running.place(next);
            if (!placement.isPlaced()) {
                return step(set, 0, 1, moved, placement, "the deleted pod finds no node to come back to");
            }
            moved.add(placement);
        }
        return step(set, 0, 1, moved, null, "");
    }

    private Rollout.Step replaceOnEachNode(PodSet set, int surge) {
        List<PodPlacement> moved = new ArrayList<>();
        for (int index = 0; index < set.replicas(); index++) {
            Pod old = set.pods().get(index).pod();
            if (surge == 0) {
                running.delete(old);
            }
            PodPlacement placement = running.place(set.next().get(index));
            if (!placement.isPlaced()) {
                return step(set, surge, 1 - surge, moved, placement, old.nodeName() + " has no room for the new pod");
            }
            running.delete(old);
            moved.add(placement);
        }
        return step(set, surge, 1 - surge, moved, null, "");
    }

    private static Rollout.Step step(
            PodSet set, int surge, int unavailable, List<PodPlacement> moved, PodPlacement stuck, String why) {
        return new Rollout.Step(
                set.id(),
                Fit.of(stuck == null),
                surge,
                unavailable,
                moved,
                stuck,
                stuck == null ? List.of() : List.of(why));
    }

    private Rollout.Guard guard(Budget budget) {
        List<Pod> covered =
                running.pods().values().stream().filter(budget::covers).toList();
        int allowed = budget.allowed(covered.size(), covered.size());
        List<String> reasons = new ArrayList<>();
        if (!covered.isEmpty() && allowed == 0) {
            reasons.add("a drain never ends: none of its " + covered.size() + " pods may be evicted");
        }
        running.release().sets().stream()
                .filter(set -> set.role() == Role.REDIS && covered.stream().anyMatch(set::owns))
                .filter(set -> allowed > 0 && set.replicas() - allowed < set.least())
                .forEach(set -> reasons.add("a drain may take " + allowed + " of " + set.replicas()
                        + " Sentinels at a time, and " + set.least() + " are a majority"));
        return new Rollout.Guard(budget.id(), Fit.of(reasons.isEmpty()), covered.size(), allowed, reasons);
    }

    private static int number(Pod pod) {
        return Integer.parseInt(pod.name().substring(pod.name().lastIndexOf('-') + 1));
    }
}
