package redisha.drill.fault;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One step of the scenario {@code random}. Times are milliseconds.
 *
 * @param number counted from 1
 * @param at since the first step
 * @param length until it is undone
 * @param onMaster whether it aims at the member that is master at that moment, or at a replica
 * @param choice decides everything else: which replica, container or proxy
 */
record RandomStep(int number, long at, Action action, long length, boolean onMaster, int choice) {
    /** Longer than members wait for one that is missing. */
    static final int LATE = 25_000;

    private static final int FEWEST = 3;
    private static final int MOST = 5;
    private static final int FEWEST_OF_PEOPLE = 2;
    private static final int MOST_OF_PEOPLE = 4;
    private static final int SHORTEST = 200;
    private static final int ELECTION = 2000;
    private static final int CHOICES = 3600;

    /** One in so many seeds has a closing step. */
    private static final int SEEDS_PER_CLOSING = 3;

    /** Who or what takes a step, and when. */
    enum Group {
        MACHINE,
        PERSON,
        /** When the release has recovered from the other steps. */
        LAST,
        /** After all others: a server is not what it seems to be. */
        CLOSING,
        /** Only where disks are slow all the time. */
        SLOW_DISK;

        List<Action> actions() {
            return Stream.of(Action.values()).filter(each -> each.group == this).toList();
        }
    }

    /** What a step does. */
    enum Action {
        BUSY_SCRIPT(6, false),
        STOP_REDIS(4, true),
        FREEZE_POD(1, true),
        KILL_REDIS(3, true),
        KILL_SIDECAR(2, true),
        DELETE_POD(4, true),
        LOSE_NODE(2, true),
        SLOW_START(2, true),
        LOSE_DISK(1, false),
        SLOW_DISKS(3, false),
        CUT_NETWORK(3, false),
        POWER_CUT(1, false),
        DELETE_PROXY(1, false),
        REPLICATE_THROUGH_SERVICE(Group.PERSON),
        REPLICATE_DIRECTLY(Group.PERSON),
        ACL_DELUSER(Group.PERSON),
        CONFIG_SET(Group.PERSON),
        CONFIG_REWRITE(Group.PERSON),
        REPLICAOF(Group.PERSON),
        CLIENT_KILL(Group.PERSON),
        SENTINEL_RESET(Group.PERSON),
        SENTINEL_REMOVE(Group.PERSON),
        SENTINEL_FAILOVER(Group.PERSON),
        LOSE_TWO_DISKS(Group.LAST),
        RETURN_LATE(Group.LAST),
        RETURN_FROM_SNAPSHOT(Group.LAST),
        RETURN_LATE_AND_EQUAL(Group.LAST),
        STOP_APPENDING(Group.LAST),
        REJECT(Group.CLOSING),
        REJECT_AND_HAND_OVER(Group.CLOSING),
        REJECT_AND_CRASH(Group.CLOSING),
        STRANGER(Group.CLOSING),
        STRANGER_AT_ADDRESS(Group.CLOSING),
        REWRITE(Group.SLOW_DISK),
        STOP_DURING_UPDATE(Group.SLOW_DISK),
        STOP_AFTER_RESTARTS(Group.SLOW_DISK);

        private final Group group;
        private final int weight;
        private final boolean repeats;

        Action(int weight, boolean repeats) {
            this.group = Group.MACHINE;
            this.weight = weight;
            this.repeats = repeats;
        }

        Action(Group group) {
            this.group = group;
            this.weight = 1;
            this.repeats = false;
        }

        Group group() {
            return group;
        }

        boolean comesLast() {
            return group == Group.LAST;
        }

        /** One member is left with the newest data, and the others start without it. */
        boolean leavesOneCopy() {
            return this == LOSE_TWO_DISKS || this == RETURN_LATE;
        }
    }

    /**
     * The steps of one run, in order of time. All is drawn here, so that nothing that happens in the run changes them.
     *
     * @param random takes a bound and answers a number below it
     * @param downAfter Sentinel's down-after-milliseconds, the scale of all times
     */
    static List<RandomStep> plan(IntUnaryOperator random, long downAfter) {
        List<Action> actions = new ArrayList<>();
        for (Action action : Group.MACHINE.actions()) {
            actions.addAll(Collections.nCopies(action.weight, action));
        }
        int count = FEWEST + random.applyAsInt(MOST - FEWEST + 1);
        List<RandomStep> steps = new ArrayList<>();
        long at = 0;
        for (int number = 1; number <= count; number++) {
            Action action = actions.get(random.applyAsInt(actions.size()));
            actions.removeIf(each -> each == action && !action.repeats);
            long length = length(random, downAfter);
            boolean onMaster = random.applyAsInt(number == 1 ? 5 : 2) > 0;
            steps.add(new RandomStep(number, at, action, length, onMaster, random.applyAsInt(CHOICES)));
            at += random.applyAsInt(random.applyAsInt(3) == 0 ? ELECTION : (int) downAfter + ELECTION);
        }
        List<Action> endings = Group.LAST.actions();
        int last = random.applyAsInt(endings.size() + 1);
        if (last < endings.size()) {
            Action action = endings.get(last);
            long length = length(random, downAfter);
            boolean late = action == Action.RETURN_LATE
                    || action == Action.RETURN_LATE_AND_EQUAL
                    || action == Action.LOSE_TWO_DISKS && random.applyAsInt(3) > 0;
            boolean onMaster = action == Action.RETURN_LATE || random.applyAsInt(action.leavesOneCopy() ? 2 : 4) > 0;
            long end = steps.stream().mapToLong(RandomStep::end).max().orElseThrow();
            steps.add(new RandomStep(
                    count + 1, end, action, late ? LATE + length : length, onMaster, random.applyAsInt(CHOICES)));
        }
        return steps;
    }

    /** The same steps with those of people between and after them. These are drawn last, so a seed has the same faults either way. */
    static List<RandomStep> planWithPeople(IntUnaryOperator random, long downAfter) {
        List<RandomStep> steps = plan(random, downAfter);
        long end = steps.stream()
                .filter(step -> !step.action().comesLast())
                .mapToLong(RandomStep::end)
                .max()
                .orElseThrow();
        List<Action> actions = new ArrayList<>(Group.PERSON.actions());
        int count = FEWEST_OF_PEOPLE + random.applyAsInt(MOST_OF_PEOPLE - FEWEST_OF_PEOPLE + 1);
        for (int i = 0; i < count; i++) {
            Action action = actions.remove(random.applyAsInt(actions.size()));
            long at = random.applyAsInt((int) (end + 3 * downAfter));
            long length = length(random, downAfter);
            steps.add(new RandomStep(0, at, action, length, random.applyAsInt(3) > 0, random.applyAsInt(CHOICES)));
        }
        steps.sort(Comparator.comparing((RandomStep step) -> step.action().comesLast())
                .thenComparingLong(RandomStep::at));
        return IntStream.range(0, steps.size())
                .mapToObj(i -> steps.get(i).numbered(i + 1))
                .toList();
    }

    /**
     * The overlapping faults of {@link #plan} for disks that are slow already, and as the last step a clean stop of all members.
     *
     * @param restart how long one member may take in an update
     */
    static List<RandomStep> planWithStop(IntUnaryOperator random, long downAfter, long restart) {
        List<RandomStep> steps = new ArrayList<>();
        for (RandomStep step : plan(random, downAfter)) {
            if (!step.action.comesLast()) {
                Action action = step.action == Action.SLOW_DISKS ? Action.REWRITE : step.action;
                steps.add(new RandomStep(step.number, step.at, action, step.length, step.onMaster, step.choice));
            }
        }
        long end = steps.stream().mapToLong(RandomStep::end).max().orElseThrow();
        boolean updates = random.applyAsInt(3) == 0;
        Action stop = updates ? Action.STOP_DURING_UPDATE : Action.STOP_AFTER_RESTARTS;
        long length = SHORTEST + random.applyAsInt((int) (updates ? restart : downAfter));
        steps.add(new RandomStep(steps.size() + 1, end, stop, length, true, 0));
        return steps;
    }

    /**
     * The step that follows all others in some seeds. It is drawn after those of people, so it changes no other step of a seed, and is
     * the same in all random scenarios.
     *
     * @param random from its first number on
     * @param before the other steps of the scenario
     */
    static Optional<RandomStep> closing(IntUnaryOperator random, long downAfter, List<RandomStep> before) {
        planWithPeople(random, downAfter);
        if (random.applyAsInt(SEEDS_PER_CLOSING) > 0) {
            return Optional.empty();
        }
        List<Action> actions = Group.CLOSING.actions();
        Action action = actions.get(random.applyAsInt(actions.size()));
        long end = before.stream().mapToLong(RandomStep::end).max().orElseThrow();
        long length = length(random, downAfter);
        return Optional.of(new RandomStep(before.size() + 1, end, action, length, false, random.applyAsInt(CHOICES)));
    }

    private RandomStep numbered(int other) {
        return new RandomStep(other, at, action, length, onMaster, choice);
    }

    /** Half of all steps end during the election that they cause, where most can go wrong. */
    private static long length(IntUnaryOperator random, long downAfter) {
        return random.applyAsInt(2) == 0
                ? downAfter + random.applyAsInt(ELECTION)
                : SHORTEST + random.applyAsInt((int) downAfter + 2 * ELECTION);
    }

    long end() {
        return at + length;
    }

    /** How a report names it. */
    String describe(boolean hitsMaster, String what) {
        return "step " + number + (hitsMaster ? ", on the master: " : ": ") + what;
    }

    <T> T oneOf(List<T> all) {
        return all.get(choice % all.size());
    }
}
