package redisha.move;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import redisha.capacity.schedule.Cluster;
import redisha.capacity.schedule.ClusterSource;
import redisha.finding.UserError;
import redisha.live.LivePod.Program;
import redisha.move.MoveRecord.Key;
import redisha.move.ReleaseRenderer.Rendering;
import redisha.move.Waiting.Activity;
import redisha.redis.RedisFailure;
import redisha.values.GivenValues;
import redisha.values.SetOption;
import redisha.yaml.JsonWriter;

/** The first step: installs the release beside the old server, and waits until it has all data and gets every write. */
record Copy(Situation now, Dialog dialog, Waiting waiting) {

    void run(ReleaseRenderer renderer, ClusterSource cluster) {
        // Before members restart, which would reset their count.
        now.installed().ifPresent(NewRelease::checkNothingRejected);
        if (now.state() == MoveState.SWITCHING) {
            // Members must not restart while the guard may be taking over.
            now.release().checkKnown();
            follow(MoveState.SWITCHING);
            if (renderer.hasValues()) {
                dialog.warn("The switch has begun, so changed values take effect only with --finish, or after --back.");
            }
        } else if (now.state() != MoveState.COPYING || now.installed().isEmpty() || renderer.hasValues()) {
            install(renderer, cluster);
        } else {
            follow(MoveState.COPYING);
        }
        waiting.whileProgressing(
                this::pending,
                () -> now.installed().map(NewRelease::lastLogLine).orElse(""));
        now.forgetOld();
        if (now.hasSwitched()) {
            throw new UserError(
                    now.to + " has become a master meanwhile",
                    "If a switch was under way, run the command with --switch to complete it.");
        }
        now.release().checkNothingRejected();
        report();
    }

    private void install(ReleaseRenderer renderer, ClusterSource cluster) {
        if (!now.record.get(Key.VALUES).textOrEmpty().isEmpty() && !renderer.hasValues()) {
            throw new UserError(
                    "the values of " + now.to + " are needed, since it is not completely installed",
                    "Give them as for the first command:" + now.record.valuesOptions());
        }
        boolean tls =
                now.source.outside() ? now.source.tls() : now.old().front().tls();
        Map<String, Object> join =
                Map.of("host", now.source.host(now.client.namespace()), "port", now.source.port(), "tls", tls);
        GivenValues values = renderer.values().with(SetOption.JSON, "join=" + JsonWriter.compact(new TreeMap<>(join)));
        OldServer old = now.old(() -> renderer.render(values).access(now.client));
        Obstacles.checkCommands(old);
        OldSettings settings = new OldSettings(old, Modules.of(old.master()), values);
        AdoptedSettings adopted = settings.adopted();
        Optional<Cluster> nodes = read(cluster);
        GivenValues routed =
                nodes.map(seen -> NodeRouting.suitedTo(seen, values)).orElse(values);
        Rendering rendering = renderer.render(adopted.addTo(routed));
        if (rendering.release().hasStandby()) {
            throw new UserError(
                    "the values of " + now.to + " have standby.enabled",
                    "Move without it, and set up the standby after --finish; see docs/standby.md.");
        }
        new Obstacles(now, rendering, dialog).check(settings.missingModules(), nodes);
        settings.differences(rendering.conf()).forEach(dialog::warn);

        now.record.put(Key.VALUES, renderer.options().orElse(" -f values.yaml"));
        follow(MoveState.INSTALLING);
        rendering.manifests().forEach(manifest -> now.client.apply(manifest, false));
        now.record.save(MoveState.COPYING);
        adopted.advice(now.to, values).ifPresent(dialog::say);
    }

    /** Empty without the right to read nodes and pods of the whole cluster. */
    private Optional<Cluster> read(ClusterSource source) {
        try {
            return Optional.of(source.read(null).cluster());
        } catch (UserError unknown) {
            dialog.warn("Not checked whether the new pods fit: " + unknown.getMessage() + ".");
            return Optional.empty();
        }
    }

    /** Records what --back will restore, and routes the release to the present master of the old server. */
    private void follow(MoveState state) {
        OldServer old = now.old();
        if (!now.record.get(Key.SETTINGS).exists()) {
            now.record.put(Key.SETTINGS, old.settings());
            now.service().ifPresent(service -> {
                now.record.put(Key.SELECTOR, service.selector());
                now.record.put(Key.PORTS, service.ports().tree());
            });
        }
        now.record.save(state);
        now.oldService.routeTo(old, now.record);
    }

    private Optional<Activity> pending() {
        now.readRelease();
        if (now.installed()
                .filter(release -> !release.live().running(Program.HAPROXY).isEmpty())
                .isEmpty()) {
            return Optional.of(new Activity("the pods of " + now.to + " are created"));
        }
        try {
            return now.release().pending(now.old().master()::info);
        } catch (RedisFailure restarting) {
            return Optional.of(new Activity("the old server does not answer"));
        }
    }

    private void report() {
        NewRelease release = now.release();
        dialog.say(
                now.to + " has all data of " + now.source + " and gets every write. Clients still use the old server.");
        dialog.say(
                "Cached Lua scripts are not copied: after the switch, clients get NOSCRIPT and must load them again.");
        if (release.adopted().isEmpty()) {
            dialog.warn(now.to + " was installed without the commands, modules and eviction settings of the old server."
                    + " To take them over, repeat the first command with its values before the switch.");
        }
        now.routable()
                .map(service -> ClientPorts.numbers(service.portsByUse().monitoring()))
                .filter(ports -> !ports.isEmpty())
                .ifPresent(ports -> dialog.warn("After the switch, the ports of Service " + now.source
                        + " for monitoring (" + ports + ") no longer reach the old server. For metrics of " + now.to
                        + ", set exporter.enabled and scrape its own Service."));
        if (now.routable().isEmpty()) {
            dialog.say("Change the address of clients to " + release.address()
                    + " before the switch. It routes to the old server until then.");
        }
        if (!now.source.outside()
                && !ServerVersion.of(now.old().master().info())
                        .reads(ServerVersion.of(release.info(release.first())))) {
            dialog.say(
                    "Going back after the switch would lose what was written since: the old server cannot read the data of "
                            + now.to + ".");
        }
    }
}
