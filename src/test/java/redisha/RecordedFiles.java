package redisha;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Texts that resemble each other. Each is stored whole, or as {@code NAME.diff}: a unified diff whose first line names its base. */
public record RecordedFiles(Path folder) {
    private static final String DIFF = ".diff";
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
        List<String> diff = Files.readAllLines(folder.resolve(name + DIFF));
        String base = diff.get(0).substring("--- ".length());
        List<String> lines = new ArrayList<>(read(base).lines().toList());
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

    void clear() throws IOException {
        for (String name : names()) {
            Files.deleteIfExists(folder.resolve(name));
            Files.deleteIfExists(folder.resolve(name + DIFF));
        }
    }

    /** Stores the shortest difference from a stored text, if that saves more than half. */
    void add(String name, String text) throws IOException {
        List<String> bases = names();
        Path whole = folder.resolve(name);
        Files.createDirectories(whole.getParent());
        Files.writeString(whole, text);
        String shortest = text;
        for (String base : bases) {
            Process diff = new ProcessBuilder("diff", "-U0", "-L", base, "-L", name, "-", whole.toString()).start();
            try (var in = diff.getOutputStream()) {
                in.write(read(base).getBytes(UTF_8));
            }
            String difference = new String(diff.getInputStream().readAllBytes(), UTF_8);
            if (!difference.isEmpty() && difference.length() < shortest.length()) {
                shortest = difference;
            }
        }
        if (shortest.length() < text.length() / 2) {
            Files.writeString(folder.resolve(name + DIFF), shortest);
            Files.delete(whole);
        }
    }
}
