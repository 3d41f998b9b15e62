package redisha.pod;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Which function of the shell scripts calls which. A file is named by its folder and its name, such as {@code act/act.sh}. */
final class ShellCalls {
    private static final Pattern FUNCTION = Pattern.compile("(?ms)^(\\w+)\\(\\) [{(]$(.*?)^[})]");
    private static final Pattern CASE_PATTERN = Pattern.compile("(\\bin|;;)\\s+[^()\\n;]*\\)");
    private static final Pattern COMMAND = Pattern.compile(
            "(?m)(?:^|[;&|({!]|\\b(?:if|elif|then|else|while|until|do) )\\h*(?:\\w+=\\S* +)*(?=([a-z]+)(?![\\w=-]))");

    /** A name of several words counts as an argument too, as in {@code start_job watch_rounds}. */
    private static final Pattern LONG_NAME = Pattern.compile("(?<![\\w$/{.=-])([a-z]+_[a-z_]+)(?![\\w=.-])");

    private final Map<String, String> code = new TreeMap<>();
    private final Map<String, String> homes = new TreeMap<>();
    private final Set<String> libraries = new TreeSet<>();
    private final List<Call> calls = new ArrayList<>();

    /** @param caller a function of the file, or empty for its other lines */
    record Call(String file, String caller, String function, String home) {
        String from() {
            return folderOf(file);
        }

        String to() {
            return folderOf(home);
        }
    }

    /** @param texts by file */
    ShellCalls(Map<String, String> texts) {
        texts.forEach((file, text) -> {
            code.put(
                    file,
                    text.lines().filter(line -> !line.strip().startsWith("#")).collect(joining("\n")));
            if (text.contains("# shellcheck shell=sh")) {
                libraries.add(file);
                names(FUNCTION, text).forEach(function -> homes.put(function, file));
            }
        });
        code.forEach((file, text) -> {
            Set<String> own = names(FUNCTION, text);
            for (MatchResult function : FUNCTION.matcher(text).results().toList()) {
                addCalls(file, function.group(1), function.group(2), own);
            }
            addCalls(file, "", FUNCTION.matcher(text).replaceAll(":").replaceAll("(?m)^:.*", ""), own);
        });
    }

    static Map<String, String> texts(Path scripts) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.walk(scripts)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".sh")).toList()) {
                texts.put(scripts.relativize(file).toString(), Files.readString(file));
            }
        }
        return texts;
    }

    static String folderOf(String file) {
        return file.substring(0, file.indexOf('/'));
    }

    List<Call> all() {
        return calls;
    }

    /** The calls that a script can make, itself or through other functions. */
    List<Call> reachedFrom(String script) {
        List<Call> reached = new ArrayList<>(
                calls.stream().filter(call -> call.file().equals(script)).toList());
        Set<String> read = readBy(script);
        Set<String> followed = new TreeSet<>();
        for (int i = 0; i < reached.size(); i++) {
            Call last = reached.get(i);
            if (followed.add(last.function()) && read.contains(last.home())) {
                calls.stream()
                        .filter(call ->
                                call.file().equals(last.home()) && call.caller().equals(last.function()))
                        .forEach(reached::add);
            }
        }
        return reached;
    }

    /** The script, the files of functions that it names, and those that they name. */
    Set<String> readBy(String script) {
        Set<String> read = new TreeSet<>(Set.of(script));
        Deque<String> left = new ArrayDeque<>(read);
        while (!left.isEmpty()) {
            Set<String> named = names(Pattern.compile("(\\w+[.]sh)"), code.get(left.pop()));
            for (String file : libraries) {
                if (named.contains(file.substring(file.indexOf('/') + 1)) && read.add(file)) {
                    left.add(file);
                }
            }
        }
        return read;
    }

    private void addCalls(String file, String caller, String body, Set<String> own) {
        String commands = CASE_PATTERN.matcher(withoutStrings(body)).replaceAll(";");
        Set<String> words = names(COMMAND, commands);
        words.addAll(names(LONG_NAME, commands));
        for (String word : words) {
            String home = own.contains(word) ? file : homes.get(word);
            if (home != null) {
                calls.add(new Call(file, caller, word, home));
            }
        }
    }

    /** A command substitution in double quotes stays. */
    private static String withoutStrings(String text) {
        StringBuilder commands = new StringBuilder();
        Deque<Character> open = new ArrayDeque<>(List.of(' '));
        int i = 0;
        while (i < text.length()) {
            char next = text.charAt(i++);
            if (next == '\\') {
                i++;
            } else if (next == '(' && (open.peek() != '"' || text.startsWith("$(", i - 2))) {
                open.push(next);
                commands.append(next);
            } else if (next == '"' && open.peek() == '"') {
                open.pop();
            } else if (next == '"') {
                open.push(next);
                commands.append(next);
            } else if (next == '\'' && open.peek() != '"') {
                i = text.indexOf(next, i) + 1;
                commands.append('"');
            } else if (open.peek() != '"') {
                if (next == ')' && open.peek() == '(') {
                    open.pop();
                }
                commands.append(next);
            }
            if (i == 0) {
                throw new IllegalArgumentException("a quote does not end in: " + text);
            }
        }
        return commands.toString();
    }

    private static Set<String> names(Pattern pattern, String text) {
        Set<String> names = new TreeSet<>();
        pattern.matcher(text).results().forEach(match -> names.add(match.group(1)));
        return names;
    }
}
