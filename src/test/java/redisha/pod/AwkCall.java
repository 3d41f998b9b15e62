package redisha.pod;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A place where a shell script starts awk.
 *
 * @param given the variables that it sets with {@code -v}
 * @param sources the texts of the program: files by their names, and the text in the script itself by its place
 */
record AwkCall(String place, Set<String> given, Map<String, String> sources) {
    private static final Pattern START = Pattern.compile("(?m)^(?! *#).*?(?<![\\w.-])awk (?=['\"-])");
    private static final Pattern FILE = Pattern.compile("\\w+\\.awk");
    private static final Pattern GIVEN = Pattern.compile("(\\w+)=.*", Pattern.DOTALL);

    /** The texts of the shell scripts and awk files of the pods, by their paths in templates/scripts. */
    static Map<String, String> scripts() throws IOException {
        Path folder = Path.of("templates/scripts");
        Map<String, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(each -> each.toString().matches(".*[.](awk|sh)"))
                    .toList()) {
                texts.put(folder.relativize(file).toString(), Files.readString(file));
            }
        }
        return texts;
    }

    static List<AwkCall> in(Map<String, String> scripts) {
        Map<String, String> files = new TreeMap<>();
        scripts.forEach((path, text) -> files.put(Path.of(path).getFileName().toString(), text));
        List<AwkCall> calls = new ArrayList<>();
        scripts.forEach((path, text) -> {
            Matcher start = START.matcher(text);
            for (int from = 0;
                    path.endsWith(".sh") && start.region(from, text.length()).find(); ) {
                List<String> words = new ArrayList<>();
                String before = text.substring(0, start.end());
                String place = path + ":" + before.lines().count() + ":" + (before.length() - before.lastIndexOf('\n'));
                from = readWords(text, start.end(), words);
                calls.add(of(place, words, files));
            }
        });
        return calls;
    }

    private static AwkCall of(String place, List<String> words, Map<String, String> files) {
        AwkCall call = new AwkCall(place, new TreeSet<>(), new LinkedHashMap<>());
        String before = "";
        for (String word : words) {
            Matcher given = GIVEN.matcher(word);
            if (before.equals("-v") && given.matches()) {
                call.given.add(given.group(1));
            } else if (call.sources.isEmpty() && word.matches("(?s)(\"[^\"]*\")?'.*'") && !before.equals("-F")) {
                call.addFiles(word.substring(0, word.indexOf('\'')), files);
                call.sources.put(place, word.substring(word.indexOf('\'') + 1, word.length() - 1));
            } else {
                call.addFiles(word, files);
            }
            before = word;
        }
        return call;
    }

    private void addFiles(String word, Map<String, String> files) {
        FILE.matcher(word).results().forEach(name -> sources.put(name.group(), files.get(name.group())));
    }

    /** Adds the words of a command as they are written, and returns where it ends. */
    private static int readWords(String text, int start, List<String> words) {
        int at = start;
        while (at < text.length() && "\n|&;)<>".indexOf(text.charAt(at)) < 0) {
            if (text.charAt(at) == ' ' || text.startsWith("\\\n", at)) {
                at += text.charAt(at) == ' ' ? 1 : 2;
            } else {
                int end = skip(text, at, " \n|&;)<>");
                words.add(text.substring(at, end));
                at = end;
            }
        }
        return at;
    }

    /** The position of the first of these characters that is not in quotes, brackets or braces. */
    private static int skip(String text, int start, String ends) {
        boolean isQuoted = ends.equals("\"");
        int at = start;
        while (ends.indexOf(text.charAt(at)) < 0) {
            char character = text.charAt(at);
            if (character == '\\') {
                at++;
            } else if (character == '"') {
                at = skip(text, at + 1, "\"");
            } else if (character == '\'' && !isQuoted) {
                at = text.indexOf('\'', at + 1);
            } else if (text.startsWith("${", at)) {
                at = skip(text, at + 2, "}");
            } else if (character == '(' && (!isQuoted || text.charAt(at - 1) == '$')) {
                at = skip(text, at + 1, ")");
            }
            at++;
        }
        return at;
    }
}
