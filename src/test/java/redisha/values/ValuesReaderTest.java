package redisha.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.finding.UserError;
import redisha.validate.schema.SchemaCheck;

class ValuesReaderTest {
    private static final SchemaCheck SCHEMA =
            SchemaCheck.ofResource("/schemas/values.schema.json", "values").suggesting(Given.SCHEMA::didYouMean);

    @TempDir
    Path folder;

    @Test
    void eachLayerWinsOverThoseBelowItInHelmsOrder() throws IOException {
        MergedValues merged = reading("redis: {port: 4}\n")
                .read(new ValuesReader.Request(
                        List.of("redis-ha"),
                        List.of(
                                file("a.yaml", "replicas: 1\nnameOverride: a\nhaproxy: {replicas: 1}\n"),
                                file("b.yaml", "nameOverride: b\n"),
                                "-"),
                        "",
                        Map.of(
                                SetOption.FILE, List.of("redis.customConfig=" + file("c", "from file")),
                                SetOption.STRING, List.of("fullnameOverride=string"),
                                SetOption.TYPED,
                                        List.of("fullnameOverride=typed,haproxy.replicas=7", "sentinel.quorum=9"),
                                SetOption.JSON, List.of("{\"haproxy\": {\"replicas\": 6, \"checkFall\": 3}}")),
                        false));
        assertThat(merged.integer("replicas")).isEqualTo(1);
        assertThat(merged.text("nameOverride")).isEqualTo("b");
        assertThat(merged.integer("redis.port")).isEqualTo(4);
        assertThat(merged.at("redis.port").where()).hasToString("<stdin>:1:15");
        assertThat(merged.integer("haproxy.replicas")).isEqualTo(7);
        assertThat(merged.integer("haproxy.checkFall")).isEqualTo(3);
        assertThat(merged.text("fullnameOverride")).isEqualTo("string");
        assertThat(merged.integer("sentinel.quorum")).isEqualTo(9);
        assertThat(merged.text("redis.customConfig")).isEqualTo("from file");
    }

    @Test
    void withoutAProfileTheRecommendedOneApplies() {
        assertThat(reading("").read(ValuesReader.Request.nothing()).flag("haproxy.enabled"))
                .isTrue();
        assertThat(reading("").read(profiles("redis-ha")).flag("haproxy.enabled"))
                .isFalse();
    }

    @Test
    void allProblemsAreToldInOneRunInTheOrderOfTheFile() throws IOException {
        String file = file(
                "values.yaml",
                """
                replicas: "5"
                redis:
                  port: 70000
                  replcas: 3
                redisPassword: 123456
                image: redis:7
                """);
        assertThat(problems(new ValuesReader.Request(List.of(), List.of(file), "", Map.of(), false)))
                .containsExactly(
                        "values.yaml:1:11: warning: replicas: text \"5\" is taken as the number 5. Write 5 without quotes.",
                        "values.yaml:3:9: redis.port: 70000 is out of range 0 to 65535.",
                        "values.yaml:4:3: redis.replcas: unknown key. Did you mean 'replicas' at the top level?",
                        "values.yaml:5:16: redisPassword: must be text, but without quotes it is a number. "
                                + "Put it in quotes: redisPassword: \"...\".",
                        "values.yaml:6:8: image: must be a map, found text. "
                                + "Its keys are repository, tag, pullPolicy.");
    }

    @Test
    void lenientTurnsUnknownKeysIntoWarningsAndNothingElse() throws IOException {
        String unknown = file("values.yaml", "redis: {replcas: 3}\n");
        MergedValues merged =
                reading("").read(new ValuesReader.Request(List.of(), List.of(unknown), "", Map.of(), true));
        assertThat(merged.warnings())
                .extracting(Finding::text)
                .singleElement()
                .asString()
                .contains("warning: redis.replcas: unknown key");
        String wrong = file("wrong.yaml", "replicas: many\n");
        assertThat(problems(new ValuesReader.Request(List.of(), List.of(wrong), "", Map.of(), true)))
                .containsExactly("wrong.yaml:1:11: replicas: must be a whole number, found text. "
                        + "Write only digits: no quotes, no unit.");
    }

    @Test
    void valuesMayLieBelowAKeyAndTheirPlacesStay() throws IOException {
        String file = file("argo.yaml", "redis-ha:\n  enabled:\n    replicas: 5\nserver: {x: 1}\n");
        MergedValues merged = reading("")
                .read(new ValuesReader.Request(List.of(), List.of(file), "redis-ha.enabled", Map.of(), false));
        assertThat(merged.integer("replicas")).isEqualTo(5);
        assertThat(merged.at("replicas").where().toString()).endsWith("argo.yaml:3:15");
    }

    @Test
    void aSubchartsValuesAreFound() throws IOException {
        String file = file("values.yaml", "argo-cd:\n  redis-ha: {enabled: true, replicas: 5}\nglobal: {x: 1}\n");
        MergedValues merged = reading("").read(files(file));
        assertThat(merged.integer("replicas")).isEqualTo(5);
        assertThat(merged.warnings())
                .extracting(finding -> finding.text().replace(folder + "/", ""))
                .containsExactly(
                        "values.yaml:2:13: note: argo-cd.redis-ha: the values for redis-ha are taken from here.");
    }

    static Stream<List<String>> unreadable() {
        return Stream.of(
                List.of(
                        "- a\n",
                        "",
                        "values.yaml:1:1: values are a map of keys, and this is not a map. "
                                + "Write key: value lines, such as replicas: 3."),
                List.of(
                        "redis-ha: 1\n",
                        "redisha",
                        "values.yaml: --under redisha: there is no map with this key in the file. "
                                + "Did you mean 'redis-ha'?"),
                List.of(
                        "x: 1\n",
                        "redis-ha",
                        "values.yaml: --under redis-ha: there is no map with this key in the file. "
                                + "Name a key of the file, or remove --under."),
                List.of(
                        "redis-ha: 1\n",
                        "redis-ha",
                        "values.yaml: --under redis-ha: there is no map with this key in the file. "
                                + "Name a key of the file, or remove --under."));
    }

    @ParameterizedTest
    @MethodSource("unreadable")
    void aFileThatIsNoValuesFileIsRefused(List<String> row) throws IOException {
        String file = file("values.yaml", row.get(0));
        assertThat(problems(new ValuesReader.Request(List.of(), List.of(file), row.get(1), Map.of(), false)))
                .containsExactly("redisha: " + row.get(2));
    }

    @Test
    void aFileThatCannotBeReadSaysWhy() throws IOException {
        assertThat(problems(files("/no/such/file.yaml")))
                .containsExactly("redisha: cannot read /no/such/file.yaml: no such file. "
                        + "Give the path of a readable file.");
        assertThat(problems(files(folder.toString())))
                .singleElement()
                .asString()
                .contains("it is a directory");
        assertThat(problems(files("a\0b"))).singleElement().asString().contains("that is not a file name");
        assertThat(problems(files("-", "-")))
                .containsExactly("redisha: -f - is given twice. The standard input can be read only once.");
        Path huge = Files.write(folder.resolve("huge"), new byte[(16 << 20) + 1]);
        assertThat(problems(files(huge.toString()))).singleElement().asString().contains("larger than 16 MiB");
    }

    @Test
    void anEmptyFileSetsNothing() throws IOException {
        for (String text : List.of("", "# nothing\n", "---\n", "null\n", "{}\n", "redis-ha:\n")) {
            String under = text.startsWith("redis") ? "redis-ha" : "";
            MergedValues merged = reading("")
                    .read(new ValuesReader.Request(List.of(), List.of(file("e.yaml", text)), under, Map.of(), false));
            assertThat(merged.root().plain()).isEqualTo(Given.SCHEMA.defaults().plain());
        }
    }

    @Test
    void theDefaultsAndEveryProfileKeepToTheSchemaWithoutAWarning() {
        for (Profile profile : Profile.all()) {
            assertThat(reading("").read(profiles(profile.name())).warnings())
                    .as(profile.name())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{redis-ha: {replicas: 5}, app: {a: 1}, app: {b: 2}}",
                "{redis-ha: {replicas: 5}, app: {replicas: 1, replicas: 2}}",
                "{redis-ha: {replicas: 5}, base: &base {a: 1}, app: {a: 2, <<: *base}}",
                "values: '{redis-ha: {replicas: 5}, app: 1, app: 2}'"
            })
    void a_repeated_key_outside_the_values_is_a_warning(String text) {
        MergedValues merged = reading(text).read(files("-"));
        assertThat(merged.integer("replicas")).isEqualTo(5);
        assertThat(merged.warnings())
                .filteredOn(each -> each.severity() == Severity.WARNING)
                .hasSize(1);
    }

    @Test
    void a_second_file_of_the_parent_chart_may_repeat_a_key() throws IOException {
        MergedValues merged = reading("{app: 1, app: 2}").read(files(file("a.yaml", "redis-ha: {replicas: 5}"), "-"));
        assertThat(merged.warnings()).anyMatch(each -> each.text().contains("warning: key 'app' is already given"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{replicas: 3, replicas: 5}",
                "{redis-ha: {auth: true, auth: false}}",
                "{redis-ha: {tolerations: [{key: a, key: b}]}}",
                "{redis-ha: {auth: true}, redis-ha: {}}",
                "{redis-ha: {auth: true}, redis-ha: null}",
                "{app: {redis-ha: {auth: true}}, app: {}}",
                "{redis-ha: {}, global: {priorityClassName: a}, global: {}}",
                "{shared: &shared {a: b, a: c}, redis-ha: {labels: *shared}}",
                "values: '{redis-ha: {auth: true, auth: false}}'",
                "{apiVersion: a, kind: HelmRelease, spec: {chart: redis-ha, values: {auth: true}}, spec: {}}",
                "{releases: [{chart: redis-ha, values: {auth: true}, values: {}}]}",
                "{releases: [{chart: redis-ha, values: {auth: true}, values: []}]}"
            })
    void a_repeated_key_that_changes_the_values_is_refused(String text) throws IOException {
        assertThat(problems(files(file("a.yaml", text))))
                .singleElement()
                .asString()
                .contains("is already given");
    }

    @Test
    void values_of_chart_2_are_not_taken_for_a_section() throws IOException {
        assertThat(problems(files(file("a.yaml", "{podAntiAffinity: {sentinel: soft}, replicas: {servers: 3}}"))))
                .hasSize(2)
                .allMatch(line -> line.contains("is a key of chart 2.x"));
    }

    private static ValuesReader reading(String stdin) {
        InputStream in = new ByteArrayInputStream(stdin.getBytes(StandardCharsets.UTF_8));
        return new ValuesReader(Given.SCHEMA, SCHEMA::check, in);
    }

    private static ValuesReader.Request profiles(String... names) {
        return new ValuesReader.Request(List.of(names), List.of(), "", Map.of(), false);
    }

    private static ValuesReader.Request files(String... names) {
        return new ValuesReader.Request(List.of(), List.of(names), "", Map.of(), false);
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private List<String> problems(ValuesReader.Request request) {
        UserError error =
                catchThrowableOfType(UserError.class, () -> reading("").read(request));
        List<String> lines = new ArrayList<>();
        if (error.findings().isEmpty()) {
            lines.add(error.text());
        }
        error.findings().forEach(finding -> lines.add(finding.text()));
        return lines.stream().map(line -> line.replace(folder + "/", "")).toList();
    }
}
