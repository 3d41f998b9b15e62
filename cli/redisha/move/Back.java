package redisha.move;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import redisha.finding.UserError;
import redisha.live.LivePod;
import redisha.move.MoveRecord.Key;
import redisha.redis.RedisClient;
import redisha.redis.RedisFailure;

/** Routes clients to the old server again, with all that was written since the switch if that server can read it. */
record Back(Situation now, Dialog dialog, Waiting waiting) {
    private static final Duration MOMENT = Duration.ofMillis(100);

    void run() {
        if (now.source.outside()) {
            throw new UserError(
                    "clients of a server outside of the cluster go back when you change their address",
                    "After the switch, stop " + now.to + " first, and allow writes on the old server with 'CONFIG SET"
                            + " min-replicas-to-write 0'. It lacks what was written since. If " + now.to
                            + " starts again, it blocks the old server again.");
        }
        if (!now.force) {
            now.checkRoute();
            now.routable().ifPresent(service -> service.checkBack(now.oldSelector()));
        }
        if (now.state() == MoveState.BACK) {
            repeat();
        } else if (now.state() == MoveState.SWITCHING_BACK && !isCopyOutdated()) {
            if (master().isPresent() && !now.release().refusesWrites()) {
                dialog.warn(
                        now.to
                                + " still took writes after the way back began. They are not copied, since the old server may have newer ones.");
            }
            waiting.pausingWrites(this::switchBack);
        } else if (mayHaveSwitched()) {
            afterSwitch();
        } else {
            beforeSwitch();
        }
        String release =
                now.state() == MoveState.BACK ? " keeps its data and gets no more writes." : " still copies it.";
        dialog.say((now.routable().isPresent()
                        ? now.source + " routes to the old server again. "
                        : "Change the address of the clients back. ")
                + now.to
                + (now.installed().isPresent() ? release : " has no pods."));
    }

    /** Nothing is copied twice: the old server has taken writes since. */
    private void repeat() {
        if (now.isRoutedAway() && !now.force) {
            throw new UserError(
                    "the move was taken back, but something has changed the selector of Service " + now.source
                            + " since",
                    "Give --force to route it to the old server. What clients wrote elsewhere meanwhile is not copied.");
        }
        restoreService();
        if (now.old().refusesWrites()) {
            now.old().allowWrites(settings());
        }
    }

    /** Whether one of the masters restarted after an interrupted command, which had not routed any client back yet. */
    private boolean isCopyOutdated() {
        if (!now.isRoutedToRelease() || now.release().findMaster().isEmpty()) {
            return false;
        }
        String run = now.old().master().info().field("run_id");
        return !now.record.get(Key.RUN).textOr(run).equals(run)
                || now.old().refusesWrites() && !now.release().refusesWrites();
    }

    private boolean mayHaveSwitched() {
        if (!now.hasSwitched() && firstAnswers()) {
            new JoinRequests(now.client, now.release().first()).settle();
            now.readRelease();
            now.release().checkKnown();
        }
        // An old server that takes writes proves nothing by itself: it may have restarted.
        boolean used = now.state() == MoveState.SWITCHING || now.isRoutedAway();
        return now.hasSwitched() || now.old().refusesWrites() || used && !firstAnswers();
    }

    private boolean firstAnswers() {
        return now.installed().stream()
                .flatMap(release -> release.answering().stream())
                .anyMatch(pod -> pod.name().endsWith("-0"));
    }

    private void beforeSwitch() {
        restoreService();
        if (now.state() == MoveState.SWITCHING
                || now.old().sentinels().stream().anyMatch(each -> each.quorum().equals(WriteBlock.NEVER))) {
            now.old().allowFailover(settings());
            now.record.save(MoveState.COPYING);
        }
    }

    private void afterSwitch() {
        OldServer old = now.old();
        if (!now.force) {
            checkNewestIsKnown(old, now.release());
        }
        Optional<CopyBack> copy = master().filter(
                        master -> ServerVersion.of(old.master().info()).reads(ServerVersion.of(master.info())))
                .map(master -> new CopyBack(old, master, waiting));
        copy.ifPresent(CopyBack::check);
        dialog.warn(
                copy.isPresent()
                        ? "The old server copies all data of " + now.to + ". Then writes pause for a moment."
                        : (master().isPresent()
                                        ? "The old server cannot read the data of " + now.to
                                        : now.to + " has no master to copy from")
                                + ". What was written since the switch stays there, and clients will not see it.");
        confirm();
        now.reconnect();
        now.record.put(Key.PODS, old.pods().stream().map(LivePod::name).toList());
        now.record.put(Key.COPIES, now.record.get(Key.COPIES).integerOr(0) + 1);
        now.record.save(MoveState.COPYING_BACK);
        copy.ifPresent(each -> each.follow(now.release().live().access().password()));
        now.reconnect();
        now.readService();
        now.record.put(Key.RUN, old.master().info().field("run_id"));
        now.record.save(MoveState.COPYING_BACK);
        // Opens the connections before the pause.
        members().forEach(RedisClient::info);
        waiting.pausingWrites(() -> {
            copy.ifPresent(CopyBack::getLastWrites);
            switchBack();
        });
    }

    /** Not if the user has agreed already: with --force for a lost release, or in the command that blocked the release. */
    private void confirm() {
        if (members().isEmpty() || now.release().refusesWrites()) {
            return;
        }
        if (master().isEmpty()) {
            dialog.warn("Replicas of " + now.to
                    + " still run, and one may become master. To keep their data, wait for that.");
        }
        dialog.confirm("Go back?");
    }

    private void checkNewestIsKnown(OldServer old, NewRelease release) {
        if (release.findMaster().isEmpty()) {
            throw new UserError(
                    "the release " + now.to + " has no master at the moment, whose data the old server could copy",
                    "Run the same command again when it has one. If it is lost, give --force: clients get the data that the old server has.");
        } else if (!old.refusesWrites() && !release.refusesWrites()) {
            throw new UserError(
                    "the old server takes writes at the moment, since it has restarted",
                    "The release " + now.to + " ends that within a minute. Then run the same command again.");
        }
    }

    /** The old server takes writes only after the release refuses them and the record says so. */
    private void switchBack() {
        OldServer old = now.old();
        try {
            members().forEach(WriteBlock::putOn);
            now.record.save(MoveState.SWITCHING_BACK);
            CopyBack.detach(old);
            restoreService();
            old.allowWrites(settings());
            // A member that restarts would block the old server again through this Service.
            now.oldService.delete();
            master().ifPresent(this::disconnectClients);
        } catch (UserError | RedisFailure failure) {
            throw new UserError(
                    failure.getMessage(),
                    "Clients may be unable to write until the way back is complete. Run the same command again now.");
        }
        old.allowFailover(settings());
        now.installed().ifPresent(release -> release.answering()
                .forEach(pod -> new JoinRequests(now.client, pod).leaveOldServer()));
        now.record.put(Key.PODS, List.of());
        now.record.save(MoveState.BACK);
    }

    /** Some of them come again until every node knows where the Service routes to. */
    private void disconnectClients(RedisClient master) {
        for (Duration spent = Duration.ZERO; spent.compareTo(Waiting.NODES_LEARN) < 0; spent = spent.plus(MOMENT)) {
            master.ask("CLIENT", "KILL", "TYPE", "NORMAL");
            master.ask("CLIENT", "KILL", "TYPE", "PUBSUB");
            waiting.sleep(MOMENT);
        }
        master.ask("CLIENT", "UNPAUSE");
    }

    private void restoreService() {
        now.routable().ifPresent(service -> service.restore(now.oldSelector(), now.record.get(Key.PORTS)));
    }

    private Optional<RedisClient> master() {
        return now.installed().flatMap(release -> release.findMaster().map(release::redis));
    }

    private List<RedisClient> members() {
        return now.installed().stream()
                .flatMap(release -> release.answering().stream().map(release::redis))
                .toList();
    }

    private Map<String, String> settings() {
        return now.record.get(Key.SETTINGS).texts();
    }
}
