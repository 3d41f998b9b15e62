package redisha.capacity;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import redisha.capacity.RunningPods.Snapshot;
import redisha.capacity.schedule.JobPod;
import redisha.capacity.schedule.Pod;
import redisha.capacity.schedule.PodNeeds;
import redisha.capacity.schedule.PodPlacement;
import redisha.capacity.schedule.PodSet;
import redisha.capacity.schedule.PodSet.NewPod;
import redisha.capacity.schedule.Reason.Refusal;
import redisha.capacity.schedule.ReleasePods.Member;

/**
 * Places the pods of a release one by one. Where the cluster leaves something to chance, several installs show
 * whether it matters: which of the best nodes a pod gets, which volume, and which of the pods that are created
 * together comes first.
 */
final class InstallCheck {
    private static final int MOST_INSTALLS = 10;

    /** In a large cluster there are fewer installs: they look at no more nodes than this, a fraction of a second's work. */
    private static final int MOST_NODES = 200_000;

    private final RunningPods running;
    private final List<Pod> live;
    private final List<Member> members;

    /** Some new pods ask for more than those that run. Otherwise the API server has admitted as much before. */
    private final boolean grows;

    private InstallCheck(RunningPods running, List<Pod> live) {
        this.running = running;
        this.live = live;
        this.members = running.release().inOrder();
        this.grows = running.release().sets().stream().anyMatch(set -> set.kept(live).stream()
                .anyMatch(pod -> asksForMore(set.oneMore().pod().needs(), pod.needs())));
    }

    private static boolean asksForMore(PodNeeds wanted, PodNeeds old) {
        return wanted.requests().exceeds(old.requests()) || wanted.limits().exceeds(old.limits());
    }

    /**
     * Afterwards the pods run where they were placed; if it depends on luck, where all of them fit.
     *
     * @param live pods of an earlier install: where a new one fits in the place of an old one, it stays there
     * @param thorough more than one install is tried
     */
    static Install ask(RunningPods running, List<Pod> live, boolean thorough) {
        Install install = new InstallCheck(running, live).ask(thorough);
        return install.with(running.release().jobs().stream()
                .flatMap(job -> running.state().refusal(job).map(why -> refused(job, why)).stream())
                .toList());
    }

    private static Install.RefusedJob refused(JobPod job, Refusal why) {
        String sentence = (job.isTest() ? "'helm test' cannot start " : "no pod can start for ") + job.workload()
                + (job.doubt().isEmpty() ? "" : ", unless " + job.doubt()) + ": " + why.text();
        return new Install.RefusedJob(job.workload(), job.isRequired(), why.reason(), sentence);
    }

    private Install ask(boolean thorough) {
        running.release().claims().forEach(running.state()::claim);
        List<PodPlacement> first = install(null, true);
        boolean fits = fits(first);
        Install install = answer(Fit.of(fits), first, List.of());
        if (!thorough || isCertain(install)) {
            return install;
        }
        Snapshot before = running.snapshot();
        int nodes = members.size() * running.state().nodes().size();
        int installs = Math.min(MOST_INSTALLS, MOST_NODES / Math.max(1, nodes));
        Random random = new Random(0);
        for (int number = 0; number < installs && install.verdict() != Fit.LUCK; number++) {
            List<PodPlacement> other = install(random, fits);
            if (fits(other) != fits) {
                install = fits
                        ? answer(Fit.LUCK, other, first)
                        : new Install(
                                Fit.LUCK,
                                install.workloads(),
                                install.placements(),
                                install.waiting(),
                                other,
                                List.of());
                before = fits ? before : running.snapshot();
            }
        }
        running.state().choose(count -> 0);
        running.clear();
        running.restore(before);
        return install;
    }

    /** @param random decides where the cluster does; null for the first choice every time */
    private List<PodPlacement> install(Random random, boolean keepsLive) {
        running.clear();
        running.state().choose(random == null ? count -> 0 : random::nextInt);
        List<PodPlacement> placements = new ArrayList<>();
        if (keepsLive) {
            running.release().sets().forEach(set -> placements.addAll(keep(set)));
        }
        List<Member> order = new ArrayList<>(members);
        if (random != null) {
            int together = running.release().sets().stream()
                    .mapToInt(set -> set.ordered() ? Math.min(1, set.replicas()) : set.replicas())
                    .sum();
            Collections.shuffle(order.subList(0, together), random);
        }
        placements.addAll(running.complete(order));
        return placements;
    }

    private List<PodPlacement> keep(PodSet set) {
        List<PodPlacement> kept = new ArrayList<>();
        List<Pod> there = set.kept(live);
        Map<String, NewPod> byName = new HashMap<>();
        set.pods().forEach(each -> byName.put(each.pod().name(), each));
        for (int index = 0; index < there.size(); index++) {
            Pod pod = there.get(index);
            NewPod wanted = byName.getOrDefault(pod.name(), set.pods().get(index));
            // The pod that runs has its claims already.
            boolean isRefused =
                    grows && running.state().refusal(wanted.pod(), List.of()).isPresent();
            if (!isRefused && running.keep(wanted, pod.nodeName())) {
                kept.add(PodPlacement.placed(wanted.pod().id(), pod.nodeName(), Map.of()));
            }
        }
        return kept;
    }

    private static boolean fits(List<PodPlacement> placements) {
        return placements.stream().allMatch(PodPlacement::isPlaced);
    }

    /** Another install would end the same: all pods stay where they are, there is much room, or no node is to blame. */
    private boolean isCertain(Install install) {
        return install.verdict() == Fit.FITS
                ? live.size() == members.size()
                        || install.workloads().stream().allMatch(line -> line.spare() > members.size())
                : install.placements().stream().anyMatch(PodPlacement::isHopeless);
    }

    private Install answer(Fit verdict, List<PodPlacement> placements, List<PodPlacement> otherwise) {
        return new Install(
                verdict,
                running.release().sets().stream().map(this::line).toList(),
                placements.stream().filter(each -> !each.isWaiting()).toList(),
                placements.stream()
                        .filter(PodPlacement::isWaiting)
                        .map(PodPlacement::pod)
                        .toList(),
                otherwise,
                List.of());
    }

    private Install.Line line(PodSet set) {
        Pod more = set.oneMore().pod();
        set.oneMore().claims().forEach(running.state()::claim);
        return new Install.Line(
                set.id(),
                set.replicas(),
                running.scheduler().eligible(more).size(),
                (int) set.pods().stream().filter(running::runs).count(),
                running.scheduler().fitting(more).size());
    }
}
