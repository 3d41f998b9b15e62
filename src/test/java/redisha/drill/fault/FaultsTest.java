package redisha.drill.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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

    /** What each fault does until it has lasted long enough, and after that. The master is server-0. */
    private static final String STEPS =
            """
            crash         | 1 | load, lose server-0, hold, recover server-0
            planned       | 1 | load, delete server-0, hold
            freeze        | 1 | load, freeze server-0, hold, thaw server-0
            rolling       | 1 | promote server-0, load, roll out, hold
            rolling       | 2 | promote server-2, load, roll out, hold
            partition     | 1 | load, cut off server-0 proxy-0, hold, heal
            quorum-loss   | 1 | load, halt sentinel of server-1, halt sentinel of server-2, lose server-0, hold, recover server-0, resume sentinel of server-2, resume sentinel of server-1
            two-masters   | 1 | load, server-1: REPLICAOF NO ONE, pass 2500, server-0: CLIENT KILL TYPE normal, pass 2500, server-0: CLIENT KILL TYPE normal, pass 2500, server-0: CLIENT KILL TYPE normal, hold
            two-masters   | 2 | load, halt sentinel of server-0, halt sentinel of server-1, halt sentinel of server-2, pass 5000, server-1: REPLICAOF NO ONE, pass 2500, server-0: CLIENT KILL TYPE normal, pass 2500, server-0: CLIENT KILL TYPE normal, pass 2500, server-0: CLIENT KILL TYPE normal, pass 2500, hold, resume sentinel of server-2, resume sentinel of server-1, resume sentinel of server-0
            role-flip     | 1 | load, server-0: REPLICAOF 10.43.0.10 6379, hold
            fast-restart  | 1 | load, server-0: SAVE, crash redis of server-0, hold
            fast-restart  | 2 | load, wipe server-0, crash redis of server-0, hold
            cold-start    | 1 | load, scale to 0, scale to 3, hold
            power-cut     | 1 | load, pass 5000, lose server-0 server-1 server-2 proxy-0 proxy-1, pass 5000, recover proxy-0, recover proxy-1, pass 1999, recover server-0, pass 1999, recover server-1, pass 1999, recover server-2, hold
            power-cut     | 2 | load, pass 5000, lose server-0 server-1 server-2 proxy-0 proxy-1, pass 5000, recover proxy-0, recover proxy-1, pass 1999, recover server-1, pass 1999, recover server-2, pass 1999, recover server-0, hold
            old-copy      | 1 | promote server-0, load, lose server-0, await writes, pass 10000, lose server-1 server-2 proxy-0 proxy-1, pass 5000, recover proxy-0, recover proxy-1, recover server-0, pass 40000, recover server-1, recover server-2, hold
            old-copy      | 2 | promote server-0, load, lose server-0, await writes, pass 10000, lose server-1 server-2 proxy-0 proxy-1, pass 5000, recover proxy-0, recover proxy-1, recover server-0, pass 40000, recover server-1, hold, recover server-2
            old-copy      | 3 | promote server-0, load, lose server-0, await writes, pass 10000, lose server-1 server-2 proxy-0 proxy-1, pass 5000, recover proxy-0, recover proxy-1, recover server-1, recover server-2, pass 40000, recover server-0, hold
            old-copy      | 4 | promote server-0, load, lose server-0, await writes, pass 10000, scale to 0, scale to 3, hold
            proxy-crash   | 1 | load, lose proxy-0, hold, recover proxy-0
            proxy-restart | 1 | load, lose server-0, pass 2500, delete proxy-0, hold, recover server-0
            scale-down    | 1 | promote server-2, load, scale to 2, hold, scale to 3
            prefix-ip     | 1 | promote server-0, load, prefer server-1, delete server-0, hold
            drain         | 1 | load, delete server-0, hold
            move          | 1 | load, touch /data/conf/switch in split-brain-fix of server-0, hold
            move-crash    | 1 | load, touch /data/conf/switch in split-brain-fix of server-0, sh -c while [ -e /data/conf/switch ]; do sleep 0.1; done in split-brain-fix of server-0, pass 9999, lose server-0, hold, recover server-0
            second-crash  | 1 | load, lose server-0, pass 8000, await writes, recover server-0, pass 12000, lose server-0, hold, recover server-0
            split-vote    | 1 | load, quorum 1 for server-1, quorum 1 for server-2, lose server-0, pass 3800, cut off server-1, pass 2400, heal, hold, recover server-0
            hiccups       | 1 | load, freeze redis of server-2, pass 1200, thaw redis of server-2, pass 18999, freeze redis of server-2, pass 1200, thaw redis of server-2, pass 18999, freeze redis of server-2, pass 1200, thaw redis of server-2, pass 18999, freeze redis of server-2, pass 1200, thaw redis of server-2, hold
            """;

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

    @ParameterizedTest(name = "{0}, run {1}")
    @CsvSource(delimiter = '|', textBlock = STEPS)
    void a_fault_makes_these_steps_in_this_order(String name, int run, String expected) {
        List<String> steps = new FakeFaultTarget(run, 0).steps(Faults.named(name));

        assertThat(steps)
                .filteredOn(step -> !step.matches("(strikes|mends) .*"))
                .hasToString("[" + expected + "]");
    }

    /** The steps of the others are in tests of their own. */
    @Test
    void the_steps_of_every_fault_are_tested() {
        assertThat(faults().map(Fault::name)
                        .filter(name -> STEPS.lines().noneMatch(line -> line.startsWith(name + " "))))
                .as("faults without a line in STEPS")
                .containsExactly("slow-sync", "stall", "random", "random-faults");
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
