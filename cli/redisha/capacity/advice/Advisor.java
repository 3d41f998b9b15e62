package redisha.capacity.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.capacity.Capacity;
import redisha.capacity.Fit;
import redisha.capacity.Install;
import redisha.capacity.Question;
import redisha.capacity.Rollout;
import redisha.capacity.Survival;
import redisha.capacity.advice.Change.Steps;

/**
 * Looks for the smallest changes after which a release fits a cluster: with the answers that are required, and with those
 * together with the next roll-out. Every change that it offers has been tried.
 *
 * @param now the capacity of the cluster for the release as it is
 */
public record Advisor(ReleaseInCluster trial, Capacity now) {
    private static final int MOST = 5;

    /** The cheapest first, but a quota is raised only after the values that keep the failover and the data. */
    private static final Comparator<Change> BEST_FIRST = Comparator.comparing(Change::givesUpFailoverOrData)
            .thenComparing(Change::raisesQuota)
            .thenComparingInt(Change::weight);

    /**
     * What a change has to achieve.
     *
     * @param everyJob also those jobs can start that the install does not require
     */
    private record Goal(Set<Question> questions, boolean everyJob) {}

    /** At most five, the best first; none when everything fits, or nothing helps. */
    public List<Advice> advice(Set<Question> required) {
        Set<Question> withRollout = EnumSet.of(Question.rollout);
        withRollout.addAll(required);
        List<Change> withJobs = offers(new Goal(withRollout, true));
        List<Change> all = withJobs.isEmpty() && !now.install().refusedJobs().isEmpty()
                ? offers(new Goal(withRollout, false))
                : withJobs;
        // What achieves less must be the better change.
        Stream<Change> some = offers(new Goal(required, false)).stream().filter(change -> all.stream()
                .noneMatch(other -> other.isOfValues()
                        && other.weight() <= change.weight()
                        && BEST_FIRST.compare(other, change) <= 0));
        Optional<String> purpose = !all.isEmpty() && isMet(now, new Goal(withRollout, false))
                ? Optional.of(onlyForJobs())
                : Optional.empty();
        Set<String> offered = new HashSet<>();
        return Stream.concat(some, all.stream())
                .filter(change -> offered.add(change.text()))
                .sorted(BEST_FIRST)
                .limit(MOST)
                .map(change -> advice(change, purpose))
                .toList();
    }

    /** The changes after which the goal is met, unless it is already. */
    private List<Change> offers(Goal goal) {
        if (isMet(now, goal)) {
            return List.of();
        }
        long distance = distance(now, goal);
        List<Steps> helpful = candidates(trial, now)
                .filter(steps -> distance(steps.largest(), goal) < distance)
                .toList();
        List<Change> offers = new ArrayList<>();
        helpful.forEach(steps -> steps.least(change -> isMet(change, goal)).ifPresent(offers::add));
        if (offers.stream().noneMatch(Change::isOfValues)) {
            offers.addAll(pairs(helpful, goal));
        }
        int cheapest = offers.stream().mapToInt(Change::weight).min().orElse(Integer.MAX_VALUE);
        if (now.install().verdict() == Fit.DOES_NOT_FIT && cheapest > Change.Cost.MORE_NODES.weight()) {
            oneAfterTheOther(goal).filter(change -> change.weight() < cheapest).ifPresent(offers::add);
        }
        return offers.stream()
                .filter(change -> offers.stream().noneMatch(change::goesBeyond))
                .toList();
    }

    private static Stream<Steps> candidates(ReleaseInCluster trial, Capacity capacity) {
        return Stream.of(
                        OpenNodes.of(trial),
                        MoreNodes.of(trial),
                        ValuesChanges.of(trial),
                        Remedies.of(trial, PendingSteps.reasons(capacity)))
                .flatMap(List::stream);
    }

    /** One reason hides the next, so the cheapest change that ends one is made, and then the cluster is asked again. */
    private Optional<Change> oneAfterTheOther(Goal goal) {
        List<Steps> chosen = new ArrayList<>();
        List<Change> parts = new ArrayList<>();
        while (parts.isEmpty() || !isMet(sum(parts), goal)) {
            Optional<Steps> next = parts.size() < MOST ? next(sum(parts), goal) : Optional.empty();
            if (next.isEmpty()) {
                return Optional.empty();
            }
            chosen.add(next.get());
            parts.add(next.get().largest());
        }
        // Each part becomes as small as the others allow, the dearest first.
        for (int index = parts.size() - 1; index >= 0; index--) {
            int at = index;
            Predicate<Change> isEnough = part -> {
                List<Change> others = new ArrayList<>(parts);
                others.set(at, part);
                return isMet(sum(others), goal);
            };
            parts.set(
                    at,
                    isEnough.test(Change.NONE)
                            ? Change.NONE
                            : chosen.get(at).least(isEnough).orElseThrow());
        }
        return Optional.of(sum(parts));
    }

    private Optional<Steps> next(Change made, Goal goal) {
        Capacity before = trial.after(made, false).orElseThrow();
        long distance = distance(before, goal);
        Set<List<Object>> obstacles = obstacles(before);
        return candidates(trial.with(made).orElseThrow(), before)
                .filter(steps -> made.goesWith(steps.largest()))
                .sorted(Comparator.comparingInt(steps -> steps.largest().weight()))
                .filter(steps -> trial.after(made.and(steps.largest()), false)
                        .filter(then -> distance(then, goal) < distance
                                || distance(then, goal) == distance
                                        && !obstacles(then).containsAll(obstacles))
                        .isPresent())
                .findFirst();
    }

    /** Each Pending pod and refused job with each of its reasons. */
    private static Set<List<Object>> obstacles(Capacity capacity) {
        Stream<List<Object>> pending = capacity.install().placements().stream()
                .flatMap(placement ->
                        placement.reasons().stream().map(reason -> List.<Object>of(placement.pod(), reason)));
        Stream<List<Object>> refused =
                capacity.install().refusedJobs().stream().map(job -> List.<Object>of(job.workload(), job.reason()));
        return Stream.concat(pending, refused).collect(Collectors.toSet());
    }

    private static Change sum(List<Change> parts) {
        return parts.stream().reduce(Change.NONE, Change::and);
    }

    /** Two changes of values, for the case that no single one is enough. */
    private List<Change> pairs(List<Steps> helpful, Goal goal) {
        List<Steps> ofValues =
                helpful.stream().filter(steps -> steps.largest().isOfValues()).toList();
        List<Change> pairs = new ArrayList<>();
        for (int i = 0; i < ofValues.size(); i++) {
            for (int j = i + 1; j < ofValues.size(); j++) {
                pair(ofValues.get(i), ofValues.get(j), goal).ifPresent(pairs::add);
            }
        }
        return pairs;
    }

    private Optional<Change> pair(Steps one, Steps other, Goal goal) {
        if (!one.largest().goesWith(other.largest())) {
            return Optional.empty();
        }
        return one.least(change -> isMet(change.and(other.largest()), goal))
                .flatMap(first ->
                        other.least(change -> isMet(first.and(change), goal)).map(first::and));
    }

    /** For a release that needs no change itself: the jobs that do. */
    private String onlyForJobs() {
        Set<String> refused = now.install().refusedJobs().stream()
                .map(Install.RefusedJob::workload)
                .collect(Collectors.toSet());
        List<String> names = trial.release().jobs().stream()
                .filter(job -> refused.contains(job.workload()))
                .map(job -> job.isTest() ? "'helm test'" : job.workload())
                .distinct()
                .toList();
        return "only " + String.join(" and ", names) + (names.size() == 1 ? " needs" : " need") + " this change";
    }

    private Advice advice(Change change, Optional<String> purpose) {
        Capacity then = trial.after(change, true).orElseThrow();
        Rollout rollout = then.rollout();
        Optional<String> gap =
                OnlyProxy.cost(trial.release(), trial.with(change).orElseThrow().release(), rollout);
        Optional<String> own =
                Optional.of(change.costs()).filter(costs -> gap.isEmpty() || !costs.equals(Change.NOTHING));
        return new Advice(
                change.text(),
                Stream.of(purpose, own, gap).flatMap(Optional::stream).collect(Collectors.joining("; ")),
                change.givesUpFailoverOrData(),
                then.install().verdict(),
                rollout.verdict(),
                then.survival().verdict(),
                trial.afterwards(change));
    }

    private long distance(Change change, Goal goal) {
        return trial.after(change, false)
                .map(capacity -> distance(capacity, goal))
                .orElse(Long.MAX_VALUE);
    }

    private boolean isMet(Change change, Goal goal) {
        return trial.after(change, false)
                        .filter(capacity -> isMet(capacity, goal))
                        .isPresent()
                && trial.after(change, true).orElseThrow().install().verdict() != Fit.LUCK;
    }

    private static boolean isMet(Capacity capacity, Goal goal) {
        return optionalJobs(capacity, goal) == 0
                && goal.questions().stream().allMatch(question -> distance(capacity, question) == 0);
    }

    /** How many pods, steps and losses are missing until the goal is met. */
    private static long distance(Capacity capacity, Goal goal) {
        return optionalJobs(capacity, goal)
                + goal.questions().stream()
                        .mapToLong(question -> distance(capacity, question))
                        .sum();
    }

    private static long optionalJobs(Capacity capacity, Goal goal) {
        return capacity.install().refusedJobs().stream()
                .filter(job -> goal.everyJob() && !job.required())
                .count();
    }

    private static long distance(Capacity capacity, Question question) {
        return switch (question) {
            case install -> missingPods(capacity.install());
            case rollout -> blockedSteps(capacity.rollout());
            case survive -> fatalLosses(capacity.survival());
        };
    }

    private static long missingPods(Install install) {
        int pods = install.workloads().stream()
                .mapToInt(line -> line.needs() - line.fits())
                .sum();
        long jobs = install.refusedJobs().stream()
                .filter(Install.RefusedJob::required)
                .count();
        return install.verdict() == Fit.FITS ? 0 : Math.max(1, pods + jobs);
    }

    private static long blockedSteps(Rollout rollout) {
        return rollout.workloads().stream()
                        .filter(step -> step.verdict() != Fit.FITS)
                        .count()
                + rollout.budgets().stream()
                        .filter(guard -> guard.verdict() != Fit.FITS)
                        .count();
    }

    private static long fatalLosses(Survival survival) {
        long losses = survival.losses().stream()
                .filter(loss -> loss.verdict() != Fit.FITS)
                .count();
        return survival.verdict() == Fit.FITS ? 0 : Math.max(1, losses);
    }
}
