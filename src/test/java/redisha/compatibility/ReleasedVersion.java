package redisha.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import redisha.command.Main;
import redisha.support.GoldenRun;
import redisha.support.ParsedManifests;
import redisha.support.RecordedFiles;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What a released version answered: its renderings, and the exit codes and names that users rely on. */
public record ReleasedVersion(String name) {
    public static final Path DATA = Path.of("src/test/resources/released");

    private static final RecordedFiles RECORDED = new RecordedFiles(DATA);

    public record Answer(int exitCode, String out, String err) {}

    /** Records the redisha that is first on the class path under the given name. dist/release calls it. */
    public static void main(String[] arguments) throws IOException {
        ReleasedVersion version = new ReleasedVersion(arguments[0]);
        for (Map.Entry<String, String> release : releases().entrySet()) {
            Answer answer = run(release.getValue());
            if (answer.exitCode == 0) {
                RECORDED.add(version.file(release.getKey()), answer.out);
            }
        }
        List<String> commands = new ArrayList<>(lines("commands.txt"));
        commands.addAll(releases().values());
        List<String> record = new ArrayList<>();
        for (String command : commands) {
            Set<String> facts = facts(command);
            // A verb that the version lacks gets the help of redisha itself.
            if (!facts.contains("exit 2") && !facts.contains("-V")) {
                record.add(command);
                facts.forEach(fact -> record.add("  " + fact));
            }
        }
        RECORDED.add(version + "/answers.txt", String.join("\n", record) + "\n");
    }

    public static List<ReleasedVersion> all() throws IOException {
        try (var files = Files.list(DATA)) {
            return files.filter(Files::isDirectory)
                    .map(folder -> new ReleasedVersion(folder.getFileName().toString()))
                    .sorted(Comparator.comparing(version -> Version.parse(version.name)))
                    .toList();
        }
    }

    public static ReleasedVersion newest() throws IOException {
        List<ReleasedVersion> all = all();
        return all.get(all.size() - 1);
    }

    /** The command line of each rendering, by its name. */
    public static Map<String, String> releases() throws IOException {
        Map<String, String> releases = new LinkedHashMap<>();
        for (String line : lines("releases.txt")) {
            releases.put(
                    line.split(" ")[0],
                    line.replaceFirst("\\S+ *", "render -n shop ").strip());
        }
        return releases;
    }

    boolean has(String release) throws IOException {
        return RECORDED.names().contains(file(release));
    }

    /** The manifests of a line of {@code releases.txt}, such as "default". */
    public String rendering(String release) throws IOException {
        return RECORDED.read(file(release));
    }

    /** The scripts and configuration files in the ConfigMaps of that rendering, by their names. */
    public Map<String, String> files(String release) throws IOException {
        return ParsedManifests.parse(rendering(release)).files();
    }

    private String file(String release) {
        return name + "/" + release + ".yaml";
    }

    /** The recorded facts by command line. */
    Map<String, List<String>> answers() throws IOException {
        Map<String, List<String>> answers = new LinkedHashMap<>();
        List<String> facts = new ArrayList<>();
        for (String line : RECORDED.read(name + "/answers.txt").lines().toList()) {
            if (line.startsWith(" ")) {
                facts.add(line.strip());
            } else {
                facts = new ArrayList<>();
                answers.put(line, facts);
            }
        }
        return answers;
    }

    /** The exit code, and the options, values keys, JSON keys, objects or ids in the output. */
    static Set<String> facts(String command) throws IOException {
        Answer answer = run(command);
        Set<String> facts = new TreeSet<>(Set.of("exit " + answer.exitCode));
        if (command.equals("schema")) {
            valuesKeys(new ObjectMapper().readTree(answer.out), "", facts);
        } else if (answer.out.startsWith("{")) {
            jsonKeys(new ObjectMapper().readTree(answer.out), "", facts);
        } else if (command.endsWith("--help")) {
            find("(?m)(?:^ {2,6}|(?<=^  -\\w), )(--?[a-zA-Z][\\w-]*)", answer.out, facts);
        } else if (Set.of("profiles", "rules", "drill --list").contains(command)) {
            find("(?m)^(?:(?:error|warning|note|info) +|  )?([a-z][a-z0-9/-]+)  ", answer.out, facts);
        } else {
            Pattern.compile("(?m)^kind: (\\w+)\nmetadata:\n  name: (\\S+)")
                    .matcher(answer.out)
                    .results()
                    .forEach(object -> facts.add(object.group(1) + "/" + object.group(2)));
        }
        return facts;
    }

    private static void find(String pattern, String text, Set<String> facts) {
        Pattern.compile(pattern).matcher(text).results().forEach(found -> facts.add(found.group(1)));
    }

    private static void valuesKeys(JsonNode schema, String prefix, Set<String> facts) {
        schema.path("properties").properties().forEach(entry -> {
            facts.add(prefix + entry.getKey());
            valuesKeys(entry.getValue(), prefix + entry.getKey() + ".", facts);
        });
    }

    private static void jsonKeys(JsonNode node, String path, Set<String> facts) {
        if (node.isArray()) {
            node.forEach(item -> jsonKeys(item, path + "[]", facts));
        }
        node.properties().forEach(entry -> {
            facts.add(path + "." + entry.getKey());
            jsonKeys(entry.getValue(), path + "." + entry.getKey(), facts);
        });
    }

    public static Answer run(String command) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = Main.run(
                InputStream.nullInputStream(),
                new PrintStream(out, false, UTF_8),
                new PrintStream(err, false, UTF_8),
                GoldenRun.words(command.replace("@/", DATA + "/")).toArray(String[]::new));
        return new Answer(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    static List<String> lines(String file) throws IOException {
        return Files.readAllLines(DATA.resolve(file)).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    @Override
    public String toString() {
        return name;
    }
}
