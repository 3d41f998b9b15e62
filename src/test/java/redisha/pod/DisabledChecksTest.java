package redisha.pod;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.ReflectionSupport.findAllClassesInPackage;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Puts one fault at a time into the scripts that a class {@link Judges}, and runs the tests that reach it. A change that none of
 * them notices needs a reason in {@code surviving-changes}. docs/internals/tests.md has the options.
 */
@Tag("servers")
class DisabledChecksTest {
    private static final Path REASONS = Path.of("src/test/resources/surviving-changes");
    private static final Path CAUGHT = Path.of("target/caught-changes.txt");
    private static final Duration LONGEST_TEST = Duration.ofMinutes(2);

    @TempDir
    Path folder;

    private final Instant end = Instant.now().plusSeconds(Long.getLong("seconds", Integer.MAX_VALUE));
    private final Map<String, String> scripts = new TreeMap<>();
    private final Map<String, List<ScriptCommand>> commands = new HashMap<>();
    private final Map<Change, Verdict> verdicts = new ConcurrentHashMap<>();
    private final List<String> problems = new CopyOnWriteArrayList<>();

    private enum Verdict {
        CAUGHT,
        SURVIVES,
        NOT_TRIED
    }

    private record Change(String name, String path, ScriptCommand command, ScriptCommand.Fault fault) {
        boolean mattersIn(Run run) {
            return fault.matters().stream()
                    .anyMatch(result -> run.results.contains(path + " " + command.start() + " " + result));
        }

        /** A line of reasons that ends in a star stands for every change that begins so. */
        boolean has(String reason) {
            return reason.endsWith(": *") ? name.startsWith(reason.replaceAll("\\*$", "")) : name.equals(reason);
        }
    }

    /** @param results the lines of its trace */
    private record Run(Method test, Duration time, Set<String> results) {}

    @Test
    void a_condition_is_a_command_whose_exit_code_decides_and_a_step_is_one_with_an_effect() throws IOException {
        String script =
                """
                f() {
                    local x=$(n)
                    if ! a && b | c; then d "$MAJORITY"; elif (e); then g || true; fi
                    until h >x; do i || { echo j; return 1; }; done
                    echo o | p >/dev/null; echo q >r
                    [ -e k ]
                }
                while :; do l && m; done
                """;
        List<ScriptCommand> found = ScriptCommand.in(script);

        assertThat(found)
                .filteredOn(ScriptCommand::isCondition)
                .map(condition -> condition.function() + " " + condition.text())
                .containsExactly("f a", "f b | c", "f (e)", "f h >x", "f i", "f [ -e k ]", "- l");
        assertThat(found)
                .filteredOn(command -> !command.isCondition())
                .map(ScriptCommand::text)
                .containsExactly("d \"$MAJORITY\"", "g", "echo o | p >/dev/null", "echo q >r", "m");
        assertThat(found.get(2).faults()).map(ScriptCommand.Fault::text).containsExactly(":", "d \"1\"");
    }

    @Test
    void each_file_of_a_list_is_left_out_once() throws IOException {
        List<ScriptCommand> found = ScriptCommand.in("rm -f /data/a \"$(path_of aof)\" $B\nmv /data/a /data/b\n");

        assertThat(found.get(0).faults())
                .map(ScriptCommand.Fault::text)
                .containsExactly(
                        ":", "rm -f \"$(path_of aof)\" $B", "rm -f /data/a $B", "rm -f /data/a \"$(path_of aof)\"");
        assertThat(found.get(1).faults()).hasSize(1);
    }

    @Test
    @Tag("on-demand")
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void a_test_notices_each_change() throws Exception {
        List<Method> tests = chooseScriptsAndTests();
        List<Change> changes = changes();
        List<String> reasons = reasons();
        List<Change> chosen = choose(changes, reasons);
        List<Run> runs = new CopyOnWriteArrayList<>();
        sideBySide(tests.stream().map(test -> () -> runs.add(trace(test))));
        runs.sort(Comparator.comparing(Run::time));
        System.out.printf("%d tests are traced; %d changes are to be tried%n", runs.size(), chosen.size());
        sideBySide(chosen.stream().map(change -> () -> verdicts.put(change, judge(change, runs))));

        report(changes, reasons);

        assertThat(problems)
                .as("each survivor needs a test, or a reason in %s", REASONS)
                .isEmpty();
    }

    private static boolean isChosen(String option, String name) {
        return Pattern.compile(System.getProperty(option, "")).matcher(name).find();
    }

    private List<Method> chooseScriptsAndTests() throws IOException {
        List<Method> tests = new ArrayList<>();
        for (Class<?> type :
                findAllClassesInPackage("redisha.pod", each -> each.isAnnotationPresent(Judges.class), name -> true)) {
            List<String> paths = judgedBy(type);
            for (String path : paths) {
                scripts.put(path, Files.readString(Path.of("templates/scripts", path)));
                commands.put(path, ScriptCommand.in(scripts.get(path)));
            }
            Stream.of(type.getDeclaredMethods())
                    .filter(method -> !paths.isEmpty() && method.isAnnotationPresent(Test.class))
                    .filter(method -> isChosen("judges", nameOf(method)))
                    .forEach(tests::add);
        }
        assertThat(tests).as("the tests that judge the chosen scripts").isNotEmpty();
        return tests;
    }

    /** A test judges no other script that it reaches, so a verdict is the same whichever scripts are chosen. */
    private static List<String> judgedBy(Class<?> type) {
        return Stream.of(type.getAnnotation(Judges.class).value())
                .filter(path -> isChosen("scripts", path))
                .toList();
    }

    private static String nameOf(Method test) {
        return test.getDeclaringClass().getSimpleName() + "#" + test.getName();
    }

    /** Of two changes that read the same, the second one gets a number. */
    private List<Change> changes() {
        List<Change> changes = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        for (String path : scripts.keySet()) {
            for (ScriptCommand command : commands.get(path)) {
                for (ScriptCommand.Fault fault : command.faults()) {
                    String name = "%s %s: %s: %s"
                            .formatted(path, command.function(), fault.name(), command.text())
                            .replaceAll("\\s+", " ");
                    int count = counts.merge(name, 1, Integer::sum);
                    changes.add(new Change(count == 1 ? name : name + " (" + count + ")", path, command, fault));
                }
            }
        }
        return changes;
    }

    private List<String> reasons() throws IOException {
        try (Stream<Path> files = Files.list(REASONS)) {
            return files.sorted()
                    .flatMap(file -> Members.read(file).lines())
                    .filter(line -> scripts.containsKey(line.split(" ")[0]))
                    .toList();
        }
    }

    /** With {@code -Dopen=true}, what an earlier run has caught counts as caught, and what has a reason is not tried. */
    private List<Change> choose(List<Change> changes, List<String> reasons) {
        boolean onlyOpen = Boolean.getBoolean("open");
        List<String> caught =
                Members.read(CAUGHT).lines().map(line -> line.split("\t")[0]).toList();
        for (Change change : changes) {
            verdicts.put(change, onlyOpen && caught.contains(change.name) ? Verdict.CAUGHT : Verdict.NOT_TRIED);
        }
        return changes.stream()
                .filter(change -> verdicts.get(change) == Verdict.NOT_TRIED && isChosen("changes", change.name))
                .filter(change -> !onlyOpen || reasons.stream().noneMatch(change::has))
                .toList();
    }

    private static void sideBySide(Stream<Callable<Object>> tasks) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(Integer.getInteger("threads", 4));
        try {
            for (Future<Object> task : threads.invokeAll(tasks.toList())) {
                task.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Runs a test with the scripts as they are. One that fails then can judge nothing. */
    private Run trace(Method test) throws IOException, InterruptedException {
        Path trace = Files.createTempFile(folder, "trace", "");
        Map<String, String> traced = new HashMap<>();
        for (String path : judgedBy(test.getDeclaringClass())) {
            traced.put(path, ScriptCommand.traced(scripts.get(path), commands.get(path), path, "" + trace));
        }
        try (Trial trial = new Trial(folder, test, traced)) {
            Optional<Throwable> failure = trial.failureWithin(LONGEST_TEST);
            failure.ifPresent(cause -> complain("fails without a change: " + nameOf(test) + ": " + cause));
            return new Run(test, trial.age(), failure.isPresent() ? Set.of() : Set.copyOf(Files.readAllLines(trace)));
        }
    }

    private Verdict judge(Change change, List<Run> runs) throws IOException, InterruptedException {
        Map<String, String> changed = Map.of(change.path, change.command.with(change.fault, scripts.get(change.path)));
        for (Run run : runs.stream().filter(change::mattersIn).toList()) {
            if (Instant.now().isAfter(end)) {
                return Verdict.NOT_TRIED;
            }
            Optional<Throwable> failure = failure(run, changed);
            if (failure.isPresent()) {
                String how = failure.get() instanceof TimeoutException ? "does not end" : "fails";
                Files.writeString(CAUGHT, "%s\t%s\t%s%n".formatted(change.name, nameOf(run.test), how), CREATE, APPEND);
                return Verdict.CAUGHT;
            }
        }
        return Verdict.SURVIVES;
    }

    /** A test that takes too long may only be on a busy machine. So the unchanged test then runs beside it, and sets the limit. */
    private Optional<Throwable> failure(Run run, Map<String, String> changed) throws IOException, InterruptedException {
        try (Trial trial = new Trial(folder, run.test, changed)) {
            Optional<Throwable> failure = trial.failureWithin(run.time.multipliedBy(2));
            if (!(failure.orElse(null) instanceof TimeoutException)) {
                return failure;
            }
            Duration usual;
            try (Trial unchanged = new Trial(folder, run.test, Map.of())) {
                unchanged
                        .failureWithin(LONGEST_TEST)
                        .ifPresent(cause -> complain("fails without a change: " + nameOf(run.test) + ": " + cause));
                usual = unchanged.age();
            }
            return trial.failureWithin(usual.multipliedBy(3).plusSeconds(3));
        }
    }

    private void report(List<Change> changes, List<String> reasons) {
        for (Change change : changes) {
            if (verdicts.get(change) == Verdict.SURVIVES && reasons.stream().noneMatch(change::has)) {
                complain(change.name);
            }
        }
        for (String reason : reasons) {
            if (changes.stream()
                    .filter(change -> change.has(reason))
                    .allMatch(change -> verdicts.get(change) == Verdict.CAUGHT)) {
                complain("has a reason, but is no survivor: " + reason);
            }
        }
        for (String path : scripts.keySet()) {
            Map<Verdict, Integer> counts = new TreeMap<>();
            changes.stream()
                    .filter(change -> change.path.equals(path))
                    .forEach(change -> counts.merge(verdicts.get(change), 1, Integer::sum));
            System.out.println(path + ": " + counts);
        }
    }

    private void complain(String problem) {
        System.out.println(problem);
        problems.add(problem);
    }
}
