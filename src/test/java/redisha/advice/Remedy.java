package redisha.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One alternative in the remedy of a finding, read by its words alone: {@code Write 2, the majority} or {@code Set replicas
 * to 3}.
 */
record Remedy(String words, List<Edit> edits) {
    /** A text in quotes, a list, a number with or without a unit, or a switch. */
    private static final String VALUE =
            "('[^']*'|\"[^\"]*\"|\\[[^]]*](?=[ ,]|$)|\\d[\\w./:%]*|true|false|null|yes|no)(?![\\w-])";

    private static final String KEY = "([a-zA-Z][\\w.-]*)";

    /** A key that cannot be taken for an English word. */
    private static final String PLAIN_KEY = "([a-z]+[A-Z.][\\w.-]*)";

    /** Words that explain a value. Any others make the remedy one that needs a person. */
    private static final String END =
            "(?:$|, the |, which |, unless |, since | for a | or (?!.*, and )| when | without quotes| into | on the )";

    private static final List<Form> FORMS = List.of(
            new Form("Did you mean ('[^']*')$", Kind.VALUE),
            new Form(
                    "(?:Write|Give|Give it|Give the volume) (?:for example |at most |at least )?" + VALUE + END,
                    Kind.VALUE),
            new Form("(?:Write|Give|Use) [^.;]*such as " + VALUE + END, Kind.VALUE),
            new Form("Set it to " + VALUE + END, Kind.VALUE),
            new Form(
                    "(?:Remove it|Remove this key|Take it out|Leave it out|Leave the key out)(?:$|[,;] | for )",
                    Kind.REMOVE),
            new Form("(?:Remove|Leave) " + PLAIN_KEY + "(?: out)?$", Kind.REMOVE),
            new Form("Write no " + PLAIN_KEY + "$", Kind.REMOVE),
            new Form("(?:Write|Set) " + KEY + ": ([^ ,]+)" + END, Kind.KEY),
            new Form("Set " + KEY + " to " + VALUE + END, Kind.KEY),
            new Form("Set " + KEY + " to ([A-Z]\\w+)" + END, Kind.KEY),
            new Form("Write ([a-z-]+) (\\d\\w*)" + END, Kind.DIRECTIVE));

    /** Two or more settings in one clause. */
    private static final Pattern AND = Pattern.compile(",? and (?=no |[\\w.-]+(?: to |: | \\d))");

    enum Kind {
        /** Another value where the finding is. */
        VALUE,
        /** A value for the key that the remedy names. */
        KEY,
        /** A line of redis.conf or haproxy.cfg. */
        DIRECTIVE,
        REMOVE
    }

    /**
     * @param key empty for the place of the finding
     * @param value as YAML
     */
    record Edit(Kind kind, String key, String value) {

        /** To remove what a name stands for is to remove its item of the list. */
        String place(String found) {
            return kind == Kind.REMOVE ? found.replaceFirst("](\\.metadata)?\\.name$", "]") : found;
        }
    }

    private record Form(Pattern pattern, Kind kind) {
        Form(String pattern, Kind kind) {
            this(Pattern.compile(pattern), kind);
        }

        Optional<Edit> read(String clause) {
            Matcher found = pattern.matcher(clause);
            if (!found.lookingAt()) {
                return Optional.empty();
            }
            String first = found.groupCount() == 0 ? "" : found.group(1);
            return Optional.of(
                    switch (kind) {
                        case VALUE -> new Edit(kind, "", first);
                        case REMOVE -> new Edit(kind, first, "null");
                        case KEY, DIRECTIVE -> new Edit(kind, first, found.group(2));
                    });
        }
    }

    /** The alternatives of the first sentence that say exactly what to write. */
    static List<Remedy> in(String remedy) {
        String sentence = remedy.split("(?<=[.?]) (?=[A-Z\\[])", 2)[0].replaceFirst("[.?]$", "");
        return Stream.of(sentence.split("[,;] or "))
                .filter(words -> !words.isEmpty())
                .map(words -> Character.toUpperCase(words.charAt(0)) + words.substring(1))
                .flatMap(words -> read(words).stream())
                .toList();
    }

    private static Optional<Remedy> read(String words) {
        String verb = words.split(" ", 2)[0];
        List<Edit> edits = new ArrayList<>();
        for (String part : AND.split(words)) {
            String clause = edits.isEmpty() ? part : verb + " " + part;
            Optional<Edit> edit =
                    FORMS.stream().flatMap(form -> form.read(clause).stream()).findFirst();
            if (edit.isEmpty()) {
                return Optional.empty();
            }
            edits.add(edit.get());
        }
        return Optional.of(new Remedy(words, edits));
    }
}
