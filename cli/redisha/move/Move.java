package redisha.move;

import redisha.capacity.schedule.ClusterSource;
import redisha.cluster.NamespaceClient;
import redisha.finding.UserError;
import redisha.redis.Await;
import redisha.redis.RedisFailure;

/**
 * Moves the clients of a Redis to a new release. Each command reads the {@link Situation}, checks its step against the
 * {@link MoveState}, and acts. Whatever cannot be read or changed ends the command, and the same command continues from there.
 */
public final class Move {
    private final Request request;
    private final NamespaceClient client;
    private final Dialog dialog;
    private final Waiting waiting;
    private final int timeout;

    /**
     * @param to the name of the new release
     * @param force go on where only the user can know that it is safe
     */
    public record Request(Source source, String to, Step step, boolean force) {}

    /** @param timeout milliseconds for a connection to a server, and for each answer */
    public Move(Request request, NamespaceClient client, Dialog dialog, Await await, int timeout) {
        this.timeout = timeout;
        this.request = request;
        this.client = client;
        this.dialog = dialog;
        this.waiting =
                new Waiting(await, dialog, "'redisha status " + request.to() + client.options() + "' shows more.");
    }

    /** @throws UserError when the step is not complete */
    public void run(ReleaseRenderer renderer, ClusterSource cluster) {
        try (Servers servers = new Servers(timeout)) {
            Situation now = Situation.read(request, client, servers);
            now.state().check(request.step(), request.source(), request.to());
            if (now.state() == MoveState.FINISHED) {
                dialog.say("Nothing is left to do: " + request.to() + " runs without " + request.source() + ".");
            } else if (request.step() == Step.BACK) {
                new Back(now, dialog, waiting).run();
            } else if (request.step() == Step.FINISH) {
                new Finish(now, dialog, waiting).run(renderer);
            } else {
                forward(now, renderer, cluster);
            }
        } catch (RedisFailure failure) {
            throw new UserError(failure.getMessage(), hint(failure));
        }
    }

    private void forward(Situation now, ReleaseRenderer renderer, ClusterSource cluster) {
        if (now.hasSwitched()) {
            new Switch(now, dialog, waiting).complete();
            return;
        }
        new Copy(now, dialog, waiting).run(renderer, cluster);
        if (request.step() == Step.SWITCH || dialog.agrees("Let " + request.to() + " take over now?")) {
            new Switch(now, dialog, waiting).run();
        } else {
            dialog.say("To switch: " + dialog.command() + " --switch");
        }
    }

    private String hint(RedisFailure failure) {
        if (failure.isWrongLogin()) {
            return "The password of a pod must be in a variable of its container, such as REDIS_PASSWORD. A server outside of"
                    + " the cluster must have the password of the new release.";
        } else if (failure.isRefusal()) {
            return "Run the same command again when the server allows this.";
        }
        return "Run the same command again when it answers. For a pod, you need the right to get and create pods/portforward."
                + (request.source().outside()
                        ? " A server outside of the cluster must be reachable from this machine."
                        : "")
                + (request.source().tls()
                        ? " It must speak TLS, with a certificate for its host name from the CA in tls.secretName."
                        : "");
    }

    /** Returns when clients have a server that takes their writes: the process must not end before. */
    public void awaitStep() {
        waiting.awaitPause();
    }
}
