package redisha.report.drill;

import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import redisha.drill.timeline.AttemptCounts;
import redisha.drill.timeline.Event.ProcessCount;
import redisha.drill.timeline.Outcome;
import redisha.redis.Seconds;
import redisha.report.Text;

/** What is measured in every run, in the order of the reports. */
enum Metric {
    OUTAGE(Unit.MILLIS, run -> ifAny(run.writes(), run.outage())),
    OUTAGE_OF_ONE_CLIENT(Unit.MILLIS, run -> ifAny(run.writes(), run.writeGaps().ofOneClient())),
    READ_OUTAGE(Unit.MILLIS, run -> ifAny(run.reads(), run.readGaps().longest().length())),
    ACKNOWLEDGED(Unit.COUNT, run -> run.writes().acknowledged()),
    REFUSED(Unit.COUNT, run -> run.writes().refused()),
    LOST(Unit.COUNT, run -> run.keptRead() ? run.writes().lost() : Double.NaN),
    DUPLICATED(Unit.RARE_COUNT, run -> run.writes().duplicated()),
    KEPT_WITHOUT_ACKNOWLEDGEMENT(Unit.RARE_COUNT, run -> run.writes().unacknowledged()),
    ACKNOWLEDGED_BY_MINORITY(Unit.RARE_COUNT, run -> run.minorityWrites().acknowledged()),
    LOST_BY_MINORITY(Unit.RARE_COUNT, run -> run.minorityWrites().lost()),
    MASTERS_AT_ONCE(Unit.COUNT, run -> run.masters().stream()
            .mapToInt(masters -> masters.names().size())
            .max()
            .orElse(0)),
    WRITES_TO_TWO_MASTERS(Unit.RARE_MILLIS, run -> run.twoMasters().length()),
    MACHINE_BUSY(Unit.RARE_MILLIS, Outcome::busy),
    /** Of the container that has most. */
    ZOMBIES(Unit.RARE_COUNT, run -> run.processes().stream()
            .mapToDouble(ProcessCount::zombies)
            .max()
            .orElse(Double.NaN)),
    RECOVERY(Unit.MILLIS, run -> run.recovery().orElse(Double.NaN)),
    RESTART(Unit.MILLIS, run -> run.restart().orElse(Double.NaN));

    private enum Unit {
        MILLIS,
        COUNT,
        /** Of something that most scenarios never see. */
        RARE_MILLIS,
        RARE_COUNT
    }

    private final Unit unit;
    private final ToDoubleFunction<Outcome> measure;

    Metric(Unit unit, ToDoubleFunction<Outcome> measure) {
        this.unit = unit;
        this.measure = measure;
    }

    private static double ifAny(AttemptCounts attempts, double measured) {
        return attempts.any() ? measured : Double.NaN;
    }

    /** Empty when there was nothing to measure. */
    OptionalDouble of(Outcome run) {
        double measured = measure.applyAsDouble(run);
        return Double.isNaN(measured) ? OptionalDouble.empty() : OptionalDouble.of(measured);
    }

    /** Whether a text for people has it: what is rare only where it occurred. */
    boolean isShown(ScenarioReport scenario) {
        return scenario.statistics(this)
                .filter(each -> unit == Unit.MILLIS || unit == Unit.COUNT || each.most() > 0)
                .isPresent();
    }

    /** {@code 5.93 s}, {@code 1,180} */
    String text(double value) {
        return isTime() ? Seconds.measured(value) : Text.number(Math.round(value));
    }

    /** {@code read outage} */
    String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** {@code readOutageMillis}, {@code lost} */
    String key() {
        StringBuilder key = new StringBuilder();
        for (String word : name().toLowerCase(Locale.ROOT).split("_")) {
            key.append(key.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1));
        }
        return key.append(isTime() ? "Millis" : "").toString();
    }

    private boolean isTime() {
        return unit == Unit.MILLIS || unit == Unit.RARE_MILLIS;
    }
}
