package redisha.chart;

import static org.assertj.core.api.Assertions.assertThat;

import freemarker.template.SimpleScalar;
import freemarker.template.TemplateModelException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.render.Library;
import redisha.render.Templates;
import redisha.support.Cases;
import redisha.yaml.JsonWriter;

/** Each function of the library gives the same in Java and in Helm. */
@Tag("cases")
@Tag("slow")
class LibraryTest {
    /** The function, its result, and its arguments. A tilde is a line break. */
    private static final String TABLE =
            """
            thousandths   | 1610612736000       | 1.5Gi
            thousandths   | 500000000000        | 500e6
            thousandths   | 1000000000          | 1e+06
            thousandths   | 1325534281728       | 1.2345Gi
            thousandths   | 100                 | 100m
            thousandths   | 500                 | .5
            thousandths   | 1                   | 1n
            thousandths   | 1125899906842624000 | 1Pi
            thousandths   | 9223372036854775807 | 1Ei
            thousandths   | 9223372036854775807 | 1E
            thousandths   | 0                   | 1GB
            thousandths   | 0                   | -1Gi
            thousandths   | 0                   | Gi
            thousandths   | 0                   |
            redisBytes    | 1000                | 1k
            redisBytes    | 536870912           | 512MB
            redisBytes    | 10                  | 010
            redisBytes    | 9223372036854775807 | 999999999999gb
            redisBytes    | 0                   | 1Gi
            redisBytes    | 0                   | 1.5gb
            micros        | 30000               | 30
            micros        | 250000              | 250ms
            micros        | 2073600000000       | 24d
            micros        | 9223372036854775807 | 99999999999999999999s
            micros        | 0                   | 1.5s
            versionNumber | 702                 | 7.2.4
            versionNumber | 810                 | 8.10
            versionNumber | 700                 | 7
            versionNumber | 0                   | latest
            directive     | 2gb                 | maxmemory 1gb~ MaxMemory "2gb"~maxmemory-policy x~# maxmemory 3 | maxmemory
            directive     | 1                   | min-slaves-to-write 1 | min-replicas-to-write
            directive     | mymaster 5          | sentinel  failover-timeout mymaster 5 | sentinel failover-timeout
            directive     |                     | port 1 | bind
            cronFields    | [[0],[0,12],[1],[1],[0]]           | 0 */12 1 jan 0
            cronFields    | [[5,30],[20,22],[2],[2,8],[1,2,3]] | 30,5 20/2 2 FEB/6 mon-wed
            cronFields    | [[0],[0],[1],[1],[0,1,2,3,4,5,6]]  | @yearly
            cronFields    | []                  | 0 25 * * *
            cronFields    | []                  | 0 3 * * 7
            cronFields    | []                  | */0 3 * * *
            cronFields    | []                  | 0 3 * *
            cronFields    | []                  | @every 1h
            percentEncoded | a-b_c.9             | a-b_c.9
            percentEncoded | %40%3A%2F%3F%23%25  | @:/?#%
            percentEncoded | a%20%2B%2A%C3%A4    | a +*ä
            percentDecoded | @:/?#%              | %40%3a%2F%3F%23%25
            percentDecoded | a +ä                | a%20+%C3%A4
            percentDecoded |                     | 100%
            """;

    private static final String NAMES =
            "bind|maxmemory|replica-priority|min-replicas-to-write|sentinel failover-timeout";
    private static final String OTHER_NAMES = "|BIND|maxmemory-policy|slave-priority|min-slaves-to-write|sentinel";
    private static final String ARGUMENTS = "| 0| 1gb |\t\"a b\"| 'a'| a  B| \"\"| bind| \"a\\\"b\"";

    @TempDir
    private Path folder;

    static List<String> functions() {
        return Library.NAMES;
    }

    @ParameterizedTest
    @MethodSource("functions")
    void both_give_the_results_of_the_table(String function) throws TemplateModelException {
        List<List<String>> rows = TABLE.lines()
                .map(line -> Stream.of(line.split("\\|", -1))
                        .map(cell -> cell.strip().replace('~', '\n'))
                        .toList())
                .filter(row -> row.get(0).equals(function))
                .toList();
        List<List<String>> inputs =
                rows.stream().map(row -> row.subList(2, row.size())).toList();
        List<String> results = rows.stream().map(row -> row.get(1)).toList();

        assertThat(inJava(function, inputs)).isNotEmpty().isEqualTo(results);
        assertThat(inHelm(function, inputs)).isEqualTo(results);
    }

    @ParameterizedTest
    @MethodSource("functions")
    void both_agree_on_generated_inputs(String function) throws TemplateModelException {
        List<List<String>> inputs = IntStream.range(0, Cases.of(300, 3_000))
                .mapToObj(seed -> input(function, new Random(seed * 7919L)))
                .toList();
        List<String> java = inJava(function, inputs);
        List<String> helm = inHelm(function, inputs);

        assertThat(IntStream.range(0, inputs.size())
                        .filter(i -> !java.get(i).equals(helm.get(i)))
                        .mapToObj(i -> inputs.get(i) + ": Java " + java.get(i) + ", Helm " + helm.get(i)))
                .isEmpty();
        assertThat(java.stream().distinct()).hasSizeGreaterThan(5);
    }

    private static List<String> input(String function, Random random) {
        String digits = Long.toString(random.nextLong((long) Math.pow(10, 1 + random.nextInt(6))));
        String huge = digits + one(random, "||||000000|0000000000000|0000000000000000000|.5| ");
        return switch (function) {
            case "thousandths" ->
                List.of(one(random, "|||||+|-|0|.| ")
                        + digits
                        + one(random, "|||.|.5|.001|.12345")
                        + one(random, "||n|u|m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|e3|E+06|e-4|e40|e|e3Mi|K|gi|MB"));
            case "redisBytes" -> List.of(one(random, "||||0|-|x") + huge + one(random, "|b|k|kb|M|Mb|g|GB|gi|t|bb"));
            case "micros" -> List.of(one(random, "||||0|-|x") + huge + one(random, "|us|ms|s|m|h|d|S|w|sec"));
            case "versionNumber" ->
                List.of(one(random, "|||v|0") + random.nextInt(12) + one(random, "|.0|.2|.10|.08|.2.4|.|.x|-rc|.1234"));
            case "percentEncoded" ->
                List.of(random.ints(8, ' ', 256)
                        .mapToObj(point -> Character.toString(point < 127 ? point : point * 100))
                        .collect(Collectors.joining()));
            case "percentDecoded" -> List.of(several(random, 4, "", "a|+|:|#|%40|%2f|%C3%A4|%25|%|%4|%zz"));
            case "directive" ->
                List.of(
                        several(random, 6, one(random, "\n|\r\n"), "| |\t|# ", NAMES + OTHER_NAMES, ARGUMENTS),
                        one(random, NAMES));
            default ->
                List.of(
                        random.nextInt(10) == 0
                                ? one(random, "@daily|@weekly|@hourly|@monthly|@annually|@midnight|@DAILY|@often|")
                                : Stream.of("0|59|60", "0|23|24", "0|31|32", "jan|DEC|feb-jun|13", "sun|Mon-fri|0|7")
                                        .map(own -> several(random, 1 + random.nextInt(2), ",", field(random, own)))
                                        .collect(Collectors.joining(one(random, " |  |\t"))));
        };
    }

    private static String field(Random random, String own) {
        return random.nextInt(12) == 0
                ? "|5-2|1-2-3|*/0|1/2/3|-1|x|1-|*-9|+2|1/jan|jan1|+mon|1/|03"
                : "*|?|1|6|1-5|*/2|2/3|1-6/4|*|2|3-4|" + own;
    }

    private static String several(Random random, int count, String separator, String... choices) {
        return Stream.generate(
                        () -> Stream.of(choices).map(each -> one(random, each)).collect(Collectors.joining()))
                .limit(count)
                .collect(Collectors.joining(separator));
    }

    private static String one(Random random, String choices) {
        String[] all = choices.split("\\|", -1);
        return all[random.nextInt(all.length)];
    }

    private static List<String> inJava(String function, List<List<String>> inputs) throws TemplateModelException {
        List<String> results = new ArrayList<>();
        for (List<String> input : inputs) {
            Object result = new Library(function)
                    .exec(input.stream().map(SimpleScalar::new).toList());
            results.add(result instanceof List ? result.toString().replace(" ", "") : result.toString());
        }
        return results;
    }

    private List<String> inHelm(String function, List<List<String>> inputs) {
        String calls =
                """
                kind: A
                metadata: {name: a}
                results:
                {{- range .Files.Get "inputs.json" | fromJsonArray }}
                  - {{ include "redisha.%s" (eq (len .) 1 | ternary (first .) .) | toJson }}
                {{- end }}
                """;
        Map<String, String> files = new TreeMap<>();
        files.put("Chart.yaml", "{apiVersion: v2, name: a, version: 1.0.0}");
        files.put("inputs.json", JsonWriter.compact(inputs));
        files.put("templates/_library.tpl", Templates.source("chart/_library.tpl"));
        files.put("templates/_checks.tpl", Templates.source("chart/_checks.tpl"));
        files.put("templates/a.yaml", calls.formatted(function));
        Object written = new Installation(folder, new Chart("a", "1.0.0", new TreeMap<>(files)))
                .template("a", "a", Map.of())
                .get("A/a");
        return ((List<?>) ((Map<?, ?>) written).get("results"))
                .stream().map(Object::toString).toList();
    }
}
