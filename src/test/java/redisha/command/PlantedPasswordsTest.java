package redisha.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.manifest.ManifestReader;
import redisha.support.Cases;
import redisha.support.CommandRun;
import redisha.support.OfflineHelm;
import redisha.values.Key;
import redisha.values.ValuesSchema;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** However an input is damaged, the password in it reaches no message and no report. */
@Tag("cases")
@Tag("slow")
@Tag("gate")
class PlantedPasswordsTest {
    /** It is also a valid name, so nothing but its place tells that it is a password. */
    private static final String MARK = "zq7marker4kx";

    /** Texts with a password, as people paste them into the wrong place. */
    private static final List<String> PASTED =
            List.of("--requirepass MARK", "PASSWORD=MARK", "password:MARK", "redis://:MARK@old:6379", "on >MARK");

    private static final List<List<String>> SLIPS = List.of(
            List.of(": ", ":"),
            List.of(": ", "="),
            List.of(": ", " "),
            List.of("=", ": "),
            List.of("^  ", ""),
            List.of("^", "  "),
            List.of("- ", ""),
            List.of("^ *", "$0- "),
            List.of(":$", ": |"),
            List.of(" \\|$", ""),
            List.of("\\w:", ":"),
            List.of(".*", "$0\n$0"),
            List.of("(\\w+): (.*)", "{$1:$2}"),
            List.of("(\\w+): (.*)", "  $1:$2"),
            List.of("MARK", "[MARK]"),
            List.of("MARK", "\"MARK"),
            List.of("MARK", "*MARK"),
            List.of("MARK", "!!int MARK"),
            List.of("\\S+ MARK", "MARK"));

    private static final Tree.Mapping INPUTS =
            (Tree.Mapping) YamlReader.read(Path.of("src/test/resources/planted-passwords.yaml"))
                    .get(0);

    @TempDir
    Path top;

    @ParameterizedTest
    @CsvSource({"values, validate -f, 5", "manifests, validate, 50", "kustomization, validate, 50"})
    void no_report_has_it(String input, String command, int few) throws IOException {
        List<String> leaks = new ArrayList<>();
        for (int seed = 0; seed < Cases.of("passwords", few, 40 * few); seed++) {
            List<Object> arguments = new ArrayList<>(List.of(command.split(" ")));
            arguments.add(damaged(input, command, seed));
            List<String> formats = List.of("json", "junit", "sarif", "github", "tap");
            for (String format : formats) {
                arguments.add("--output=" + format + "=" + Files.writeString(top.resolve(format), ""));
            }
            arguments.addAll(List.of("-o", "text", "--verbose"));
            CommandRun run = run(arguments.toArray());
            StringBuilder all = new StringBuilder(run.errors() + run.output());
            for (String format : formats) {
                all.append(Files.readString(top.resolve(format)));
            }
            leak(seed, all.toString()).ifPresent(leaks::add);
        }
        assertThat(leaks).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"values, render -f", "bitnami, convert", "manifests, capacity --nodes 3 --manifests"})
    void no_message_of_another_command_has_it(String input, String command) throws IOException {
        List<String> leaks = new ArrayList<>();
        for (int seed = 0; seed < Cases.of("passwords", 2, 100); seed++) {
            CommandRun run = run(Stream.concat(Stream.of(command.split(" ")), Stream.of(damaged(input, command, seed)))
                    .toArray());
            assertThat(run.errors()).doesNotContain("--help");
            leak(seed, run.errors()).ifPresent(leaks::add);
        }
        assertThat(leaks).isEmpty();
    }

    @Test
    void no_message_of_the_chart_has_it() throws IOException {
        List<String> leaks = new ArrayList<>();
        for (int seed = 0; seed < Cases.of("passwords", 2, 100); seed++) {
            Path file = damaged("values", "helm", seed);
            // Helm itself reports broken YAML, before it reads the chart.
            if (ManifestReader.read("", Files.readAllBytes(file)).findings().stream()
                    .noneMatch(fault -> fault.rule().equals(ManifestReader.UNREADABLE))) {
                leak(seed, messagesOfChart(file)).ifPresent(leaks::add);
            }
        }
        assertThat(leaks).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            textBlock =
                    """
            render --set auth=MARK ;
            render --set redisPassword=a,MARK ;
            render --set redisPassword:MARK ;
            render --set-file redisPassword=MARK ;
            render --set-json redisPassword=MARK ;
            render --password=MARK ;
            render -aMARK ;
            render -f --set=redisPassword=MARK ;
            render redisPassword=MARK ;
            render cache redisPassword=MARK ;
            validate -f - ; {auth: true, redisPassword: a,MARK}
            validate -f - ; {auth: true, existingSecret: MARK!}
            validate -f - ; redis: {customConfig: 'requirepass {{ "MARK" | nothing }}'}
            validate - ; {apiVersion: v1, kind: Secret, metadata: {name: a}, data: {MARK==}}
            validate -f - ; redis: {customConfig: '- MARK'}
            validate - ; password: {{ .Values.password | default "MARK" }}
            values -f - ; acl: {users: [{name: a, existingSecret: a, rules: on >MARK}]}
            values -f - ; acl: {users: [{name: a, existingSecret: a, rules: on MARK ~*}]}
            values -f - ; redisPwd: MARK
            values -f - ; redis: {customArgs: [--requirepass, MARK]}
            values -f - ; redis: {customCommand: [sh, -c, redis-cli -a MARK ping]}
            values -f - ; exporter: {address: 'redis://:MARK@cache'}
            values -f - ; extraContainers: [{name: a, env: [PASSWORD=MARK]}]
            """)
    void nor_has_the_answer_to_a_single_slip(String command, String stdin) {
        CommandRun run = CommandRun.of(Objects.toString(stdin, "").replace("MARK", MARK), (Object[])
                command.replace("MARK", MARK).split(" "));

        assertThat(run.exitCode()).isLessThan(3);
        assertThat(run.errors() + run.output()).isNotEmpty();
        assertThat(leak(0, run.errors() + run.output())).isEmpty();
    }

    private static CommandRun run(Object... arguments) {
        CommandRun run = CommandRun.of("", arguments);
        assertThat(run.exitCode()).as(run.errors()).isLessThan(3);
        return run;
    }

    private static String messagesOfChart(Path values) {
        String rendered;
        try {
            rendered = OfflineHelm.template(
                    Path.of("charts/redis-ha"),
                    helm -> helm.withName("cache").withKubeVersion("1.33.0").withValuesFile(values));
        } catch (IllegalStateException refused) {
            return refused.getMessage();
        }
        return ManifestReader.read("", rendered.getBytes(StandardCharsets.UTF_8)).manifests().stream()
                .map(object -> object.at("metadata", "annotations", "redisha.dev/warnings")
                        .written())
                .collect(Collectors.joining());
    }

    private static Optional<String> leak(int seed, String output) {
        return output.lines()
                .filter(line -> line.toLowerCase(Locale.ROOT).contains(MARK))
                .findFirst()
                .map(line -> "seed " + seed + ": " + line);
    }

    private Path damaged(String input, String command, int seed) throws IOException {
        Random random = new Random(new Random(command.hashCode() + seed).nextLong());
        List<String> lines =
                new ArrayList<>(((String) INPUTS.get(input).plain()).lines().toList());
        String text =
                switch (random.nextInt(input.equals("values") ? 3 : 2)) {
                    case 0 -> slipped(lines, random);
                    case 1 -> pasted(lines, random);
                    default -> underAnyKey(random);
                };
        return Files.writeString(top.resolve(input + ".yaml"), text.replace("MARK", MARK) + "\n");
    }

    private static String slipped(List<String> lines, Random random) {
        while (true) {
            int at = random.nextInt(lines.size());
            List<String> slip = any(SLIPS, random);
            String changed = lines.get(at).replaceFirst(slip.get(0), slip.get(1));
            if (!changed.equals(lines.set(at, changed))) {
                return String.join("\n", lines);
            }
        }
    }

    /** In the place of a value and all that is below it. */
    private static String pasted(List<String> lines, Random random) {
        int at = random.nextInt(lines.size());
        String deeper = lines.get(at).replaceFirst("[^ -].*", "").replace('-', ' ') + " ";
        while (at + 1 < lines.size() && lines.get(at + 1).startsWith(deeper)) {
            lines.remove(at + 1);
        }
        lines.set(at, lines.get(at).replaceFirst("^( *(?:- )?)(\\w+:)?.*", "$1$2 " + anyPasted(random)));
        return String.join("\n", lines);
    }

    /** The password alone stands only where no name can. */
    private static String underAnyKey(Random random) {
        Key key = any(ValuesSchema.load().keys(), random);
        List<String> names = KeyPath.keys(key.path());
        String value = random.nextBoolean()
                        && (!key.takes("string") || !key.closedValues().isEmpty())
                ? "MARK"
                : anyPasted(random);
        return "{" + String.join(": {", names) + ": " + value + "}".repeat(names.size());
    }

    private static String anyPasted(Random random) {
        return any(List.of("'%s'", "'%s'", "['%s']", "{'%s': a}"), random).formatted(any(PASTED, random));
    }

    private static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }
}
