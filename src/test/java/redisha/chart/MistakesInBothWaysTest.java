package redisha.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.check.Facts;
import redisha.command.Main;
import redisha.render.Templates;
import redisha.support.Cases;
import redisha.values.ValuesSchema;

/**
 * {@code redisha render} and the chart give the same verdict on values. {@code -Dmistakes=1000 -Dhelms=helm3,helm4} tries more
 * mistakes, and takes these programs instead of the library.
 */
@Tag("cases")
@Tag("slow")
class MistakesInBothWaysTest {
    private static final Path SETTINGS = Path.of("src/test/resources/settings");
    private static final Pattern ID = Pattern.compile("(?m)\\[([a-z/-]+)]$");
    private static final Pattern CHECK = Pattern.compile("<@(?:c\\.\\w+|demand) \"([^\"]+)\"");
    private static final Pattern RULE = Pattern.compile("(?s)<@c\\.\\w*[rR]ule .*?/>");
    private static final Pattern TEXT = Pattern.compile("\"((?:\\\\.|[^\"\\\\])*)\"");
    private static final Facts FACTS = new Facts(ValuesSchema.load());
    private static final String UNKNOWN_KEY = "values/unknown-key";

    @TempDir
    private static Path folder;

    private static List<Installation> charts;

    /** @param text the messages of a refusal, or the warnings */
    private record Verdict(boolean refused, String text) {
        Set<String> ids() {
            Set<String> ids = new TreeSet<>();
            ID.matcher(text).results().forEach(id -> ids.add(id.group(1)));
            if (text.contains("unknown key") || text.contains("keys are unknown")) {
                ids.add(UNKNOWN_KEY);
            }
            // The command line prints no id for these.
            if (FACTS.dead().values().stream().anyMatch(text::contains)) {
                ids.add("values/dead-key");
            }
            return ids;
        }

        /** Each id after its severity, such as {@code warning ha/even-members}. */
        Set<String> findings() {
            Set<String> findings = new TreeSet<>();
            for (String line : text.lines().toList()) {
                String severity = Stream.of("warning", "note")
                        .filter(word -> line.matches(word.toUpperCase(Locale.ROOT) + ": .*|(.*?: )?" + word + ": .*"))
                        .findFirst()
                        .orElse("error");
                new Verdict(refused, line).ids().forEach(id -> findings.add(severity + " " + id));
            }
            return findings;
        }
    }

    /** What the two ways say about the same values. */
    private record Pair(String values, Verdict render, Verdict chart) {
        /** What only one way finds, such as {@code render error api/bad-name}. Two refusals agree, whichever error came first. */
        Stream<String> differences() {
            if (render.refused() && chart.refused()) {
                return Stream.empty();
            }
            List<String> found = Stream.concat(only("render", render, chart), only("chart", chart, render))
                    .toList();
            return found.isEmpty() && render.refused() != chart.refused()
                    ? Stream.of((render.refused() ? "render" : "chart") + " error without an id")
                    : found.stream();
        }

        /** A refusal of the other way hides its warnings, and a refusal of this one counts by its errors. */
        private static Stream<String> only(String way, Verdict own, Verdict other) {
            return own.findings().stream()
                    .filter(finding -> !other.refused() && !other.findings().contains(finding))
                    .filter(finding -> !own.refused() || finding.startsWith("error"))
                    .map(finding -> way + " " + finding);
        }

        boolean warns() {
            return !render.refused() && !render.ids().isEmpty();
        }

        @Override
        public String toString() {
            return "\n" + values + "\n  render " + render.refused() + ": "
                    + render.text().strip() + "\n  chart " + chart.refused() + ": "
                    + chart.text().strip();
        }
    }

    @BeforeAll
    static void make() {
        Installation chart =
                Installation.of(folder, Given.profile("recommended")).withNotes();
        String programs = System.getProperty("helms");
        charts = programs == null
                ? List.of(chart)
                : Stream.of(programs.split(",")).map(chart::by).toList();
    }

    @Test
    @Timeout(3600)
    void invented_mistakes_get_the_same_verdict() throws IOException {
        List<Pair> pairs = new ArrayList<>();
        for (int seed = Integer.getInteger("first", 0); seed < Cases.of("mistakes", 26, 100); seed++) {
            Mistakes mistake = new Mistakes(seed);
            pairs.addAll(verdicts(mistake.profile(), mistake.yaml()));
        }
        List<Pair> refused =
                pairs.stream().filter(pair -> pair.render().refused()).toList();
        List<Pair> warned = pairs.stream().filter(Pair::warns).toList();

        assertThat(unexplained(pairs)).isEmpty();
        assertThat(refused).hasSizeGreaterThan(pairs.size() / 3);
        assertThat(warned).hasSizeGreaterThan(pairs.size() / 10);
        assertThat(pairs).noneMatch(pair -> pair.chart().text().contains("hunter"));
    }

    @Test
    void the_cases_of_the_command_line_get_the_same_verdict() throws IOException {
        List<String> all = new ArrayList<>(
                cases().stream().map(MistakesInBothWaysTest::values).toList());
        Files.readAllLines(SETTINGS.resolve("wrong.txt")).stream()
                .filter(line -> !line.startsWith(" "))
                .map(line -> line.replace("'", "''").split(" ", 3))
                .forEach(words ->
                        all.add("{image: {tag: 7.0.15}, %s: {config: {%s: '%s'}}}".formatted((Object[]) words)));
        all.add(Files.readString(Path.of("src/test/resources/golden/render/contradictions/values.yaml")));
        List<Pair> pairs = new ArrayList<>();
        for (String values : Cases.sample(all.size() / 10, all)) {
            pairs.addAll(verdicts("recommended", values));
        }

        assertThat(unexplained(pairs)).isEmpty();
    }

    @Test
    void no_mistake_breaks_a_template_when_all_checks_are_ignored() throws IOException {
        String ignored = FACTS.ids().stream()
                .map(id -> id + ": a test")
                .collect(Collectors.joining(", ", "\nignoreChecks: {", "}"));
        List<String> errors = cases().stream()
                .filter(line -> line.startsWith("error") && !line.contains("ignoreChecks"))
                .toList();
        List<Pair> pairs = new ArrayList<>();
        for (String error : Cases.sample(errors.size() / 12, errors)) {
            pairs.addAll(verdicts("recommended", values(error) + ignored));
        }

        assertThat(pairs)
                .anyMatch(pair -> !pair.render().refused() && !pair.chart().refused());
    }

    @Test
    void every_check_has_a_case_that_breaks_it_and_one_that_keeps_it() throws IOException {
        Set<String> inFiles = new TreeSet<>();
        try (Stream<Path> files = Files.list(Path.of("templates/checks"))) {
            for (Path file : files.toList()) {
                CHECK.matcher(Files.readString(file)).results().forEach(id -> inFiles.add(id.group(1)));
            }
        }

        assertThat(CheckCase.all().stream().map(CheckCase::id).distinct()).containsExactlyInAnyOrderElementsOf(inFiles);
        assertThat(FACTS.ids()).containsExactlyElementsOf(inFiles);
    }

    /** A branch is known by its words: each text of several words in a call of a rule. */
    @Test
    void every_branch_of_a_rule_in_the_chart_has_a_case() throws IOException {
        String rules = Templates.source("checks/rules.ftl") + Templates.source("checks/kubernetes.ftl");
        StringBuilder said = new StringBuilder();
        for (CheckCase check : CheckCase.all()) {
            if (check.id().contains("/")) {
                verdicts("recommended", check.breaks())
                        .forEach(pair -> said.append(pair.chart().text()));
            }
        }

        assertThat(RULE.matcher(rules)
                        .results()
                        .flatMap(call -> TEXT.matcher(call.group()).results())
                        .map(text -> text.group(1).replace("\\\"", "\"").strip())
                        .filter(text -> text.split(" ").length > 2 && said.indexOf(text) < 0))
                .isEmpty();
    }

    @Test
    void no_file_of_checks_is_chosen_by_the_names_of_keys() {
        assertThat(Templates.source("checks/index.ftl")).doesNotContain("?matches", "contains(", "input.changed");
    }

    @Test
    void the_chart_gives_no_rule_a_severity_of_its_own() {
        assertThat(Templates.source("checks/rules.ftl") + Templates.source("checks/kubernetes.ftl"))
                .doesNotContain("<@c.error", "<@c.warning", "<@c.finding");
    }

    static List<CheckCase> checkCases() throws IOException {
        return Cases.sample(4, CheckCase.all());
    }

    @ParameterizedTest
    @MethodSource("checkCases")
    void both_find_what_breaks_a_check_and_accept_what_keeps_it(CheckCase check) throws IOException {
        List<Pair> broken = verdicts("recommended", check.breaks());
        List<Pair> kept = verdicts("recommended", check.keeps());

        for (Pair pair : broken) {
            assertThat(pair.render().findings()).as("%s", pair).contains(check.severity() + " " + check.id());
            assertThat(pair.chart().findings()).as("%s", pair).contains(check.severity() + " " + check.id());
        }
        for (Pair pair : kept) {
            assertThat(List.of(pair.render(), pair.chart()))
                    .as("%s", pair)
                    .noneMatch(verdict -> verdict.refused() || verdict.ids().contains(check.id()));
        }
        assertThat(unexplained(broken)).isEmpty();
        assertThat(unexplained(kept)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            redis: {config: {dir: /tmp}}         | data-folder               | true
            haproxy: {timeout: {client: 30}}     | haproxy-time              | false
            haproxy: {service: {nodePort: 30379}} | no-effect                | false
            labels: {app: cache}                 | selector-label            | false
            ro_replicas: "0,1,2"                 | ha/replica-never-promoted | false
            ro_replicas: "1,2"                   | ha/replica-never-promoted | false
            haproxy: {replicas: 1}               | ha/haproxy-single-replica | false
            """)
    void a_check_is_ignored_by_its_id_with_a_reason(String values, String id, boolean refused) throws IOException {
        for (Verdict verdict : both(values)) {
            assertThat(verdict.refused()).isEqualTo(refused);
            assertThat(verdict.ids()).contains(id);
        }
        for (Verdict verdict : both(values + "\nignoreChecks: {" + id + ": we know}")) {
            assertThat(verdict.refused()).as(verdict.text()).isFalse();
            assertThat(verdict.ids()).doesNotContain(id);
        }
        assertThat(both(values + "\nignoreChecks: {" + id + ": ' '}")).allMatch(Verdict::refused);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            sentinel: {auth: true, password: "********"}  | values/secret
            redis: {config: {masterauth: "********"}}     | values/secret
            redis: {config: {user: ["********"]}}         | values/secret
            redis: {config: {"user bob on >******** ~*": +@read}} | values/secret
            sentinel: {customConfig: "port 26379\\nsentinel auth-pass mymaster ********\\n"} | values/secret
            extraObjects: [{apiVersion: v1, kind: Secret, metadata: {name: u}, data: {x-key: "********"}}] | values/secret
            """)
    void a_masked_password_is_refused_whatever_is_ignored(String values, String id) throws IOException {
        for (Verdict verdict : both(values + "\nignoreChecks: {" + id + ": we know}")) {
            assertThat(verdict.refused()).as(verdict.text()).isTrue();
            assertThat(verdict.ids()).contains(id);
            assertThat(verdict.text()).doesNotContain("To ignore a check");
        }
    }

    @Test
    void stars_that_an_expression_puts_into_a_secret_are_refused() throws IOException {
        String values =
                """
                global: {password: "********"}
                extraObjects: [{apiVersion: v1, kind: Secret, metadata: {name: u}, stringData: {auth: "{{ .Values.global.password }}"}}]
                """;

        assertThat(both(values))
                .allMatch(verdict -> verdict.refused() && verdict.ids().contains("values/secret"));
    }

    @Test
    void stars_that_may_be_no_mask_are_warnings() throws IOException {
        String values =
                """
                auth: true
                redisPassword: Xy7********
                x-docs: {example: "password: ********"}
                redis: {podAnnotations: {note: password is ********}}
                extraInitContainers: [{name: a, image: busybox, command: [sh, -c, "echo redis://default:********@host"]}]
                extraObjects:
                  - {apiVersion: v1, kind: ConfigMap, metadata: {name: doc}, data: {script: MASK=********, mask: "********"}}
                  - {apiVersion: v1, kind: Secret, metadata: {name: u}, data: null, stringData: {unset: null}}
                """;

        for (Verdict verdict : both(values)) {
            assertThat(verdict.refused()).as(verdict.text()).isFalse();
            assertThat(verdict.text().lines().filter(line -> line.endsWith("[stars]")))
                    .hasSize(5)
                    .noneMatch(line -> line.contains("x-docs"));
        }
        assertThat(both(values + "ignoreChecks: {stars: they are real}"))
                .noneMatch(verdict -> verdict.refused() || verdict.ids().contains("stars"));
        assertThat(both(values.replace("unset: null", "number: 5")))
                .noneMatch(verdict -> verdict.text().contains("executing"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            0 3 * * 0              | 26  | pauses for 168 hours, so RedisNoRecentBackup would fire although backups work. Set backup.maxAgeHours to 170.
            @weekly                | 26  | pauses for 168 hours
            0 3 * * 0              | 170 |
            30 1,13 * * MON-FRI    | 26  | pauses for 60 hours
            0 3 */2 * *            | 26  | pauses for 48 hours
            0 3 1,15 * ?           | 26  | pauses for 408 hours
            0 0 1 jan/3 *          | 800 | pauses for 2184 hours
            0 8-18/2 * * *         | 6   | pauses for 14 hours
            @every 48h             | 26  | pauses for 48 hours
            0 3 * * *              | 12  | pauses for 24 hours
            */5 * * * *            | 1   |
            0 3 * * 0-6            | 26  |
            0 3 1-31 * 0           | 26  |
            0 3 30 2 *             | 26  | never runs
            0 3 31 4,jun *         | 26  | never runs
            0 3 31 2,3 *           | 99999 |
            """)
    void a_schedule_of_backups_is_compared_with_the_age_of_the_alert(String schedule, int hours, String warning)
            throws IOException {
        String values =
                """
                backup: {enabled: true, existingClaim: backups, schedule: "%s", maxAgeHours: %d}
                exporter: {enabled: true}
                prometheusRule: {enabled: true, alerts: true}
                """;
        for (Verdict verdict : both(values.formatted(schedule, hours))) {
            assertThat(verdict.refused()).as(verdict.text()).isFalse();
            if (warning == null) {
                assertThat(verdict.text()).doesNotContain("[backup-");
            } else {
                assertThat(verdict.text()).contains(warning);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            redis: {resources: {memory: 1Gi}}                             | schema/unknown-key    | true
            redis: {resources: {limits: {memroy: 1Gi}}}                   | api/bad-resource-name | true
            redis: {resources: {limits: {memory: 1GB}}}                   | api/bad-quantity      | true
            init: {resources: {requests: {cpu: 2}, limits: {cpu: 1}}}     | api/request-over-limit | true
            haproxy: {resources: {requests: {memory: 512m}}}              | api/fraction-of-byte  | false
            exporter: {enabled: true, resources: {limits: {memory: 128}}} | api/unit-missing      | true
            exporter: {enabled: true, image: "redis_exporter:v1.60"}      | api/bad-image         | true
            podDisruptionBudget: {enabled: false}                         | schema/unknown-key    | true
            """)
    void frequent_mistakes_in_what_goes_to_kubernetes_are_found(String values, String id, boolean refused)
            throws IOException {
        for (Verdict verdict : both(values)) {
            assertThat(verdict.refused()).as(verdict.text()).isEqualTo(refused);
            assertThat(verdict.ids()).contains(id);
        }
    }

    @Test
    void null_and_devices_in_resources_are_no_mistakes() throws IOException {
        assertThat(both("redis: {resources: {cpu: null, requests: {cpu: null}, limits: {example.com/card: 1}}}"))
                .noneMatch(Verdict::refused);
    }

    @Test
    void ignored_unknown_directives_stay_warnings() throws IOException {
        assertThat(both("{redis: {config: {maxmemroy: 1gb}}, ignoreChecks: {values/unknown-key: a fork of Redis}}"))
                .allMatch(verdict -> !verdict.refused() && verdict.text().contains("Did you mean 'maxmemory'?"));
    }

    /** The differences for which {@code differences.txt} has no reason, each with its values. */
    private static List<String> unexplained(List<Pair> pairs) throws IOException {
        List<String> known = Files.readAllLines(SETTINGS.resolve("differences.txt")).stream()
                .filter(line -> line.matches("(render|chart) .* \\| \\S.*"))
                .map(line -> line.split(" +\\| ")[0])
                .toList();
        List<String> ofChart = FACTS.ids();
        return pairs.stream()
                .flatMap(pair -> pair.differences()
                        .filter(difference -> !known.contains(difference))
                        .filter(difference -> ofChart.contains(difference.split(" ")[2])
                                || !known.contains(difference.replaceFirst("/.*", "/*")))
                        .map(difference -> "\n" + difference + ":" + pair))
                .toList();
    }

    /** Helm reads values at the top of a file only, so the cases about sections are left to the command line. */
    private static List<String> cases() throws IOException {
        return Files.readAllLines(SETTINGS.resolve("mistakes.txt")).stream()
                .dropWhile(line -> !line.equals("# Values without effect"))
                .filter(line -> Character.isLetter(line.charAt(0)))
                .toList();
    }

    private static String values(String line) {
        return line.split(" ", 2)[1].replace("\\n", "\n");
    }

    private static List<Verdict> both(String values) throws IOException {
        return verdicts("recommended", values).stream()
                .flatMap(pair -> Stream.of(pair.render(), pair.chart()))
                .toList();
    }

    private static List<Pair> verdicts(String profile, String values) throws IOException {
        String file = Files.writeString(folder.resolve("values.yaml"), values).toString();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int exitCode = Main.run(
                InputStream.nullInputStream(),
                new PrintStream(new ByteArrayOutputStream(), true, UTF_8),
                new PrintStream(errors, true, UTF_8),
                "render",
                "cache",
                "--profile",
                profile,
                "-f",
                file);
        assertThat(exitCode).as("%s: %s", values, errors).isLessThan(3);
        Verdict render = new Verdict(exitCode != 0, errors.toString(UTF_8).replace(file, ""));
        return charts.stream()
                .map(chart -> new Pair(profile + " " + values, render, verdict(chart, Given.file(profile, file))))
                .toList();
    }

    private static Verdict verdict(Installation chart, Given given) {
        try {
            List<String> warnings = chart.notes(given)
                    .lines()
                    .filter(line -> line.matches("(NOTE|WARNING|ERROR): .*"))
                    .toList();
            return new Verdict(false, String.join("\n", warnings));
        } catch (IllegalStateException | AssertionError refused) {
            assertThat(refused).as("a refusal, and no fault of a template").hasMessageNotContaining("executing \"");
            return new Verdict(true, refused.getMessage());
        }
    }
}
