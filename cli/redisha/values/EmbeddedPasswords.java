package redisha.values;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import redisha.yaml.Placeholder;
import redisha.yaml.Tree;

/** Hides what may be a password inside a longer text: in an address, a command line, a variable or the rules of a user. */
final class EmbeddedPasswords {
    private static final String WORD = "(?:pass(?:word|wd)?|auth|token|secret(?:_access_key)?(?! )|(?<=-cli )-a)";
    private static final Pattern OPTION = Pattern.compile("(?i)-a|(?=-)\\S*" + WORD);
    private static final Pattern AFTER_WORD =
            Pattern.compile("(?i)(" + WORD + "[\"']?[ =:]++|(?<!\\S)>(?=[^\\s/&=]))(?![\"']?(?:\\$[{(A-Z]|\\{\\{)).+");
    private static final Pattern LOGIN = Pattern.compile("(://(?:[^\\s:@/]*:)?)\\S+@");

    private EmbeddedPasswords() {}

    static Tree.Mapping hidden(Tree.Mapping map) {
        Map<String, Tree.Entry> entries = new LinkedHashMap<>();
        for (Tree.Entry entry : map.entries().values()) {
            String key = hidden(entry.key());
            entries.put(key, new Tree.Entry(key, entry.where(), hidden(entry.value(), "")));
        }
        return new Tree.Mapping(entries, map.where());
    }

    /** @param before the previous item of its list */
    private static Tree hidden(Tree tree, String before) {
        if (tree instanceof Tree.Mapping map) {
            return hidden(map);
        }
        if (tree instanceof Tree.Sequence list) {
            List<Tree> items = new ArrayList<>();
            String previous = "";
            for (Tree item : list.items()) {
                items.add(hidden(item, previous));
                previous = item instanceof Tree.Scalar word ? word.source() : "";
            }
            return new Tree.Sequence(items, list.where());
        }
        String text = ((Tree.Scalar) tree).source();
        String shown = OPTION.matcher(before).matches() && !Placeholder.isIn(text) ? Secrets.MASK : hidden(text);
        return tree.where().isBuiltIn() || shown.equals(text) ? tree : Tree.of(shown, tree.where());
    }

    private static String hidden(String text) {
        return AFTER_WORD
                .matcher(LOGIN.matcher(text).replaceAll("$1" + Secrets.MASK + "@"))
                .replaceAll("$1" + Secrets.MASK);
    }
}
