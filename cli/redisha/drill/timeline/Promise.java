package redisha.drill.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import redisha.drill.timeline.Event.ProcessCount;
import redisha.redis.Seconds;

/** One thing that a scenario promises of a run: what is measured stays within a limit. */
public record Promise(Kind kind, double limit) {
    private static final double NEVER = Double.POSITIVE_INFINITY;

    /** What is promised, a clause: {@code writes pause for at most 1.5 s}. */
    public String text() {
        return kind.text.apply(limit);
    }

    /** A run without an acknowledged write before the fault keeps no promise, since it had nothing to lose. */
    public Result check(Outcome run) {
        if (!run.served()) {
            return new Result(
                    this, Verdict.BROKEN, "no write was acknowledged before the fault, so this run proves nothing");
        }
        double excess = kind.measure.applyAsDouble(run) - limit;
        // A busy machine excuses a delay, but no loss.
        boolean excused = (kind == Kind.WRITE_PAUSE || kind == Kind.START) && excess <= run.busy();
        Verdict verdict = excess <= 0 ? Verdict.KEPT : excused ? Verdict.TOO_BUSY_TO_JUDGE : Verdict.BROKEN;
        return new Result(this, verdict, kind.seen.apply(run));
    }

    /** The data of the members is not compared in older timelines, nor where the release did not recover or forbids it. */
    public boolean appliesTo(Timeline timeline) {
        return kind != Kind.CONTENTS || comparison(timeline).isPresent();
    }

    private static Optional<Event> comparison(Timeline timeline) {
        return timeline.events().stream()
                .filter(event -> event.kind() == Event.Kind.SAME_CONTENTS || event.kind() == Event.Kind.OTHER_CONTENTS)
                .findFirst();
    }

    /** These promises with this one, which replaces the one of its kind. */
    public List<Promise> replacedIn(List<Promise> promises) {
        List<Promise> all = new ArrayList<>(promises);
        all.replaceAll(each -> each.kind == kind ? this : each);
        if (!all.contains(this)) {
            all.add(this);
        }
        return all;
    }

    /** @param seen what was measured, a clause: {@code the longest pause was 1.32 s} */
    public record Result(Promise promise, Verdict verdict, String seen) {}

    /** The worst comes last. */
    public enum Verdict {
        KEPT,
        TOO_BUSY_TO_JUDGE,
        BROKEN;

        public boolean kept() {
            return this == KEPT;
        }

        public static <T> Verdict worst(List<T> all, Function<T, Verdict> verdict) {
            return all.stream().map(verdict).max(Comparator.naturalOrder()).orElse(KEPT);
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** What can be promised. Times are milliseconds; the time of something that never happened is infinite. */
    public enum Kind {
        /** The longest time without an acknowledged write through the proxy. */
        WRITE_PAUSE(
                run -> run.writes().acknowledged() > 0 && run.writeGaps().resumed()
                        ? run.writeGaps().longest().length()
                        : NEVER,
                limit -> "writes pause for at most " + Seconds.text(limit),
                run -> run.writes().acknowledged() == 0 ? "no write was acknowledged" : pause(run.writeGaps())),

        /** Writes that were acknowledged through the proxy and are missing after recovery. */
        LOST_WRITES(
                run -> run.keptRead() ? run.writes().lost() : NEVER,
                limit -> lost(limit, "acknowledged write%s"),
                run -> missing(run, run.writes())),

        /** The same for writes on the minority's side of a partition. */
        LOST_WRITES_OF_MINORITY(
                run -> run.keptRead() ? run.minorityWrites().lost() : NEVER,
                limit -> lost(limit, "write%s that the minority acknowledged"),
                run -> missing(run, run.minorityWrites())),

        /** Lost writes that no crash, cut or deposal of their master explains. */
        AVOIDABLE_LOSS(
                run -> run.keptRead() ? run.avoidableLoss().size() : NEVER,
                limit -> "only writes that a crashed or cut-off master had not replicated are lost",
                run -> run.keptRead() ? avoidable(run) : missing(run, run.writes())),

        FALSE_ALARMS(
                run -> run.timeline().events(Event.Kind.FALSE_ALARM).size(),
                limit -> "a copy is reported only if it has a write that the master lacks",
                run -> found(run, Event.Kind.FALSE_ALARM, "no other was")),

        UNDELETED(
                run -> run.timeline().events(Event.Kind.UNDELETED).size(),
                limit -> "deleted data stays deleted",
                run -> found(run, Event.Kind.UNDELETED, "none came back")),

        /** Whether members have different keys or values after the writers have stopped. */
        CONTENTS(
                run -> run.timeline().events(Event.Kind.OTHER_CONTENTS).size(),
                limit -> "all members end with the same data",
                run -> comparison(run.timeline()).map(Event::text).orElse("it was not compared")),

        /** Answers of replicas that a key does not exist which they had before the first fault. */
        MISSING_KEYS(
                run -> run.timeline().events(Event.Kind.KEY_MISSING).size(),
                limit -> "no replica says that an old key is missing",
                run -> found(run, Event.Kind.KEY_MISSING, oldKeyReads(run))),

        /** From the last fault to the last acknowledged write before a repair. */
        LAST_WRITE(
                run -> run.lastWrite().orElse(0),
                limit -> "writes are refused within " + Seconds.text(limit) + " after the fault",
                run -> run.lastWrite().isEmpty()
                        ? "no write was acknowledged after the fault"
                        : "the last write was acknowledged "
                                + Seconds.text(run.lastWrite().getAsDouble()) + " after it"),

        /** Whether the proxy sent writes to two servers that both called themselves master. */
        TWO_MASTERS(
                run -> run.proxyToTwoMasters().happened() ? 1 : 0,
                limit -> "the proxy sends writes to one master at a time",
                run -> run.proxyToTwoMasters().happened()
                        ? String.join(" and ", run.proxyToTwoMasters().servers()) + " both got writes for "
                                + Seconds.text(run.proxyToTwoMasters().length())
                        : "never to two at once"),

        FAILOVERS(
                Outcome::failovers,
                limit -> "there is no failover",
                run -> run.failovers() == 0 ? "there was none" : "Sentinel began " + run.failovers()),

        /** From the first fault until the release is healthy for good. */
        RECOVERY(
                run -> run.recovery().orElse(NEVER),
                limit -> "the release is healthy again within " + Seconds.text(limit),
                run -> run.recovery().isEmpty()
                        ? "it never was"
                        : "it was after " + Seconds.text(run.recovery().getAsDouble())),

        /** From the last repair, which starts all members, until the release is healthy. */
        START(
                run -> run.restart().orElse(NEVER),
                limit -> "all members have started within " + Seconds.text(limit),
                run -> run.restart().isEmpty()
                        ? "they never had"
                        : "they had after " + Seconds.text(run.restart().getAsDouble())),

        /** From the return of a member until writes are acknowledged; the pause before its return does not count. */
        WRITE_PAUSE_AFTER_RETURN(
                run -> run.writes().acknowledged() > 0 && run.writeGaps().resumed() ? run.pauseAfterReturn() : NEVER,
                limit -> "writes resume within " + Seconds.text(limit) + " after the last member is back",
                run -> run.writeGaps().resumed()
                        ? "they did after " + Seconds.text(run.pauseAfterReturn())
                        : "they never did"),

        /** In the container that has most, after the calls of all probes at the end of a run. */
        ZOMBIES(
                run -> run.processes().stream()
                        .mapToInt(ProcessCount::zombies)
                        .max()
                        .orElse(0),
                limit -> "zombie processes do not pile up",
                run -> run.processes().stream()
                        .max(Comparator.comparingInt(ProcessCount::zombies))
                        .map(most ->
                                most.zombies() == 0 ? "no container has any" : most.container() + " has " + most.text())
                        .orElse("they were not counted")),

        /** Writes through the proxy that end in an error of any class. */
        ERRORS(
                run -> run.writes().refused(),
                limit -> limit == 0 ? "clients see no error" : "clients see at most " + amount(limit, "error%s"),
                run -> run.writes().refused() == 0
                        ? "they saw none"
                        : "they saw " + run.writes().refused() + ": "
                                + String.join(", ", run.writes().errors().keySet()));

        private final ToDoubleFunction<Outcome> measure;
        private final DoubleFunction<String> text;
        private final Function<Outcome, String> seen;

        Kind(ToDoubleFunction<Outcome> measure, DoubleFunction<String> text, Function<Outcome, String> seen) {
            this.measure = measure;
            this.text = text;
            this.seen = seen;
        }

        public Promise atMost(double limit) {
            return new Promise(this, limit);
        }

        public Promise never() {
            return atMost(0);
        }

        private static String found(Outcome run, Event.Kind kind, String otherwise) {
            return run.timeline().events(kind).stream()
                    .map(event -> event.where() + " " + event.text())
                    .findFirst()
                    .orElse(otherwise);
        }

        private static String oldKeyReads(Outcome run) {
            long reads = run.timeline().events(Event.Kind.OLD_KEY_READS).stream()
                    .mapToLong(event -> Long.parseLong(event.text()))
                    .sum();
            return reads == 0 ? "none was read" : amount(reads, "read%s") + " found it";
        }

        private static String pause(Gaps gaps) {
            return "the longest pause was " + Seconds.text(gaps.longest().length())
                    + (gaps.resumed() ? "" : ", and the run ended in a pause");
        }

        private static String avoidable(Outcome run) {
            List<Attempt> others = run.avoidableLoss();
            long excused = run.writes().lost() + run.minorityWrites().lost() - others.size();
            return amount(excused, "such write%s") + " and " + amount(others.size(), "other%s") + " were"
                    + (others.isEmpty()
                            ? ""
                            : ", the first at "
                                    + Seconds.sinceFault(others.get(0).end() - run.fault()));
        }

        private static String missing(Outcome run, AttemptCounts writes) {
            return run.keptRead()
                    ? writes.lost() + " of " + writes.acknowledged() + " were"
                    : "the writes that Redis has could not be read";
        }

        /** {@code no acknowledged write is lost}, {@code at most 2 acknowledged writes are lost}. */
        private static String lost(double limit, String noun) {
            return (limit == 0 ? "no " + noun.formatted("") : "at most " + amount(limit, noun))
                    + (limit > 1 ? " are lost" : " is lost");
        }

        private static String amount(double amount, String noun) {
            return (long) amount + " " + noun.formatted(amount == 1 ? "" : "s");
        }
    }
}
