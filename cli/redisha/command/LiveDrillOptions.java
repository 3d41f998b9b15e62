package redisha.command;

import static redisha.command.Options.flag;

import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import redisha.cluster.NamespaceClient;
import redisha.drill.DrillPlan;
import redisha.drill.RunResult;
import redisha.drill.live.LiveDrill;
import redisha.finding.UserError;
import redisha.status.Observer;

/** Whether a release in a cluster is drilled, which cluster, and the user's consent. */
final class LiveDrillOptions {
    private boolean live;
    private boolean yes;
    private final KubeconfigOptions cluster = new KubeconfigOptions();

    void addTo(Command command) {
        command.add(flag(given -> live = given, "--live")
                .description("Drill the release that runs in the cluster. This breaks it for its clients."));
        command.add(flag(given -> yes = given, "--yes").description("With --live: do not ask before the drill."));
        cluster.addTo(command, " Only with --live.");
    }

    boolean used() {
        if (!live && (yes || !cluster.used().isEmpty())) {
            throw new UserError(
                    "--yes, --context and --kubeconfig are for a release in a cluster",
                    "Add --live, or leave them out.");
        }
        return live;
    }

    /** Makes the runs of a plan, and gives an exit code. */
    interface Runs {
        int make(Launcher launcher);
    }

    /** As {@link DrillRuns} wants it. */
    interface Launcher {
        int run(DrillPlan plan, Consumer<RunResult> results);
    }

    /**
     * Finds a release, asks the user, and leaves nothing behind, even after Ctrl-C.
     *
     * @param release empty for the only one in the namespace
     * @param namespace empty for that of the context
     */
    int drill(
            Command command,
            String release,
            String namespace,
            List<DrillPlan.Run> planned,
            Consumer<String> progress,
            Runs runs) {
        Environment environment = command.environment;
        try (NamespaceClient client = cluster.connect(namespace);
                Observer observer = new Observer(client, cluster.source())) {
            long now = environment.epochSeconds().getAsLong();
            try (LiveDrill drill = new LiveDrill(observer, release, now, environment.nanos(), progress)) {
                command.err().print(drill.announcement(planned));
                new Question(command, "Begin?").confirm(yes);
                environment.atExit().accept(drill::interrupt);
                int exitCode = runs.make((plan, results) -> run(command, drill, plan, results));
                command.err()
                        .println(
                                drill.leftovers().isEmpty()
                                        ? "Nothing of the drill is left in the cluster."
                                        : "Not everything could be removed:\n  "
                                                + String.join("\n  ", drill.leftovers()));
                command.out().flush();
                return exitCode;
            }
        }
    }

    /** Runs that are complete are reported even when a later one is not. */
    private static int run(Command command, LiveDrill drill, DrillPlan plan, Consumer<RunResult> results) {
        try {
            return drill.run(plan, results);
        } catch (UserError e) {
            command.err().println(e.text());
            return ExitCode.USER;
        } catch (CancellationException e) {
            command.err().println("\nInterrupted.");
            return ExitCode.USER;
        }
    }
}
