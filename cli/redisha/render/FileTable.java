package redisha.render;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import redisha.yaml.YamlReader;

/** The table {@code templates/release/files.yaml}, whose comments explain each member. */
public record FileTable(
        List<String> main,
        List<String> health,
        Map<String, List<String>> scripts,
        List<String> test,
        List<String> restore,
        Map<String, String> onlyIf,
        Uses members,
        Uses proxies) {
    public static final String PATH = "release/files.yaml";

    /** As the templates get it. */
    public static final Map<?, ?> PLAIN =
            (Map<?, ?>) YamlReader.read(PATH, Templates.source(PATH)).get(0).plain();

    /** The purposes whose scripts a kind of pod mounts, and the files of the main ConfigMap that it reads. */
    public record Uses(List<String> mount, List<String> read) {}

    public static FileTable load() {
        return Records.of(FileTable.class, PLAIN);
    }

    /** Whether a path is that of a plain file, not of a template. */
    public static boolean isScript(String path) {
        return path.startsWith("scripts/");
    }

    /** Each path once. */
    public List<String> paths() {
        return Stream.concat(Stream.of(main, health, test, restore), scripts.values().stream())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }
}
