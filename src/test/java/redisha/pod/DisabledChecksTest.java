package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.Await;

/**
 * Makes each condition of a script always true, and then always false, and runs the tests in which it has had the other result. A
 * change that none of them notices needs a reason in {@code surviving-changes.txt}. {@code -Dscripts=join} chooses scripts.
 */
@Tag("servers")
class DisabledChecksTest {
    private static final Path REASONS = Path.of("src/test/resources/surviving-changes.txt");
    private static final Map<String, List<Class<? extends ScriptChecks>>> TESTS = new TreeMap<>(Map.of(
            "backup/backup.sh", List.of(BackupChecksTest.class),
            "backup/store.sh", List.of(BackupChecksTest.class, FetchChecksTest.class),
            "backup/restore.sh", List.of(FetchChecksTest.class),
            "backup/replace.sh", List.of(ReplaceChecksTest.class),
            "backup/replace_request.sh", List.of(ReplaceChecksTest.class),
            "join/join.sh", List.of(JoinChecksTest.class)));

    @TempDir
    Path folder;

    /** @param results each as the index of a condition and whether it held, such as {@code 7 true} */
    private record Run(Method test, Duration time, Set<String> results) {}

    static Stream<String> scripts() throws IOException {
        String chosen = System.getProperty("scripts");
        String reasons = Files.readString(REASONS);
        return TESTS.keySet().stream()
                .filter(script ->
                        chosen == null ? reasons.contains(script + " ") : script.matches(".*(" + chosen + ").*"));
    }

    @Test
    void the_conditions_are_the_commands_whose_exit_code_decides() throws IOException {
        String script =
                """
                f() {
                    if ! a && b | c; then d; elif (e); then g || true; fi
                    until h >x; do i || { j; return 1; }; done
                    [ -e k ]
                }
                while :; do l && m; done
                """;

        assertThat(Condition.in(script))
                .map(condition -> condition.function() + " " + condition.text())
                .containsExactly("f a", "f b | c", "f (e)", "f h >x", "f i", "f [ -e k ]", "- l");
    }

    @ParameterizedTest
    @MethodSource("scripts")
    @Tag("long")
    @Timeout(3600)
    void a_test_notices_each_change(String path) throws Exception {
        String script = Files.readString(Path.of("templates/scripts", path));
        List<Condition> conditions = Condition.in(script);
        List<Run> runs = trace(path, script, conditions);
        List<String> survivors = new ArrayList<>();
        for (int i = 0; i < conditions.size(); i++) {
            Condition condition = conditions.get(i);
            for (boolean always : List.of(true, false)) {
                String change = "%s %s: always %s: %s"
                        .formatted(
                                path,
                                condition.function(),
                                always,
                                condition.text().replaceAll("\\s+", " "));
                String other = i + " " + !always;
                Map<String, String> changed = Map.of(path, condition.always(always, script));
                boolean survives = runs.stream()
                        .filter(run -> run.results.contains(other))
                        .allMatch(run -> failure(
                                        run.test,
                                        changed,
                                        run.time.multipliedBy(3).plusSeconds(2))
                                .isEmpty());
                if (survives) {
                    System.out.println(change);
                    survivors.add(change);
                }
            }
        }
        System.out.printf("%s: %d of %d changes survive%n", path, survivors.size(), 2 * conditions.size());

        assertThat(survivors).as("add a test, or a reason to %s", REASONS).isSubsetOf(Files.readAllLines(REASONS));
    }

    /** Runs each test with the script as it is. The quickest one comes first. */
    private List<Run> trace(String path, String script, List<Condition> conditions) throws IOException {
        Path trace = folder.resolve("trace");
        Map<String, String> traced = Map.of(path, Condition.traced(script, conditions, trace.toString()));
        List<Run> runs = new ArrayList<>();
        for (Method test : TESTS.get(path).stream()
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> method.isAnnotationPresent(Test.class))
                .toList()) {
            Files.writeString(trace, "");
            long began = System.nanoTime();
            assertThat(failure(test, traced, Duration.ofMinutes(2)))
                    .as(test.getName())
                    .isEmpty();
            Set<String> results = new HashSet<>();
            Files.readAllLines(trace).forEach(line -> results.add(line.split(" ")[0] + " " + line.endsWith(" 0")));
            runs.add(new Run(test, Duration.ofNanos(System.nanoTime() - began), results));
        }
        runs.sort(Comparator.comparing(Run::time));
        return runs;
    }

    /** A changed script may never end. That counts as a failure. */
    private Optional<Throwable> failure(Method test, Map<String, String> changed, Duration limit) {
        FutureTask<Object> task = new FutureTask<>(() -> {
            ScriptChecks checks = (ScriptChecks)
                    test.getDeclaringClass().getDeclaredConstructor().newInstance();
            checks.folder = Files.createDirectory(folder.resolve("test"));
            checks.changed = changed;
            try {
                return test.invoke(checks);
            } finally {
                checks.stop();
            }
        });
        Thread thread = new Thread(task);
        thread.start();
        try {
            task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            return Optional.empty();
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            return Optional.of(cause);
        } finally {
            Await.until("the test has ended", () -> {
                ProcessHandle.current().descendants().toList().forEach(ProcessHandle::destroyForcibly);
                thread.interrupt();
                return !thread.isAlive();
            });
            Members.delete(folder.resolve("test"));
        }
    }
}
