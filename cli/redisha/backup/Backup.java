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
import redis.clients.jedis.exceptions.JedisException;
import redisha.backup.Members.Member;
import redisha.cluster.NamespaceClient;
import redisha.finding.UserError;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.redis.DumpStream;

/** Streams a dump of a release to a file, which gets its name only when it is whole. */
public record Backup(NamespaceClient client, LiveRelease release, Dialog dialog) {
    private static final int SILENCE_MILLIS = 60_000;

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

    public void to(Path file) {
        Members members = Members.of(client, release);
        Member source = members.replicas().stream().findFirst().orElse(members.master());
        try {
            Path part = Files.createTempFile(file.toAbsolutePath().getParent(), ".redisha-", ".part");
            part.toFile().deleteOnExit();
            try {
                long size = download(source, part);
                Files.move(part, file);
                dialog.say("Wrote " + file + ": " + Dialog.size(size) + ", about " + Dialog.keys(source.keys())
                        + ", from the " + (members.replicas().isEmpty() ? "master " : "replica ") + source.name()
                        + ".");
            } finally {
                Files.deleteIfExists(part);
            }
        } catch (IOException | JedisException e) {
            throw new UserError(
                    "cannot copy the data of " + source.name() + " to " + file + ": "
                            + (e instanceof AccessDeniedException ? "permission denied" : e.getMessage()),
                    "No file was written. Correct this, and run the command again.");
        }
    }

    private long download(Member source, Path part) throws IOException {
        DumpCheck check = new DumpCheck();
        try (FileChannel file = FileChannel.open(part, StandardOpenOption.WRITE);
                Socket socket = release.connections(client, SILENCE_MILLIS)
                        .loggedIn(source.name(), source.pod().port(Program.REDIS))) {
            OutputStream out = new Meter(dialog, "Received", 0, check, Channels.newOutputStream(file));
            DumpStream.copy(socket.getInputStream(), socket.getOutputStream(), out);
            file.force(true);
        }
        return check.result("the dump of " + source.name()).size();
    }
}
