package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.support.CommandRun;
import redisha.support.Example;
import redisha.support.ParsedManifests;
import redisha.support.RecordedFiles;

/**
 * What the examples and the profiles render is written down in {@code src/test/resources/examples}.
 * {@code ./verify -Dtest=ExamplesTest -Dgolden.update=true} writes it anew; read the difference before you commit it.
 */
@Tag("slow")
@Tag("gate")
class ExamplesTest {
    private static final RecordedFiles WRITTEN_DOWN = new RecordedFiles(Path.of("src/test/resources/examples"));
    private static final RecordedFiles OF_SCENARIOS =
            new RecordedFiles(Path.of("src/test/resources/examples-of-scenarios"));

    /** All are written together, since each is stored as the difference from an earlier one. */
    @BeforeAll
    static void write_down_if_asked() throws IOException {
        if (Boolean.getBoolean("golden.update")) {
            Map<String, String> renderings = new LinkedHashMap<>();
            examples().stream()
                    .sorted(Comparator.comparing(example -> !example.name().equals("profile-recommended")))
                    .forEach(example -> renderings.put(example + ".yaml", withoutScripts(example.render())));
            WRITTEN_DOWN.clear();
            for (Map.Entry<String, String> rendering : renderings.entrySet()) {
                WRITTEN_DOWN.add(rendering.getKey(), rendering.getValue());
            }
            OF_SCENARIOS.clear();
            for (Example scenario : scenarios()) {
                OF_SCENARIOS.add(scenario + ".yaml", renderingOf(scenario));
            }
        }
    }

    static List<Example> examples() {
        return Example.all();
    }

    static List<Example> scenarios() {
        return Example.scenarios("redis-ha");
    }

    /** Users who switch from DandyDeveloper's chart get these objects. The profile keeps its faults, so there may be warnings. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void a_scenario_renders_as_before_under_the_profile_redis_ha(Example scenario) throws IOException {
        assertThat(renderingOf(scenario))
                .as("%s (if a switch still works with the new text, run this test with -Dgolden.update=true)", scenario)
                .isEqualTo(OF_SCENARIOS.read(scenario + ".yaml"));
    }

    /** The names of the release and its namespace become words, or every second line would differ between two scenarios. */
    private static String renderingOf(Example scenario) {
        List<String> arguments = scenario.arguments();
        int option = arguments.indexOf("-n");
        String release = arguments.get(option - 1);
        String namespace = arguments.get(option + 1);
        CommandRun run = CommandRun.of("", arguments.toArray());
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return withoutScripts(run.output())
                .replace(release + "-redis-ha", "RELEASE-redis-ha")
                .replaceAll("(?m)(?<=release: |instance: )" + release + "$", "RELEASE")
                .replaceAll("(?m)(?<=namespace: |NAMESPACE=)" + namespace + "$", "NAMESPACE");
    }

    @Test
    void there_are_examples_of_what_people_use_redis_for() {
        assertThat(examples())
                .extracting(Example::name)
                .contains("argo-cd-like", "home-lab", "monitoring", "production", "standby", "tls")
                .contains("profile-recommended", "profile-redis-ha");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("examples")
    void an_example_renders_to_the_same_bytes_each_time_and_everywhere(Example example) throws IOException {
        String actual = example.render();

        assertThat(example.render()).isEqualTo(actual);
        assertThat(withoutScripts(actual))
                .as("%s (if the new text is right, run this test with -Dgolden.update=true)", example)
                .isEqualTo(WRITTEN_DOWN.read(example + ".yaml"));
    }

    static List<Example> folders() {
        return examples().stream()
                .filter(example -> !example.name().startsWith("profile-"))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("folders")
    void an_example_gets_no_finding(Example example) {
        assertThat(example.run("validate")).contains("no findings");
    }

    @Test
    void the_ports_that_the_policies_open_for_linkerd_get_no_finding() {
        Example production = Example.ofFolder(Path.of("examples/production"));
        String controlPlane = "networkPolicy.egressRules[0].selectors[0].ipBlock.cidr=10.0.0.0/8";

        assertThat(production.run(
                        "validate", "--set", "serviceMesh=linkerd," + controlPlane + ",haproxy." + controlPlane))
                .contains("no findings");
    }

    @Test
    void the_profile_for_valkey_changes_the_image_and_nothing_else() throws IOException {
        String valkey = Example.all().stream()
                .filter(example -> example.name().equals("profile-valkey"))
                .findFirst()
                .orElseThrow()
                .render();

        assertThat(valkey).contains("image: docker.io/valkey/valkey:9.");
        assertThat(withoutScripts(valkey).replaceAll("(?<=image: )\\S+/valkey:\\S+", "the server"))
                .isEqualTo(WRITTEN_DOWN
                        .read("profile-recommended.yaml")
                        .replaceAll("(?<=image: )\\S+/redis:\\S+", "the server"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("examples")
    void capacity_and_check_take_the_arguments_of_an_example(Example example) {
        Map<String, Object> server =
                ParsedManifests.parse(example.render()).all("StatefulSet").get(0);
        Map<?, ?> metadata = (Map<?, ?>) server.get("metadata");
        String nodes = "zone-a:3,zone-b:3,zone-c:3";
        String workload = "StatefulSet/" + metadata.get("namespace") + "/" + metadata.get("name");

        assertThat(example.run("capacity", "--nodes", nodes, "--verbose")).contains(workload);
        assertThat(example.run("check", "--nodes", nodes, "--verbose")).contains(workload);
    }

    /** Scripts are those of templates/scripts, so they and their checksums are not written down again. */
    private static String withoutScripts(String manifests) {
        return manifests
                .replaceAll("(?m)^(  (?!settings)\\S+\\.(?:sh|awk|lua):) \\|\n(?:    .*+\n|\n)++", "$1 the script\n")
                .replaceAll("(checksum/\\S+:|\\.checksum:) \\S+", "$1 the checksum")
                .replaceAll("(name: TEMPLATE_\\w+\n +value:) .+", "$1 the copy");
    }
}
