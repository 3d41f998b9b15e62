package redisha.backup;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import redisha.backup.DumpCheck.Dump;
import redisha.backup.Members.Member;
import redisha.cluster.NamespaceClient;
import redisha.finding.UserError;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.redis.Await;
import redisha.redis.RedisFailure;

/**
 * Checks a dump, sends it to the master's guard, and watches. The guard does all that changes the release
 * ({@code templates/scripts/backup/replace.sh}), so this command may be killed at any time.
 */
public record Restore(
        NamespaceClient client, LiveRelease release, Dialog dialog, Await await, LongSupplier epochSeconds) {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final String UNCHANGED = "Nothing was changed. ";

    public void fromFile(Path path) {
        refuseStandby();
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw new UserError(path + " is not a regular file", "Give the path of a dump.rdb.");
        }
        try (FileChannel file = FileChannel.open(path)) {
            restore(path.toString(), file, false);
        } catch (IOException e) {
            throw UserError.cannotRead(path.toString(), e);
        }
    }

    /** @param member on whose volume it is; may be empty */
    public void fromBackup(String wanted, String member) {
        refuseStandby();
        try (FileChannel file = FileChannel.open(
                Files.createTempFile("redisha-", ".rdb"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            StoredBackups.Entry entry;
            try (StoredBackups backups = new StoredBackups(client, release, dialog, await)) {
                entry = backups.find(wanted, member);
                backups.copy(entry, Channels.newOutputStream(file));
            }
            if (file.size() != entry.size()) {
                throw new UserError(entry.name() + " did not arrive whole", UNCHANGED + "Run the command again.");
            }
            restore(entry.name(), file, entry.appendOnly());
            if (entry.isSetAside()) {
                markRestored(entry);
            }
        } catch (IOException e) {
            throw new UserError(
                    "cannot hold the backup in a temporary file: " + e.getMessage(),
                    UNCHANGED + "Free space, or set REDISHA_JAVA_OPTS=-Djava.io.tmpdir=FOLDER.");
        }
    }

    private void refuseStandby() {
        if (!Members.ofStandby(client, release).isEmpty()) {
            throw new UserError(
                    release.name() + " is a standby, and gets its data only from the source",
                    UNCHANGED + "Restore into the source, or let this release take over first; see docs/standby.md.");
        }
    }

    /** So that status and the alert no longer report it. */
    private void markRestored(StoredBackups.Entry entry) {
        try {
            String folder = Script.ofGuard(client, entry.member()).run("restored", entry.name());
            dialog.say("The copy stays in " + folder + " on " + entry.member() + ".");
        } catch (UserError e) {
            dialog.say("'redisha status' will go on reporting the copy: " + e.getMessage());
        }
    }

    private void restore(String name, FileChannel file, boolean appendOnly) throws IOException {
        DumpCheck check = new DumpCheck();
        copy(file, appendOnly ? file.size() : DumpCheck.sizeWithoutMark(file), "Checked", check);
        Dump dump = appendOnly ? check.appendOnly() : check.result(name);
        Members members = Members.of(client, release, UNCHANGED);
        Member master = members.master();
        checkServer(name, dump, master);
        checkRoom(
                dump, master, dump.size() + Math.max(dump.size(), master.info().number("used_memory")));
        // A replica stores the dump, and then writes its append-only file.
        members.replicas().forEach(replica -> checkRoom(dump, replica, 2 * dump.size()));
        describe(name, dump, members);
        dialog.confirm("Replace the data?");

        String kept = StoredBackups.KEPT
                + Instant.ofEpochSecond(epochSeconds.getAsLong()).toString().replaceAll("[-:]", "") + ".rdb";
        dialog.say("Sending the dump to " + master.name()
                + ". Once it is there, the restore goes on without this command.");
        guard(master).stream(
                stdin -> copy(file, dump.size(), "Sent", stdin),
                OutputStream.nullOutputStream(),
                "submit",
                kept,
                Long.toString(dump.size()),
                appendOnly ? "aof" : "dump");
        // Ten minutes for the kubelet's restarts, and a second for each megabyte.
        Duration limit =
                Duration.ofMinutes(10).plusSeconds((dump.size() + master.info().number("used_memory")) >> 20);
        String runId = awaitMaster(master, kept, limit);
        dialog.say("Waiting until the members have the data on their disks.");
        long keys = awaitMembers(members, runId, kept, limit);
        dialog.say("Restored: " + release.name() + " has " + Dialog.keys(keys) + ". To undo it:\n  " + undo(kept));
        dialog.say("When you no longer need the data from before:\n  " + client.kubectl() + " exec " + master.name()
                + " -c redis -- rm /data/restore/" + kept);
    }

    private void copy(FileChannel file, long size, String verb, OutputStream to) throws IOException {
        WritableByteChannel target = Channels.newChannel(new Meter(dialog, verb, size, to));
        for (long done = 0; done < size; ) {
            long count = file.transferTo(done, size - done, target);
            if (count == 0) {
                throw new EOFException("it became shorter while it was read");
            }
            done += count;
        }
    }

    private void checkServer(String name, Dump dump, Member master) {
        List<String> command =
                master.pod().container(Program.REDIS).orElseThrow().words();
        if (!Script.guardRestores(release) || command.stream().noneMatch(word -> word.contains("redis_start.sh"))) {
            throw new UserError(
                    release.name() + " does not run the scripts that a restore needs",
                    UNCHANGED
                            + "Update it with this redisha or its chart, without redis.customCommand and customArgs.");
        }
        if (dump.appendOnly() && !guard(master).run("appends").equals("yes")) {
            throw new UserError(
                    name + " is an append-only file, and " + release.name() + " does not load those",
                    UNCHANGED + "Set redis.config.appendonly: \"yes\" and update the release first.");
        }
        if (!dump.format().isEmpty()
                && !guard(master).run("reads", dump.format()).equals("yes")) {
            throw new UserError(
                    name + " is from " + dump.server() + ", in a format (" + dump.format() + ") that the server of "
                            + release.name() + " cannot read",
                    UNCHANGED + "Update the image of the release to that version first."
                            + (master.info().field("valkey_version").isEmpty()
                                    ? ""
                                    : " Or set redis.config.rdb-version-check: relaxed, with which Valkey reads it"
                                            + " unless it has a type of key that Valkey lacks."));
        }
    }

    private void checkRoom(Dump dump, Member member, long disk) {
        long memory = dump.number("used-mem");
        long limit = member.pod().memoryLimit();
        long maxmemory = member.info().number("maxmemory");
        boolean overLimit = limit > 0 && memory > limit;
        // The figure includes buffers, so that of a full cache is somewhat above its maxmemory.
        if (overLimit || maxmemory > 0 && memory > maxmemory + maxmemory / 10) {
            throw new UserError(
                    "the data took " + Dialog.size(memory) + " of memory, and " + member.name() + " may use "
                            + Dialog.size(overLimit ? limit : maxmemory),
                    UNCHANGED + "Raise " + (overLimit ? "redis.resources.limits.memory." : "redis.config.maxmemory."));
        }
        String kib = guard(member).run("free-kib");
        if (!kib.matches("\\d+")) {
            throw new UserError("df does not say how full the disk of " + member.name() + " is", UNCHANGED.strip());
        }
        long free = Long.parseLong(kib) * 1024;
        if (free < disk) {
            throw new UserError(
                    "the restore needs " + Dialog.size(disk) + " on the disk of " + member.name() + ", which has "
                            + Dialog.size(free) + " free",
                    UNCHANGED + "Enlarge the volume, or delete copies in /data/restore and /data/set-aside.");
        }
    }

    private void describe(String name, Dump dump, Members members) {
        Member master = members.master();
        long time = dump.number("ctime");
        String origin = dump.appendOnly()
                ? "an append-only file"
                : "written by " + dump.server() + (time == 0 ? "" : " at " + Instant.ofEpochSecond(time));
        dialog.say(name + ": " + Dialog.size(dump.size()) + ", " + origin + ".");
        dialog.say("It replaces " + (master.keys() == 1 ? "the " : "all ") + Dialog.keys(master.keys()) + " of "
                + release.name() + " (" + client.cluster() + ", namespace " + release.namespace()
                + "). They are kept on the volume of " + master.name() + ".");
        dialog.say(
                "Clients are disconnected, and cannot write until the master has restarted and a replica has copied it.");
        int all = release.workload(master.pod())
                .map(workload -> workload.at("spec", "replicas").integerOr(1))
                .orElse(1);
        int away = all - 1 - members.replicas().size();
        if (away > 0) {
            dialog.say(
                    "Away or not in sync: " + away + " of " + all + " members. They copy the master when they return.");
        }
        if (master.pod().restarts() > 0 && master.info().number("uptime_in_seconds") < 600) {
            dialog.say(
                    "The master has restarted in the last 10 minutes, so Kubernetes delays its start by 10 s to 5 minutes.");
        }
        if (dump.number("used-mem") == 0 || dump.appendOnly()) {
            dialog.say("The file does not say how much memory it needs.");
        }
    }

    /** The run id of the Redis that has loaded the dump. */
    private String awaitMaster(Member master, String kept, Duration limit) {
        String step = "requested";
        long end = await.nanos() + limit.toNanos();
        while (await.nanos() < end) {
            String[] words;
            try {
                words = guard(master).run("progress").split(" ", 3);
            } catch (UserError e) {
                throw unknown(e.getMessage(), kept);
            }
            if (!words[0].equals(kept)) {
                throw unknown("the guard of " + master.name() + " has restarted", kept);
            }
            String detail = words[words.length - 1];
            if (words[1].equals("done")) {
                return detail;
            }
            if (words[1].equals("failed")) {
                throw new UserError("the restore failed, and the release keeps its data: " + detail, "");
            }
            if (words[1].equals("stuck")) {
                throw new UserError(
                        "the restore failed, and " + master.name() + " has not loaded the data from before either: "
                                + detail,
                        "That data is in /data/restore/" + kept + ". When the cause is gone, this brings it back: "
                                + undo(kept));
            }
            if (!words[1].equals(step)) {
                step = words[1];
                dialog.say(
                        step.equals("saving")
                                ? "Saving the present data as " + kept + "."
                                : "Restarting the master with the dump.");
            }
            await.sleep(PAUSE);
        }
        throw unknown(master.name() + " is still at the step '" + step + "'", kept);
    }

    /** How many keys the master has. */
    private long awaitMembers(Members members, String runId, String kept, Duration limit) {
        String missing = "";
        long end = await.nanos() + limit.toNanos();
        while (await.nanos() < end) {
            try {
                Member master = Members.ask(client, release, members.master().pod());
                if (!master.info().isMaster() || !master.info().field("run_id").equals(runId)) {
                    throw unknown("the master has changed", kept);
                }
                missing = Stream.concat(members.replicas().stream(), Stream.of(master))
                        .map(member -> unsettled(member, master))
                        .filter(reason -> !reason.isEmpty())
                        .findFirst()
                        .orElse("");
                if (missing.isEmpty()) {
                    return master.keys();
                }
            } catch (RedisFailure e) {
                throw unknown(e.getMessage(), kept);
            }
            dialog.progress(missing);
            await.sleep(PAUSE);
        }
        throw unknown("the master has the restored data, but " + missing, kept);
    }

    private String unsettled(Member member, Member master) {
        try {
            return member.equals(master)
                            || Members.ask(client, release, member.pod()).follows(master)
                    ? guard(member).run("settle")
                    : member.name() + " has not copied the master yet";
        } catch (RedisFailure | UserError e) {
            return e.getMessage();
        }
    }

    private UserError unknown(String why, String kept) {
        return new UserError(
                "it is not known how the restore ends: " + why,
                "The release will have either all of the old data or all of the new. When 'redisha status' finds it"
                        + " healthy, check which it has, and restore again only if it is the old. If the data was"
                        + " replaced, this brings it back: "
                        + undo(kept));
    }

    private String undo(String kept) {
        return "redisha restore " + release.name() + client.options() + " --from-backup " + kept;
    }

    private Script guard(Member member) {
        return Script.ofGuard(client, member.name());
    }
}
