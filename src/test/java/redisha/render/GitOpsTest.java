package redisha.render;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.ManifestReader;
import redisha.render.random.RandomValues;
import redisha.support.Cases;
import redisha.support.CommandRun;
import redisha.support.DottedPath;
import redisha.support.Namespace;
import redisha.support.ParsedManifests;

/** The rendered objects mean the same after the tools between redisha and the cluster have handled them. */
@Tag("cases")
@Tag("slow")
class GitOpsTest {
    private static final String RENDERED_FOR = "rendered-for";

    /** All that may keep the namespace of the rendering: the defaults for scripts, and what haproxy_init.sh replaces. */
    private static final String REPLACED_IN_THE_POD = "NAMESPACE=(\\$+\\{POD_NAMESPACE:-)?rendered-for}?| *server .*";

    /** Objects that cannot ask for their namespace; validate reports them. */
    private static final List<String> REPORTED = List.of("Certificate", "PrometheusRule");

    static IntStream seeds() {
        return IntStream.range(0, Cases.of("trees", 20, 200));
    }

    @Test
    void in_another_namespace_nothing_leads_back_to_the_original() {
        List<Manifest> objects = read(everyFeature().replace("  namespace: rendered-for\n", "  namespace: moved\n"));

        assertThat(objects.stream()
                        .filter(object -> !REPORTED.contains(object.kind()))
                        .flatMap(object -> texts(Field.of(object)))
                        .flatMap(String::lines)
                        .filter(line -> line.contains(RENDERED_FOR)))
                .isNotEmpty()
                .allMatch(line -> line.matches(REPLACED_IN_THE_POD));
    }

    @Test
    void validate_reports_the_objects_that_keep_their_namespace() {
        String moved = everyFeature()
                .replace("\n  namespace: rendered-for\n", "\n")
                .replaceAll("(?m)^metadata:$", "metadata:\n  namespace: moved");

        assertThat(findings(moved))
                .filteredOn(finding -> finding.startsWith("ha/names-other-namespace"))
                .extracting(finding -> finding.split(" ")[1])
                .hasSameElementsAs(REPORTED);
    }

    /** It needs no cluster, but kubectl is installed only where the cluster tests run. */
    @Tag("cluster")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    commonLabels: {team: shop}                                                  |
                    commonAnnotations: {owner: shop}                                            |
                    images: [{name: public.ecr.aws/docker/library/redis, newName: a.example/b}] |
                    namespace: staging                                                          | ha/names-other-namespace
                    namePrefix: blue-                                                           | ha/objects-renamed
                    nameSuffix: -blue                                                           | ha/objects-renamed
                    """)
    void after_kustomize_a_release_is_as_valid_as_before_or_validate_says_why(
            String overlay, String rule, @TempDir Path folder) throws Exception {
        String rendered = everyFeature();
        Files.writeString(folder.resolve("release.yaml"), rendered);
        Files.writeString(folder.resolve("kustomization.yaml"), "resources: [release.yaml]\n" + overlay + "\n");
        String built = Namespace.run("", List.of("kubectl", "kustomize", folder.toString()));

        assertThat(read(built)).hasSameSizeAs(read(rendered));
        if (rule == null) {
            assertThat(findings(built)).containsExactlyInAnyOrderElementsOf(findings(rendered));
        } else {
            assertThat(findings(rendered)).noneMatch(finding -> finding.startsWith(rule));
            assertThat(findings(built)).anyMatch(finding -> finding.startsWith(rule));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void each_script_knows_its_namespace_and_a_reader_of_yaml_1_2_sees_the_same_objects(int seed) {
        String manifests = random(seed);

        assertThatYaml12HasTheSameObjects(manifests);
        assertThat(PlatformValuesTest.workloads(manifests).stream()
                        .flatMap(workload -> workload.spec().allContainers().stream())
                        .filter(container ->
                                container.command().stream().limit(1).anyMatch("sh"::equals)))
                .isNotEmpty()
                .allSatisfy(container -> assertThat(container.at("env").items())
                        .extracting(Field::plain)
                        .contains(Map.of(
                                "name",
                                "POD_NAMESPACE",
                                "valueFrom",
                                Map.of("fieldRef", Map.of("fieldPath", "metadata.namespace")))));
    }

    /** Flux skips an object with this annotation. In the others it replaces each variable, and makes one dollar of two. */
    @Test
    void flux_finds_no_variable() {
        assertThat(read(everyFeature()).stream()
                        .filter(object -> !object.at(
                                        "metadata", "annotations", "kustomize.toolkit.fluxcd.io/substitute")
                                .textOrEmpty()
                                .equals("disabled"))
                        .flatMap(object -> texts(Field.of(object)))
                        .flatMap(String::lines))
                .anyMatch(line -> line.contains("$SOURCE"))
                .noneMatch(line -> line.contains("${") || line.contains("$$"));
    }

    @Test
    void the_store_of_backups_keeps_the_variables_of_flux_and_escapes_those_of_the_kubelet() {
        String values =
                "backup: {enabled: true, s3: {destination: 's3://${BUCKET}/$(A)$$', endpoint: '${URL}', region: '${REGION}'}}";

        assertThat(read(render(values, "-f", "-")).stream().flatMap(object -> texts(Field.of(object))))
                .contains("s3://${BUCKET}/$$(A)$$$$", "${URL}", "${REGION}");
    }

    private static void assertThatYaml12HasTheSameObjects(String manifests) {
        List<Object> objects = new ArrayList<>();
        // This reader fails if its buffer ends inside a surrogate pair.
        new Load(LoadSettings.builder()
                        .setBufferSize(manifests.length() + 1)
                        .setSchema(new CoreSchema())
                        .build())
                .loadAllFromString(manifests)
                .forEach(objects::add);

        assertThat(objects).isEqualTo(ParsedManifests.parse(manifests).objects());
    }

    /** The rule and the kind of object of each. */
    private static List<String> findings(String manifests) {
        String report = CommandRun.of(manifests, "validate", "-", "-o", "json").output();
        return ((List<?>) ParsedManifests.parse(report).objects().get(0).get("findings"))
                .stream()
                        .map(DottedPath::cast)
                        .map(finding -> finding.get("rule") + " "
                                + finding.get("object").toString().split("/")[0])
                        .toList();
    }

    private static String everyFeature() {
        return render("", "-f", PlatformValuesTest.EVERY_FEATURE);
    }

    private static String random(int seed) {
        RandomValues values = RandomValues.real(seed);
        return render(values.yaml(), "--profile", values.profile(), "-f", "-");
    }

    private static String render(String values, String... more) {
        Stream<String> command = Stream.of("render", "rel", "-n", RENDERED_FOR, "--with-tests", "--no-validate");
        CommandRun run =
                CommandRun.of(values, Stream.concat(command, Stream.of(more)).toArray());
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.output();
    }

    private static List<Manifest> read(String manifests) {
        return ManifestReader.read("output", manifests.getBytes(UTF_8)).manifests();
    }

    private static Stream<String> texts(Field field) {
        Stream<Field> below = Stream.concat(field.items().stream(), field.entries().values().stream());
        return Stream.concat(field.text().stream(), below.flatMap(GitOpsTest::texts));
    }
}
