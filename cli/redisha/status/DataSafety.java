package redisha.status;

import java.util.List;
import java.util.Optional;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.manifest.Container;
import redisha.manifest.Manifest;
import redisha.redis.RedisConf;

/** Decides whether a fix can cost data. What is not known to be safe is not safe. */
record DataSafety(Observation seen) {
    /** Whether the master that Sentinel names has all that a member has, as far as the member has said what that is. */
    boolean isCopy(LivePod pod) {
        Optional<Answers> master = seen.master()
                .filter(each -> !each.equals(pod)
                        && seen.at(seen.named()).equals(Optional.of(each))
                        && !each.state().equals("Terminating"))
                .map(seen::of)
                .filter(each -> each.number("loading") == 0);
        Answers own = seen.of(pod);
        if (master.isEmpty() || own.isMaster()) {
            return false;
        }
        // A master that has rejected commands as a replica lacks their writes, whatever its offset says.
        if (master.get().hasRejected()) {
            return !own.redis().isEmpty() && own.number("loading") == 0 && own.keys() == 0;
        }
        // An empty master may be one that has lost the data.
        return own.redis().isEmpty() || own.number("loading") == 1
                ? master.get().keys() > 0
                : own.keys() == 0 || follows(own, master.get());
    }

    /** A promoted replica keeps the id of the history before, and the offset at which that ended. */
    private static boolean follows(Answers replica, Answers master) {
        String history = replica.redis("master_replid");
        return history.equals(master.redis("master_replid"))
                || history.equals(master.redis("master_replid2"))
                        && replica.number("slave_repl_offset") < master.number("second_repl_offset");
    }

    boolean mayDelete(LivePod pod) {
        boolean neverRan = pod.manifest().at("status", "phase").textOrEmpty().equals("Pending")
                && ContainerStatus.of(pod).stream()
                        .noneMatch(each -> each.hasStarted()
                                && each.name()
                                        .equals(pod.container(Program.REDIS)
                                                .map(Container::name)
                                                .orElse("")));
        return !pod.runs(Program.REDIS) || neverRan || isCopy(pod);
    }

    /** A roll-out needs a replica that takes over, or volumes that have all there is. */
    boolean mayRollOut() {
        return hasLinkedCopy() || seen.members().stream().allMatch(this::isOnDisk);
    }

    boolean mayHandOver(LivePod pod) {
        return seen.master().equals(Optional.of(pod)) && hasLinkedCopy();
    }

    private boolean hasLinkedCopy() {
        return seen.members().stream()
                .anyMatch(pod -> seen.of(pod).isLinked() && !seen.of(pod).hasRejected() && isCopy(pod));
    }

    /** Whether a replica that differs from the master may get a full sync. Not if the master lacks one of its databases. */
    boolean mayOverwrite(LivePod pod) {
        return isCopy(pod)
                && seen.of(pod).isLinked()
                && seen.of(pod)
                        .databases()
                        .allMatch(
                                database -> seen.of(seen.master().orElseThrow()).keys(database) > 0);
    }

    /** Whether the StatefulSet may be scaled to 0. */
    boolean mayStopAll(Manifest workload) {
        return !workload.at("spec", "persistentVolumeClaimRetentionPolicy", "whenScaled")
                        .textOrEmpty()
                        .equals("Delete")
                && seen.members().stream().allMatch(this::isOnDisk);
    }

    /** Whether a new pod would find all that this member has. */
    boolean isOnDisk(LivePod pod) {
        Answers own = seen.of(pod);
        boolean saves = own.number("aof_enabled") == 1
                || !own.config().getOrDefault("save", "").isEmpty();
        return pod.claim().isPresent()
                && (own.redis().isEmpty() ? isStopped(pod) : own.number("loading") == 1 || saves && !own.cannotSave());
    }

    /** A Redis that breaks a connection, or gives no answer, may still have data in its memory. */
    private boolean isStopped(LivePod pod) {
        return seen.of(pod).failure("redis").matches("|nothing listens .*")
                || ContainerStatus.of(pod, Program.REDIS)
                        .filter(ContainerStatus::isRunning)
                        .isEmpty();
    }

    /**
     * The members that are down and whose pods may be deleted together. Where most are down, one that has been killed for memory
     * counts as down while it runs: it is ready only until it is killed again.
     */
    List<LivePod> replaceable() {
        boolean mostAreDown = seen.members().stream().filter(LivePod::ready).count() * 2
                <= seen.members().size();
        return seen.members().stream()
                .filter(pod ->
                        !pod.state().equals("Terminating") && !seen.lostNodes().containsKey(pod.name()))
                .filter(pod -> !pod.ready()
                        || mostAreDown
                                && ContainerStatus.of(pod, Program.REDIS)
                                        .filter(ContainerStatus::ranOutOfMemory)
                                        .isPresent())
                .filter(pod -> mayDelete(pod) || isOnDisk(pod))
                .toList();
    }

    /** Whether Redis may end without saving: a member that answers has keys, or the append-only files have every write. */
    boolean mayStop(LivePod pod) {
        return seen.members().stream()
                        .anyMatch(other -> !other.equals(pod) && seen.of(other).keys() > 0)
                || !seen.isOutdated(pod)
                        && seen.release().redisConf().text("appendonly").equals("yes");
    }

    /** Whether all members answer, and none has a write that this one lacks. */
    boolean isNewest(LivePod pod) {
        Answers own = seen.of(pod);
        return !own.hasRejected()
                && seen.release()
                        .workload(pod)
                        .filter(each -> seen.release().missingPods(each) == 0)
                        .isPresent()
                && seen.members().stream()
                        .map(seen::of)
                        .allMatch(other -> !other.redis().isEmpty()
                                && follows(other, own)
                                && other.number("master_repl_offset") <= own.number("master_repl_offset"));
    }

    /** Not if Redis would then evict keys, save less, or take writes that it now refuses on purpose. */
    boolean maySet(LivePod pod, String setting, String value) {
        long amount = RedisConf.bytes(value).orElse(0);
        long most = seen.of(pod).setting("maxmemory");
        return switch (setting) {
            case "maxmemory" -> amount == 0 || most > 0 && amount >= most;
            case "maxmemory-policy" -> value.equals("noeviction") || most == 0;
            case "min-replicas-to-write" -> amount >= seen.of(pod).setting(setting);
            case "appendonly", "replica-read-only" -> value.equals("yes");
            case "save", "appendfsync", "dir", "dbfilename" -> false;
            default -> true;
        };
    }
}
