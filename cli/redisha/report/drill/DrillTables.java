package redisha.report.drill;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import redisha.drill.timeline.Prediction;
import redisha.drill.timeline.Promise;
import redisha.redis.Seconds;
import redisha.report.Table;
import redisha.report.drill.ScenarioReport.Statistics;

/** The tables that all formats of a drill have. */
final class DrillTables {
    private static final String NOT_MEASURED = "-";

    /** Scenarios in rows; one subject with a column for each metric, or several subjects side by side. */
    static Table summary(DrillReport report) {
        if (report.subjects().size() == 1) {
            Table table = new Table("Scenario", "Promises", "Runs", "Outage", "Predicted", "Lost", "Healthy after");
            for (ScenarioReport scenario : report.scenarios()) {
                table.add(
                        scenario.title(),
                        scenario.verdict().toString(),
                        String.valueOf(scenario.runs().size()),
                        spread(scenario, Metric.OUTAGE),
                        prediction(scenario),
                        spread(scenario, Metric.LOST),
                        spread(scenario, Metric.RECOVERY));
            }
            return table;
        }
        Table table = new Table(withFirst("Scenario", report.subjects()));
        for (String title : report.titles()) {
            table.add(withFirst(
                            title,
                            report.subjects().stream()
                                    .map(subject -> report.scenarios().stream()
                                            .filter(each -> each.title().equals(title)
                                                    && each.subject().equals(subject))
                                            .findFirst()
                                            .map(DrillTables::cell)
                                            .orElse(NOT_MEASURED))
                                    .toList())
                    .toArray());
        }
        return table;
    }

    /** {@code 5.82 s (5.72 to 5.92), 0 lost, kept}, with what was unusual before the verdict. */
    private static String cell(ScenarioReport scenario) {
        List<String> parts = new ArrayList<>();
        parts.add(spread(scenario, Metric.OUTAGE));
        parts.add(spread(scenario, Metric.LOST) + " lost");
        if (Metric.LOST_BY_MINORITY.isShown(scenario)) {
            parts.add(spread(scenario, Metric.LOST_BY_MINORITY) + " lost by the minority");
        }
        if (Metric.WRITES_TO_TWO_MASTERS.isShown(scenario)) {
            parts.add("two masters for " + spread(scenario, Metric.WRITES_TO_TWO_MASTERS));
        }
        if (promised(scenario, Promise.Kind.START).findAny().isPresent()) {
            parts.add("all started after " + spread(scenario, Metric.RESTART));
        }
        parts.add(scenario.verdict().toString());
        return String.join(", ", parts);
    }

    /** What was measured in the runs of a scenario, beside what was predicted. */
    static Table metrics(ScenarioReport scenario) {
        boolean single = scenario.runs().size() == 1;
        List<String> heading = new ArrayList<>(List.of("Figure"));
        heading.addAll(single ? List.of("Measured") : List.of("Min", "Median", "Max"));
        scenario.prediction().ifPresent(each -> heading.add("Predicted"));
        Table table = new Table(heading);
        for (Metric metric : Metric.values()) {
            if (metric.isShown(scenario)) {
                Statistics statistics = scenario.statistics(metric).orElseThrow();
                List<String> row = new ArrayList<>(List.of(metric.title()));
                (single
                                ? Stream.of(statistics.median())
                                : Stream.of(statistics.least(), statistics.median(), statistics.most()))
                        .map(metric::text)
                        .forEach(row::add);
                scenario.prediction().ifPresent(each -> row.add(metric == Metric.OUTAGE ? each.text() : " "));
                table.add(row.toArray());
            }
        }
        return table;
    }

    /** One scenario with several subjects, one in each column. */
    static Table metrics(List<ScenarioReport> scenarios) {
        Table table = new Table(withFirst(
                "Figure", scenarios.stream().map(ScenarioReport::subject).toList()));
        addRow(table, "runs", scenarios, each -> String.valueOf(each.runs().size()));
        addRow(table, "promises", scenarios, each -> each.verdict().toString());
        addRow(table, "outage, at most", scenarios, each -> promised(each, Promise.Kind.WRITE_PAUSE)
                .map(promise -> Seconds.measured(promise.limit()))
                .findFirst()
                .orElse(NOT_MEASURED));
        addRow(table, "outage, predicted", scenarios, DrillTables::prediction);
        for (Metric metric : Metric.values()) {
            if (scenarios.stream().anyMatch(metric::isShown)) {
                addRow(table, metric.title(), scenarios, each -> spread(each, metric));
            }
        }
        return table;
    }

    private static void addRow(
            Table table, String title, List<ScenarioReport> scenarios, Function<ScenarioReport, String> cell) {
        table.add(withFirst(title, scenarios.stream().map(cell).toList()).toArray());
    }

    private static List<String> withFirst(String first, List<String> others) {
        return Stream.concat(Stream.of(first), others.stream()).toList();
    }

    private static Stream<Promise> promised(ScenarioReport scenario, Promise.Kind kind) {
        return scenario.runs().stream()
                .flatMap(run -> run.promises().stream())
                .map(Promise.Result::promise)
                .filter(promise -> promise.kind() == kind);
    }

    private static String prediction(ScenarioReport scenario) {
        return scenario.prediction().map(Prediction::text).orElse(NOT_MEASURED);
    }

    /** {@code 5.93 s (5.81 to 6.10)}, of a single run {@code 5.93 s}. */
    private static String spread(ScenarioReport scenario, Metric metric) {
        return scenario.statistics(metric)
                .map(each -> metric.text(each.median())
                        + (each.least() == each.most()
                                ? ""
                                : " (" + metric.text(each.least()).replace(" s", "") + " to "
                                        + metric.text(each.most()).replace(" s", "") + ")"))
                .orElse(NOT_MEASURED);
    }
}
