package redisha.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Secret;
import redisha.live.LiveRelease;

/**
 * Removes secrets from what a release says and consists of. A report goes to strangers, so it hides what follows any word of a secret,
 * and leaves out a text that it does not know.
 */
final class Redaction {
    private static final String HIDDEN = "***";

    /** In configuration and commands, whatever follows such a word. */
    private static final Pattern SETTING = Pattern.compile("(?im)((?:" + Secret.WORD
            + "[\\w.-]{0,40}[\"'\\\\]?|(?:^|[#\\s])(?:-a|-u|(?:--)?(?:user|rename-command)|setuser))[ \\t=:]+)\\S.*");

    /** Sentences of the pods' own scripts, in which no secret follows such a word. */
    private static final String ADVICE = "(?!auth: false' into them\\.|password in the (?:Secret|key) )";

    /** Logs and events use these words in sentences. Redis quotes a line that it rejects after three arrows. */
    private static final Pattern QUOTED = Pattern.compile("(?im)" + ADVICE
            + "((?:>>> '[a-z-]*|requirepass|masterauth|primaryauth|-pass|stats auth|password|send \"?AUTH\\\\?|beginning with:) |"
            + Secret.WORD + "\\w{0,40}\"?[=:] ?)\\S.*");

    private static final Pattern LOGIN = Pattern.compile("(://)\\S+(?=@)");
    private static final Pattern OPTION =
            Pattern.compile("(?i)-(a|u|[\\w.-]*(" + Secret.WORD + "|user|rename-command)[\\w.-]*)");
    private static final Pattern KNOWN_FILE =
            Pattern.compile(".*/(redis\\.conf|sentinel\\.conf|haproxy\\.cfg|.*\\.sh)");

    private final List<String> passwords;

    Redaction(LiveRelease release) {
        passwords = Stream.of(release.access().password(), release.access().sentinelPassword())
                .flatMap(String::lines)
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .sorted(Comparator.comparing(String::length).reversed())
                .toList();
    }

    /** A log or an event. */
    String message(String text) {
        return hide(QUOTED, text);
    }

    /** A file of a ConfigMap. */
    String file(String name, String text) {
        return KNOWN_FILE.matcher(name).matches()
                ? hide(SETTING, text)
                : "(left out: redisha does not know this file)\n";
    }

    private String hide(Pattern pattern, String text) {
        // The patterns come first: a password may be one of their words.
        String clean =
                pattern.matcher(LOGIN.matcher(text).replaceAll("$1" + HIDDEN)).replaceAll("$1" + HIDDEN);
        for (String password : passwords) {
            clean = clean.replace(password, HIDDEN);
        }
        return clean;
    }

    /** An object of Kubernetes without its scripts, and without the values of variables, headers and annotations. */
    Object object(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(this::object).toList();
        }
        if (!(value instanceof Map<?, ?> map)) {
            return value instanceof String text ? message(text) : value;
        }
        Map<Object, Object> copy = new LinkedHashMap<>();
        map.forEach((key, each) -> {
            if (each instanceof List<?> words && (key.equals("command") || key.equals("args"))) {
                copy.put(key, command(words));
            } else if (each instanceof Map<?, ?> annotations && key.equals("annotations")) {
                Map<Object, Object> names = new LinkedHashMap<>(annotations);
                names.replaceAll((name, text) -> HIDDEN);
                copy.put(key, names);
            } else {
                copy.put(key, key.equals("value") && map.containsKey("name") ? HIDDEN : object(each));
            }
        });
        return copy;
    }

    private List<String> command(List<?> words) {
        List<String> shown = new ArrayList<>();
        String option = "";
        boolean first = false;
        for (Object each : words) {
            String word = String.valueOf(each);
            boolean secret = OPTION.matcher(option).matches() && (first || !word.startsWith("--"));
            shown.add(secret || word.contains("\n") ? HIDDEN : hide(SETTING, word));
            first = !secret;
            option = secret ? option : word;
        }
        return shown;
    }
}
