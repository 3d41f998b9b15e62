package redisha.command;

import static redisha.command.Options.argument;
import static redisha.command.Options.flag;
import static redisha.command.Options.single;

import java.util.stream.Stream;
import redisha.cluster.NamespaceClient;
import redisha.finding.UserError;
import redisha.move.Dialog;
import redisha.move.Move;
import redisha.move.Source;
import redisha.move.Step;
import redisha.redis.Await;

/** {@code redisha move}: from one running Redis to a release, step by step. */
final class MoveCommand extends Command {
    private static final int TIMEOUT_MILLIS = 5000;

    private final ValuesOptions values = new ValuesOptions();
    private final ValidationOptions validating = new ValidationOptions();
    private final Await await;
    private final int timeout;
    private String service;
    private String source;
    private String to;
    private String namespace = "";
    private final KubeconfigOptions cluster = new KubeconfigOptions();
    private boolean change;
    private boolean back;
    private boolean finish;
    private boolean force;
    private boolean yes;

    MoveCommand(Environment environment) {
        this(environment, new Await(environment.nanos()), TIMEOUT_MILLIS);
    }

    MoveCommand(Environment environment, Await await, int timeout) {
        super(
                environment,
                "",
                "  redisha move redis -n app --to cache -f values.yaml",
                "  redisha move redis -n app --to cache --switch",
                "  redisha move redis -n app --to cache --back",
                "  redisha move redis -n app --to cache -f values.yaml --finish",
                "",
                "Migrates the Redis behind a Service. The first command installs a release that replicates from this Redis"
                        + " while clients go on. With --switch, writes pause briefly, the release takes over, and the"
                        + " Service routes to it. Every command can be repeated and continues where the last one ended."
                        + " docs/move.md has an example.");
        this.await = await;
        this.timeout = timeout;
        add(argument(String.class, given -> service = given)
                .paramLabel("SERVICE")
                .arity("0..1")
                .description("The Service through which clients reach the old Redis."));
        add(single(String.class, given -> source = given, "--source")
                .paramLabel("URL")
                .description(
                        "Instead of a Service, a server outside of the cluster: redis://HOST:PORT, or rediss://HOST:PORT with TLS."
                                + " It must have the password of the new release."));
        add(single(String.class, given -> to = given, "--to")
                .paramLabel("RELEASE")
                .required(true)
                .description("Name of the new release."));
        add(single(String.class, given -> namespace = given, "-n", "--namespace")
                .paramLabel("NAMESPACE")
                .description("Namespace of the old server and of the new release. Default: that of the context."));
        add(flag(given -> change = given, "--switch").description("Let the new release take over now."));
        add(flag(given -> back = given, "--back")
                .description(
                        "Route clients back to the old server. It gets the writes since the switch if its version can"
                                + " read the release's data."));
        add(flag(given -> finish = given, "--finish").description("Stop the old server. Its PVC stays."));
        add(flag(given -> force = given, "--force")
                .description(
                        "Go on although another program manages the Service, some clients use the old address, a module is"
                                + " missing, or the new release is lost. A message says when this is an option."));
        add(
                flag(given -> yes = given, "--yes")
                        .description(
                                "Answer yes to every question. With the first command, this also switches as soon as the release is in sync."));
        cluster.addTo(this, "");
        values.addTo(this);
        validating.addRulesTo(this);
    }

    @Override
    public Integer call() {
        if (Stream.of(change, back, finish).filter(step -> step).count() > 1) {
            throw new UserError("--switch, --back and --finish are different steps", "Give one of them.");
        }
        if ((service == null) == (source == null)) {
            throw new UserError(
                    "either a Service or --source says where the old Redis is",
                    "In the cluster: redisha move redis --to cache. Outside: redisha move --source redis://HOST:PORT --to cache.");
        }
        Source old = service != null ? Source.of(service) : Source.ofUrl(source);
        Step step = back ? Step.BACK : finish ? Step.FINISH : change ? Step.SWITCH : Step.COPY;
        Progress progress = new Progress(err(), environment.terminal());
        try (NamespaceClient client = cluster.connect(namespace)) {
            String line = "redisha move " + (old.outside() ? "--source " : "") + old + client.options() + " --to " + to;
            Move move = new Move(
                    new Move.Request(old, to, step, force), client, new Terminal(this, progress, line), await, timeout);
            environment.atExit().accept(move::awaitStep);
            move.run(new ClusterRenderer(this, values, validating, client, to), cluster.source());
            return ExitCode.FINE;
        } finally {
            progress.clear();
        }
    }

    private record Terminal(MoveCommand of, Progress status, String command) implements Dialog {
        @Override
        public void say(String line) {
            status.clear();
            // Not fitted to the terminal, so that commands and values can be pasted.
            of.out().println(line);
            of.out().flush();
        }

        @Override
        public void warn(String line) {
            status.clear();
            of.err().println(line);
        }

        @Override
        public void progress(String line) {
            status.show(line);
        }

        @Override
        public boolean agrees(String question) {
            return of.yes || of.environment.terminal() && new Question(of, question).agrees();
        }

        @Override
        public void confirm(String question) {
            new Question(of, question).confirm(of.yes);
        }
    }
}
