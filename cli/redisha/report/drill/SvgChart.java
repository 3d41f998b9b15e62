package redisha.report.drill;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import redisha.drill.timeline.Attempt;
import redisha.drill.timeline.AttemptCounts.Loss;
import redisha.drill.timeline.Outcome;
import redisha.drill.timeline.Timeline.Span;
import redisha.redis.Seconds;
import redisha.report.Xml;

/**
 * A run as SVG: writes over time, acknowledged below and failed on top of them, with the turns of the run above, and
 * below them rows of bars, such as who was master when. Widths are per cent of the page, heights are pixels.
 */
record SvgChart(Xml svg, RunReport run, TimeAxis axis, ChartLabels labels) {
    private static final double WIDTH = 100;

    /** Height of the writes. */
    private static final double PLOT = 170;

    private static final double ROW = 20;
    private static final double BAR = 12;
    static final double LINE = 15;
    static final double GAP = 8;

    /** From the middle of a letter to the line it stands on. */
    private static final double HALF_LETTER = 4;

    /** Milliseconds. */
    private static final double STEP = 100;

    private static final int LONGEST_NAME = 20;

    /** @param kind the class of its bars, which decides their colour */
    private record Row(String name, String kind, List<Span> bars) {}

    static TimeAxis axis(RunReport run) {
        return new TimeAxis(run.visible(), run.outcome().fault(), WIDTH);
    }

    static void write(Xml svg, RunReport run, String title) {
        TimeAxis axis = axis(run);
        new SvgChart(svg, run, axis, new ChartLabels(RunLog.of(run), axis)).write(title);
    }

    private void write(String title) {
        List<Row> rows = rows();
        double bottom = labels.height() + PLOT;
        double end = bottom + GAP + ROW * rows.size();
        svg.element(
                "svg.chart",
                () -> {
                    svg.element("title", title);
                    grid(end);
                    writes(bottom);
                    for (int row = 0; row < rows.size(); row++) {
                        row(rows.get(row), bottom + GAP + row * ROW);
                    }
                    labels.write(svg, end);
                },
                "height",
                end + LINE + GAP,
                "role",
                "img");
    }

    static String percent(double x) {
        return Xml.number(x) + "%";
    }

    private List<Row> rows() {
        Outcome outcome = run.outcome();
        List<Row> rows = new ArrayList<>();
        rows.add(new Row("no write", "outage", outcome.writeGaps().notable()));
        rows.add(new Row("no read", "outage", outcome.readGaps().notable()));
        rows.add(new Row(
                "lost", "outage", outcome.losses().stream().map(Loss::time).toList()));
        rows.add(new Row("two masters", "outage", outcome.twoMasters().spans()));
        rows.removeIf(row -> row.bars().isEmpty());
        outcome.timesAsMaster().forEach((name, times) -> rows.add(new Row(shortened(name), "master", times)));
        return rows;
    }

    /** Members differ at the end of their names. */
    private static String shortened(String name) {
        return name.length() <= LONGEST_NAME ? name : "\u2026" + name.substring(name.length() - LONGEST_NAME + 1);
    }

    private void grid(double end) {
        for (long second : axis.ticks()) {
            String x = percent(axis.atTick(second));
            svg.empty("line.grid", "x1", x, "x2", x, "y1", labels.height(), "y2", end);
            svg.element("text.tick", second + " s", "x", x, "y", end + LINE);
        }
    }

    private void writes(double bottom) {
        int[] all = run.writesPerStep(STEP, attempt -> true);
        double planned = run.settings().load().rate() * STEP / 1000;
        double most = Math.max(Arrays.stream(all).max().orElse(0), planned);
        Runnable areas = () -> {
            svg.empty("path.failed", "d", area(all, most));
            svg.empty("path.acknowledged", "d", area(run.writesPerStep(STEP, Attempt::acknowledged), most));
        };
        String box = "0 0 100 " + Xml.number(PLOT);
        svg.element("svg", areas, "viewBox", box, "preserveAspectRatio", "none", "y", bottom - PLOT, "height", PLOT);
        horizontal("planned", bottom - PLOT * planned / most, Xml.number(planned));
        horizontal("base", bottom, "0");
        name("writes / 100 ms", bottom - PLOT / 2);
    }

    private String area(int[] writes, double most) {
        StringBuilder path = new StringBuilder("M0 " + Xml.number(PLOT));
        for (int step = 0; step < writes.length; step++) {
            path.append("V").append(Xml.number(PLOT - PLOT * writes[step] / most));
            path.append("H").append(Xml.number(axis.at(axis.time().from() + (step + 1) * STEP)));
        }
        return path.append("V").append(Xml.number(PLOT)).append("Z").toString();
    }

    private void horizontal(String kind, double y, String label) {
        svg.empty("line." + kind, "x2", percent(WIDTH), "y1", y, "y2", y);
        name(label, y + HALF_LETTER);
    }

    private void name(String text, double y) {
        svg.element("text.name", text, "dx", -GAP, "y", y);
    }

    private void row(Row row, double y) {
        for (Span bar : row.bars()) {
            double from = axis.at(bar.from());
            String times = Seconds.sinceFault(bar.from() - axis.fault()) + " to "
                    + Seconds.sinceFault(bar.to() - axis.fault());
            svg.element(
                    "rect." + row.kind(),
                    () -> svg.element("title", row.name() + ": " + times),
                    "x",
                    percent(from),
                    "y",
                    y,
                    "width",
                    percent(Math.max(0.1, axis.at(bar.to()) - from)),
                    "height",
                    BAR);
        }
        name(row.name(), y + BAR / 2 + HALF_LETTER);
    }
}
