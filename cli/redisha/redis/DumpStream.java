package redisha.redis;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Asks a Redis for a dump, as a replica does. Jedis would hold all of it in memory. */
public final class DumpStream {
    private static final int BUFFER = 1 << 18;

    private DumpStream() {}

    /** Copies exactly the bytes of the RDB file from a connection that is logged in. */
    public static void copy(InputStream replies, OutputStream commands, OutputStream to) throws IOException {
        // A server that refuses these options still sends a dump.
        ask(replies, commands, "REPLCONF capa eof");
        ask(replies, commands, "REPLCONF rdb-only 1");
        // Without a version, Valkey 9.1 writes an old format, which cannot hold a hash field that expires.
        ask(replies, commands, "REPLCONF version 99.0.0");
        String reply = ask(replies, commands, "SYNC");
        if (reply.startsWith("$EOF:")) {
            untilMark(replies, reply.substring("$EOF:".length()).getBytes(StandardCharsets.US_ASCII), to);
        } else if (reply.matches("\\$\\d{1,18}")) {
            byte[] buffer = new byte[BUFFER];
            long left = Long.parseLong(reply.substring(1));
            while (left > 0) {
                int count = more(replies.read(buffer, 0, (int) Math.min(left, BUFFER)));
                to.write(buffer, 0, count);
                left -= count;
            }
        } else {
            throw new IOException("Redis refuses SYNC: " + reply.substring(1));
        }
    }

    private static void untilMark(InputStream replies, byte[] mark, OutputStream to) throws IOException {
        byte[] buffer = new byte[BUFFER];
        int held = 0;
        while (!Arrays.equals(buffer, 0, held, mark, 0, mark.length)) {
            held += more(replies.read(buffer, held, BUFFER - held));
            int data = Math.max(0, held - mark.length);
            to.write(buffer, 0, data);
            held -= data;
            for (int i = 0; i < held; i++) {
                buffer[i] = buffer[data + i];
            }
        }
    }

    /** Redis sends empty lines while it prepares the dump. */
    private static String ask(InputStream replies, OutputStream commands, String command) throws IOException {
        commands.write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
        StringBuilder line = new StringBuilder();
        while (true) {
            char next = (char) more(replies.read());
            if (next >= ' ') {
                line.append(next);
            } else if (next == '\n' && !line.isEmpty()) {
                return line.toString();
            }
        }
    }

    private static int more(int read) throws EOFException {
        if (read < 0) {
            throw new EOFException("the connection ended before the dump was complete");
        }
        return read;
    }
}
