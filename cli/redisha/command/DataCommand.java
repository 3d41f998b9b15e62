package redisha.command;

import static redisha.command.Options.argument;
import static redisha.command.Options.single;

import java.util.function.BiConsumer;
import redisha.backup.Dialog;
import redisha.cluster.NamespaceClient;
import redisha.live.LiveRelease;

/** What {@code backup} and {@code restore} share: a release in a cluster, and the dialog with the user. */
abstract class DataCommand extends Command implements Dialog {
    boolean yes;

    private final KubeconfigOptions cluster = new KubeconfigOptions();
    private String release = "";
    private String namespace = "";

    DataCommand(Environment environment, String... help) {
        super(environment, help);
        add(argument(String.class, given -> release = given)
                .paramLabel("RELEASE")
                .arity("0..1")
                .description("Name of the release. Default: the only one in the namespace."));
        add(single(String.class, given -> namespace = given, "-n", "--namespace")
                .paramLabel("NAMESPACE")
                .description("Namespace of the release. Default: that of the context."));
        cluster.addTo(this, "");
    }

    int withRelease(BiConsumer<NamespaceClient, LiveRelease> work) {
        try (NamespaceClient client = cluster.connect(namespace)) {
            work.accept(client, LiveRelease.find(client, release, Runnable::run));
            return ExitCode.FINE;
        } finally {
            progress("");
        }
    }

    @Override
    public void say(String line) {
        progress("");
        out().println(line);
        out().flush();
    }

    @Override
    public void progress(String line) {
        new Progress(err(), environment.terminal()).show(line);
    }

    @Override
    public void confirm(String question) {
        new Question(this, question).confirm(yes);
    }
}
