package redisha.report.drill;

import static redisha.report.Json.object;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import redisha.drill.timeline.Attempt;
import redisha.drill.timeline.Outcome;
import redisha.drill.timeline.Prediction;
import redisha.drill.timeline.Promise;
import redisha.drill.timeline.RunSettings.LoadPlan;
import redisha.drill.timeline.RunSettings.Timers;
import redisha.drill.timeline.Timeline.Span;

/**
 * Everything but the single attempts, which saved timelines have, as one JSON document. Times are milliseconds with one
 * decimal, moments count from the fault and are negative before it. What was not measured is left out.
 */
final class DrillJson {
    /** Milliseconds of each number in {@code series}. */
    private static final double STEP = 100;

    static Map<String, Object> of(DrillReport report) {
        return object(
                "summary",
                object(
                        "kept", report.kept(),
                        "scenarios", report.scenarios().size(),
                        "runs", report.runs().size(),
                        "seeds", report.seeds(),
                        "versions", report.versions()),
                "notes",
                report.notes(),
                "scenarios",
                report.scenarios().stream().map(DrillJson::scenario).toList());
    }

    private static Map<String, Object> scenario(ScenarioReport scenario) {
        Map<String, Object> figures = new LinkedHashMap<>();
        for (Metric metric : Metric.values()) {
            scenario.statistics(metric)
                    .ifPresent(each -> figures.put(
                            metric.key(),
                            object(
                                    "least", decimal(each.least()),
                                    "median", decimal(each.median()),
                                    "most", decimal(each.most()))));
        }
        return object(
                "scenario", scenario.title(),
                "subject", scenario.subject(),
                "kept", scenario.verdict().kept(),
                "verdict", scenario.verdict().toString(),
                "figures", figures,
                "errors", scenario.errors(),
                "promises",
                        scenario.promises().stream()
                                .map(each -> promise(each.text(), each.verdict(), each.seen()))
                                .toList(),
                "runs", scenario.runs().stream().map(DrillJson::run).toList());
    }

    private static Map<String, Object> promise(String text, Promise.Verdict verdict, Object seen) {
        return object("promise", text, "kept", verdict.kept(), "seen", seen);
    }

    private static Map<String, Object> run(RunReport run) {
        Outcome outcome = run.outcome();
        double fault = outcome.fault();
        LoadPlan load = run.settings().load();
        Timers timers = run.settings().timers();
        Map<String, Object> figures = new LinkedHashMap<>();
        for (Metric metric : Metric.values()) {
            OptionalDouble measured = metric.of(outcome);
            measured.ifPresent(value -> figures.put(metric.key(), decimal(value)));
        }
        return object(
                "run", run.settings().run(),
                "seed", run.settings().seed(),
                "kept", run.verdict().kept(),
                "verdict", run.verdict().toString(),
                "load",
                        object(
                                "rate", load.rate(),
                                "connections", load.connections(),
                                "valueSize", load.valueSize(),
                                "timeoutMillis", load.timeout()),
                "timers",
                        object(
                                "downAfterMillis", timers.downAfter(),
                                "failoverTimeoutMillis", timers.failoverTimeout(),
                                "maxLagMillis", timers.maxLag(),
                                "proxyIntervalMillis", timers.proxyInterval(),
                                "voteIntervalMillis", timers.voteInterval()),
                "figures", figures,
                "errors", outcome.writes().errors(),
                "predictedOutage", prediction(run),
                "verdicts",
                        run.promises().stream()
                                .map(each -> promise(each.promise().text(), each.verdict(), each.seen()))
                                .toList(),
                "writeGaps", spans(outcome.writeGaps().notable(), fault),
                "readGaps", spans(outcome.readGaps().notable(), fault),
                "twoMasters", spans(outcome.twoMasters().spans(), fault),
                "losses",
                        outcome.losses().stream()
                                .map(loss -> object(
                                        "route", loss.route(),
                                        "server", loss.server(),
                                        "writes", loss.writes(),
                                        "from", decimal(loss.time().from() - fault),
                                        "to", decimal(loss.time().to() - fault)))
                                .toList(),
                "masters",
                        outcome.masters().stream()
                                .map(masters -> object(
                                        "from", decimal(masters.time().from() - fault),
                                        "to", decimal(masters.time().to() - fault),
                                        "members", masters.names()))
                                .toList(),
                "series",
                        object(
                                "from", decimal(run.visible().from() - fault),
                                "step", decimal(STEP),
                                "acknowledged", run.writesPerStep(STEP, Attempt::acknowledged),
                                "failed", run.writesPerStep(STEP, attempt -> !attempt.acknowledged())),
                "events",
                        run.timeline().events().stream()
                                .filter(event -> !event.kind().isEvidence())
                                .map(event -> object(
                                        "at", decimal(event.at() - fault),
                                        "where", event.where(),
                                        "kind", event.kind(),
                                        "text", event.text()))
                                .toList(),
                "story",
                        RunLog.of(run).stream()
                                .map(entry -> object(
                                        "at", decimal(entry.at()),
                                        "who", entry.who(),
                                        "weight", entry.weight(),
                                        "what", entry.what()))
                                .toList());
    }

    private static Optional<Map<String, Object>> prediction(RunReport run) {
        return run.prediction()
                .map(prediction -> object(
                        "leastMillis", decimal(prediction.least()),
                        "mostMillis", decimal(prediction.most()),
                        "parts",
                                prediction.parts().stream().map(DrillJson::part).toList()));
    }

    private static Map<String, Object> part(Prediction.Part part) {
        return object("name", part.name(), "leastMillis", decimal(part.least()), "mostMillis", decimal(part.most()));
    }

    private static List<Map<String, Object>> spans(List<Span> spans, double fault) {
        return spans.stream()
                .map(span -> object("from", decimal(span.from() - fault), "to", decimal(span.to() - fault)))
                .toList();
    }

    /** One decimal, none for whole numbers. */
    private static BigDecimal decimal(double number) {
        BigDecimal decimal =
                BigDecimal.valueOf(number).setScale(1, RoundingMode.HALF_UP).stripTrailingZeros();
        return decimal.scale() < 0 ? decimal.setScale(0) : decimal;
    }
}
