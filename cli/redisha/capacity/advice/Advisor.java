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

    /** At most five, those that give up the least availability first; none when everything fits, or nothing helps. */
    public List<Advice> advice(Set<Question> required) {
        Set<Question> withRollout = EnumSet.of(Question.rollout);
        withRollout.addAll(required);
        List<Change> all = offers(withRollout);
        int cheapest = all.stream()
                .filter(Change::isOfValues)
                .mapToInt(Change::weight)
                .min()
                .orElse(Integer.MAX_VALUE);
        // What achieves less must give up less.
        Stream<Change> some = offers(required).stream().filter(change -> change.weight() < cheapest);
        Set<String> offered = new HashSet<>();
        return Stream.concat(some, all.stream())
                .filter(change -> offered.add(change.text()))
                .sorted(Comparator.comparingInt(Change::weight))
                .limit(MOST)
                .map(this::advice)
                .toList();
    }

    /** The changes after which all questions are answered with yes, unless they are already. */
    private List<Change> offers(Set<Question> questions) {
        if (isMet(now, questions)) {
            return List.of();
        }
        long distance = distance(now, questions);
        List<Steps> helpful = candidates(trial, now)
                .filter(steps -> distance(steps.largest(), questions) < distance)
                .toList();
        List<Change> offers = new ArrayList<>();
        helpful.forEach(steps -> steps.least(change -> isMet(change, questions)).ifPresent(offers::add));
        if (offers.stream().noneMatch(Change::isOfValues)) {
            offers.addAll(pairs(helpful, questions));
        }
        int cheapest = offers.stream().mapToInt(Change::weight).min().orElse(Integer.MAX_VALUE);
        if (now.install().verdict() == Fit.DOES_NOT_FIT && cheapest > Change.Cost.MORE_NODES.weight()) {
            oneAfterTheOther(questions)
                    .filter(change -> change.weight() < cheapest)
                    .ifPresent(offers::add);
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
    private Optional<Change> oneAfterTheOther(Set<Question> questions) {
        List<Steps> chosen = new ArrayList<>();
        List<Change> parts = new ArrayList<>();
        while (parts.isEmpty() || !isMet(sum(parts), questions)) {
            Optional<Steps> next = parts.size() < MOST ? next(sum(parts), questions) : Optional.empty();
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
                return isMet(sum(others), questions);
            };
            parts.set(
                    at,
                    isEnough.test(Change.NONE)
                            ? Change.NONE
                            : chosen.get(at).least(isEnough).orElseThrow());
        }
        return Optional.of(sum(parts));
    }

    private Optional<Steps> next(Change made, Set<Question> questions) {
        Capacity before = trial.after(made, false).orElseThrow();
        long distance = distance(before, questions);
        Set<List<Object>> obstacles = obstacles(before);
        return candidates(trial.with(made).orElseThrow(), before)
                .filter(steps -> made.goesWith(steps.largest()))
                .sorted(Comparator.comparingInt(steps -> steps.largest().weight()))
                .filter(steps -> trial.after(made.and(steps.largest()), false)
                        .filter(then -> distance(then, questions) < distance
                                || distance(then, questions) == distance
                                        && !obstacles(then).containsAll(obstacles))
                        .isPresent())
                .findFirst();
    }

    /** Each Pending pod with each of its reasons. */
    private static Set<List<Object>> obstacles(Capacity capacity) {
        return capacity.install().placements().stream()
                .flatMap(placement ->
                        placement.reasons().stream().map(reason -> List.<Object>of(placement.pod(), reason)))
                .collect(Collectors.toSet());
    }

    private static Change sum(List<Change> parts) {
        return parts.stream().reduce(Change.NONE, Change::and);
    }

    /** Two changes of values, for the case that no single one is enough. */
    private List<Change> pairs(List<Steps> helpful, Set<Question> questions) {
        List<Steps> ofValues =
                helpful.stream().filter(steps -> steps.largest().isOfValues()).toList();
        List<Change> pairs = new ArrayList<>();
        for (int i = 0; i < ofValues.size(); i++) {
            for (int j = i + 1; j < ofValues.size(); j++) {
                pair(ofValues.get(i), ofValues.get(j), questions).ifPresent(pairs::add);
            }
        }
        return pairs;
    }

    private Optional<Change> pair(Steps one, Steps other, Set<Question> questions) {
        return one.least(change -> isMet(change.and(other.largest()), questions))
                .flatMap(first -> other.least(change -> isMet(first.and(change), questions))
                        .map(first::and));
    }

    private Advice advice(Change change) {
        Capacity then = trial.after(change, true).orElseThrow();
        return new Advice(
                change.text(),
                change.costs(),
                then.install().verdict(),
                then.rollout().verdict(),
                then.survival().verdict(),
                trial.afterwards(change));
    }

    private long distance(Change change, Set<Question> questions) {
        return trial.after(change, false)
                .map(capacity -> distance(capacity, questions))
                .orElse(Long.MAX_VALUE);
    }

    private boolean isMet(Change change, Set<Question> questions) {
        return trial.after(change, false)
                        .filter(capacity -> isMet(capacity, questions))
                        .isPresent()
                && trial.after(change, true).orElseThrow().install().verdict() != Fit.LUCK;
    }

    private static boolean isMet(Capacity capacity, Set<Question> questions) {
        return questions.stream().allMatch(question -> distance(capacity, question) == 0);
    }

    /** How many pods, steps and losses are missing until all questions are answered with yes. */
    private static long distance(Capacity capacity, Set<Question> questions) {
        return questions.stream()
                .mapToLong(question -> distance(capacity, question))
                .sum();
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
        return install.verdict() == Fit.FITS ? 0 : Math.max(1, pods);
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
