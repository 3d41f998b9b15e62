package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.Programs;

/**
 * Lints each awk program that a script starts, in a file or in the script itself. gawk reports a variable without a value only when
 * the line runs, and cannot tell it from a counter that begins empty. So the names are compared here.
 */
class AwkLintTest {
    @TempDir
    Path folder;

    @Test
    void each_file_and_each_call_is_linted() throws IOException {
        Map<String, String> scripts = AwkCall.scripts();
        List<AwkCall> calls = AwkCall.in(scripts);

        assertThat(calls).allSatisfy(call -> assertThat(call.sources()).isNotEmpty());
        assertThat(calls.stream().flatMap(call -> call.sources().keySet().stream()))
                .containsAll(scripts.keySet().stream()
                        .filter(path -> path.endsWith(".awk"))
                        .map(path -> Path.of(path).getFileName().toString())
                        .toList());
    }

    @Test
    void each_variable_is_both_set_and_read() throws IOException {
        assertThat(lonelyNames(AwkCall.in(AwkCall.scripts()))).isEmpty();
    }

    @Test
    @Tag("servers")
    @Tag("gate")
    void gawk_has_no_warning() throws IOException {
        assertThat(warnings(AwkCall.in(AwkCall.scripts()))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            commentCharacter = '\0',
            quoteCharacter = '~',
            textBlock =
                    """
                    awk '{ sum += $1 } END { print sum / 2, sun / 2 }'                 # sun is read but never set
                    awk '{ is_up = 1 } /a"b/ { is_upp = 0 } END { print is_up }'       # is_upp is set but never read
                    awk '{ n++ } NF { m++ } END { print n }'                           # m is set but never read
                    awk '{ seen[$1] = 1 } END { for (k in seen) print sen[k] }'        # sen is read but never set
                    awk 'function f(one) { return once } { print f($1) }'              # once is read but never set
                    awk 'function f(one) { return one } { print f(one) }'              # one is read but never set
                    x=$(awk -v limit="$(a "b c")" -F ' ' '$1 > limit || $2 > limt')    # limt is read but never set
                    awk '{ print }' | awk '{ split($0, part); print part[1], prt[2] }' # prt is read but never set
                    """)
    void a_misspelt_variable_is_found(String line, String found) {
        assertThat(lonelyNames(AwkCall.in(Map.of("a.sh", line + "\n"))))
                .singleElement()
                .asString()
                .startsWith("a.sh:1:")
                .endsWith(": " + found);
    }

    @ParameterizedTest
    @Tag("servers")
    @Tag("gate")
    @CsvSource(
            delimiter = '#',
            commentCharacter = '\0',
            quoteCharacter = '~',
            textBlock =
                    """
                    awk '{ print missing($1) }'             # called but never defined
                    awk 'function f() { return 1 } 1'       # defined but never called
                    awk '{ print gensub(/a/, "b", 1) }'     # is a gawk extension
                    awk '{ if (a { print } }'               # syntax error
                    """)
    void gawk_finds_a_mistake(String line, String found) throws IOException {
        assertThat(warnings(AwkCall.in(Map.of("a.sh", line + "\n")))).anyMatch(warning -> warning.contains(found));
    }

    /** A file that several programs share need not be used whole in each. */
    private static List<String> lonelyNames(List<AwkCall> calls) {
        Map<String, AwkNames> own = new TreeMap<>();
        Map<String, AwkNames> around = new HashMap<>();
        for (AwkCall call : calls) {
            call.sources().forEach((source, text) -> own.computeIfAbsent(source, key -> AwkNames.of(text)));
            for (String source : call.sources().keySet()) {
                AwkNames all = around.computeIfAbsent(source, key -> AwkNames.of(""));
                all.set().addAll(call.given());
                call.sources().keySet().forEach(other -> all.addAll(own.get(other)));
            }
        }
        List<String> found = new ArrayList<>();
        own.forEach((source, names) -> {
            names.read().stream()
                    .filter(name -> !around.get(source).mayBeSet(name))
                    .forEach(name -> found.add(source + ": " + name + " is read but never set"));
            names.set().stream()
                    .filter(name -> !around.get(source).read().contains(name))
                    .forEach(name -> found.add(source + ": " + name + " is set but never read"));
        });
        return found;
    }

    /** A parameter may have the name of a global variable, and a shared function needs a caller in one program only. */
    private Set<String> warnings(List<AwkCall> calls) throws IOException {
        Set<String> warnings = new TreeSet<>();
        Map<String, Integer> idle = new HashMap<>();
        for (AwkCall call : calls) {
            for (String line : lint(call).lines().toList()) {
                if (line.endsWith("defined but never called directly")) {
                    idle.merge(line, 1, Integer::sum);
                } else if (!line.endsWith("shadows global variable")) {
                    warnings.add(call.place() + ": " + line);
                }
            }
        }
        idle.forEach((line, times) -> {
            String definition = line.replaceFirst(".*`(\\w+)'.*", "function $1(");
            if (times
                    == calls.stream()
                            .filter(call -> call.sources().toString().contains(definition))
                            .count()) {
                warnings.add(line);
            }
        });
        return warnings;
    }

    /** The first rules end the program before any of its own can run. */
    private String lint(AwkCall call) throws IOException {
        ProcessBuilder gawk =
                new ProcessBuilder(Programs.path("gawk").toString(), "--lint", "-e", "BEGIN { exit } END { exit }");
        for (Map.Entry<String, String> source : call.sources().entrySet()) {
            String name = source.getKey().replace('/', '-');
            Files.writeString(folder.resolve(name), source.getValue() + "\n");
            gawk.command().addAll(List.of("-f", name));
        }
        gawk.environment().put("LC_ALL", "C");
        Process process =
                gawk.directory(folder.toFile()).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }
}
