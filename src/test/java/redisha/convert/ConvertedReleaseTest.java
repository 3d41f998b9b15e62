package redisha.convert;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.finding.Position;
import redisha.support.Cases;
import redisha.support.CommandRun;
import redisha.support.DottedPath;
import redisha.support.RenderResult;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;
import redisha.yaml.YamlWriter;

/** Converted values render, and each setting of the source is in the StatefulSet or in a remark. */
@Tag("cases")
@Tag("slow")
class ConvertedReleaseTest {
    private static final List<?> ROWS = (List<?>) YamlReader.read(Path.of("src/test/resources/converted-settings.yaml"))
            .get(0)
            .plain();

    private record Choice(String key, Object value, String place) {}

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            bitnami             | master.  | architecture: standalone
            bitnami             | replica. | sentinel: {enabled: true}
            bitnami-valkey      | primary. | architecture: replication
            cloudpirates        | ''       | architecture: replication, sentinel: {enabled: true}
            cloudpirates-valkey | ''       | architecture: standalone
            valkey              | ''       | dataStorage: {enabled: true}
            """)
    void each_setting_is_rendered_or_named(String chart, String member, String base) {
        int rendered = 0;
        int named = 0;
        Random random = new Random((chart + member).hashCode());
        for (int round = 0; round < Cases.of("conversions", 4, 12); round++) {
            List<Choice> choices = choose(chart, member, random);
            String source = source(base, choices);
            CommandRun converted = CommandRun.of(source, "convert", "-", "--chart", chart);
            assertThat(converted.exitCode()).as(source + converted.errors()).isZero();
            RenderResult release = RenderResult.with("--profile", "recommended").of(converted.output());
            String remarks = converted.output().replace("\n#   ", " ");

            for (Choice choice : choices) {
                String story = choice.key() + " of\n" + source + converted.output();
                if (isNamed(choice.key(), remarks)) {
                    named++;
                } else {
                    assertThat(choice.place()).as("a remark on " + story).isNotNull();
                    assertThat(release.at("StatefulSet/redis-ha-server", choice.place()))
                            .as(story)
                            .isEqualTo(choice.value());
                    rendered++;
                }
            }
            assertThat(release.output()).as(source).doesNotContain("only-in-the-old-pod");
        }
        assertThat(rendered).as("remarks alone are no conversion").isGreaterThan(named / 2);
    }

    @Test
    void a_mount_that_is_left_out_is_a_warning() {
        String source =
                "master: {extraVolumes: [{name: own, emptyDir: {}}], extraVolumeMounts: [{name: own, mountPath: %s}]}";

        assertThat(CommandRun.of(source.formatted("/data"), "convert", "-").errors())
                .contains("master.extraVolumeMounts: is left out");
        assertThat(CommandRun.of(source.formatted("/more"), "convert", "-").output())
                .contains("mountPath: /more");
    }

    @Test
    void a_mount_is_left_out_with_its_volume() {
        String source =
                """
                master:
                  extraVolumes: [{name: config, configMap: {name: own}}]
                  extraVolumeMounts: [{name: config, mountPath: /mine}]
                  sidecars: [{name: ship, image: "busybox:1.36", volumeMounts: [{name: config, mountPath: /mine}]}]
                  initContainers: [{name: wait, image: "busybox:1.36", volumeMounts: [{name: data, mountPath: /kept}]}]
                """;

        CommandRun run = CommandRun.of(source, "convert", "-");

        assertThat(run.output()).contains("/kept").doesNotContain("/mine");
        assertThat(run.errors()).contains("master.extraVolumeMounts: is left out", "master.sidecars: is left out");
    }

    private static List<Choice> choose(String chart, String member, Random random) {
        List<Choice> choices = new ArrayList<>();
        for (Object each : ROWS) {
            Map<String, Object> row = DottedPath.cast(each);
            if (chart.matches(row.getOrDefault("charts", "") + ".*") && random.nextBoolean()) {
                List<?> values = (List<?>) row.get("values");
                choices.add(new Choice(
                        row.get("key").toString().replace("MEMBER.", member),
                        values.get(random.nextInt(values.size())),
                        row.get("at") instanceof String place
                                ? place.replace("POD", "spec.template.spec")
                                        .replace("CLAIM", "spec.volumeClaimTemplates[0]")
                                : null));
            }
        }
        return choices;
    }

    private static String source(String base, List<Choice> choices) {
        Map<String, Object> values =
                new LinkedHashMap<>(DottedPath.cast(YamlReader.read("base", "{metrics: {enabled: true}, " + base + "}")
                        .get(0)
                        .plain()));
        choices.forEach(choice -> DottedPath.put(values, choice.key(), choice.value()));
        return YamlWriter.write(Tree.of(values, Position.of("source")));
    }

    /** A remark names the key, one below it, or a whole map around it. */
    private static boolean isNamed(String key, String remarks) {
        return List.of(remarks.split(" \\(line \\d+\\)")).stream()
                .map(before -> before.substring(before.lastIndexOf(' ') + 1) + ".")
                .anyMatch(name -> name.startsWith(key + ".") || key.startsWith(name));
    }
}
