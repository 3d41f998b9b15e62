package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Field;

/** A haproxy.cfg, with the place of its whole text. */
record HaproxyConfig(Field field, List<HaproxySection> sections) {
    private static final Pattern SECTION =
            Pattern.compile("global|defaults|listen|frontend|backend|resolvers|peers|userlist"
                    + "|cache|program|http-errors|ring|mailers|crt-list|crt-store|log-forward|traces");

    /** A line of a section, split into words. */
    record HaproxyLine(List<String> words, Field field) {
        /** The words with one blank between them. */
        String text() {
            return String.join(" ", words);
        }

        /** The word at an index, empty when there are fewer. */
        String word(int index) {
            return index < words.size() ? words.get(index) : "";
        }

        boolean startsWith(String... start) {
            for (int index = 0; index < start.length; index++) {
                if (index == words.size() || !words.get(index).equals(start[index])) {
                    return false;
                }
            }
            return true;
        }
    }

    static HaproxyConfig of(ConfigText... files) {
        Map<String, HaproxySection> named = new HashMap<>();
        List<HaproxySection> sections = new ArrayList<>();
        Map<String, List<String>> variables = new HashMap<>();
        HaproxySection defaults = null;
        List<HaproxyLine> lines = new ArrayList<>();
        for (ConfigText.Line each :
                Stream.of(files).flatMap(file -> file.lines().stream()).toList()) {
            HaproxyLine line = new HaproxyLine(expanded(ConfigWords.ofHaproxy(each.text()), variables), each.field());
            if (line.startsWith("setenv")) {
                variables.put("${" + line.word(1) + "[*]}", ConfigWords.ofHaproxy(line.word(2)));
            }
            if (SECTION.matcher(line.word(0)).matches()) {
                lines = new ArrayList<>();
                boolean isDefaults = line.startsWith("defaults");
                HaproxySection inherited = HaproxyServer.value(line.words(), "from")
                        .map(named::get)
                        .orElse(isDefaults ? null : defaults);
                HaproxySection section = new HaproxySection(line.word(0), line.word(1), line.field(), lines, inherited);
                sections.add(section);
                if (isDefaults) {
                    defaults = section;
                    named.put(section.name(), section);
                }
            } else if (!line.words().isEmpty()) {
                lines.add(line);
            }
        }
        return new HaproxyConfig(files[0].field(), sections);
    }

    /** HAProxy replaces {@code "${NAME[*]}"} with the words of that variable. */
    private static List<String> expanded(List<String> words, Map<String, List<String>> variables) {
        List<String> expanded = new ArrayList<>();
        for (String word : words) {
            expanded.addAll(variables.getOrDefault(word, List.of(word)));
        }
        return List.copyOf(expanded);
    }

    Stream<HaproxySection> ofKind(String kind) {
        return sections.stream().filter(section -> section.kind().equals(kind));
    }

    /** The backend, or listen section, of a name. */
    Optional<HaproxySection> backend(String name) {
        return sections.stream()
                .filter(section -> section.hasServers() && section.name().equals(name))
                .findFirst();
    }

    /** The backends whose checks ask Sentinel who the master is. */
    Stream<HaproxySection> votes() {
        return sections.stream().filter(HaproxySection::asksSentinel);
    }

    /** The backends whose servers have to say that they are the master. */
    Stream<HaproxySection> masters() {
        return sections.stream().filter(section -> section.expects("role:master"));
    }

    /** The backends that clients of Redis are sent to. */
    Stream<HaproxySection> redis() {
        return sections.stream().filter(section -> section.expects("role:"));
    }

    Stream<HaproxyServer> servers() {
        return sections.stream().flatMap(HaproxySection::servers);
    }

    /** The frontends, and listen sections, that lead clients to a backend. */
    Stream<HaproxySection> frontendsOf(HaproxySection backend) {
        return sections.stream()
                .filter(section -> section == backend
                        || section.lines().stream()
                                .anyMatch(line -> (line.startsWith("use_backend", backend.name())
                                        || line.startsWith("default_backend", backend.name()))));
    }

    /** Whether what it answers to a path depends on which servers are up. */
    boolean asksServers(String path) {
        return sections.stream()
                .filter(section ->
                        section.lines().stream().anyMatch(line -> line.words().contains(path)))
                .anyMatch(section -> section.hasLine("monitor-uri", path)
                        ? section.hasLine("monitor", "fail")
                        : section.asksServers());
    }

    /** Whether some check connects to Redis or Sentinel. */
    boolean checksRedis() {
        return sections.stream()
                .anyMatch(section -> section.asksSentinel()
                        || section.expects("role:")
                        || section.expects("PONG")
                        || section.hasLine("option", "redis-check"));
    }
}
