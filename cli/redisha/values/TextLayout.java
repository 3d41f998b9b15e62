package redisha.values;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Paragraphs and tables for a terminal. */
public final class TextLayout {
    /** The last column of what people read, indentation included. */
    public static final int WIDTH = 80;

    /** The braces of an expression stay together. */
    private static final Pattern BETWEEN_WORDS = Pattern.compile("(?<!\\{\\{)\\s+");

    private TextLayout() {}

    /** Breaks a text between words; only a word that is longer by itself makes a line longer than the width. */
    public static List<String> lines(String text, int width) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : BETWEEN_WORDS.split(text.strip())) {
            if (!line.isEmpty() && line.length() + 1 + word.length() > width) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        lines.add(line.toString());
        return lines;
    }

    static String firstSentence(String text) {
        int end = text.indexOf(". ");
        return end < 0 ? text : text.substring(0, end + 1);
    }

    static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }

    /**
     * Rows with the same number of cells. A last cell that is too long continues below itself; every line begins with the
     * indentation and ends with a line feed.
     */
    static String table(String indentation, List<List<String>> rows) {
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder start = new StringBuilder(indentation);
            for (int column = 0; column < row.size() - 1; column++) {
                int cell = column;
                int width = rows.stream()
                        .mapToInt(each -> each.get(cell).length())
                        .max()
                        .orElse(0);
                start.append(padded(row.get(column), width)).append("  ");
            }
            String lead = start.toString();
            for (String line : lines(row.getLast(), WIDTH - start.length())) {
                text.append((lead + line).stripTrailing()).append('\n');
                lead = " ".repeat(start.length());
            }
        }
        return text.toString();
    }
}
