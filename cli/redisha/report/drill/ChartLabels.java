package redisha.report.drill;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import redisha.drill.timeline.Timeline.Span;
import redisha.redis.Seconds;
import redisha.report.Xml;
import redisha.report.drill.RunLog.Entry;
import redisha.report.drill.RunLog.Weight;

/** The turns of a run as lines through a chart, with labels above it that do not overlap. */
final class ChartLabels {
    /** Of a monospaced font of 11 px, rounded up. */
    private static final double CHARACTER = 6.8;

    /** For each per cent of the narrowest chart with labels; {@link DrillHtml} hides them on pages below 940 px. */
    private static final double PIXELS = 6;

    private static final double OFFSET = 4;
    private static final double ABOVE = 12;

    private final TimeAxis axis;
    private final List<Entry> entries;
    private final List<Integer> rows;

    ChartLabels(List<Entry> log, TimeAxis axis) {
        this.axis = axis;
        this.entries = log.stream()
                .filter(each -> each.weight() == Weight.TURN && !each.label().isEmpty())
                .toList();
        this.rows = rows(widths(), SvgChart.GAP);
    }

    /** From where to where each label reaches. */
    List<Span> widths() {
        return entries.stream()
                .map(each -> new Span(
                        x(each) * PIXELS,
                        x(each) * PIXELS + OFFSET + CHARACTER * label(each).length()))
                .toList();
    }

    List<Integer> rows() {
        return rows;
    }

    /**
     * Distributes labels over the rows above a chart, so that they neither touch each other nor cover the line that leads
     * down from the start of another: of two that would, the later one is nearer to the chart.
     *
     * @param gap between two labels of a row
     * @return the row of each label, 0 the nearest to the chart
     */
    static List<Integer> rows(List<Span> labels, double gap) {
        Comparator<Integer> byStart =
                Comparator.comparingDouble(label -> labels.get(label).from());
        List<Integer> fromTheRight = IntStream.range(0, labels.size())
                .boxed()
                .sorted(byStart.thenComparing(Comparator.naturalOrder()).reversed())
                .toList();
        List<Integer> rows = new ArrayList<>(Collections.nCopies(labels.size(), 0));
        List<Integer> placed = new ArrayList<>();
        for (int label : fromTheRight) {
            double end = labels.get(label).to() + gap;
            int highest = placed.stream()
                    .filter(other -> labels.get(other).from() < end)
                    .mapToInt(rows::get)
                    .max()
                    .orElse(-1);
            rows.set(label, highest + 1);
            placed.add(label);
        }
        return rows;
    }

    double height() {
        return SvgChart.GAP
                + SvgChart.LINE * (rows.stream().mapToInt(each -> each).max().orElse(-1) + 1);
    }

    /** @param bottom where the lines end */
    void write(Xml svg, double bottom) {
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            String x = SvgChart.percent(x(entry));
            double y = height() - SvgChart.GAP - rows.get(i) * SvgChart.LINE;
            svg.empty("line.sign", "x1", x, "x2", x, "y1", y - ABOVE, "y2", bottom);
            svg.element(
                    "text.label",
                    () -> {
                        svg.element("title", Seconds.sinceFault(entry.at()) + " " + entry.who() + ": " + entry.what());
                        svg.text(label(entry));
                    },
                    "x",
                    x,
                    "dx",
                    OFFSET,
                    "y",
                    y);
        }
    }

    private double x(Entry entry) {
        return axis.at(axis.fault() + entry.at());
    }

    private static String label(Entry entry) {
        return entry.label() + " " + Seconds.number(entry.at());
    }
}
