package redisha.move;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.cluster.NamespaceClient.Kind;
import redisha.finding.UserError;
import redisha.live.LivePod;
import redisha.move.MoveRecord.Key;
import redisha.redis.RedisFailure;
import redisha.redis.RedisInfo;

/** The release takes over. Until its first member becomes master, everything can be undone. */
record Switch(Situation now, Dialog dialog, Waiting waiting) {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Pattern ADDRESS = Pattern.compile(" addr=(\\S+):\\d+ ");

    /** For a release that has all data. */
    void run() {
        now.reconnect();
        now.readService();
        now.checkRoute();
        NewRelease release = now.release();
        OldServer old = now.old();
        // First, so that no client is routed to a proxy that cannot serve it.
        awaitProxies(old.master().info(), "the old server");
        check(release, old);
        now.record.save(MoveState.SWITCHING);
        now.routable().ifPresent(service -> service.routeLike(release.endpoint()));
        waiting.sleep(Waiting.NODES_LEARN);
        waiting.pausingWrites(() -> takeOver(old, new JoinRequests(now.client, release.first())));
        now.readRelease();
        confirm();
    }

    /** For a release that has taken over. The old server may be lost. */
    void complete() {
        now.checkRoute();
        NewRelease release = now.release();
        release.checkWritable();
        now.routable().ifPresent(service -> {
            service.checkSwitch(release, now.force);
            service.routeLike(release.endpoint());
        });
        if (now.state() == MoveState.COPYING_BACK) {
            CopyBack.detach(now.old());
            now.record.put(Key.PODS, List.of());
        }
        confirm();
    }

    private void check(NewRelease release, OldServer old) {
        now.routable().ifPresent(service -> service.checkSwitch(release, now.force));
        if (old.hasOtherSentinels()) {
            throw new UserError(
                    "not all Sentinels of " + old.name()
                            + " answer, and one could replace the master during the switch",
                    "Try again when all of them run.");
        } else if (now.force) {
            return;
        }
        List<String> missing = Modules.missing(old.master(), release.redis(release.first()));
        if (!missing.isEmpty()) {
            throw new UserError(
                    "the old server has the modules " + String.join(", ", missing) + ", which " + now.to
                            + " has not loaded",
                    "Repeat the first command with redis.bundledModules or redis.config.loadmodule. If no application uses them, give --force.");
        } else if (now.routable().isEmpty()) {
            checkClients(release, old);
        }
    }

    private void takeOver(OldServer old, JoinRequests guard) {
        try {
            old.holdFailover();
            if (guard.takeOver()) {
                return;
            }
        } catch (UserError | RedisFailure unknown) {
            // The guard may still be at work, so nothing can be undone.
            throw new UserError(
                    "it is not known whether " + now.to + " took over: " + unknown.getMessage(),
                    "No write is lost. You need the right to get and create pods/exec. Run the command again with --switch or --back"
                            + (old.sentinels().isEmpty()
                                    ? "."
                                    : ": until then, the old Sentinels do not replace a master that fails."));
        }
        // A guard that has blocked the old server goes on by itself.
        if (!old.refusesWrites()) {
            old.allowFailover(now.record.get(Key.SETTINGS).texts());
            now.record.save(MoveState.COPYING);
        }
        throw new UserError(
                now.to + " did not take over: " + guard.reason(),
                "Clients still use the old server. Run the same command again when this is fixed.");
    }

    private void confirm() {
        NewRelease release = now.release();
        LivePod master = release.master();
        if (now.state() != MoveState.FINISHING) {
            now.record.save(MoveState.SWITCHED);
        }
        awaitProxies(release.info(master), master.name());
        waiting.until("a write arrives", LIMIT, () -> {
            release.proxies().get(0).ask("SET", "redisha-move", "1", "NX", "PX", "1");
            return "";
        });
        dialog.say(now.to + " has taken over, and " + (now.routable().isPresent() ? now.source : release.address())
                + " routes to it. The old server takes no more writes and keeps its data.");
        dialog.say((now.source.outside() ? "To run without it: " : "To stop it: ") + dialog.command()
                + now.record.valuesOptions() + " --finish");
    }

    private void awaitProxies(RedisInfo server, String name) {
        waiting.until(
                "every HAProxy routes to " + name,
                LIMIT,
                () -> now.release().proxies().stream()
                                .allMatch(proxy -> proxy.info().field("run_id").equals(server.field("run_id")))
                        ? ""
                        : "one routes to another server");
    }

    /** A client or subscriber that still has the old address would stay with the old server. */
    private void checkClients(NewRelease release, OldServer old) {
        Map<String, String> names = new TreeMap<>();
        now.client.list(Kind.POD).forEach(pod -> names.put(LivePod.of(pod).address(), "pod " + pod.name()));
        Stream.concat(release.live().pods().stream(), old.pods().stream()).forEach(pod -> names.put(pod.address(), ""));
        // On the way out of the cluster, addresses are translated.
        Stream.concat(release.proxies().stream(), Stream.of(old.master()))
                .flatMap(own -> addresses(own.ask("CLIENT", "INFO")))
                .forEach(address -> names.put(address, ""));
        String others = Stream.of("NORMAL", "PUBSUB")
                .flatMap(type -> addresses(old.master().ask("CLIENT", "LIST", "TYPE", type)))
                .filter(address -> names.containsKey(address) || !address.matches("127\\..*|\\[::1]"))
                .map(address -> names.getOrDefault(address, address))
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        if (!others.isEmpty()) {
            throw new UserError(
                    "not all clients use " + release.address() + " yet: " + others,
                    "It routes to the old master until the switch. Change the address there and run the same command again,"
                            + " or give --force to leave these clients behind.");
        }
    }

    private static Stream<String> addresses(List<String> reply) {
        return ADDRESS.matcher(reply.get(0)).results().map(address -> address.group(1));
    }
}
