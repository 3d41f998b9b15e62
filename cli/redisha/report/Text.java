package redisha.report;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Numbers, lists and lines as all texts for people have them. */
public final class Text {
    /** Columns of a wrapped line. */
    public static final int WIDTH = 80;

    private static final String COLOUR = "\u001b\\[\\d+m";

    /** Blanks, and what stands before the text of a finding or a rule. */
    private static final Pattern START =
            Pattern.compile("(\\s|" + COLOUR + ")*((error|warning|note|info)(\\s|" + COLOUR + ")+([a-z]+/\\S+ +)?)?");

    private static final int LONGEST_LIST = 8;

    private Text() {}

    /** {@code 5,000} */
    public static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** {@code 1 node}, {@code 5,000 nodes} */
    public static String amount(long count, String noun) {
        return number(count) + " " + noun + (count == 1 ? "" : "s");
    }

    /** {@code a, b, c and 4,997 more} */
    static String list(List<String> names) {
        return names.size() <= LONGEST_LIST
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, LONGEST_LIST)) + " and " + number(names.size() - LONGEST_LIST)
                        + " more";
    }

    /** Text from the input with its control characters escaped, so that it can neither begin a line nor steer a terminal. */
    static String oneLine(String text) {
        StringBuilder line = new StringBuilder();
        for (char each : text.toCharArray()) {
            boolean control = Character.isISOControl(each) || each == 0x2028 || each == 0x2029;
            line.append(control ? String.format("\\u%04x", (int) each) : each);
        }
        return line.toString();
    }

    /** Each sentence on a line of its own. */
    public static String lines(String start, List<String> sentences) {
        return sentences.stream().map(sentence -> start + sentence + "\n").collect(Collectors.joining());
    }

    /** With an empty line between them; an empty paragraph is left out. */
    static String paragraphs(String... paragraphs) {
        return Stream.of(paragraphs).filter(paragraph -> !paragraph.isEmpty()).collect(Collectors.joining("\n"));
    }

    /** The same text with its long lines broken between words. */
    public static String fitted(String text, int width) {
        return text.lines()
                .map(line -> {
                    Matcher start = START.matcher(line);
                    return length(line) > width && start.lookingAt()
                            ? wrapped(start.group(), line.substring(start.end()), width) + "\n"
                            : line + "\n";
                })
                .collect(Collectors.joining());
    }

    private static int length(String text) {
        return text.replaceAll(COLOUR, "").length();
    }

    /** A sentence in lines of {@link #WIDTH} columns. */
    public static String wrapped(String start, String sentence) {
        return wrapped(start, sentence, WIDTH);
    }

    /**
     * A sentence in lines, without a line feed at the end; a longer word stays whole.
     *
     * @param start of the first line; the others are indented by as much
     */
    public static String wrapped(String start, String sentence, int width) {
        String indentation = " ".repeat(length(start));
        StringBuilder text = new StringBuilder();
        String line = start;
        for (String word : sentence.split(" ")) {
            if (length(line) > indentation.length() && length(line) + 1 + length(word) > width) {
                text.append(line.stripTrailing()).append('\n');
                line = indentation;
            }
            line += (length(line) > indentation.length() ? " " : "") + word;
        }
        return text.append(line).toString();
    }
}
