package redisha.report.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Scanner;
import redisha.drill.timeline.Promise.Verdict;
import redisha.drill.timeline.RunSettings;
import redisha.redis.Seconds;
import redisha.report.Table;
import redisha.report.Text;
import redisha.report.Xml;
import redisha.report.drill.RunLog.Weight;

/** One page that needs nothing else: tables, and of each run a chart with its log. */
record DrillHtml(DrillReport report, Xml html) {

    /** Without the characters that XML escapes and HTML would not read back here. */
    static final String STYLE = new Scanner(DrillHtml.class.getResourceAsStream("/templates/drill.css"), UTF_8)
            .useDelimiter("\\A")
            .next();

    static String write(DrillReport report) {
        return Xml.html(html -> new DrillHtml(report, html).page());
    }

    private void page() {
        String title = "redisha drill: " + String.join(", ", report.subjects());
        html.element("head", () -> {
            html.empty("meta", "charset", "utf-8");
            html.empty("meta", "name", "viewport", "content", "width=device-width, initial-scale=1");
            html.element("title", title);
            html.element("style", STYLE);
        });
        html.element("body", () -> {
            html.element("h1", title);
            html.element("p." + (report.kept() ? "kept" : "broken"), report.summary());
            report.scenarios().forEach(this::scenario);
            html.element("h2", "All scenarios");
            table(DrillTables.summary(report));
            html.element("footer", () -> {
                report.notes().forEach(note -> html.element("p", note));
                html.element("p", report.programs() + "; " + report.seed());
            });
        });
    }

    private void scenario(ScenarioReport scenario) {
        html.element("section", () -> {
            html.element("h2", () -> {
                html.text(scenario.title() + ", " + scenario.subject() + " ");
                verdict(scenario.verdict());
            });
            RunReport example = scenario.example();
            chart(scenario, example);
            html.element("ul", () -> scenario.promises()
                    .forEach(promise -> html.element("li", () -> {
                        verdict(promise.verdict());
                        html.text(": " + promise.sentence());
                    })));
            table(DrillTables.metrics(scenario));
            Table errors = new Table("Error", "Attempts of all runs");
            scenario.errors().forEach((error, attempts) -> errors.add(error, Text.number(attempts)));
            if (!errors.rows().isEmpty()) {
                table(errors);
            }
            for (RunReport run : scenario.runs()) {
                html.element("details", () -> {
                    html.element("summary", title(scenario, run));
                    if (run != example) {
                        chart(scenario, run);
                    }
                    log(run);
                });
            }
        });
    }

    private void verdict(Verdict verdict) {
        html.element("span." + (verdict.kept() ? "kept" : "broken"), verdict.toString());
    }

    private void chart(ScenarioReport scenario, RunReport run) {
        html.element("figure", () -> {
            SvgChart.write(html, run, title(scenario, run));
            html.element("figcaption", () -> {
                html.text(title(scenario, run) + ": ");
                legend("acknowledged", "acknowledged writes");
                legend("failed", "failed writes and other trouble");
                legend("master", "master");
                legend("sign", "events, as in the log below");
            });
        });
    }

    private void legend(String kind, String meaning) {
        html.element("span." + kind, "\u25a0");
        html.text(" " + meaning + " ");
    }

    private static String title(ScenarioReport scenario, RunReport run) {
        RunSettings settings = run.settings();
        return scenario.title() + ", " + scenario.subject() + ", run " + settings.run() + " of "
                + scenario.runs().size() + ", seed " + settings.seed();
    }

    private void log(RunReport run) {
        Table table = new Table("Since the fault", "Who", "What");
        RunLog.of(run).stream()
                .filter(entry -> entry.weight() != Weight.DETAIL)
                .forEach(entry -> table.add(Seconds.sinceFault(entry.at()), entry.who(), entry.what()));
        table(table);
    }

    private void table(Table table) {
        html.element("table", () -> {
            html.element("thead", () -> row("th", table.heading()));
            html.element("tbody", () -> table.rows().forEach(row -> row("td", row)));
        });
    }

    private void row(String kind, List<String> cells) {
        html.element("tr", () -> {
            for (String cell : cells) {
                html.element(kind + (cell.equals("kept") || cell.equals("broken") ? "." + cell : ".cell"), cell);
            }
        });
    }
}
