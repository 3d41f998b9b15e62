package redisha.report.drill;

import java.util.Arrays;
import redisha.drill.timeline.Attempt;
import redisha.drill.timeline.Timeline.Span;

/**
 * A run as three lines of characters: how many of the planned writes were acknowledged ({@code x} where all failed), the
 * ordinal of the master ({@code !} for two at once), and the seconds since the fault.
 */
record TextChart(RunReport run, Span time, double step) {
    private static final String LEVELS = "▁▂▃▄▅▆▇█";
    private static final int WIDTH = 70;
    private static final double SECOND = 1000;

    /** Every line ends with a line feed; nothing when there is no time to show. */
    static String write(RunReport run) {
        Span time = run.visible();
        TextChart chart = new TextChart(run, time, time.length() / WIDTH);
        return time.length() == 0
                ? ""
                : "  writes  " + chart.writes().stripTrailing() + "\n"
                        + "  master  " + chart.masters().stripTrailing() + "\n"
                        + "  s       " + chart.seconds() + "\n";
    }

    private String writes() {
        int[] acknowledged = run.writesPerStep(step, Attempt::acknowledged);
        int[] failed = run.writesPerStep(step, attempt -> !attempt.acknowledged());
        double planned = run.settings().load().rate() * step / SECOND;
        StringBuilder line = new StringBuilder();
        for (int column = 0; column < WIDTH; column++) {
            int level = (int) Math.ceil(LEVELS.length() * acknowledged[column] / planned) - 1;
            char none = failed[column] == 0 ? ' ' : 'x';
            line.append(acknowledged[column] == 0 ? none : LEVELS.charAt(Math.clamp(level, 0, LEVELS.length() - 1)));
        }
        return line.toString();
    }

    private String masters() {
        char[] line = new char[WIDTH];
        Arrays.fill(line, ' ');
        run.outcome().timesAsMaster().forEach((name, times) -> {
            char ordinal = name.charAt(name.length() - 1);
            for (Span master : times) {
                for (int column = column(master.from()); column < column(master.to()); column++) {
                    line[column] = line[column] == ' ' ? ordinal : '!';
                }
            }
        });
        return new String(line);
    }

    private int column(double at) {
        return Math.clamp(Math.round((at - time.from()) / step), 0, WIDTH);
    }

    private String seconds() {
        TimeAxis axis = new TimeAxis(time, run.outcome().fault(), WIDTH);
        StringBuilder line = new StringBuilder();
        for (long second : axis.ticks()) {
            int column = (int) Math.round(axis.atTick(second));
            if (column >= line.length()) {
                line.append(" ".repeat(column - line.length())).append('|').append(second);
            }
        }
        return line.toString();
    }
}
