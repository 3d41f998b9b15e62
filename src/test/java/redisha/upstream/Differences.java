package redisha.upstream;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where the objects of DandyDeveloper's chart and ours differ, other than in the ways that {@code contract-exceptions.txt} explains. */
final class Differences {
    private static final String ABSENT = "'<absent>'";

    /** Who has rendered an object, and how its containers are started, stopped and asked, is always redisha's own. */
    private static final Pattern OUR_OWN = Pattern.compile(".*("
            + "labels\\.(chart|heritage)|annotations\\.checksum/.*"
            + "|\\]\\.(command|args)(\\[\\d+\\])?|Probe\\.exec.*|\\[haproxy\\]\\.readinessProbe\\.httpGet\\.path"
            + "|\\[(sentinel|haproxy)\\]\\.lifecycle.*|\\[(redis|sentinel)\\]\\.env\\[SENTINELAUTH\\])");

    private static final Pattern VISIBLE_IN_HAPROXY =
            Pattern.compile("(defaults|listen|frontend|backend|resolvers|bind|timeout|maxconn|nbthread) .*");

    private record Allowed(Pattern place, String text) {}

    private final List<Allowed> allowed;

    Differences(Path exceptions) throws IOException {
        allowed = Files.readAllLines(exceptions).stream()
                .filter(line -> line.startsWith("*"))
                .map(line -> line.split(" \\| "))
                .map(cells -> new Allowed(
                        Pattern.compile(Pattern.quote(cells[1]).replace("*", "\\E.*\\Q")),
                        cells.length > 3 ? cells[3] : ""))
                .toList();
    }

    /** Both have each object by its kind and name. */
    List<String> between(Map<String, Object> theirs, Map<String, Object> ours) {
        List<String> found = new ArrayList<>();
        for (String id : keys(theirs, ours)) {
            if (theirs.containsKey(id) && ours.containsKey(id)) {
                compare(id + ":", plain("", theirs.get(id)), plain("", ours.get(id)), found);
            } else {
                report((theirs.containsKey(id) ? "MISSING " : "EXTRA ") + id, "", found);
            }
        }
        return found;
    }

    private void compare(String place, Object theirs, Object ours, List<String> found) {
        if (place.matches("ConfigMap/.*:data\\..*")) {
            compareFiles(place, (String) theirs, (String) ours, found);
        } else if (theirs instanceof Map<?, ?> one && ours instanceof Map<?, ?> other) {
            keys(one, other).forEach(key -> compare(below(place, key), one.get(key), other.get(key), found));
        } else if (theirs == null && ours instanceof Map<?, ?> && place.endsWith(".volumeMounts")) {
            compare(place, Map.of(), ours, found);
        } else if (!Objects.equals(theirs, ours)) {
            report(place, shown(theirs) + " -> " + shown(ours), found);
        }
    }

    /** Our scripts are others, and our configuration may have more lines. */
    private void compareFiles(String place, String theirs, String ours, List<String> found) {
        if (theirs != null && ours == null) {
            report(place, "a file -> " + ABSENT, found);
        } else if (theirs != null && !place.endsWith(".sh\"")) {
            List<String> lines = lines(ours);
            lines(theirs).stream()
                    .filter(line -> !lines.contains(line))
                    .filter(line -> !place.contains("haproxy.cfg")
                            || VISIBLE_IN_HAPROXY.matcher(line).matches())
                    .forEach(line -> report(place, shown(line) + " -> " + ABSENT, found));
        }
    }

    private void report(String place, String change, List<String> found) {
        boolean isExplained = OUR_OWN.matcher(place).matches()
                || allowed.stream().anyMatch(row -> row.place.matcher(place).matches() && change.contains(row.text));
        if (!isExplained) {
            found.add((place + " " + change).strip());
        }
    }

    private static List<String> lines(String text) {
        return text.lines()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    /** Maps and texts only, and null for what is empty. An item of a list gets its name or path as its key, or else its number. */
    private static Object plain(String key, Object value) {
        Map<String, Object> entries = new LinkedHashMap<>();
        switch (value) {
            case null -> {}
            case Map<?, ?> map -> map.forEach((name, each) -> entries.put((String) name, plain((String) name, each)));
            case List<?> list ->
                list.forEach(item -> entries.put("[" + nameOf(item, entries.size()) + "]", plain("", item)));
            default -> {
                return value.toString();
            }
        }
        entries.values().removeIf(Objects::isNull);
        if (entries.isEmpty()) {
            return key.matches("emptyDir|podSelector|namespaceSelector") ? "<empty>" : null;
        }
        return entries;
    }

    private static Object nameOf(Object item, int index) {
        if (item instanceof Map<?, ?> map) {
            return Stream.<Object>of(map.get("mountPath"), map.get("name"))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(index);
        }
        return index;
    }

    private static String below(String place, String key) {
        if (key.startsWith("[")) {
            return place + key;
        }
        return place + (place.endsWith(":") ? "" : ".") + (key.contains(".") ? '"' + key + '"' : key);
    }

    private static String shown(Object value) {
        return switch (value) {
            case null -> ABSENT;
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(entry -> shown(entry.getKey()) + ": " + shown(entry.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
            default -> "'" + value + "'";
        };
    }

    private static Set<String> keys(Map<?, ?> one, Map<?, ?> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .map(String::valueOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
