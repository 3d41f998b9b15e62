package redisha.validate.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.manifest.Manifest;
import redisha.repository.ManifestFiles;
import redisha.support.Cases;
import redisha.support.RecordedFiles;
import redisha.values.ValuesSchema;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** The quick check only saves time: it never passes what the validator refuses. */
@Tag("cases")
@Tag("slow")
class QuickCheckTest {
    private static final Bundle BUNDLE = new Bundle(KubernetesSchemas.NEWEST_MINOR);
    private static final int CASES = Cases.of(600, 6_000);

    private static final List<Manifest> OBJECTS = objectsOfExamples();

    private final ValuesSchema valuesSchema = ValuesSchema.load();

    @Test
    void damaged_objects_pass_if_and_only_if_the_validator_finds_nothing() {
        SchemaCheck kinds = SchemaCheck.ofKinds(BUNDLE);
        int valid = 0;

        for (int seed = 0; seed < CASES; seed++) {
            Manifest object = OBJECTS.get(seed % OBJECTS.size());
            String definition = definition(object);
            Object plain = object.tree().plain();
            Damage.to(plain, new Random(seed));
            Tree tree = Tree.of(plain, Position.of("seed " + seed));
            boolean validated =
                    kinds.definition(definition).orElseThrow().check(tree).isEmpty();
            boolean passes = QuickCheck.ofKinds(BUNDLE).passes(definition, tree);
            valid += passes ? 1 : 0;

            // Where readers of patterns and numbers differ, the quick check leaves the answer to the validator.
            if (passes || !plain.toString().matches("(?s).*(x\n|é|2\\.0|1\\.5).*")) {
                assertThat(passes).as("seed %s: %s", seed, plain).isEqualTo(validated);
            }
        }
        assertThat(valid).isBetween(CASES / 5, CASES * 4 / 5);
    }

    @Test
    void what_redisha_renders_passes() {
        assertThat(OBJECTS).hasSizeGreaterThan(100).allMatch(object -> QuickCheck.ofKinds(BUNDLE)
                .passes(definition(object), object.tree()));
    }

    @ParameterizedTest
    @CsvSource({
        "'{\"type\":\"string\",\"format\":\"ipv4\"}', a",
        "'{\"properties\":{\"a\":{\"not\":{}}}}', '{a: 1}'",
        "'{\"minimum\":0.5}', 1",
        "'{\"enum\":[1]}', 1"
    })
    void what_the_quick_check_does_not_know_is_left_to_the_validator(String schema, String value) {
        Tree tree = YamlReader.read("x", value).get(0);

        assertThat(new QuickCheck(YamlReader.read("x", schema).get(0)).passes(tree))
                .isFalse();
        assertThat(QuickCheck.ofKinds(BUNDLE).passes("no.such.Kind", tree)).isFalse();
    }

    @Test
    void the_default_values_need_no_validator() {
        Function<Tree, List<Finding>> check = QuickCheck.before(valuesSchema.written(), () -> {
            throw new AssertionError("the validator was loaded");
        });

        assertThat(check.apply(valuesSchema.defaults())).isEmpty();
    }

    @Test
    void damaged_values_have_the_findings_of_the_validator() {
        SchemaCheck validator = SchemaCheck.of(ValuesSchema.schema(), "values");
        Function<Tree, List<Finding>> check = QuickCheck.before(valuesSchema.written(), () -> validator);

        for (int seed = 0; seed < 1_000; seed++) {
            Object plain = valuesSchema.defaults().plain();
            Damage.to(plain, new Random(seed));
            Tree tree = Tree.of(plain, Position.of("seed " + seed));

            assertThat(check.apply(tree)).as("seed %s", seed).isEqualTo(validator.check(tree));
        }
    }

    private static List<Manifest> objectsOfExamples() {
        RecordedFiles examples = new RecordedFiles(Path.of("src/test/resources/examples"));
        StringJoiner all = new StringJoiner("---\n");
        try {
            for (String name : examples.names()) {
                all.add(examples.read(name));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ManifestFiles.read(
                        List.of("-"), new ByteArrayInputStream(all.toString().getBytes(UTF_8)))
                .manifests()
                .stream()
                .toList();
    }

    private static String definition(Manifest object) {
        return object.apiVersion().replace('/', '.') + "." + object.kind();
    }
}
