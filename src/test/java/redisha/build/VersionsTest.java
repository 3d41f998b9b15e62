package redisha.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.compatibility.ReleasedVersion;
import redisha.manifest.KubeVersion;
import redisha.support.GoldenFile;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** Each version of another program stands in one place. {@code dist/update-versions} has these tests write its copies. */
class VersionsTest {
    private static final Pattern ACTION = Pattern.compile("uses: ([\\w-]+/[\\w-]+)@(v[\\d.]+)");
    private static final String EVERY_IMAGE = "haproxy.enabled=true,exporter.enabled=true,sysctlImage.enabled=true,"
            + "sysctlImage.command={true},backup.enabled=true,backup.existingClaim=backups";

    /** A line of {@code dist/images.txt}. */
    record Image(String profile, String key, String reference) {
        boolean isDefault() {
            return profile.equals("-");
        }

        Path file() {
            return Path.of(isDefault() ? "schemas/values.schema.json" : "profiles/" + profile + ".yaml");
        }

        String[] path() {
            return (isDefault() ? "properties." + key.replace(".", ".properties.") + ".default" : key).split("\\.");
        }
    }

    static List<Image> images() throws IOException {
        return Files.readAllLines(Path.of("dist/images.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" +"))
                .map(words -> new Image(words[0], words[1], words[2]))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("images")
    void the_schema_and_the_profiles_have_the_listed_tags(Image image) throws IOException {
        Tree tag = YamlReader.read(image.file()).getFirst();
        for (String key : image.path()) {
            tag = ((Tree.Mapping) tag).get(key);
        }
        List<String> lines = new ArrayList<>(Files.readAllLines(image.file()));
        int line = tag.where().line() - 1;

        lines.set(
                line,
                lines.get(line).replace(tag.plain().toString(), image.reference.split(":")[1]));

        GoldenFile.holds(image.file(), String.join("\n", lines) + "\n");
    }

    /** A tag that only a profile had would be out of the bot's sight. */
    @Test
    void the_profiles_run_the_listed_images_and_no_others() throws IOException {
        try (Stream<Path> profiles = Files.list(Path.of("profiles"))) {
            List<String> rendered = profiles.map(
                            file -> file.getFileName().toString().replace(".yaml", ""))
                    .map(name ->
                            ReleasedVersion.run("render --no-validate --profile " + name + " --set " + EVERY_IMAGE))
                    .flatMap(answer -> answer.out().lines())
                    .filter(line -> line.matches(" +image: .*"))
                    .map(line -> line.replaceFirst(" +image: ", ""))
                    .toList();

            assertThat(rendered)
                    .hasSameElementsAs(images().stream().map(Image::reference).toList());
        }
    }

    @Test
    void the_workflows_and_the_manual_have_one_version_of_each_action() throws IOException {
        String workflows = Files.readString(Path.of(".github/workflows/ci.yml"))
                + Files.readString(Path.of(".github/workflows/release.yml"));
        // Two versions of one action are a duplicate key.
        Map<String, String> uses = ACTION.matcher(workflows)
                .results()
                .map(use -> Map.entry(use.group(1), use.group()))
                .distinct()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        Path page = Path.of("docs/validate.md");

        GoldenFile.holds(
                page, ACTION.matcher(Files.readString(page)).replaceAll((MatchResult use) -> uses.get(use.group(1))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/support.md", "docs/validate.md"})
    void the_manual_names_the_versions_of_kubernetes_that_have_schemas(Path page) throws IOException {
        String range = KubeVersion.OLDEST + " to " + KubeVersion.NEWEST;

        GoldenFile.holds(page, Files.readString(page).replaceAll("1\\.\\d\\d to 1\\.\\d\\d", range));
    }
}
