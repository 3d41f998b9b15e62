package redisha.yaml;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.reader.UnicodeReader;
import redisha.finding.Position;
import redisha.finding.UserError;

/** A text that YAML allows, and the positions in it. */
final class SourceText {

    /** Larger than any manifest people keep in a file, small enough to hold in memory. */
    static final int LIMIT = 32 * 1024 * 1024;

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** What Java reads in the place of bytes that are no character. */
    private static final char REPLACEMENT = '\uFFFD';

    private final String source;
    private final int linesBefore;
    private final String text;
    private final StreamReader reader;
    private String[] lines;

    /** @param linesBefore how many lines of the source come before this text */
    SourceText(String source, int linesBefore, String text) {
        this.source = source;
        this.linesBefore = linesBefore;
        if (text.length() > LIMIT) {
            throw tooLarge(source);
        }
        // Each of the files that cat joined may start with a byte order mark.
        this.text = text.substring(text.startsWith(BYTE_ORDER_MARK) ? 1 : 0).replace("\n" + BYTE_ORDER_MARK, "\n");
        refuseUnprintable();
        this.reader = new TextReader(this.text);
    }

    /** Decodes UTF-8 or, where a byte order mark says so, UTF-16. */
    static String decode(String source, int linesBefore, byte[] bytes) {
        if (bytes.length > LIMIT) {
            throw tooLarge(source);
        }
        String lenient = leniently(bytes);
        if (lenient.indexOf(REPLACEMENT) < 0) {
            return lenient;
        }
        Charset charset = charset(bytes);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length + 1);
        boolean malformed = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT)
                .decode(in, out, true)
                .isError();
        String text = out.flip().toString();
        if (malformed) {
            throw new UserError(
                    positionAfter(text.replace(BYTE_ORDER_MARK, ""), source, linesBefore),
                    String.format("byte 0x%02X is not valid %s", in.get(), charset.name()),
                    "Save the file as UTF-8.");
        }
        return text;
    }

    /** The same with a replacement for each byte that is no character. */
    static String leniently(byte[] bytes) {
        return new String(bytes, charset(bytes));
    }

    /** PowerShell's {@code >} writes UTF-16. */
    static Charset charset(byte[] bytes) {
        try (UnicodeReader reader = new UnicodeReader(new ByteArrayInputStream(bytes))) {
            reader.read(new char[0]);
            return Charset.forName(reader.getEncoding());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The position of the character that follows some text. */
    static Position positionAfter(String before, String source, int linesBefore) {
        int lines = (int) before.chars().filter(c -> c == '\n').count();
        int column = before.codePointCount(before.lastIndexOf('\n') + 1, before.length()) + 1;
        return new Position(source, linesBefore + lines + 1, column);
    }

    Position position(Mark mark) {
        return new Position(source, linesBefore + mark.getLine() + 1, mark.getColumn() + 1);
    }

    String line(Mark mark) {
        return line(mark.getLine());
    }

    /** Without its comment; empty for the first line. */
    String lineAbove(Mark mark) {
        return mark.getLine() == 0 ? "" : line(mark.getLine() - 1).replaceFirst("#.*", "");
    }

    boolean beginsWith(String start) {
        return text.stripLeading().startsWith(start);
    }

    private String line(int index) {
        if (lines == null) {
            lines = text.split("\\R", -1);
        }
        return lines[index];
    }

    /** The part of the line that comes before a mark. */
    String lineBefore(Mark mark) {
        String line = line(mark);
        return line.substring(0, line.offsetByCodePoints(0, mark.getColumn()));
    }

    /** What SnakeYAML reads from; it knows how far it came. */
    StreamReader reader() {
        return reader;
    }

    private static UserError tooLarge(String source) {
        return new UserError(
                Position.of(source), "larger than " + LIMIT / 1024 / 1024 + " MiB", "Split it into smaller files.");
    }

    private void refuseUnprintable() {
        char[] characters = text.toCharArray();
        for (int at = 0; at < characters.length; at++) {
            if (characters[at] < ' ' || characters[at] > '~') {
                int c = text.codePointAt(at);
                if (!StreamReader.isPrintable(c)) {
                    throw unprintable(positionAfter(text.substring(0, at), source, linesBefore), c);
                }
                at += Character.charCount(c) - 1;
            }
        }
    }

    private static UserError unprintable(Position position, int c) {
        if (c == 0) {
            return new UserError(position, "a NUL byte, so this is not text", "Give a YAML file, saved as UTF-8.");
        }
        String digits = String.format("%04X", c);
        return new UserError(
                position,
                "the character U+" + digits + " is not allowed in YAML",
                "Remove it, or write it in double quotes as \\u" + digits + ".");
    }
}
