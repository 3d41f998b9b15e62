package redisha.move;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import redisha.cluster.NamespaceClient;
import redisha.finding.UserError;
import redisha.live.LiveRelease;
import redisha.move.MoveRecord.Key;
import redisha.redis.RedisAccess;
import redisha.yaml.JsonWriter;

/** What a command knows about its move. It is read at the start, and again only after a wait. */
final class Situation {
    final NamespaceClient client;
    final Source source;
    final String to;
    final boolean force;
    final MoveRecord record;
    final OldService oldService;

    private final Servers servers;
    private Optional<ClientService> service;
    private Optional<NewRelease> release;
    private OldServer old;

    private Situation(Move.Request request, NamespaceClient client, Servers servers) {
        this.client = client;
        this.servers = servers;
        source = request.source();
        to = request.to();
        force = request.force();
        record = new MoveRecord(client, source);
        readService();
        oldService = new OldService(client, source);
        readRelease();
    }

    /** @throws UserError when something cannot be read, or the request is not for the move that is under way */
    static Situation read(Move.Request request, NamespaceClient client, Servers servers) {
        Situation now = new Situation(request, client, servers);
        now.release.ifPresent(NewRelease::checkKnown);
        now.release.ifPresent(NewRelease::refuseStandby);
        if (!now.record.exists()) {
            new UnrecordedMove(now).reconstruct(request.step());
        } else if (request.step().begins() && now.mayBeginAgain()) {
            now.record.begin(now.source, now.to);
        } else if (!now.record.to().equals(now.to) || !now.record.source().equals(now.source.toString())) {
            throw otherMove(now.record.source(), now.record.to());
        }
        // The guard also takes over without redisha: by the documented rescue, or when join leaves the values.
        if (now.state().isBefore(MoveState.SWITCHING) && now.hasSwitched()) {
            now.record.assume(now.isRoutedElsewhere() ? MoveState.SWITCHING : MoveState.SWITCHED);
        }
        return now;
    }

    static UserError otherMove(String source, String to) {
        return new UserError(
                "the move that was begun is from " + source + " to " + to,
                "Give that source and --to " + to
                        + ". To move to another release, go back with --back, save the data of " + to
                        + ", and delete it.");
    }

    /** The recorded move has ended, or its release was deleted before any client used it. */
    private boolean mayBeginAgain() {
        if (release.isPresent()) {
            return false;
        }
        boolean same = record.to().equals(to) && record.source().equals(source.toString());
        // redisha does not see when the clients of a server outside go back.
        boolean unused = source.outside() || !same && state().isBefore(MoveState.SWITCHING) && !isRoutedAway();
        return state().hasEnded()
                || unused
                        && !(same && state().isBefore(MoveState.SWITCHING))
                        && find(record.to()).isEmpty();
    }

    MoveState state() {
        return record.state();
    }

    /** Whether the release is known to have taken over. False does not prove that it has not. */
    boolean hasSwitched() {
        return !state().isBefore(MoveState.SWITCHED)
                || release.filter(NewRelease::hasTakenOver).isPresent();
    }

    void readService() {
        service = source.outside() ? Optional.empty() : Optional.of(ClientService.read(client, source.name()));
    }

    void readRelease() {
        reconnect();
        release = find(to);
    }

    void reconnect() {
        servers.close();
    }

    Optional<NewRelease> find(String name) {
        return LiveRelease.named(client, name, Runnable::run).map(live -> new NewRelease(client, live, servers));
    }

    /** Empty only when the cluster said that it has no pod of it. */
    Optional<NewRelease> installed() {
        return release;
    }

    NewRelease release() {
        return release.orElseThrow(
                () -> new UserError(
                        "the release " + to + " has no pods in namespace " + client.namespace(),
                        "Run the same command again when it runs. If it is lost, give --back --force: clients get the data that the old server has."));
    }

    /** Empty for a server outside of the cluster. */
    Optional<ClientService> service() {
        return service;
    }

    /** The Service, if clients keep their address. Those that ask a Sentinel or use a server outside have to change it. */
    Optional<ClientService> routable() {
        return service.filter(each -> !each.isForSentinel());
    }

    boolean isRoutedToRelease() {
        return routable()
                .filter(each -> release.flatMap(found -> found.live().endpoint())
                        .filter(each::routesLike)
                        .isPresent())
                .isPresent();
    }

    /** Whether the Service should route to the release after the switch, and does not. */
    boolean isRoutedElsewhere() {
        return routable().isPresent() && !isRoutedToRelease();
    }

    /** Whether the Service no longer selects the old server. */
    boolean isRoutedAway() {
        return routable().filter(each -> !each.selector().equals(oldSelector())).isPresent();
    }

    /** @throws UserError if clients were routed to a third server, whose writes neither side has */
    void checkRoute() {
        Map<String, String> selector = routable().map(ClientService::selector).orElse(Map.of());
        // The label tells it while the release has no proxies.
        if (isRoutedAway() && !isRoutedToRelease() && !to.equals(selector.get("release"))) {
            throw new UserError(
                    "Service " + source + " routes neither to the old server nor to " + to
                            + ": its selector has changed to " + JsonWriter.compact(selector),
                    "What clients write there is not copied. To go on without it, change the selector back to "
                            + JsonWriter.compact(oldSelector()) + ", or give --back --force.");
        }
    }

    /** What the Service selected before the move. */
    Map<String, String> oldSelector() {
        return routable().isPresent() && record.get(Key.SELECTOR).exists()
                ? record.get(Key.SELECTOR).texts()
                : service.orElseThrow().selector();
    }

    OldServerSearch search() {
        return new OldServerSearch(client, servers, service.orElseThrow(), oldSelector());
    }

    OldServer old() {
        return old(() -> release().live().access());
    }

    /** @param access to the release, whose password and CA a server outside shares */
    OldServer old(Supplier<RedisAccess> access) {
        if (old == null) {
            old = source.outside()
                    ? OldServer.outside(source, access.get(), servers)
                    : search().find(record.get(Key.PODS).words());
            if (old.pods().stream().anyMatch(pod -> LiveRelease.nameOf(pod).equals(to))) {
                throw new UserError(
                        "Service " + source + " routes to " + to + " already", "There is no old server to move.");
            }
        }
        return old;
    }

    /** After a wait, in which it may have got another master. */
    void forgetOld() {
        old = null;
    }
}
