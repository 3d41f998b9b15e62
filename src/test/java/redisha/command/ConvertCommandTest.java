package redisha.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.values.ValuesSchema;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** The texts that {@code redisha convert} prints are in {@code golden/convert}. */
class ConvertCommandTest {
    private static final Path CASES = Path.of("src/test/resources/golden/convert");
    private static final ValuesSchema SCHEMA = ValuesSchema.load();

    @ParameterizedTest
    @ValueSource(strings = {"bitnami", "bitnami-full", "cloudpirates", "valkey", "valkey-old"})
    void the_result_renders_and_holds_no_password(String chart) {
        String values =
                run("", "convert", CASES.resolve(chart).resolve("values.yaml").toString());

        assertThat(values).doesNotContain("hunter2");
        assertThat(run(values.replace("********", "filled-in"), "render", "-f", "-"))
                .contains("kind: StatefulSet");
    }

    @Test
    void the_tables_lead_to_keys_that_exist() throws IOException {
        String tables = Files.readString(Path.of("schemas/other-charts.yaml"));
        List<String> ours = new ArrayList<>();
        collectFromSteps(YamlReader.read("tables", tables).get(0), ours);

        assertThat(ours).hasSizeGreaterThan(200).allMatch(ConvertCommandTest::exists);
    }

    private static void collectFromSteps(Tree tree, List<String> ours) {
        if (tree instanceof Tree.Sequence list) {
            list.items().forEach(item -> collectFromSteps(item, ours));
        } else if (tree instanceof Tree.Mapping map) {
            if (map.get("set") instanceof Tree.Mapping values) {
                collect("", values, ours);
            }
            if (map.get("keys") instanceof Tree.Mapping rows) {
                rows.entries().values().forEach(row -> collect(row.value(), ours));
            }
            map.entries().values().forEach(entry -> collectFromSteps(entry.value(), ours));
        }
    }

    /** Adds the keys of redisha that an entry of a table names. */
    private static void collect(Tree action, List<String> ours) {
        if (action instanceof Tree.Sequence several) {
            several.items().forEach(one -> collect(one, ours));
        } else if (action instanceof Tree.Mapping choices) {
            choices.entries().values().forEach(choice -> {
                if (choice.value() instanceof Tree.Mapping block) {
                    collect("", block, ours);
                } else {
                    collect(choice.value(), ours);
                }
            });
        } else if (!action.plain().toString().contains(" ")) {
            ours.add(action.plain().toString());
        }
    }

    private static void collect(String path, Tree.Mapping block, List<String> ours) {
        block.entries().forEach((name, entry) -> {
            String key = KeyPath.child(path, name);
            if (entry.value() instanceof Tree.Mapping below) {
                collect(key, below, ours);
            } else {
                ours.add(key);
            }
        });
    }

    private static boolean exists(String key) {
        // The schema leaves the inside of resources to Kubernetes.
        if (key.startsWith("redis.resources.")) {
            return key.matches("redis.resources.(requests|limits).(cpu|memory)");
        }
        String parent = key.substring(0, Math.max(0, key.lastIndexOf('.')));
        return SCHEMA.key(key).isPresent()
                || SCHEMA.key(parent).filter(map -> map.anyProperty() != null).isPresent();
    }

    private static String run(String stdin, String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = Main.run(
                new ByteArrayInputStream(stdin.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out),
                new PrintStream(err),
                args);
        assertThat(exitCode).as(err.toString(StandardCharsets.UTF_8)).isZero();
        return out.toString(StandardCharsets.UTF_8);
    }
}
