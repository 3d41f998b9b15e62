package redisha.pod;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The global variables that a text of awk sets, reads, passes to a function, and uses as arrays. */
record AwkNames(Set<String> set, Set<String> read, Set<String> passed, Set<String> arrays) {
    private static final Pattern TOKEN =
            Pattern.compile("#.*|\"(?:[^\"\\\\]|\\\\.)*+\"|\\w+\\(?|\\+\\+|--|[-+*/%^=!<>]=|\\n|\\S");
    private static final Pattern REGEX = Pattern.compile("/(?:\\[\\^?]?[^]]*]|\\\\.|[^/])*+/");
    private static final Set<String> OF_AWK = Set.of(
            """
            BEGIN END function if else while for do break continue next nextfile exit return delete in print printf getline length \
            ARGC ARGV CONVFMT ENVIRON FILENAME FNR FS NF NR OFMT OFS ORS RLENGTH RS RSTART SUBSEP"""
                    .split(" "));

    static AwkNames of(String text) {
        List<String> tokens = tokens(text);
        AwkNames names = new AwkNames(new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        List<String> locals = List.of();
        int endOfFunction = -1;
        for (int at = 1; at < tokens.size() - 1; at++) {
            String token = tokens.get(at);
            if (token.equals("function")) {
                int body = closing(tokens, at + 1) + 1;
                locals = tokens.subList(at + 2, body);
                endOfFunction = closing(tokens, body);
            } else if (token.matches("[A-Za-z_]\\w*")
                    && !OF_AWK.contains(token)
                    && !(at < endOfFunction && locals.contains(token))) {
                names.note(tokens, at);
                names.noteArray(tokens.get(at - 1), token, tokens.get(at + 1));
            }
        }
        return names;
    }

    void addAll(AwkNames other) {
        set.addAll(other.set);
        read.addAll(other.read);
        passed.addAll(other.passed);
        arrays.addAll(other.arrays);
    }

    /** A function may fill an array that it gets. */
    boolean mayBeSet(String name) {
        return set.contains(name) || passed.contains(name) && arrays.contains(name);
    }

    private void note(List<String> tokens, int at) {
        String name = tokens.get(at);
        String before = tokens.get(at - 1);
        String after = tokens.get(tokens.get(at + 1).equals("[") ? closing(tokens, at + 1) + 1 : at + 1);
        boolean isStatement = before.matches("[\n;{})]|else");
        if (after.equals("=") || before.equals("getline")) {
            set.add(name);
        } else if (after.matches("\\+\\+|--|[-+*/%^]=") || before.matches("\\+\\+|--")) {
            set.add(name);
            if (!isStatement) {
                read.add(name);
            }
        } else if (after.equals("in") && tokens.get(at - 2).matches("for\\(?")
                || isStatement && tokens.get(at + 1).equals("[") && after.matches("[\n;}]")) {
            set.add(name);
            read.add(name);
        } else if (!before.equals("delete")) {
            read.add(name);
        }
    }

    private void noteArray(String before, String name, String after) {
        if (after.equals("[") || before.equals("in")) {
            arrays.add(name);
        } else if (before.matches(",|\\w+\\(") && after.matches("[,)]")) {
            passed.add(name);
        }
    }

    private static int closing(List<String> tokens, int opening) {
        int at = opening;
        for (int depth = 1; depth > 0; ) {
            String token = tokens.get(++at);
            if (token.matches("\\w*\\(|[\\[{]")) {
                depth++;
            } else if (token.matches("[)\\]}]")) {
                depth--;
            }
        }
        return at;
    }

    /** Without comments, and with a line end before and after them. Each string and each pattern becomes a number. */
    private static List<String> tokens(String text) {
        List<String> tokens = new ArrayList<>(List.of("\n", "\n"));
        Matcher token = TOKEN.matcher(text);
        Matcher regex = REGEX.matcher(text);
        for (int at = 0; token.find(at); ) {
            at = token.end();
            boolean mayDivide = tokens.get(tokens.size() - 1).matches("(?!(return|print|exit)$)\\w+|[)\\]]");
            if (token.group().startsWith("/")
                    && !mayDivide
                    && regex.region(token.start(), text.length()).lookingAt()) {
                at = regex.end();
                tokens.add("0");
            } else if (!token.group().startsWith("#")) {
                tokens.add(token.group().startsWith("\"") ? "0" : token.group());
            }
        }
        tokens.add("\n");
        return tokens;
    }
}
