package redisha.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import redisha.build.RepositoryTest;
import redisha.support.CommandRun;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The commands of the README and the checks that it links to, as they are printed, on the values that it shows. */
class ReadmeTest {
    private static final String README = RepositoryTest.text(Path.of("README.md"));
    private static final String VALUES = blocks(README, "yaml").get(0);
    private static final String MISTAKE = VALUES.replace("\nredis:\n", "\nredis:\n  config: {maxmemory: 8gb}\n");
    private static final String CHECKS = RepositoryTest.text(Path.of("docs/validate.md"));

    @TempDir
    Path folder;

    @Test
    void the_first_commands_need_no_cluster_and_no_file_of_the_user() throws IOException {
        List<String> lines = blocks(README, "sh")
                .get(0)
                .lines()
                .map(line -> line.replaceFirst(" +#.*", ""))
                .toList();

        assertThat(lines)
                .hasSize(4)
                .startsWith("./redisha render > manifests.yaml")
                .endsWith("./verify");
        Files.writeString(folder.resolve("manifests.yaml"), run("render", 0));
        assertThat(run(lines.get(1).replace("./redisha ", ""), 0)).contains("no findings");
        assertThat(run(lines.get(2).replace("./redisha ", ""), 0)).contains("Passed.");
    }

    @Test
    void the_install_without_helm_creates_the_secret_as_render_says() {
        String render =
                found(README, "\\./redisha (render .*) \\| kubectl apply").get(0);
        String create = found(README, "(.* kubectl create secret .*)").get(0);

        assertThat(CommandRun.of("", (Object[]) render.split(" ")).errors()).contains("  " + create + "\n");
    }

    @Test
    void the_output_is_as_large_as_the_page_says() throws IOException {
        run(found(README, "`\\./redisha (render --output-dir \\w+)`").get(0), 0);

        assertThat(lines("*")).isCloseTo(stated("has about ([\\d,]+) lines"), withinPercentage(10));
        assertThat(lines("{statefulset,deployment}-*"))
                .isCloseTo(stated("have about ([\\d,]+) lines"), withinPercentage(10));
        assertThat(lines("configmap-*-{scripts-*,health-configmap.yaml}")).isGreaterThan(lines("*") * 4 / 5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "templates/chart/README.md"})
    void the_values_are_those_of_the_example_for_production(String page) {
        Object example = new Yaml().load(RepositoryTest.text(Path.of("examples/production/values.yaml")));

        assertThat(new Yaml().<Object>load(firstValues(page))).isEqualTo(example);
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/install.md", "docs/security.md", "docs/operate.md"})
    void the_first_values_of_a_guide_work_as_they_are(String page) throws IOException {
        assertThat(run(command("validate"), firstValues(page), 0)).contains(", 1 note (");
    }

    @Test
    void render_needs_nothing_but_the_values() throws IOException {
        assertThat(run(command("render"), VALUES, 0))
                .contains("cache-redis-ha-server", "redis-password", "maxmemory-policy noeviction")
                .containsPattern("namespace: \"?shop");
    }

    @Test
    void chart_makes_the_values_its_defaults() throws IOException {
        run(command("chart"), VALUES, 0);

        assertThat(folder.resolve("out/redis-ha/values.yaml")).content().containsPattern("containerMemory: \"?4Gi");
    }

    @Test
    void the_ci_step_passes_the_values_and_reports_the_mistake_as_shown() throws IOException {
        assertThat(run(command("validate"), VALUES, 0)).contains("Checked: values.yaml");
        assertThat(run(command("validate"), MISTAKE, 1)).containsSubsequence(shownOutput(0));
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    'config: {maxmemory: 400mb}', config
                    'profile: valky',             profile
                    """)
    void the_ci_step_fails_on_a_slip_that_is_only_a_warning(String slip, String named) throws IOException {
        assertThat(run(command("validate"), VALUES + slip, 1)).containsPattern("warning .*" + named);
    }

    @Test
    void the_job_for_gitlab_reports_a_mistake_in_the_file_that_it_keeps() throws IOException {
        JsonNode job = job("script:").path("redisha");
        String command = job.at("/script/4")
                .asString()
                .replace(".redisha/redisha validate .", "validate cache -n shop -f values.yaml")
                .replace("\"$base\"", "origin/main");
        Path report = folder.resolve(job.at("/artifacts/reports/junit").asString());
        String withReport = command.replace("junit=" + report.getFileName(), "junit=" + report);

        assertThat(command).startsWith(command("validate"));
        run(withReport, VALUES, 0);
        assertThat(report).content().contains("<testsuite").doesNotContain("<failure");
        run(withReport, MISTAKE, 1);
        assertThat(report).content().contains("<failure", "ha/maxmemory-above-limit");
    }

    @Test
    void the_job_for_github_gives_the_action_the_same_options_and_keeps_its_report() {
        JsonNode steps = job("runs-on:").at("/jobs/redisha/steps");
        JsonNode given = steps.at("/2/with");
        Map<String, Map<String, Object>> action = new Yaml().load(RepositoryTest.text(Path.of("action.yml")));

        assertThat(given.propertyNames()).isSubsetOf(action.get("inputs").keySet());
        assertThat(job("script:").at("/redisha/script/4").asString())
                .contains(
                        "validate " + given.get("paths").asString() + " ",
                        "--fail-on " + given.get("fail-on").asString());
        assertThat(steps.at("/3/with/path")).isEqualTo(given.get("junit"));
    }

    @Test
    void the_check_of_zones_needs_a_zone_for_each_member() throws IOException {
        String section = CHECKS.split("### One member in each zone\n")[1];
        String values = blocks(section, "yaml").get(0);
        String command = found(section, "\\./redisha (capacity .*)").get(0);
        String enough = found(section, "With `(--nodes [^`]+)`").get(0);

        assertThat(run(command, values, 1))
                .containsSubsequence(blocks(section, "text").get(0).split("\\.\\.\\.\n"));
        assertThat(run(command.replaceFirst("--nodes .*", enough), values, 0)).contains("Passed.");
    }

    @Test
    void the_node_check_passes_only_a_release_that_fits_and_survives() throws IOException {
        String onTwoNodes = command("capacity").replace(",zone-c:1", "");

        assertThat(run(command("capacity"), VALUES, 0)).contains("Passed.");
        assertThat(run(onTwoNodes, VALUES, 1)).containsSubsequence(shownOutput(1));
        assertThat(run(onTwoNodes, VALUES + "profile: home-lab", 1)).contains("Install: fits", "Failed.");
    }

    @Test
    void the_japanese_page_has_the_same_commands_and_outputs() {
        String japanese = RepositoryTest.text(Path.of("README.ja.md"));

        assertThat(blocks(japanese, "\\w*")).isEqualTo(blocks(README, "\\w*"));
        assertThat(japanese).contains(command("chart"));
    }

    private String run(String command, String values, int exitCode) throws IOException {
        Files.writeString(folder.resolve("values.yaml"), values);
        // This suite has no git, so the file is its own base. GitLabJobTest runs the step in a repository.
        return run(command.replace("--base origin/main", "--from values.yaml"), exitCode);
    }

    /** Java cannot change its current folder, so the paths get that of the test, and the output loses it again. */
    private String run(String command, int exitCode) {
        CommandRun run = CommandRun.of(
                "",
                Stream.of(command.split(" "))
                        .map(word -> word.matches("\\w+\\.yaml|out|manifests") ? folder.resolve(word) : word)
                        .toArray());
        assertThat(run.exitCode()).as(run.output() + run.errors()).isEqualTo(exitCode);
        return run.output().replace(folder + "/", "");
    }

    private long lines(String glob) throws IOException {
        long lines = 0;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.resolve("manifests"), glob)) {
            for (Path file : files) {
                lines += Files.readAllLines(file).size();
            }
        }
        return lines;
    }

    private static long stated(String pattern) {
        return Long.parseLong(found(README, pattern).get(0).replace(",", ""));
    }

    /** The example of a verb that uses the values of the page. */
    private static String command(String verb) {
        return found(README, "\\./redisha (" + verb + " [^`>\\n]*-f values\\.yaml[^`>\\n]*)")
                .get(0);
    }

    private static String firstValues(String page) {
        return blocks(RepositoryTest.text(Path.of(page)), "yaml").get(0);
    }

    private static JsonNode job(String having) {
        String job = blocks(CHECKS, "yaml").stream()
                .filter(block -> block.contains(having))
                .findFirst()
                .orElseThrow();
        return new ObjectMapper().valueToTree(new Yaml().load(job));
    }

    private static String[] shownOutput(int index) {
        return blocks(README, "text").get(index).split("\\.\\.\\.\n");
    }

    private static List<String> blocks(String page, String language) {
        return found(page, "(?ms)^```" + language + "\\n(.*?)^```");
    }

    private static List<String> found(String page, String pattern) {
        return Pattern.compile(pattern)
                .matcher(page)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
