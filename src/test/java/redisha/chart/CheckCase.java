package redisha.chart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A line of {@code settings/checks.txt}: values that break a check, and nearly the same values that keep it. */
public record CheckCase(String severity, String id, String breaks, String keeps) {
    private static final Pattern CHOICE = Pattern.compile("<<(.*?)\\|\\|(.*?)>>");

    public static List<CheckCase> all() throws IOException {
        List<CheckCase> cases = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/settings/checks.txt"))) {
            if (!line.isEmpty() && !line.startsWith("#")) {
                String[] words = line.split(" +", 3);
                cases.add(new CheckCase(words[0], words[1], chosen(words[2], 1), chosen(words[2], 2)));
            }
        }
        return cases;
    }

    private static String chosen(String values, int side) {
        String chosen =
                CHOICE.matcher(values).replaceAll((MatchResult choice) -> Matcher.quoteReplacement(choice.group(side)));
        return "{" + chosen + "}";
    }

    @Override
    public String toString() {
        return id;
    }
}
