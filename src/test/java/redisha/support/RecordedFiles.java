package redisha.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Texts that resemble each other. Each is stored whole, or as {@code NAME.diff}: a unified diff whose first line names its base.
 * Such a diff often repeats the one of that name in another folder. Then it is stored as {@code NAME.diff.diff}: a unified diff
 * between the {@link #steps} of the two.
 */
public record RecordedFiles(Path folder) {
    private static final String DIFF = ".diff";
    private static final String BASE = "--- ";
    private static final String KEEP = "keep ";
    private static final Pattern HUNK = Pattern.compile("@@ -\\S+ \\+(\\d+)(,\\d+)? @@");

    public List<String> names() throws IOException {
        try (var files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> folder.relativize(file).toString().replace(DIFF, ""))
                    .sorted()
                    .toList();
        }
    }

    public String read(String name) throws IOException {
        if (Files.exists(folder.resolve(name))) {
            return Files.readString(folder.resolve(name));
        }
        List<String> steps = steps(name + DIFF);
        return text(apply(steps, read(base(steps)).lines().toList(), name));
    }

    /** A diff without line numbers, which differ even between equal changes: its base, then lines to keep, remove and add. */
    private List<String> steps(String diff) throws IOException {
        if (Files.exists(folder.resolve(diff + DIFF))) {
            List<String> changes = steps(diff + DIFF);
            return apply(changes, steps(base(changes)), diff);
        }
        List<String> lines = Files.readAllLines(folder.resolve(diff));
        List<String> steps = new ArrayList<>(List.of(lines.get(0)));
        int at = 0;
        for (String line : lines.subList(2, lines.size())) {
            Matcher hunk = HUNK.matcher(line);
            if (hunk.matches()) {
                // A hunk that only removes names the line before it.
                int start = Integer.parseInt(hunk.group(1)) - (",0".equals(hunk.group(2)) ? 0 : 1);
                steps.add(KEEP + (start - at));
                at = start;
            } else {
                steps.add(line);
                at += line.startsWith("+") ? 1 : 0;
            }
        }
        return steps;
    }

    private static List<String> apply(List<String> steps, List<String> base, String name) throws IOException {
        List<String> lines = new ArrayList<>(base);
        int at = 0;
        for (String step : steps.subList(1, steps.size())) {
            if (step.startsWith(KEEP)) {
                at += Integer.parseInt(step.substring(KEEP.length()));
            } else if (step.startsWith("+")) {
                lines.add(at++, step.substring(1));
            } else if (!step.equals("-" + lines.remove(at))) {
                throw new IOException(name + DIFF + " does not fit " + base(steps) + ": " + step);
            }
        }
        return lines;
    }

    private static String base(List<String> steps) {
        return steps.get(0).substring(BASE.length());
    }

    private static String text(List<String> lines) {
        return String.join("\n", lines) + "\n";
    }

    public void clear() throws IOException {
        for (String name : names()) {
            for (String end : List.of("", DIFF, DIFF + DIFF)) {
                Files.deleteIfExists(folder.resolve(name + end));
            }
        }
    }

    /** Stores the shortest difference from a stored text, if that saves more than half. */
    public void add(String name, String text) throws IOException {
        List<String> bases = names();
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
        if (shorten(name, text, bases, this::read)) {
            shortenDiff(name, bases);
        }
    }

    private void shortenDiff(String name, List<String> bases) throws IOException {
        List<String> namesakes = bases.stream()
                .filter(base -> Path.of(base).endsWith(Path.of(name).getFileName()))
                .filter(base -> !Files.exists(folder.resolve(base)))
                .map(base -> base + DIFF)
                .toList();
        shorten(name + DIFF, text(steps(name + DIFF)), namesakes, base -> text(steps(base)));
    }

    private interface Texts {
        String of(String name) throws IOException;
    }

    /** Replaces a file by the shortest difference of its text from that of a base, if that saves more than half. */
    private boolean shorten(String name, String text, List<String> bases, Texts texts) throws IOException {
        Path wanted = Files.writeString(Files.createTempFile("recording", null), text);
        String shortest = text;
        for (String base : bases) {
            Process diff = new ProcessBuilder("diff", "-U0", "-L", base, "-L", name, "-", wanted.toString()).start();
            try (var in = diff.getOutputStream()) {
                in.write(texts.of(base).getBytes(UTF_8));
            }
            String difference = new String(diff.getInputStream().readAllBytes(), UTF_8);
            if (!difference.isEmpty() && difference.length() < shortest.length()) {
                shortest = difference;
            }
        }
        Files.delete(wanted);
        boolean isShorter = shortest.length() < text.length() / 2;
        if (isShorter) {
            Files.writeString(folder.resolve(name + DIFF), shortest);
            Files.delete(folder.resolve(name));
        }
        return isShorter;
    }
}
