package redisha.command;

import static redisha.command.Options.single;
import static redisha.drill.timeline.Promise.Kind.LOST_WRITES;
import static redisha.drill.timeline.Promise.Kind.WRITE_PAUSE;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.drill.fault.Fault;
import redisha.drill.fault.Faults;
import redisha.drill.timeline.Promise;
import redisha.drill.timeline.RunSettings;
import redisha.drill.timeline.RunSettings.LoadPlan;
import redisha.drill.timeline.Timeline;
import redisha.finding.UserError;
import redisha.report.drill.RunReport;

/** What clients do during a drill, and which damage is allowed. */
final class DrillOptions {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,3})?)(ms|s)");
    private static final double SECOND = 1000;

    private int rate;
    private int connections;
    private int valueSize;
    private double timeout;
    private Double outage;
    private Long lost;

    void addTo(Command command) {
        command.add(single(Integer.class, given -> rate = given, "--rate")
                .paramLabel("NUMBER")
                .defaultValue("200")
                .description("Writes per second. Default: ${DEFAULT-VALUE}."));
        command.add(single(Integer.class, given -> connections = given, "--connections")
                .paramLabel("NUMBER")
                .defaultValue("4")
                .description("Clients that write, each with one connection. Default: ${DEFAULT-VALUE}."));
        command.add(single(Integer.class, given -> valueSize = given, "--value-size")
                .paramLabel("BYTES")
                .defaultValue("100")
                .description("Size of each value. Default: ${DEFAULT-VALUE}."));
        command.add(single(Double.class, given -> timeout = given, "--timeout")
                .paramLabel("TIME")
                .converters(DrillOptions::millis)
                .defaultValue("1s")
                .description("How long a client waits for a connection or a reply. Default: ${DEFAULT-VALUE}."));
        command.add(single(Double.class, given -> outage = given, "--max-outage")
                .paramLabel("TIME")
                .converters(DrillOptions::millis)
                .description(
                        "Longest allowed time without a successful write, as in 1.5s or 800ms. Default: depends on the"
                                + " scenario."));
        command.add(single(Long.class, given -> lost = given, "--max-lost")
                .paramLabel("NUMBER")
                .description("How many acknowledged writes may be lost. Default: depends on the scenario."));
    }

    /** @throws UserError when a number is too small */
    void check() {
        if (rate < 1 || connections < 1 || valueSize < 1 || timeout < 1) {
            throw new UserError(
                    "--rate, --connections and --value-size must be at least 1, --timeout at least 1ms",
                    "An outage can be measured only under load.");
        }
        if (lost != null && lost < 0) {
            throw new UserError("--max-lost must be at least 0", "0 means that no acknowledged write may be lost.");
        }
    }

    LoadPlan load() {
        return new LoadPlan(rate, connections, valueSize, (int) Math.min(timeout, Integer.MAX_VALUE));
    }

    /** The result of a run, measured against the promises of its scenario and these options. */
    RunReport result(Timeline timeline) {
        RunSettings settings = timeline.settings();
        Fault fault = Faults.named(settings.scenario());
        List<Promise> promises = fault.allPromises(fault.variant(timeline), settings.timers(), settings.load()).stream()
                .filter(promise -> promise.appliesTo(timeline))
                .toList();
        if (settings.live()) {
            promises = Fault.inCluster(promises);
        }
        if (outage != null) {
            promises = WRITE_PAUSE.atMost(outage).replacedIn(promises);
        }
        if (lost != null) {
            promises = LOST_WRITES.atMost(lost).replacedIn(promises);
        }
        return RunReport.of(timeline, promises);
    }

    private static double millis(String text) {
        Matcher duration = DURATION.matcher(text);
        if (!duration.matches()) {
            throw new UserError("'" + text + "' is not a time", "Write seconds or milliseconds, as in 1.5s or 800ms.");
        }
        return Double.parseDouble(duration.group(1)) * (duration.group(2).equals("s") ? SECOND : 1);
    }
}
