package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.List;

/** Splits lines of haproxy.cfg into words. Equal words are kept once, since an input may have thousands of such files. */
final class ConfigWords {

    /** As haproxy.cfg is read: {@code \r}, {@code \n} and an escaped blank stand for characters, {@code #} ends the line. */
    static List<String> ofHaproxy(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean begun = false;
        char quote = 0;
        for (int at = 0; at < line.length(); at++) {
            char next = line.charAt(at);
            boolean blank = next == ' ' || next == '\t';
            if (next == '\\' && quote != '\'') {
                at++;
                word.append(at < line.length() ? escaped(line.charAt(at)) : '\\');
                begun = true;
            } else if (quote == 0 && blank) {
                if (begun) {
                    words.add(word.toString().intern());
                }
                word.setLength(0);
                begun = false;
            } else if (quote == 0 && next == '#') {
                break;
            } else if (quote == 0 && (next == '"' || next == '\'')) {
                quote = next;
                begun = true;
            } else if (next == quote) {
                quote = 0;
            } else {
                word.append(next);
                begun = true;
            }
        }
        if (begun) {
            words.add(word.toString().intern());
        }
        return words;
    }

    private static char escaped(char character) {
        return switch (character) {
            case 'r' -> '\r';
            case 'n' -> '\n';
            case 't' -> '\t';
            default -> character;
        };
    }
}
