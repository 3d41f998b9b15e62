package redisha.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import redisha.finding.UserError;

/** Takes the bytes of an RDB file, and says whether it is whole. It reads no keys, so it works for every version. */
final class DumpCheck extends OutputStream {
    private static final int HEADER = 9;
    private static final int MARK = 40;
    private static final byte FIELD = (byte) 0xfa;
    private static final byte END = (byte) 0xff;

    /** CRC-64/Jones, reflected: one table for each of eight bytes that are taken together. */
    private static final long[] TABLES = tables(0x95ac9329ac4bc9b5L);

    private final ByteBuffer start = ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
    private long size;
    private long crc;
    private long lastEight;
    private byte beforeThem;

    /**
     * A whole dump, or an append-only file.
     *
     * @param format its first bytes: {@code REDIS0012}; empty if it has nothing but commands
     * @param fields what the server has noted: {@code ctime}, {@code used-mem}, {@code redis-ver}
     */
    record Dump(String format, long size, Map<String, String> fields, boolean appendOnly) {
        /** 0 when it is not noted. */
        long number(String field) {
            String text = fields.getOrDefault(field, "");
            return text.matches("\\d{1,15}") ? Long.parseLong(text) : 0;
        }

        String server() {
            return fields.containsKey("valkey-ver")
                    ? "Valkey " + fields.get("valkey-ver")
                    : ("Redis " + fields.getOrDefault("redis-ver", "")).strip();
        }
    }

    private static long[] tables(long polynomial) {
        long[] tables = new long[8 * 256];
        for (int i = 0; i < tables.length; i++) {
            long value = i < 256 ? i : tables[i - 256];
            for (int bit = 0; bit < 8; bit++) {
                value = value >>> 1 ^ (value & 1) * polynomial;
            }
            tables[i] = value;
        }
        return tables;
    }

    @Override
    public void write(int one) {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        start.put(bytes, offset, Math.min(length, start.remaining()));
        size += length;
        ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length).order(ByteOrder.LITTLE_ENDIAN);
        long sum = crc;
        while (rest.remaining() > 2 * Long.BYTES) {
            long word = sum ^ rest.getLong();
            sum = 0;
            for (int i = 0; i < Long.BYTES; i++) {
                sum ^= TABLES[(7 - i) * 256 + ((int) (word >>> 8 * i) & 0xff)];
            }
        }
        while (rest.hasRemaining()) {
            long next = rest.get();
            sum = sum >>> 8 ^ TABLES[(int) (sum ^ next) & 0xff];
            beforeThem = (byte) lastEight;
            lastEight = lastEight >>> 8 | next << 56;
        }
        crc = sum;
    }

    /** @throws UserError unless all that was written is one whole dump */
    Dump result(String name) {
        String format = format();
        if (format.isEmpty()) {
            throw new UserError(name + " is not an RDB file", "Give a dump.rdb; unpack it first if it is compressed.");
        }
        // The CRC of data and its own CRC is 0. With 'rdbchecksum no' the file ends with zeros.
        if (beforeThem != END || crc != 0 && lastEight != 0) {
            throw new UserError(
                    name + " is truncated or damaged: it does not end with its checksum",
                    "Copy it again, or use another backup.");
        }
        return new Dump(format, size, fields(), false);
    }

    /** What was written is an append-only file, which has no checksum. It may begin with a dump. */
    Dump appendOnly() {
        return format().isEmpty() ? new Dump("", size, Map.of(), true) : new Dump(format(), size, fields(), true);
    }

    /** The size of a file without the mark that {@code redis-cli --rdb -} writes after the dump. */
    static long sizeWithoutMark(FileChannel file) throws IOException {
        ByteBuffer end = ByteBuffer.allocate(MARK);
        file.read(end, Math.max(0, file.size() - MARK));
        boolean marked = new String(end.array(), StandardCharsets.US_ASCII).matches("[0-9a-f]+");
        return file.size() - (marked ? MARK : 0);
    }

    /** Empty unless the bytes begin as a dump does. */
    private String format() {
        String format = new String(start.array(), 0, HEADER, StandardCharsets.US_ASCII);
        return format.matches("REDIS\\d{4}|VALKEY\\d{3}") ? format : "";
    }

    private Map<String, String> fields() {
        Map<String, String> fields = new HashMap<>();
        start.position(HEADER);
        while (start.remaining() > 2 * 64 && start.get() == FIELD) {
            fields.put(text(), text());
        }
        return fields;
    }

    /** A number or a text of up to 63 bytes; the fields that matter here are no longer. */
    private String text() {
        int kind = start.get() & 0xff;
        return switch (kind) {
            case 0xc0 -> Integer.toString(start.get());
            case 0xc1 -> Integer.toString(start.getShort());
            case 0xc2 -> Integer.toString(start.getInt());
            default -> {
                byte[] text = new byte[kind < 64 ? kind : 0];
                start.get(text);
                yield new String(text, StandardCharsets.US_ASCII).replaceAll("\\p{Cntrl}", "?");
            }
        };
    }
}
