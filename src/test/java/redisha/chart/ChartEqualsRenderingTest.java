package redisha.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.check.Facts;
import redisha.finding.UserError;
import redisha.render.random.RandomValues;
import redisha.support.Cases;
import redisha.values.Profile;
import redisha.values.ValuesSchema;
import redisha.yaml.JsonWriter;

/**
 * The real Helm renders from one chart what redisha renders from the same values. {@code -Dtrees=1000} tries more random
 * values, and {@code -Dhelm=helm4} takes that program instead of the library.
 */
class ChartEqualsRenderingTest {
    /** A release name, one with the chart's name in it, and one as long as there is room for. */
    private static final List<String> RELEASES =
            List.of("cache", "my-redis-ha-2", "a234567890-234567890-234567890-23456");

    @TempDir
    private static Path folder;

    private static Installation chart;

    @BeforeAll
    static void make() {
        chart = Installation.of(folder, Given.profile("recommended"));
    }

    @ParameterizedTest
    @MethodSource("ours")
    @Tag("cases")
    void for_profiles_examples_and_scenarios(Given given) {
        chart.assertRenders(given, "cache");
    }

    @ParameterizedTest
    @MethodSource({"foreign", "afterTheProfile"})
    @Tag("slow")
    void for_files_that_people_write(Given given) {
        chart.assertRenders(given, "cache");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("cases")
    void for_random_values(int seed) throws IOException {
        RandomValues values = RandomValues.sound(seed);
        Path file = Files.writeString(folder.resolve("random.yaml"), values.yaml());
        // Random texts are no real configuration files. The checks run, and MistakesInBothWaysTest compares their
        // verdicts.
        Map<String, String> reasons = new TreeMap<>();
        Stream.of("values/unknown-key", "schema/unknown-key").forEach(id -> reasons.put(id, "random"));
        Stream.of(
                        "bad-image",
                        "bad-quantity",
                        "bad-resource-name",
                        "bad-rolling-update",
                        "request-over-limit",
                        "root-though-non-root",
                        "unit-missing")
                .forEach(rule -> reasons.put("api/" + rule, "random"));
        new Facts(ValuesSchema.load()).ids().forEach(id -> reasons.put(id, "random"));
        Path ignored =
                Files.writeString(folder.resolve("ignored.yaml"), JsonWriter.write(Map.of("ignoreChecks", reasons)));

        chart.assertRenders(
                new Given(List.of(values.profile()), List.of(file.toString(), ignored.toString()), "", List.of()),
                "rel");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "profile: home-lab\nredis: {readinessProbe: {enabled: false}}",
                "affinity: 'podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: rack}]}'",
                "hardAntiAffinity: false\nignoreChecks: {shared-folder: patched}"
            })
    void for_members_on_a_host_path(String values) throws IOException {
        Path file = Files.writeString(
                folder.resolve("host-path.yaml"),
                "persistentVolume: {enabled: false}\nhostPath: {path: /srv/redis}\n" + values);

        chart.assertRenders(new Given(List.of(), List.of(file.toString()), "", List.of()), "cache");
    }

    @ParameterizedTest
    @ValueSource(strings = {"host: other", "host: null, startAs: source, takeOver: 2"})
    void for_one_side_of_a_pair(String standby) throws IOException {
        Path file = Files.writeString(
                folder.resolve("standby.yaml"),
                """
                standby: {enabled: true, %s}
                exporter: {enabled: true}
                prometheusRule: {enabled: true, alerts: true}
                networkPolicy: {clients: [{}]}
                backup: {enabled: true, s3: {destination: "s3://bucket/cache/"}}
                """
                        .formatted(standby));

        chart.assertRenders(new Given(List.of("recommended"), List.of(file.toString()), "", List.of()), "rel");
    }

    @Test
    void for_a_setting_that_is_zero() {
        Given given = Given.profile("recommended").with("redis.config.tcp-keepalive", 0);

        Installation.assertSame(
                chart.template("cache", "prod", Map.of("redis.config.tcp-keepalive", 0)),
                given.render("cache", "prod"));
    }

    @Test
    void for_any_release_name() {
        RELEASES.forEach(release -> chart.assertRenders(Given.profile("recommended"), release));
    }

    @Tag("cases")
    @ParameterizedTest
    @MethodSource("someGiven")
    void for_values_that_are_the_defaults_of_the_chart(Given given, @TempDir Path own) {
        Installation.assertSame(
                Installation.of(own, given).template("cache", "prod", given.secrets()), given.render("cache", "prod"));
    }

    /** Only the programs can be told what a cluster offers. They are installed where the cluster tests run. */
    @Tag("cluster")
    @ParameterizedTest
    @MethodSource("redisha.incluster.ClusterTest#helms")
    void with_each_helm_program_and_more_apis(String helm) throws IOException {
        Installation program = chart.by(helm, "monitoring.coreos.com/v1", "security.openshift.io/v1");
        Stream.concat(given(), foreign()).forEach(given -> program.assertRenders(given, "cache"));
    }

    static IntStream seeds() {
        // The order of keys, and a command of the user beside customConfig, are rare.
        return IntStream.concat(
                        IntStream.range(Integer.getInteger("first", 0), Cases.of("trees", 10, 100)),
                        IntStream.of(503, 527, 551, 834, 883))
                .distinct();
    }

    static Stream<Given> given() throws IOException {
        Stream<Given> profiles = Profile.all().stream().map(Profile::name).map(Given::profile);
        Stream<Given> examples = files("examples", "*/values.yaml")
                .filter(given -> Files.exists(Path.of(given.files().get(0)).resolveSibling("args")));
        return Stream.of(profiles, examples, files("src/test/resources/scenarios", "*.yaml"))
                .flatMap(all -> all);
    }

    static List<Given> ours() throws IOException {
        return Cases.sample(10, given().toList());
    }

    static List<Given> someGiven() throws IOException {
        return Cases.sample(2, given().toList());
    }

    static Stream<Given> afterTheProfile() throws IOException {
        return files("src/test/resources/scenarios", "*.yaml")
                .map(given -> Given.file("redis-ha", given.files().get(0)));
    }

    /** The files that redisha accepts as a whole; Helm cannot look for values inside of an Application. */
    static Stream<Given> foreign() throws IOException {
        List<Given> plain = files("src/test/resources/foreign", "*.yaml")
                .filter(ChartEqualsRenderingTest::isPlain)
                .toList();
        assertThat(plain).hasSizeGreaterThan(20);
        return plain.stream();
    }

    private static boolean isPlain(Given given) {
        try {
            given.check();
            return given.merged().warnings().stream()
                    .noneMatch(note -> note.rule().equals("values/section"));
        } catch (UserError refused) {
            return false;
        }
    }

    private static Stream<Given> files(String folder, String pattern) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(folder))) {
            return files
                    .filter(file -> Path.of(folder)
                            .getFileSystem()
                            .getPathMatcher("glob:" + folder + "/" + pattern)
                            .matches(file))
                    .sorted()
                    .map(file -> Given.file("recommended", file.toString()))
                    .toList()
                    .stream();
        }
    }
}
