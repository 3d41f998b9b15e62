package redisha.yaml;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import redisha.finding.Position;
import redisha.finding.UserError;

/**
 * One document of a text, not read yet: each is read by itself, so that an error in one hides no other and the limits of
 * {@link YamlReader} count for each alone.
 */
public final class YamlDocument {
    private final String source;
    private final byte[] utf8;
    private final int from;
    private final int to;
    private final int linesBefore;

    /** @param utf8 the whole file, of which this document is a range */
    private YamlDocument(String source, byte[] utf8, int from, int to, int linesBefore) {
        this.source = source;
        this.utf8 = utf8;
        this.from = from;
        this.to = to;
        this.linesBefore = linesBefore;
    }

    /**
     * The documents of a file in order. Three dashes at the start of a line begin one wherever they stand.
     *
     * @param bytes UTF-8, or UTF-16 when it starts with a byte order mark
     * @throws UserError when this is not text at all
     */
    public static List<YamlDocument> split(String source, byte[] bytes) {
        byte[] utf8 = utf8(source, bytes);
        List<YamlDocument> documents = new ArrayList<>();
        int from = 0;
        int linesBefore = 0;
        int line = 0;
        boolean begun = false;
        for (int at = 0; at < utf8.length; line++) {
            if (begun && utf8[at] == '-' && isMarker(utf8, at)) {
                documents.add(new YamlDocument(source, utf8, from, at, linesBefore));
                from = at;
                linesBefore = line;
            }
            // Directives, comments and empty lines belong to the document whose dashes follow them.
            begun = begun || "%#\r\n".indexOf(utf8[at]) < 0;
            at = endOfLine(utf8, at) + 1;
        }
        documents.add(new YamlDocument(source, utf8, from, utf8.length, linesBefore));
        return documents;
    }

    /**
     * A tree, none where there are only comments, or several when {@code ...} ends a document early.
     *
     * @throws UserError when the document cannot be read
     */
    public List<Tree> read() {
        String decoded = SourceText.decode(source, linesBefore, Arrays.copyOfRange(utf8, from, to));
        return new TreeBuilder(new SourceText(source, linesBefore, decoded)).documents();
    }

    /** The text, errors included: bytes that are not UTF-8 show as U+FFFD. */
    public String text() {
        return new String(utf8, from, to - from, StandardCharsets.UTF_8);
    }

    /** The position of a character of {@link #text()}. */
    public Position where(int index) {
        return SourceText.positionAfter(text().substring(0, index), source, linesBefore);
    }

    Position start() {
        return new Position(source, linesBefore + 1, 1);
    }

    ByteBuffer bytes() {
        return ByteBuffer.wrap(utf8, from, to - from);
    }

    /** The part of {@link #bytes} from the first such line up to the next one that is not indented; empty without one. */
    ByteBuffer section(String firstLine) {
        byte[] line = firstLine.getBytes(StandardCharsets.UTF_8);
        int start = from;
        while (start < to && !Arrays.equals(utf8, start, Math.min(to, start + line.length), line, 0, line.length)) {
            start = Math.min(to, endOfLine(utf8, start) + 1);
        }
        int end = Math.min(to, start + line.length);
        while (end < to && (utf8[end] == ' ' || utf8[end] == '\n' || utf8[end] == '\r')) {
            end = Math.min(to, endOfLine(utf8, end) + 1);
        }
        return ByteBuffer.wrap(utf8, start, end - start);
    }

    private static byte[] utf8(String source, byte[] bytes) {
        if (SourceText.charset(bytes) != StandardCharsets.UTF_8) {
            return SourceText.decode(source, 0, bytes).getBytes(StandardCharsets.UTF_8);
        }
        for (byte each : bytes) {
            if (each == 0) {
                throw new UserError(
                        Position.of(source),
                        "it contains a NUL byte, so it is not text",
                        "Give YAML or JSON, saved as UTF-8.");
            }
        }
        return bytes;
    }

    private static int endOfLine(byte[] utf8, int start) {
        int end = start;
        while (end < utf8.length && utf8[end] != '\n') {
            end++;
        }
        return end;
    }

    private static boolean isMarker(byte[] utf8, int at) {
        int end = Math.min(at + 4, utf8.length);
        String start = new String(utf8, at, end - at, StandardCharsets.ISO_8859_1);
        return start.startsWith("---") && start.stripTrailing().length() == 3;
    }
}
