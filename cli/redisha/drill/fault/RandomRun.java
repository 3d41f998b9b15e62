package redisha.drill.fault;

import static redisha.drill.fault.Fault.REDIS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import redisha.drill.stage.Stage;
import redisha.drill.stage.StagePod;

/** Carries out the steps of the scenario {@code random}, and undoes each when its time is over. */
final class RandomRun {
    /** With so many keys, a delay in microseconds for each key is a delay in milliseconds for the data set. */
    static final int KEYS = 1000;

    private static final int SECOND = 1000;

    /** Sentinel asks the master for its replicas every 10 s. */
    private static final int UNTIL_NOTICED = 12 * SECOND;

    private final FaultTarget release;
    private final Stage stage;
    private final Set<StagePod> minority;
    private final NavigableMap<Long, List<Runnable>> agenda = new TreeMap<>();
    private final List<CompletableFuture<Void>> background = new ArrayList<>();

    /** The newest pod of each ordinal. */
    private final Map<Integer, StagePod> members = new TreeMap<>();

    private final List<Integer> hit = new ArrayList<>();
    private final Set<StagePod> deleted = new HashSet<>();

    /** @param minority proxies that are cut off together with a member */
    RandomRun(FaultTarget release, Set<StagePod> minority) {
        this.release = release;
        this.stage = release.stage();
        this.minority = minority;
    }

    /** Returns when all steps are undone. */
    void run(List<RandomStep> steps) {
        steps.forEach(step -> at(step.at(), () -> begin(step)));
        long now = 0;
        while (!agenda.isEmpty()) {
            Map.Entry<Long, List<Runnable>> next = agenda.pollFirstEntry();
            release.sleep(Duration.ofMillis(next.getKey() - now));
            now = next.getKey();
            next.getValue().forEach(Runnable::run);
        }
        background.forEach(CompletableFuture::join);
    }

    private void at(long moment, Runnable work) {
        agenda.computeIfAbsent(moment, any -> new ArrayList<>()).add(work);
    }

    private void inBackground(Runnable work) {
        background.add(release.inBackground(work));
    }

    private void begin(RandomStep step) {
        stage.members().forEach(pod -> members.put(pod.ordinal(), pod));
        switch (step.action()) {
            case BUSY_SCRIPT -> runScript(step, victim(step));
            case STOP_REDIS -> freeze(step, victim(step), "its Redis is stopped", REDIS);
            case FREEZE_POD -> freeze(step, victim(step), "all its processes are stopped");
            case KILL_REDIS -> killRedis(step, victim(step));
            case KILL_SIDECAR -> killSidecar(step, aim(step));
            case DELETE_POD -> deleteMember(step, victim(step));
            case LOSE_NODE -> loseNode(step, victim(step), "its node is lost");
            case SLOW_START -> startSlowly(step, victim(step));
            case LOSE_DISK -> loseDisk(step, victim(step));
            case SLOW_DISKS -> slowDisks(step);
            case REWRITE -> rewrite(step, aim(step));
            case CUT_NETWORK -> cut(step, victim(step));
            case POWER_CUT -> cutPower(step);
            case DELETE_PROXY -> delete(step, stage.proxies().getLast());
            case REPLICATE_THROUGH_SERVICE -> replicateThroughService(step);
            case REPLICATE_DIRECTLY -> replicateDirectly(step, aim(step));
            case CONFIG_SET, REPLICAOF -> type(step, victim(step));
            case ACL_DELUSER, CONFIG_REWRITE, CLIENT_KILL, SENTINEL_RESET, SENTINEL_REMOVE, SENTINEL_FAILOVER ->
                type(step, aim(step));
            default -> throw new IllegalArgumentException(step + " overlaps with no other");
        }
    }

    private StagePod aim(RandomStep step) {
        String master = release.lastMaster();
        List<StagePod> all = List.copyOf(members.values());
        List<StagePod> wanted = all.stream()
                .filter(pod -> pod.name().equals(master) == step.onMaster())
                .toList();
        return step.oneOf(wanted.isEmpty() ? all : wanted);
    }

    /**
     * The Redis of one member is spared. If each is away or behind, Sentinel promotes one that is behind, which no release can
     * prevent.
     */
    private StagePod victim(RandomStep step) {
        StagePod pod = aim(step);
        if (!hit.contains(pod.ordinal())) {
            if (hit.size() == members.size() - 1) {
                return members.get(step.oneOf(hit));
            }
            hit.add(pod.ordinal());
        }
        return pod;
    }

    private void recordStep(RandomStep step, StagePod pod, String what) {
        release.recordFault(pod, step.describe(pod.name().equals(release.lastMaster()), what));
    }

    private void recordWithLength(RandomStep step, StagePod pod, String what) {
        recordStep(step, pod, what + " for " + step.length() + " ms");
    }

    private void undo(RandomStep step, StagePod pod, Runnable repair) {
        at(step.end(), () -> {
            repair.run();
            release.recordRepair(pod, "step " + step.number() + " is over");
        });
    }

    private void type(RandomStep step, StagePod pod) {
        inBackground(new TypedCommand(release, step, pod));
    }

    private void replicateThroughService(RandomStep step) {
        keepOutsideReplica(step, stage.proxies().get(0), "the Service of the proxies", stage.addOutsideReplica());
    }

    private void replicateDirectly(RandomStep step, StagePod pod) {
        keepOutsideReplica(step, pod, "this member", stage.addOutsideReplica(pod));
    }

    private void keepOutsideReplica(RandomStep step, StagePod pod, String followed, StagePod replica) {
        long length = UNTIL_NOTICED + step.length();
        recordStep(step, pod, "a Redis that is no member follows " + followed + " for " + length + " ms");
        at(step.at() + length, () -> {
            inBackground(() -> stage.delete(replica));
            release.recordRepair(pod, "step " + step.number() + " is over");
        });
    }

    private void runScript(RandomStep step, StagePod pod) {
        boolean writes = step.choice() / members.size() % 2 == 0;
        recordWithLength(step, pod, "a script that " + (writes ? "writes" : "reads") + " keeps its Redis busy");
        // Sentinel may end the script at any time, so only writes from before it can be excused.
        release.recordAbsence(pod);
        inBackground(() -> release.redis(pod, Stall.command(Duration.ofMillis(step.length()), writes)));
    }

    private void freeze(RandomStep step, StagePod pod, String what, String... containers) {
        recordWithLength(step, pod, what);
        stage.freeze(pod, containers);
        at(step.end(), release.recordAbsence(pod));
        undo(step, pod, () -> stage.thaw(pod, containers));
    }

    private void killRedis(RandomStep step, StagePod pod) {
        recordStep(step, pod, "its Redis is killed, and the kubelet restarts it");
        stage.crash(pod, REDIS);
        release.recordAbsence(pod);
    }

    private void killSidecar(RandomStep step, StagePod pod) {
        String container = step.oneOf(stage.containers(pod).stream()
                .filter(name -> !name.equals(REDIS))
                .toList());
        recordWithLength(step, pod, "its container " + container + " is down");
        stage.halt(pod, container);
        undo(step, pod, () -> stage.resume(pod, container));
    }

    private void delete(RandomStep step, StagePod pod) {
        recordStep(step, pod, "its pod is deleted");
        deleted.add(pod);
        inBackground(() -> stage.delete(pod));
    }

    /** A third of the hand-overs is broken off, at any moment of its first second. */
    private void deleteMember(RandomStep step, StagePod pod) {
        boolean handsOver =
                pod.name().equals(release.lastMaster()) && stage.containers(pod).contains(Fault.GUARD);
        delete(step, pod);
        if (handsOver && step.choice() % 3 == 0) {
            at(step.at() + step.choice() % SECOND, () -> {
                recordStep(step, pod, "its guard is killed");
                stage.crash(pod, Fault.GUARD);
            });
        }
    }

    private void loseNode(RandomStep step, StagePod pod, String what) {
        recordWithLength(step, pod, what);
        stage.lose(pod);
        release.recordAbsence(pod);
        undo(step, pod, () -> stage.recover(pod));
    }

    private void loseDisk(RandomStep step, StagePod pod) {
        if (deleted.contains(pod)) {
            // The next pod starts at once, and would lose files while it runs.
            loseNode(step, pod, "its node is lost");
        } else {
            loseNode(step, pod, "its disk is emptied and its node is lost");
            stage.wipe(pod);
        }
    }

    private void startSlowly(RandomStep step, StagePod pod) {
        String container = step.oneOf(stage.containers(pod));
        recordWithLength(step, pod, "its node reboots, and its container " + container + " does not start");
        stage.lose(pod);
        release.recordAbsence(pod);
        stage.halt(pod, container);
        stage.recover(pod);
        undo(step, pod, () -> stage.resume(pod, container));
    }

    private void rewrite(RandomStep step, StagePod pod) {
        recordStep(step, pod, "it rewrites its file");
        inBackground(() -> release.redis(pod, "BGREWRITEAOF"));
    }

    /** Lasts beyond the steps around it, since a slow disk matters when their members come back and copy. */
    private void slowDisks(RandomStep step) {
        StagePod pod = aim(step);
        long delay = step.length() / 2;
        long end = step.end() + 2 * release.timers().downAfter();
        recordStep(step, pod, "it rewrites its file, and all disks take " + delay + " ms to save or load the data");
        inBackground(() -> {
            setDiskDelay(pod, delay);
            release.redis(pod, "BGREWRITEAOF");
        });
        // A Redis that restarts forgets the setting.
        for (long moment = step.at(); moment < end; moment += SECOND) {
            at(moment, () -> stage.members().forEach(each -> inBackground(() -> setDiskDelay(each, delay))));
        }
        release.repairLater(pod, "step " + step.number() + " is over", () -> stage.members()
                .forEach(each -> setDiskDelay(each, 0)));
    }

    private void setDiskDelay(StagePod pod, long millis) {
        diskSettings(millis, millis).forEach((name, value) -> release.redis(pod, "CONFIG", "SET", name, value));
    }

    /**
     * Settings that Redis has for its own tests. With the last one it answers LOADING, as with a large data set.
     *
     * @param save microseconds for each key, like {@code load}
     */
    static Map<String, String> diskSettings(long save, long load) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put(SlowSync.DELAY, Long.toString(save));
        settings.put("key-load-delay", Long.toString(load));
        settings.put("loading-process-events-interval-bytes", load == 0 ? "2097152" : "1024");
        return settings;
    }

    private void cut(RandomStep step, StagePod pod) {
        recordWithLength(step, pod, "its network is cut");
        Set<StagePod> side = new LinkedHashSet<>(List.of(pod));
        side.addAll(minority);
        stage.cut(side);
        at(step.end(), release.recordAbsence(pod));
        undo(step, pod, () -> stage.cut(Set.of()));
    }

    private void cutPower(RandomStep step) {
        List<StagePod> order = new ArrayList<>(members.values());
        Collections.rotate(order, step.choice());
        recordStep(
                step, order.get(0), "all members lose power and boot within " + step.length() + " ms, this one first");
        stage.lose(order.toArray(StagePod[]::new));
        for (StagePod pod : order) {
            release.recordAbsence(pod);
            at(step.at() + step.length() * (order.indexOf(pod) + 1) / order.size(), () -> {
                stage.recover(pod);
                release.recordRepair(pod, "its node is back");
            });
        }
    }
}
