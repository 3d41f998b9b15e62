package redisha.yaml;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Gives SnakeYAML's scanner a text that is in memory already. Its own reader copies all that it has looked ahead at for each further
 * 1,024 characters, so the time for one long value grows with the square of its length.
 *
 * <p>Distances are in Java's characters, but positions count a pair of surrogates once. Marks have no snippet of the text.
 */
final class TextReader extends StreamReader {
    private static final int[] NO_SNIPPET = {};

    private final String source;
    private final char[] text;
    private int next;
    private int index;
    private int indexOfDocument;
    private int line;
    private int column;

    /** @param source has only characters that YAML allows */
    TextReader(String source) {
        super("");
        this.source = source;
        this.text = source.toCharArray();
    }

    @Override
    public int peek() {
        return peek(0);
    }

    /** Beyond the end, the scanner expects 0. */
    @Override
    public int peek(int distance) {
        int at = next + distance;
        if (at >= text.length) {
            return 0;
        }
        return text[at] < Character.MIN_HIGH_SURROGATE ? text[at] : source.codePointAt(at);
    }

    @Override
    public String prefix(int length) {
        return source.substring(next, Math.min(text.length, next + length));
    }

    @Override
    public String prefixForward(int length) {
        String prefix = prefix(length);
        int codePoints = prefix.codePointCount(0, prefix.length());
        next += prefix.length();
        index += codePoints;
        column += codePoints;
        return prefix;
    }

    @Override
    public void forward() {
        forward(1);
    }

    @Override
    public void forward(int length) {
        int end = Math.min(text.length, next + length);
        while (next < end) {
            int character = peek(0);
            next += Character.charCount(character);
            index++;
            if (endsLine(character)) {
                line++;
                column = 0;
            } else if (character != '\uFEFF') {
                column++;
            }
        }
    }

    /** A carriage return leaves that to a line feed behind it. */
    private boolean endsLine(int passed) {
        return switch (passed) {
            case '\n', '\u0085', '\u2028', '\u2029' -> true;
            case '\r' -> next < text.length && text[next] != '\n';
            default -> false;
        };
    }

    @Override
    public Mark getMark() {
        return new Mark("", index, line, column, NO_SNIPPET, 0);
    }

    @Override
    public int getIndex() {
        return index;
    }

    @Override
    public int getLine() {
        return line;
    }

    @Override
    public int getColumn() {
        return column;
    }

    @Override
    public int getDocumentIndex() {
        return index - indexOfDocument;
    }

    @Override
    public void resetDocumentIndex() {
        indexOfDocument = index;
    }
}
