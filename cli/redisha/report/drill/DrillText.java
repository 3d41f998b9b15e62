package redisha.report.drill;

import java.util.List;
import java.util.stream.Collectors;
import redisha.drill.fault.Fault;
import redisha.drill.fault.Faults;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Promise.Verdict;
import redisha.drill.timeline.RunSettings;
import redisha.redis.Seconds;
import redisha.report.Style;
import redisha.report.Style.Colour;
import redisha.report.Style.Detail;
import redisha.report.Text;
import redisha.report.drill.RunLog.Entry;
import redisha.report.drill.RunLog.Weight;

/** For people: each scenario with the log of one run, its metrics and promises; then all scenarios in a table. */
record DrillText(ScenarioReport scenario, Style style) {

    /** Differences to a cluster that readers should know. */
    private static final String LIMITS =
            "  without effect: user ids, securityContext, resources; local programs replace the images;"
                    + " promises: drill --list\n";

    /** Columns for the pod or client in a log. */
    private static final int WHO = 32;

    static String write(DrillReport report, Style style) {
        if (style.detail() == Detail.QUIET) {
            return report.scenarios().stream()
                    .filter(scenario -> !scenario.verdict().kept())
                    .map(scenario -> new DrillText(scenario, style).write())
                    .collect(Collectors.joining("\n"));
        }
        return report.scenarios().stream()
                        .map(scenario -> new DrillText(scenario, style).write() + "\n")
                        .collect(Collectors.joining())
                + DrillTables.summary(report) + "\n" + Text.lines("  ", report.notes()) + "  " + report.programs()
                + "\n" + (report.live() ? "" : LIMITS) + "\n" + report.summary() + "\n";
    }

    private String write() {
        List<RunReport> runs = style.detail() == Detail.VERBOSE ? scenario.runs() : List.of(scenario.example());
        String errors = scenario.errors().entrySet().stream()
                .map(each -> each.getKey() + " " + Text.number(each.getValue()))
                .collect(Collectors.joining(", "));
        return style.paint(scenario.title() + ", " + scenario.subject(), Colour.BOLD) + ": "
                + verdict(scenario.verdict()) + "\n"
                + runs.stream().map(this::run).collect(Collectors.joining("\n")) + "\n"
                + DrillTables.metrics(scenario)
                + (errors.isEmpty() ? "" : "  errors: " + errors + "\n")
                + scenario.promises().stream()
                        .map(each -> "  " + verdict(each.verdict()) + ": " + each.sentence() + "\n")
                        .collect(Collectors.joining())
                + scenario.runs().stream().map(this::stepsOfFailure).collect(Collectors.joining());
    }

    /** What it takes to repeat a failed run whose steps the seed chose. */
    private String stepsOfFailure(RunReport run) {
        RunSettings settings = run.settings();
        if (run.verdict().kept()
                || Faults.find(settings.scenario())
                        .filter(Fault::hasRandomSteps)
                        .isEmpty()) {
            return "";
        }
        return "\n  To repeat the steps of run " + settings.run() + ": --scenario " + settings.scenario() + " --seed "
                + settings.seed()
                + (settings.run() == 1 ? "" : " --runs " + settings.run()) + "\n"
                + run.timeline().events(Event.Kind.FAULT).stream()
                        .map(step -> line(new Entry(
                                step.at() - run.outcome().fault(), step.where(), Weight.TURN, step.text(), "")))
                        .collect(Collectors.joining());
    }

    private String verdict(Verdict verdict) {
        return style.paint(verdict.toString(), verdict.kept() ? Colour.GREEN : Colour.RED);
    }

    private String run(RunReport run) {
        RunSettings settings = run.settings();
        int runs = scenario.runs().size();
        String heading = "  run " + settings.run() + (runs == 1 ? "" : ", one of " + runs) + ", seed " + settings.seed()
                + reason() + "\n";
        return style.paint(heading, Colour.DIM) + TextChart.write(run) + "\n"
                + RunLog.of(run).stream().filter(this::isShown).map(this::line).collect(Collectors.joining());
    }

    /** Why this run is shown and not another. */
    private String reason() {
        if (scenario.runs().size() == 1 || style.detail() == Detail.VERBOSE) {
            return "";
        }
        return scenario.verdict().kept() ? ", the median outage" : ", the longest outage that broke a promise";
    }

    private boolean isShown(Entry entry) {
        return style.detail() == Detail.VERBOSE
                || entry.weight() == Weight.TURN
                || entry.at() >= 0 && entry.weight() == Weight.STEP;
    }

    private String line(Entry entry) {
        String start = String.format("  %9s  %-" + (WHO - 1) + "s ", Seconds.sinceFault(entry.at()), entry.who());
        String line = Text.wrapped(start, entry.what());
        return (entry.weight() == Weight.TURN ? line : style.paint(line, Colour.DIM)) + "\n";
    }
}
