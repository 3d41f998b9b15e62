package redisha.drill.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Prediction;
import redisha.drill.timeline.Promise;
import redisha.drill.timeline.RunSettings;
import redisha.drill.timeline.RunSettings.LoadPlan;
import redisha.drill.timeline.RunSettings.Timers;
import redisha.drill.timeline.Timeline;
import redisha.finding.UserError;

class FaultsTest {
    private static final Path SOURCES = Path.of("cli/redisha/drill/fault");

    /** The steps that break something until another step ends it. */
    private static final Map<String, String> ENDED_BY = Map.of("lose", "recover", "freeze", "thaw", "halt", "resume");

    static Stream<Fault> faults() {
        return Faults.every();
    }

    @Test
    void every_fault_is_listed() throws IOException {
        try (Stream<Path> files = Files.list(SOURCES)) {
            assertThat(files.filter(FaultsTest::isFault)
                            .map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(
                            faults().map(fault -> fault.getClass().getSimpleName() + ".java")
                                    .distinct()
                                    .toList());
        }
    }

    @Test
    void the_names_of_faults_are_unique() {
        assertThat(faults()).extracting(Fault::name).doesNotHaveDuplicates();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void a_fault_says_in_one_sentence_what_it_does(Fault fault) {
        assertThat(fault.name()).matches("[a-z]+(-[a-z]+)*");
        assertThat(fault.description()).matches("[A-Z][^.]*\\.").hasSizeLessThan(130);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    crash        | 1 | crash
                    crash        | 2 | crash
                    rolling      | 1 | rolling, master at ordinal 0
                    rolling      | 2 | rolling, master at the highest ordinal
                    rolling      | 3 | rolling, master at ordinal 0
                    fast-restart | 1 | fast-restart, with data
                    fast-restart | 2 | fast-restart, without data
                    old-copy     | 1 | old-copy, old copy first
                    old-copy     | 5 | old-copy, old copy first
                    two-masters  | 1 | two-masters, with Sentinels
                    two-masters  | 2 | two-masters, without Sentinels
                    """)
    void runs_that_cannot_be_compared_differ_in_their_title(String fault, int run, String title) {
        Fault named = Faults.named(fault);

        assertThat(named.title(named.variant(run))).isEqualTo(title);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void a_fault_is_recorded_before_it_happens(Fault fault) {
        List<String> steps = new FakeFaultTarget(1, 0).steps(fault);

        assertThat(steps.subList(steps.indexOf("load"), steps.size()))
                .filteredOn(step -> step.matches("(strikes|lose|delete|freeze|cut|crash|halt|stop|roll|scale).*"))
                .first()
                .asString()
                .startsWith("strikes");
    }

    /** Every variant of every fault, with each member as the master. */
    static Stream<Arguments> runs() {
        return faults().flatMap(fault -> IntStream.rangeClosed(1, 4)
                .mapToObj(run -> Arguments.of(fault.name(), run, new FakeFaultTarget(run, run % 3).steps(fault))));
    }

    @ParameterizedTest(name = "{0}, run {1}")
    @MethodSource("runs")
    void a_fault_acts_under_load_and_ends_all_that_it_began(String name, int run, List<String> steps) {
        Set<String> open = new TreeSet<>();
        for (String step : steps) {
            String[] words = step.split(" ", 2);
            if (ENDED_BY.containsKey(words[0])) {
                String[] parts = words[0].equals("lose") ? words[1].split(" ") : new String[] {words[1]};
                Stream.of(parts).forEach(part -> open.add(ENDED_BY.get(words[0]) + " " + part));
            } else if (step.startsWith("cut off ")) {
                open.add("heal");
            } else if (step.matches("scale to [0-2]")) {
                // Scaling makes new pods in the place of lost ones.
                open.removeIf(due -> step.equals("scale to 0") && due.startsWith("recover server-"));
                open.add("scale to 3");
            }
            open.remove(step);
        }

        assertThat(open).as("still due after %s", steps).isEmpty();
        assertThat(steps.subList(steps.indexOf("load") + 1, steps.lastIndexOf("hold")))
                .anyMatch(step -> !step.matches("(strikes|mends|pass) .*"));
    }

    /** The master is server-0 where the fault does not choose one. Each row is what makes its scenario that scenario. */
    @ParameterizedTest(name = "{0}, run {1}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    crash         | 1 | lose server-0, hold
                    planned       | 1 | delete server-0
                    freeze        | 1 | freeze server-0, hold
                    rolling       | 2 | promote server-2, roll out
                    quorum-loss   | 1 | halt sentinel of server-1, halt sentinel of server-2, lose server-0, hold
                    two-masters   | 2 | halt sentinel of server-2, server-1: REPLICAOF NO ONE, hold
                    fast-restart  | 2 | wipe server-0, crash redis of server-0
                    power-cut     | 2 | recover server-1, recover server-2, recover server-0
                    old-copy      | 1 | lose server-0, await writes, recover server-0, recover server-1
                    old-copy      | 2 | recover server-0, recover server-1, hold, recover server-2
                    old-copy      | 3 | await writes, recover server-1, recover server-2, recover server-0
                    proxy-restart | 1 | lose server-0, delete proxy-0, hold
                    scale-down    | 1 | promote server-2, scale to 2, hold
                    second-crash  | 1 | lose server-0, await writes, recover server-0, lose server-0
                    """)
    void the_steps_that_matter_come_in_their_order(String name, int run, String order) {
        assertThat(new FakeFaultTarget(run, 0).steps(Faults.named(name))).containsSubsequence(order.split(", "));
    }

    @Test
    void a_slow_copy_has_much_data_and_starts_with_an_empty_disk() {
        assertThat(new FakeFaultTarget(1, 0).steps(Faults.named("slow-sync")))
                .filteredOn(step -> !step.matches("(strikes|mends) .*"))
                .satisfiesExactly(
                        fill -> assertThat(fill).startsWith("server-0: EVAL"),
                        load -> assertThat(load).isEqualTo("load"),
                        slow -> assertThat(slow).isEqualTo("server-0: CONFIG SET rdb-key-save-delay 1500"),
                        wipe -> assertThat(wipe).isEqualTo("wipe server-1"),
                        delete -> assertThat(delete).isEqualTo("delete server-1"),
                        hold -> assertThat(hold).isEqualTo("hold"),
                        fast -> assertThat(fast).isEqualTo("server-0: CONFIG SET rdb-key-save-delay 0"));
    }

    @Test
    void a_stall_tries_its_script_and_then_runs_it_until_the_election_has_begun() {
        assertThat(new FakeFaultTarget(1, 0).steps(Faults.named("stall")))
                .map(step -> step.replaceAll("(?s)EVAL .* 0 ", "EVAL "))
                .containsExactly("server-0: EVAL 0", "load", "strikes server-0", "server-0: EVAL 6999", "hold");
    }

    /** Otherwise a report says of one pause that it was predicted and that it broke a promise. */
    @ParameterizedTest(name = "{0}, asking Sentinels every {1} ms")
    @CsvSource({"crash, 250", "freeze, 250", "partition, 250", "planned, 250", "planned, 1000", "rolling, 3000"})
    void no_promise_is_tighter_than_the_prediction(String scenario, long voteInterval) {
        Timers timers = new Timers(5000, 30_000, 5000, 1000, voteInterval);
        LoadPlan load = new LoadPlan(200, 4, 100, 3000);

        assertThat(Faults.named(scenario).promises("", timers, load))
                .filteredOn(promise -> promise.kind() == Promise.Kind.WRITE_PAUSE)
                .singleElement()
                .satisfies(promise -> assertThat(promise.limit())
                        .isGreaterThanOrEqualTo(Prediction.of(scenario, timers, load)
                                .orElseThrow()
                                .most()));
    }

    @Test
    void only_without_a_quorum_writes_may_be_refused() {
        assertThat(IntStream.of(1, 2).boxed().flatMap(run -> faults().filter(fault -> fault.refusesWrites(run))
                        .map(fault -> fault.title(fault.variant(run)))))
                .containsExactly("quorum-loss", "quorum-loss", "two-masters, without Sentinels");
    }

    /** Timelines are kept for long, and run 2 of them was once like run 1. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    its Sentinel is halted        | without Sentinels | no acknowledged write is lost; the proxy sends writes to one master at a time
                    it is made a second master | with Sentinels    | writes pause for at most 1 s; no acknowledged write is lost; the proxy sends writes to one master at a time
                    """)
    void the_variant_of_two_masters_follows_from_the_timeline(String event, String variant, String promises) {
        Fault fault = Faults.named("two-masters");
        LoadPlan load = new LoadPlan(200, 4, 100, 1000);
        Timeline timeline = new Timeline(
                new RunSettings("two-masters", "ours", 2, 7, load, FakeFaultTarget.TIMERS, Map.of()),
                List.of(),
                List.of(new Event(1, "server-0", Event.Kind.FAULT, event)),
                Map.of());

        assertThat(fault.variant(timeline)).isEqualTo(variant);
        assertThat(fault.promises(variant, FakeFaultTarget.TIMERS, load))
                .extracting(Promise::text)
                .containsExactly(promises.split("; "));
    }

    @Test
    void the_two_sides_of_a_partition_have_a_proxy_each() {
        FakeFaultTarget release = new FakeFaultTarget(1, 2);

        assertThat(Faults.named("partition").minority(release))
                .extracting(pod -> pod.name())
                .containsExactly("server-2", "proxy-0");
    }

    @Test
    void an_unknown_name_is_refused_with_the_most_similar_one() {
        assertThatThrownBy(() -> Faults.named("plannd"))
                .isInstanceOfSatisfying(
                        UserError.class, error -> assertThat(error.hint()).startsWith("Did you mean 'planned'?"))
                .hasMessage("there is no scenario 'plannd'");
    }

    private static boolean isFault(Path file) {
        try {
            return Files.readString(file).contains(" extends Fault {");
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
