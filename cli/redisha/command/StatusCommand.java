package redisha.command;

import static redisha.command.Options.argument;
import static redisha.command.Options.flag;
import static redisha.command.Options.single;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import redisha.cluster.NamespaceClient;
import redisha.finding.UserError;
import redisha.redis.Await;
import redisha.report.StatusReport;
import redisha.report.Style;
import redisha.status.BugReport;
import redisha.status.Diagnosis;
import redisha.status.Observer;

/** {@code redisha status}: how a release in a cluster is, what is wrong with it, and what helps. */
final class StatusCommand extends Command {
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int MOST_LOOKS = 10;
    private static final String EMPTY_SCREEN = "\033[H\033[J";

    private final ReportOptions<StatusReport.Format> reporting = new ReportOptions<>(StatusReport.Format.class);
    private String release = "";
    private String namespace = "";
    private final KubeconfigOptions cluster = new KubeconfigOptions();
    private Path folder;
    private boolean watch;
    private boolean states;

    StatusCommand(Environment environment) {
        super(
                environment,
                "",
                "  redisha status -n redis",
                "  redisha status cache -n redis --context prod --watch",
                "  redisha status -n redis --file report",
                "",
                "Shows on one screen whether a release takes writes, which member is the master, what is"
                        + " wrong, why, and which command fixes it. It changes nothing. It needs to get and list the"
                        + " objects of the namespace, and to forward ports to pods; without a permission, it says what is"
                        + " not known. Exit code: 0 healthy, 1 not healthy, 2 not known.");
        add(argument(String.class, given -> release = given)
                .paramLabel("RELEASE")
                .arity("0..1")
                .description("Name of the release. Default: the only one in the namespace."));
        add(single(String.class, given -> namespace = given, "-n", "--namespace")
                .paramLabel("NAMESPACE")
                .description("Namespace of the release. Default: that of the context."));
        cluster.addTo(this, "");
        add(flag(given -> watch = given, "-w", "--watch")
                .description("Keep watching until Ctrl-C. Without a terminal, print each change."));
        add(single(Path.class, given -> folder = given, "--file")
                .paramLabel("DIR")
                .description("Also write the status, objects, events and logs to this folder, without secrets."));
        add(flag(given -> states = given, "--states")
                .description("List the states that are recognised, with their fixes."));
        reporting.addTo(this);
    }

    @Override
    public Integer call() {
        reporting.check();
        if (states) {
            print(StatusReport.states());
            return ExitCode.FINE;
        }
        try (NamespaceClient client = cluster.connect(namespace);
                Observer observer = new Observer(client, cluster.source())) {
            StatusReport last = watch ? watch(observer) : decided(observer);
            if (folder != null) {
                new BugReport(client, last.seen())
                        .write(
                                folder,
                                Map.of(
                                        "status.txt", StatusReport.Format.text.write(last, Style.PLAIN),
                                        "status.json", StatusReport.Format.json.write(last, Style.PLAIN)));
            }
            return last.healthy()
                    .map(healthy -> healthy ? ExitCode.FINE : ExitCode.FINDINGS)
                    .orElse(ExitCode.USER);
        }
    }

    private Diagnosis diagnose(Observer observer) {
        return Diagnosis.of(
                observer.look(release, environment.epochSeconds().getAsLong()),
                observer.client().kubectl());
    }

    private StatusReport look(Observer observer) {
        return report(diagnose(observer), observer.client());
    }

    private static StatusReport report(Diagnosis diagnosis, NamespaceClient client) {
        return new StatusReport(diagnosis, client.cluster());
    }

    /** Looks until it is known whether a silent pod hangs and whether roles stay, and prints what was seen last. */
    private StatusReport decided(Observer observer) {
        Diagnosis diagnosis = diagnose(observer);
        for (int looks = 1; looks < MOST_LOOKS && diagnosis.isUndecided(); looks++) {
            new Await(environment.nanos()).sleep(PAUSE);
            diagnosis = diagnose(observer);
        }
        StatusReport last = report(diagnosis, observer.client());
        reporting.print((format, style) -> format.write(last, style));
        return last;
    }

    /** Prints until nobody reads any more, or the process ends. */
    private StatusReport watch(Observer observer) {
        Await await = new Await(environment.nanos());
        StatusReport report = look(observer);
        String before = "";
        while (!out().checkError()) {
            StatusReport now = report;
            String time = Instant.ofEpochSecond(now.seen().now()).toString();
            if (environment.columns() > 0) {
                out().print(EMPTY_SCREEN);
            }
            if (environment.columns() > 0 || !now.essence().equals(before)) {
                out().println(time);
                reporting.print((format, style) -> format.write(now, style));
                out().println();
                out().flush();
            }
            before = now.essence();
            await.sleep(PAUSE);
            report = again(observer, now);
        }
        return report;
    }

    /** A server that is away for a moment does not end the watch. */
    private StatusReport again(Observer observer, StatusReport last) {
        try {
            return look(observer);
        } catch (UserError e) {
            err().println(e.text());
            return last;
        }
    }

    /** Commands and tables keep their lines, so that they can be pasted. */
    @Override
    void print(String text) {
        out().print(text);
    }
}
