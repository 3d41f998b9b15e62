package redisha.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import redis.clients.jedis.exceptions.JedisException;
import redisha.backup.Members.Member;
import redisha.cluster.NamespaceClient;
import redisha.finding.UserError;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.redis.Await;
import redisha.redis.DumpStream;
import redisha.redis.RedisClient;

/** Streams a dump of a release to a file, which gets its name only when it is whole. */
public record Backup(NamespaceClient client, LiveRelease release, Dialog dialog, Await await) {
    private static final int SILENCE_MILLIS = 60_000;
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration SAVE_LIMIT = Duration.ofHours(1);

    /** @throws UserError unless a new file can have this path */
    public static void checkTarget(Path file) {
        if (file.toString().equals("-")) {
            throw new UserError("a backup cannot go to standard output", "Give the name of a new file.");
        }
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new UserError(file + " exists already", "Give the name of a new file.");
        }
        if (!Files.isDirectory(file.toAbsolutePath().getParent())) {
            throw new UserError("there is no folder " + file.getParent(), "Create it first.");
        }
    }

    /** @param member whose data it is; empty for a replica that is in sync, or else the master */
    public void to(Path file, String member) {
        Member source = member.isEmpty() ? anyInSync() : named(member);
        try {
            Path part = Files.createTempFile(file.toAbsolutePath().getParent(), ".redisha-", ".part");
            part.toFile().deleteOnExit();
            try {
                long size = download(source, part);
                Files.move(part, file);
                dialog.say("Wrote " + file + ": " + Dialog.size(size) + ", about " + Dialog.keys(source.keys())
                        + ", from the " + (source.info().isMaster() ? "master " : "replica ") + source.name()
                        + ".");
            } finally {
                Files.deleteIfExists(part);
            }
        } catch (IOException | JedisException | Await.TimedOut e) {
            throw new UserError(
                    "cannot copy the data of " + source.name() + " to " + file + ": "
                            + (e instanceof AccessDeniedException ? "permission denied" : e.getMessage()),
                    "No file was written. Correct this, and run the command again.");
        }
    }

    private Member anyInSync() {
        List<Member> standby = Members.ofStandby(client, release);
        if (!standby.isEmpty()) {
            return standby.stream()
                    .filter(Member::copiesSource)
                    .max(Comparator.comparingLong(each -> each.info().number("slave_repl_offset")))
                    .orElseThrow(() -> new UserError(
                            release.name() + " is a standby, and no member is in sync with the source",
                            "Save the data that a member has with --member POD. See why: redisha status "
                                    + release.name() + client.options()));
        }
        Members members = Members.of(client, release, "Save the data of each member that matters with --member POD. ");
        // A replica that has rejected a command of its master has other data, whatever its offset says.
        return members.replicas().stream()
                .filter(replica -> replica.info().number("unexpected_error_replies") == 0)
                .findFirst()
                .orElse(members.master());
    }

    private Member named(String name) {
        Member member = Members.ask(client, release, Members.named(release, name));
        // A replica that has never had a link reports the time -1.
        if (member.keys() == 0 && member.info().number("master_link_down_since_seconds") == -1) {
            throw new UserError(
                    name + " has no keys, and has not copied its master yet",
                    "No file was written. Choose another member, or wait until this one is in sync: redisha status "
                            + release.name() + client.options());
        }
        return member;
    }

    private long download(Member source, Path part) throws IOException {
        DumpCheck check = new DumpCheck();
        try (FileChannel file = FileChannel.open(part, StandardOpenOption.WRITE)) {
            OutputStream out = new Meter(dialog, "Received", 0, check, Channels.newOutputStream(file));
            if (source.info().isMaster() || source.info().isLinked()) {
                stream(source.pod(), out);
            } else {
                saveAndRead(source.pod(), out);
            }
            file.force(true);
        }
        return check.result("the dump of " + source.name()).size();
    }

    private void stream(LivePod pod, OutputStream out) throws IOException {
        try (Socket socket =
                release.connections(client, SILENCE_MILLIS).loggedIn(pod.name(), pod.port(Program.REDIS))) {
            DumpStream.copy(socket.getInputStream(), socket.getOutputStream(), out);
        }
    }

    /** A replica without a master refuses to send a dump, but it saves one. */
    private void saveAndRead(LivePod pod, OutputStream out) throws IOException {
        String path;
        try (RedisClient redis =
                RedisClient.ofRedis(release.connections(client, SILENCE_MILLIS), pod.name(), pod.port(Program.REDIS))) {
            redis.ask("BGSAVE");
            await.until("the save has ended", SAVE_LIMIT, () -> {
                await.sleep(PAUSE);
                return redis.info().number("rdb_bgsave_in_progress") == 0 ? "" : "it is in progress";
            });
            if (!redis.info().field("rdb_last_bgsave_status").equals("ok")) {
                throw new IOException("it cannot save to its disk");
            }
            path = redis.config("dir").get("dir") + "/"
                    + redis.config("dbfilename").get("dbfilename");
        }
        String container = pod.container(Program.REDIS).orElseThrow().name();
        NamespaceClient.Output read = client.stream(pod.name(), container, stdin -> {}, out, "cat", path);
        if (read.exitCode() != 0) {
            throw new IOException(read.err().strip());
        }
    }
}
