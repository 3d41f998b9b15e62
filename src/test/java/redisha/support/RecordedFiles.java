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
 * {@link #add} takes only a whole text as a base, so that a diff can be read with one other file.
 */
public record RecordedFiles(Path folder) {
    private static final String DIFF = ".diff";
    private static final String BASE = "--- ";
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
        if (isWhole(name)) {
            return Files.readString(folder.resolve(name));
        }
        List<String> diff = Files.readAllLines(folder.resolve(name + DIFF));
        String base = diff.get(0).substring(BASE.length());
        List<String> lines = new ArrayList<>(Files.readAllLines(folder.resolve(base)));
        int at = 0;
        for (String line : diff.subList(2, diff.size())) {
            Matcher hunk = HUNK.matcher(line);
            if (hunk.matches()) {
                // A hunk that only removes names the line before it.
                at = Integer.parseInt(hunk.group(1)) - (",0".equals(hunk.group(2)) ? 0 : 1);
            } else if (line.startsWith("+")) {
                lines.add(at++, line.substring(1));
            } else if (!line.equals("-" + lines.remove(at))) {
                throw new IOException(name + DIFF + " does not fit " + base + ": " + line);
            }
        }
        return String.join("\n", lines) + "\n";
    }

    public void clear() throws IOException {
        for (String name : names()) {
            Files.delete(folder.resolve(isWhole(name) ? name : name + DIFF));
        }
    }

    /** Stores the shortest difference from a whole text if that saves more than half, and otherwise the text. */
    public void add(String name, String text) throws IOException {
        List<String> bases = names().stream().filter(this::isWhole).toList();
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        String shortest = text;
        for (String base : bases) {
            String difference = difference(base, name);
            if (!difference.isEmpty() && difference.length() < shortest.length()) {
                shortest = difference;
            }
        }
        if (shortest.length() < text.length() / 2) {
            Files.writeString(folder.resolve(name + DIFF), shortest);
            Files.delete(file);
        }
    }

    private boolean isWhole(String name) {
        return Files.exists(folder.resolve(name));
    }

    private String difference(String base, String name) throws IOException {
        Process diff = new ProcessBuilder("diff", "-U0", "-L", base, "-L", name, base, name)
                .directory(folder.toFile())
                .start();
        return new String(diff.getInputStream().readAllBytes(), UTF_8);
    }
}
