package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Where the words of a text stand. The rules look for hundreds of names in each script, which is read only once for that. */
final class Words {
    private final String text;
    private final Map<String, List<Integer>> offsets = new HashMap<>();

    Words(String text) {
        this.text = text;
        int start = endOfRun(text, 0, false);
        while (start < text.length()) {
            int end = endOfRun(text, start, true);
            offsets.computeIfAbsent(text.substring(start, end), word -> new ArrayList<>())
                    .add(start);
            start = endOfRun(text, end, false);
        }
    }

    /** Each offset at which the text has this name, such as {@code init.sh}. The first word of the name is a whole word there. */
    List<Integer> offsetsOf(String name) {
        int start = endOfRun(name, 0, false);
        String firstWord = name.substring(start, endOfRun(name, start, true));
        List<Integer> found = new ArrayList<>();
        for (int offset : offsets.getOrDefault(firstWord, List.of())) {
            if (text.startsWith(name, offset - start)) {
                found.add(offset - start);
            }
        }
        return found;
    }

    /** A word consists of letters, digits and underscores. False outside the text. */
    boolean isInWord(int offset) {
        return offset >= 0 && offset < text.length() && isOfWord(text.charAt(offset));
    }

    /** The offset after the characters that are part of a word, or after those that are not. */
    private static int endOfRun(String text, int start, boolean ofWord) {
        int end = start;
        while (end < text.length() && isOfWord(text.charAt(end)) == ofWord) {
            end++;
        }
        return end;
    }

    private static boolean isOfWord(char character) {
        return Character.isLetterOrDigit(character) || character == '_';
    }
}
