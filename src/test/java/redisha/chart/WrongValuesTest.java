package redisha.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.finding.Finding;
import redisha.finding.UserError;
import redisha.support.Cases;
import redisha.values.Key;
import redisha.values.ValuesSchema;

/** The chart and {@code render} say the same about an unknown key or a value of the wrong form, and they say how to fix it. */
@Tag("cases")
@Tag("slow")
class WrongValuesTest {
    private static final Pattern MEANT = Pattern.compile("Did you mean '(?:.*?\\.)?([^.']+)'");
    private static final List<Key> KEYS = ValuesSchema.load().keys();

    @TempDir
    private static Path folder;

    private static Installation chart;

    @BeforeAll
    static void make() {
        chart = Installation.of(folder, Given.profile("recommended"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            redis: {config: {maxmemory: 512Mi}}         | such as 512mb
            persistentVolume: {size: 10GB}              | a size such as 10Gi
            haproxy: {timeout: {client: 5 min}}         | such as 500ms, 4s or 1h
            haproxy: {replicas: three}                  | a whole number
            redis: {port: 70000}                        | 0 to 65535
            {auth: true, redisPassword: 123456}         | in quotes
            redis.config.maxmemory: 1gb                 | Did you mean nested keys?
            image: redis:7.4                            | repository, tag, pullPolicy
            tolerations: {key: a}                       | a list
            exporter: true                              | a map
            auth: {enabled: true}                       | auth: true
            persistentVolume: {existingClaim: data}     | Each member gets a claim of its own
            backup: {s3: {access_key: a}}               | backup.s3.existingSecret
            acl: {users: [{name: a, rules: +@all, existingSecret: a, password: b}]} | Put the password into a Secret
            acl: {users: [{name: a, rules: +@all, existingSecret: a, kye: b}]}      | key'?
            haproxy: {tlsPort: 6380}                    | Remove it, or look up the right key
            redis: {storageClass: fast}                 | Did you mean 'persistentVolume.storageClass'?
            sentinel: {masterGroupName: a}              | Did you mean 'redis.masterGroupName'?
            persistence: {enabled: true}                | Use persistentVolume
            secretName: certificates                    | Did you mean 'tls.secretName'?
            """)
    void both_refuse_with_the_fix(String values, String fix) throws IOException {
        Given given = given(values);
        assertThat(List.of(byRender(given), byChart(given)))
                .allSatisfy(message -> assertThat(message).contains(fix).doesNotContain("^", "123456", "tests/"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "haproxy: {port: 6380}",
                "exporter: {schedule: daily}",
                "acl: {users: [{name: a, rules: +@all, existingSecret: a, comment: b}]}, auth: true, existingSecret: a",
                "dbPassword: &word hunter2, auth: true, redisPassword: *word",
                "namespace: prod",
                "ssl: {enabled: false, port: 1}",
                "redisPasword: x, ignoreChecks: {values/unknown-key: a script of ours reads it}"
            })
    void both_accept_a_harmless_key(String values) throws IOException {
        Given given = given(values);
        assertThat(List.of(byRender(given), byChart(given))).containsOnly("");
    }

    @Test
    void every_pattern_is_said_in_words() {
        assertThat(KEYS).allSatisfy(WrongValuesTest::assertInWords);
    }

    private static void assertInWords(Key key) {
        if (key.schema().get("pattern") != null) {
            assertThat(key.form()).as("x-form of " + key.path()).isNotEmpty();
        }
        if (key.items() != null) {
            assertInWords(key.items());
            key.items().properties().values().forEach(WrongValuesTest::assertInWords);
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, Cases.of("typos", 3, 10));
    }

    /** Both report all unknown keys at once, so one file has many: misspelt, in the wrong map, or both. */
    @ParameterizedTest
    @MethodSource("seeds")
    void both_refuse_the_same_random_keys_with_the_same_suggestion(int seed) throws IOException {
        Random random = new Random(seed);
        List<Key> maps = KEYS.stream()
                .filter(key -> key.structured()
                        && key.anyProperty() == null
                        && !key.path().contains("."))
                .toList();
        StringBuilder values = new StringBuilder();
        for (Key map : maps) {
            // With as many known keys as unknown ones, render takes the file for one of its own.
            values.append(map.name() + ": {" + unknownKey(map, random) + ": a, " + knownKey(map) + "}, ");
        }
        Key root = ValuesSchema.load().key("").orElseThrow();
        IntStream.range(0, 10)
                .mapToObj(i -> unknownKey(root, random))
                .distinct()
                .forEach(name -> values.append(name + ": b, "));
        Given given = given(values.toString());

        assertThat(refusals(byChart(given)))
                .as(values.toString())
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(refusals(byRender(given)));
    }

    private static String knownKey(Key map) {
        return map.properties().keySet().iterator().next() + ": null";
    }

    private static String unknownKey(Key map, Random random) {
        List<Key> near = List.copyOf(map.properties().values());
        List<Key> keys = random.nextBoolean() ? near : KEYS;
        StringBuilder name =
                new StringBuilder(keys.get(random.nextInt(keys.size())).name());
        for (int mistakes = random.nextInt(4); mistakes > 0 && name.length() > 3; mistakes--) {
            int at = 1 + random.nextInt(name.length() - 2);
            switch (random.nextInt(3)) {
                case 0 -> name.deleteCharAt(at);
                case 1 -> name.insert(at, (char) ('a' + random.nextInt(26)));
                default -> name.insert(at + 2, name.charAt(at)).deleteCharAt(at);
            }
        }
        return map.below(name.toString()) == null ? name.toString() : unknownKey(map, random);
    }

    /** Each refused key, with the last name of the key that was meant. */
    private static List<String> refusals(String message) {
        return message.lines()
                .filter(line -> line.contains(": unknown key") && !line.contains("warning: "))
                .map(line -> {
                    Matcher meant = MEANT.matcher(line);
                    return line.replaceFirst("(.* )?(\\S+): unknown key.*", "$2")
                            + (meant.find() ? " " + meant.group(1) : "");
                })
                .toList();
    }

    private static String byRender(Given given) {
        Throwable refusal = catchThrowable(given::check);
        return refusal == null
                ? ""
                : ((UserError) refusal).findings().stream().map(Finding::text).collect(Collectors.joining("\n"));
    }

    private static String byChart(Given given) {
        Throwable refusal = catchThrowable(() -> chart.template("cache", given));
        return refusal == null ? "" : refusal.getMessage();
    }

    /** Beside a few known keys, since render refuses a file in which most keys are unknown. */
    private static Given given(String values) throws IOException {
        String entries = values.startsWith("{") ? values.substring(1, values.length() - 1) : values;
        Path file = folder.resolve("values.yaml");
        return Given.file(
                "recommended",
                Files.writeString(file, "{replicas: 3, hardAntiAffinity: true, " + entries + "}")
                        .toString());
    }
}
