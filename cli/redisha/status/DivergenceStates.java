package redisha.status;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;

/** Recognises replicas whose data is not that of the master, although they get all its writes. */
final class DivergenceStates {
    /** The section of the runbook that a guard names while it keeps its member unready. */
    private static final String SECTION = "A replica has rejected a command";

    /** The fewest bytes that a key takes in the replication stream. */
    private static final int KEY_BYTES = 6;

    private final Observation seen;
    private final Troubles found;
    private final Optional<LivePod> master;

    /** With two replicas in a full sync, the master would refuse writes. */
    private boolean hasOfferedSync;

    DivergenceStates(Observation seen, Troubles found) {
        this.seen = seen;
        this.found = found;
        this.master = seen.master();
    }

    void check(LivePod pod) {
        Answers own = seen.of(pod);
        if (own.files().containsKey(Answers.PROMOTED)) {
            found.add("promoted-diverged", pod, pod.name() + " has taken over without the commands that it rejected.");
        }
        if (own.isMaster() || seen.joining().isPresent() || found.has("stranger-followed")) {
            return;
        }
        long errors = own.number("unexpected_error_replies");
        if (own.files().containsKey(Answers.DIVERGED)) {
            reportMark(pod);
        } else if (own.hasRejected()) {
            report("replica-diverged", pod, pod.name() + " has rejected " + errors + " command(s).");
        } else {
            if (errors > 0) {
                found.add(
                        "replica-errors",
                        pod,
                        pod.name() + " has had " + errors + " error(s) for replicated commands.");
            }
            differing(pod)
                    .forEach(database -> report(
                            "data-differs",
                            pod,
                            "In " + database + ", the master has "
                                    + seen.of(master.orElseThrow()).keys(database) + " key(s), and " + pod.name()
                                    + " has " + own.keys(database) + "."));
        }
    }

    private void reportMark(LivePod pod) {
        String detail = pod.name() + " has rejected a command, and gets a full sync at its next start.";
        if (hasOfferedSync) {
            found.note("replica-diverged", pod, detail);
            return;
        }
        boolean masterSaves = master.map(seen::of)
                .filter(each -> Answers.SAVES.stream().map(each::redis).noneMatch("err"::equals))
                .isPresent();
        boolean isOnlyReplica = seen.members().size() == 2;
        boolean leavesReplica = seen.members().stream()
                .anyMatch(other -> !other.equals(pod) && seen.of(other).isLinked());
        hasOfferedSync = masterSaves
                && (leavesReplica || isOnlyReplica)
                && new DataSafety(seen).mayDelete(pod)
                && !found.keepsMembersApart();
        found.add("replica-diverged", pod, detail, "save", "", "marked-pod", hasOfferedSync ? pod.name() : "");
        if (hasOfferedSync && isOnlyReplica) {
            found.note(
                    "replica-diverged",
                    pod,
                    "It is the only replica, so min-replicas-to-write stops all writes until its full sync has ended.");
        }
        boolean holdsRollout =
                seen.of(pod).containerLogs().getOrDefault(Answers.WAITING, "").contains(SECTION);
        if (holdsRollout && !seen.isOutdated(pod)) {
            found.note(
                    "replica-diverged",
                    pod,
                    pod.name() + " already has the newest settings, so a new pod would reject that command too."
                            + " Before you delete it, stop the application from sending the command, or give the"
                            + " release the settings of the master. The log of the container redis names the"
                            + " command.");
        }
    }

    private void report(String state, LivePod pod, String detail) {
        Optional<LivePod> source = master.filter(each -> new DataSafety(seen).mayOverwrite(pod));
        if (source.isEmpty()) {
            found.add(state, pod, detail);
            found.add(state, pod, pod.name() + " may have data that no master has, so no full sync is offered.");
        } else if (hasOfferedSync) {
            found.note(state, pod, detail);
        } else {
            hasOfferedSync = true;
            found.add(
                    state,
                    pod,
                    detail,
                    seen.isOutdated(pod) ? "master-of-new-pod" : "master",
                    seen.address(source.get()),
                    "port",
                    source.get().port(Program.REDIS));
        }
    }

    /** The databases whose numbers of keys cannot be explained by the writes between the two answers. */
    private List<String> differing(LivePod pod) {
        Answers own = seen.of(pod);
        Optional<Answers> source = master.map(seen::of)
                .filter(each -> each.redis("master_replid").equals(own.redis("master_replid")))
                .filter(each -> each.number("loading") + own.number("loading") == 0);
        boolean changesItself = own.redis("slave_read_only").equals("0")
                || "no".equals(own.config().get("replica-ignore-maxmemory"));
        if (source.isEmpty() || !own.isLinked() || changesItself) {
            return List.of();
        }
        Answers ofMaster = source.get();
        long ahead = ofMaster.number("master_repl_offset") - own.number("slave_repl_offset");
        // A FLUSHDB removes any number of keys, so only a surplus of the later answer counts. A replica keeps expired
        // keys.
        return Stream.concat(ofMaster.databases(), own.databases())
                .distinct()
                .filter(database -> ahead >= 0 && hasSurplus(ofMaster.keys(database), own, database, ahead)
                        || ahead <= 0
                                && own.keysWithoutTtl(database) - ofMaster.keysWithoutTtl(database) > -ahead / KEY_BYTES
                                && hasSurplus(own.keys(database), ofMaster, database, -ahead))
                .toList();
    }

    /** Whether so many bytes of writes cannot have brought a database to that many keys, not even with a SWAPDB. */
    private static boolean hasSurplus(long keys, Answers earlier, String database, long bytes) {
        long most = bytes / KEY_BYTES;
        return keys - earlier.keys(database) > most
                && (bytes == 0 || earlier.databases().noneMatch(other -> Math.abs(keys - earlier.keys(other)) <= most));
    }
}
