package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.pod.ShellCalls.Call;

/** Holds the shell scripts against the two tables under "Layers" in docs/internals/guard.md. */
class ScriptLayersTest {
    private static final Map<String, Set<String>> MAY_CALL = new TreeMap<>();
    private static final Map<String, Set<String>> ENTRIES = new TreeMap<>();

    private static Map<String, String> texts;
    private static ShellCalls calls;

    @BeforeAll
    static void read() throws IOException {
        texts = ShellCalls.texts(Path.of("templates/scripts"));
        calls = new ShellCalls(texts);
        String page = Files.readString(Path.of("docs/internals/guard.md"));
        String section = page.replaceFirst("(?s).*\n## Layers\n(.*?)\n## .*", "$1");
        List<String> layers = new ArrayList<>();
        for (String row :
                section.lines().filter(line -> line.matches("\\| `\\w+/` .*")).toList()) {
            String[] cells = row.split("\\|");
            String folder = quoted(cells[1]).iterator().next();
            Set<String> allowed = quoted(cells[3]);
            if (cells[3].contains("up to")) {
                allowed.addAll(
                        layers.subList(0, layers.indexOf(allowed.iterator().next())));
            }
            MAY_CALL.put(folder, allowed);
            if (cells.length > 4) {
                ENTRIES.put(folder, quoted(cells[4]));
            } else {
                layers.add(folder);
            }
        }
    }

    @Test
    void the_tables_have_every_folder() {
        assertThat(texts.keySet().stream().map(ShellCalls::folderOf).distinct())
                .containsExactlyInAnyOrderElementsOf(MAY_CALL.keySet());
    }

    @Test
    void calls_go_down_or_through_an_entry() {
        assertThat(calls.all()).hasSizeGreaterThan(1000);
        assertThat(forbidden(calls)).isEmpty();
    }

    @Test
    void each_entry_is_used() {
        ENTRIES.forEach((folder, entries) -> assertThat(calls.all().stream()
                        .filter(call -> call.to().equals(folder) && !call.from().equals(folder))
                        .map(Call::function)
                        .distinct())
                .as(folder)
                .containsExactlyInAnyOrderElementsOf(entries));
    }

    @Test
    void no_files_call_each_other_in_a_circle() {
        assertThat(inCircles(calls)).isEmpty();
    }

    @Test
    void a_script_reads_every_file_whose_functions_it_can_reach() {
        texts.forEach((script, text) -> {
            // A container that mounts no ConfigMap gets its files joined into one script.
            if (text.startsWith("#!") && !script.matches("backup/restore.sh|hooks/service_test.sh")) {
                assertThat(calls.reachedFrom(script))
                        .as(script)
                        .filteredOn(call -> !isEntry(call) || call.file().equals(script))
                        .map(Call::home)
                        .isSubsetOf(calls.readBy(script));
            }
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            commentCharacter = '\0',
            quoteCharacter = '~',
            textBlock =
                    """
                    state/record.sh    # if true; then LIMIT=1 survey | cat; fi      # survey
                    observe/observe.sh # echo "it's $(decide check)"                 # decide
                    act/act.sh         # start_job watch_elections                   # watch_elections
                    act/act.sh         # case $1 in leave) ;; *) repair ;; esac      # repair
                    guard/loop.sh      # become_master                               # become_master
                    join/join.sh       # make_rounds                                 # make_rounds
                    """)
    void a_forbidden_call_is_found(String file, String line, String function) {
        assertThat(forbidden(with(file, line))).map(Call::function).containsExactly(function);
    }

    @Test
    void a_circle_within_a_folder_is_found() {
        assertThat(inCircles(with("state/redis_conf.sh", "data_files"))).contains("state/redis_conf.sh");
    }

    private static ShellCalls with(String file, String line) {
        Map<String, String> changed = new TreeMap<>(texts);
        changed.merge(file, "planted() {\n    " + line + "\n}\n", String::concat);
        return new ShellCalls(changed);
    }

    private static List<Call> forbidden(ShellCalls found) {
        return found.all().stream()
                .filter(call -> !call.from().equals(call.to()) && !isEntry(call))
                .filter(call -> !MAY_CALL.get(call.from()).contains(call.to()))
                .toList();
    }

    private static boolean isEntry(Call call) {
        return !call.from().equals(call.to())
                && ENTRIES.getOrDefault(call.to(), Set.of()).contains(call.function());
    }

    /** What is left when each file that calls no other is taken away, again and again. */
    private static Set<String> inCircles(ShellCalls found) {
        List<Call> left = new ArrayList<>(found.all());
        left.removeIf(call -> call.file().equals(call.home()) || isEntry(call));
        Set<String> callers = new TreeSet<>();
        do {
            callers.clear();
            left.forEach(call -> callers.add(call.file()));
        } while (left.removeIf(call -> !callers.contains(call.home())));
        return callers;
    }

    private static Set<String> quoted(String cell) {
        Set<String> words = new TreeSet<>();
        Pattern.compile("`(\\w+)/?`").matcher(cell).results().forEach(match -> words.add(match.group(1)));
        return words;
    }
}
