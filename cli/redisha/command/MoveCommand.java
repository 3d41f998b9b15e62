package redisha.command;

import static redisha.command.Options.argument;
import static redisha.command.Options.flag;
import static redisha.command.Options.single;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import redisha.cluster.NamespaceClient;
import redisha.finding.UserError;
import redisha.model.KubeVersion;
import redisha.model.Target;
import redisha.move.Move;
import redisha.redis.Await;
import redisha.values.GivenValues;
import redisha.values.SetOption;
import redisha.yaml.JsonWriter;

/** {@code redisha move}: from one running Redis to a release, step by step. */
final class MoveCommand extends Command {
    private final ValuesOptions values = new ValuesOptions();
    private String service;
    private String source;
    private String old;
    private String to;
    private String namespace = "";
    private final KubeconfigOptions cluster = new KubeconfigOptions();
    private boolean change;
    private boolean back;
    private boolean finish;
    private boolean force;
    private boolean yes;

    MoveCommand(Environment environment) {
        super(
                environment,
                "",
                "  redisha move redis -n app --to cache -f values.yaml",
                "  redisha move redis -n app --to cache --switch",
                "  redisha move redis -n app --to cache --back",
                "  redisha move redis -n app --to cache -f values.yaml --finish",
                "",
                "Clients know their Redis by the name of a Service. The first command installs a release that copies this Redis"
                        + " while they go on. With --switch, writes pause for about a second, the release takes over, and the"
                        + " Service leads to it. Every command can be repeated and continues where the last one ended."
                        + " docs/move.md has an example.");
        add(argument(String.class, given -> service = given)
                .paramLabel("SERVICE")
                .arity("0..1")
                .description("The Service by which clients know their Redis."));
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
                .description("Namespace of both. Default: that of the context."));
        add(flag(given -> change = given, "--switch").description("Let the new release take over now."));
        add(flag(given -> back = given, "--back")
                .description("Lead clients back to the old server, with all data if it can read that of the release."));
        add(flag(given -> finish = given, "--finish").description("Stop the old server. Its volume claim stays."));
        add(flag(given -> force = given, "--force")
                .description(
                        "Go on although another program manages the Service, some clients use the old address, or the new master is"
                                + " lost."));
        add(flag(given -> yes = given, "--yes").description("Do not ask."));
        cluster.addTo(this, "");
        values.addTo(this);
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
        old = service != null ? service : source.contains(":") ? source : "redis://" + source;
        Progress progress = new Progress(err(), environment.terminal());
        try (NamespaceClient client = cluster.connect(namespace)) {
            Move move = new Move(client, old, to, new Await(environment.nanos()), progress::show);
            environment.atExit().accept(move::awaitStep);
            if (back) {
                back(move);
            } else if (finish) {
                finish(move, client);
            } else {
                forward(move, client, progress);
            }
            return ExitCode.FINE;
        } finally {
            progress.clear();
        }
    }

    private RenderedRelease rendered(NamespaceClient client, Map<String, Object> join) {
        GivenValues given = values.given(environment.in()).with(SetOption.JSON, "join=" + JsonWriter.compact(join));
        return RenderedRelease.of(new Target(to, client.namespace(), KubeVersion.NEWEST, Set.of()), given, false);
    }

    private void forward(Move move, NamespaceClient client, Progress progress) {
        if (!move.isOver()) {
            if (!move.isInstalled() || values.used()) {
                RenderedRelease rendered = rendered(client, move.join());
                move.install(rendered.release(), rendered.manifests(), cluster.source());
            } else {
                move.follow();
            }
            move.awaitCopy();
            progress.clear();
            print(to + " has all data of " + old + " and gets every write. Clients still use the old server.\n");
            if (!move.leadsClients()) {
                print("Change their address to " + move.newAddress()
                        + " before the switch. It leads to the old server until then.\n");
            }
            if (!move.isOutside() && !move.keepsWrites()) {
                print(
                        "Going back after the switch would lose what was written since: the old server cannot read the data of "
                                + to + ".\n");
            }
            if (!change
                    && !yes
                    && !(environment.terminal() && new Question(this, "Let " + to + " take over now?").agrees())) {
                print("When " + to + " is to take over: " + again(client) + " --switch\n");
                return;
            }
        }
        move.change(force);
        progress.clear();
        print(to + " has taken over, and " + (move.leadsClients() ? service : move.newAddress())
                + " leads to it. The old server refuses writes and keeps its data.\n"
                + (move.isOutside() ? "To run without it: " : "To stop it: ") + again(client)
                + " -f values.yaml --finish\n");
    }

    private String again(NamespaceClient client) {
        return "redisha move " + (service == null ? "--source " : "") + old + " -n " + client.namespace() + " --to "
                + to;
    }

    private void back(Move move) {
        if (move.isOutside()) {
            throw new UserError(
                    "clients of a server outside of the cluster go back when you change their address",
                    "After the switch, stop " + to + " first, and allow writes on the old server with 'CONFIG SET"
                            + " min-replicas-to-write 0'. It lacks what was written since.");
        }
        boolean over = move.isOver();
        if (over && !move.isBack()) {
            err().println(
                            move.keepsWrites()
                                    ? "The old server copies all data of " + to
                                            + ". Then writes pause for about a second."
                                    : "The old server has the data of the moment of the switch, and cannot read that of "
                                            + to
                                            + ". What was written since then stays there, and clients will not see it.");
            new Question(this, "Go back?").confirm(yes);
        }
        move.back(force);
        print((move.leadsClients()
                        ? service + " leads to the old server again. "
                        : "Change the address of the clients back. ")
                + to
                + (over ? " refuses writes and keeps its data.\n" : " still copies it.\n"));
    }

    private void finish(Move move, NamespaceClient client) {
        if (!values.used()) {
            throw new UserError(
                    "the values of " + to + " are needed, to install it without the old server",
                    "Give them with -f, as for the first command.");
        }
        move.checkOver();
        if (!move.isOutside()) {
            err().println("This stops the old server. Data that it has on no volume claim is deleted.");
            new Question(this, "Stop it?").confirm(yes);
        }
        move.finish(rendered(client, Map.of("host", "")).manifests());
        print((move.isOutside() ? "" : "The old server is stopped. ") + "From now on, install " + to
                + " from its values as always.\n");
    }
}
