package redisha.drill.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.drill.stage.TestPods.LIMIT;
import static redisha.drill.stage.TestPods.container;
import static redisha.drill.stage.TestPods.idle;
import static redisha.drill.stage.TestPods.said;
import static redisha.drill.stage.TestPods.script;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

@InNamespaces
@Tag("servers")
class LinuxContainerTest {

    @Test
    void a_container_is_process_1_and_sees_its_own_processes_alone() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Sandbox pod = pods.pod("a");
            ContainerRuntime.Container sleeper = idle(pod);
            script(pod, "exec sleep 2000");

            assertThat(said(sleeper, "tr '\\0' ' ' </proc/1/cmdline")).isEqualTo("sleep 1000");
            assertThat(said(sleeper, "cat /proc/[0-9]*/cmdline | tr '\\0' ' '")).doesNotContain("2000");
        }
    }

    @Test
    void a_container_has_the_host_name_of_its_pod_and_the_environment_it_was_given_and_no_more() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container container = idle(pods.pod("redis-ha-server-0"));

            assertThat(said(container, "hostname")).isEqualTo("redis-ha-server-0");
            assertThat(said(container, "tr '\\0' '\\n' </proc/1/environ | grep -v ^PWD= | sort"))
                    .isEqualTo("GIVEN=a b\nHOME=/root\nHOSTNAME=redis-ha-server-0\nPATH=" + LocalImage.SEARCH_PATH);
            assertThat(said(container, "echo \"$GIVEN\"")).isEqualTo("a b");
        }
    }

    @Test
    void files_of_the_machine_are_read_only_and_those_of_its_users_are_hidden() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container container = idle(pods.pod("a"));

            assertThat(said(container, "touch /usr/x /redisha/image/host/etc/x"))
                    .contains("/usr/x", "etc/x", "Read-only");
            assertThat(said(container, "ls /home /root /tmp /.old"))
                    .doesNotContain("pods", "m2")
                    .hasLineCount(7);
            assertThat(said(container, "grep -c /.old /proc/mounts")).isEqualTo("0");
        }
    }

    @Test
    void exit_codes_are_those_of_the_command_or_of_the_signal_that_killed_it() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Sandbox pod = pods.pod("a");
            ContainerRuntime.Container polite = script(pod, "trap 'exit 7' TERM; while :; do sleep 0.05; done");
            ContainerRuntime.Container graceful = script(pod, "trap 'exit 8' USR1; while :; do sleep 0.05; done");
            ContainerRuntime.Container killed = idle(pod);

            polite.signal(ContainerRuntime.Signal.TERM);
            graceful.signal(ContainerRuntime.Signal.USR1);
            killed.signal(ContainerRuntime.Signal.KILL);

            assertThat(code(polite)).isEqualTo(7);
            assertThat(code(graceful)).isEqualTo(8);
            assertThat(code(killed)).isEqualTo(137);
            assertThat(code(script(pod, "exit 3"))).isEqualTo(3);
            assertThat(code(container(pod, List.of("no-such-program")))).isEqualTo(127);
            killed.signal(ContainerRuntime.Signal.TERM);
            assertThat(killed.exec(List.of("true"), LIMIT).code()).hasValue(1);
        }
    }

    @Test
    void process_1_ignores_a_signal_that_it_does_not_handle() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container deaf = idle(pods.pod("a"));

            deaf.signal(ContainerRuntime.Signal.TERM);

            assertThat(said(deaf, "echo here")).isEqualTo("here");
            assertThat(deaf.ended()).isNotDone();
        }
    }

    @Test
    void a_command_answers_its_output_and_its_code_in_the_working_directory() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container container = pods.pod("a")
                    .start(new ContainerRuntime.ContainerPlan(
                            "main", List.of("sleep", "1000"), Map.of(), List.of(), "/place/here", false, false));

            assertThat(container.exec(List.of("sh", "-c", "pwd; echo wrong >&2; exit 4"), LIMIT))
                    .isEqualTo(new ContainerRuntime.CommandResult(OptionalInt.of(4), "/place/here\nwrong\n"));
        }
    }

    @Test
    void a_command_that_takes_too_long_is_killed_and_what_it_started_stays() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container container = idle(pods.pod("a"));

            ContainerRuntime.CommandResult ran =
                    container.exec(List.of("sh", "-c", "echo begun; sleep 3000; true"), Duration.ofMillis(300));

            assertThat(ran).isEqualTo(new ContainerRuntime.CommandResult(OptionalInt.empty(), "begun\n"));
            Await.seen("sleep 3000", () -> said(container, commands()));
        }
    }

    @Test
    void what_busybox_leaves_behind_at_a_time_limit_stays_with_a_process_1_that_reaps_nothing() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container alpine = pods.pod("a")
                    .start(new ContainerRuntime.ContainerPlan(
                            "main", List.of("sleep", "1000"), Map.of(), List.of(), "/", true, false));

            for (int i = 0; i < 3; i++) {
                alpine.exec(List.of("timeout", "5", "true"), LIMIT);
            }

            Await.seen(
                    "[S, Z, Z, Z]",
                    () -> alpine.processStates().stream().sorted().toList().toString());
        }
    }

    @Test
    void in_a_pod_that_shares_its_processes_nothing_is_left_behind() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container main = pods.pod("a")
                    .start(new ContainerRuntime.ContainerPlan(
                            "main", List.of("sleep", "1000"), Map.of(), List.of(), "/", true, true));

            main.exec(List.of("timeout", "5", "true"), LIMIT);
            main.exec(List.of("sh", "-c", "sleep 2 & sleep 5001 &"), LIMIT);

            Await.seen("[S, S, S, S]", () -> main.processStates().toString());
            main.signal(ContainerRuntime.Signal.KILL);
            assertThat(code(main)).isEqualTo(137);
            assertThat(NamespaceRunner.running("sleep 5001")).isZero();
        }
    }

    @Test
    void a_container_whose_image_has_busybox_has_its_shell_and_tools() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Sandbox pod = pods.pod("a");
            ContainerRuntime.Container alpine = pod.start(new ContainerRuntime.ContainerPlan(
                    "main", List.of("sleep", "1000"), Map.of(), List.of(), "/", true, false));
            String versions = "/bin/sh --help 2>&1 | head -n 1; timeout 2>&1 | head -n 1";

            assertThat(said(alpine, versions)).containsPattern("(?s)BusyBox.*BusyBox");
            assertThat(said(idle(pod), versions)).doesNotContain("BusyBox");
            assertThat(said(alpine, "redis-cli --version")).startsWith("redis-cli");
        }
    }

    @Test
    void a_command_that_leaves_a_child_behind_is_not_waited_for_longer_than_its_limit() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container container = idle(pods.pod("a"));

            ContainerRuntime.CommandResult ran = container.exec(List.of("sh", "-c", "sleep 4000 & echo left"), LIMIT);

            assertThat(ran).isEqualTo(new ContainerRuntime.CommandResult(OptionalInt.of(0), "left\n"));
        }
    }

    @Test
    void a_stopped_container_stops_with_every_process_until_it_is_continued() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container container =
                    script(pods.pod("a"), "(while :; do sleep 0.02; done) & exec sleep 1000");
            ContainerRuntime.Container beside = idle(pods.pod("b"));

            container.signal(ContainerRuntime.Signal.STOP);

            Await.seen("T", () -> states(container));
            assertThat(said(beside, "cut -d' ' -f3 /proc/1/stat")).isEqualTo("S");

            container.signal(ContainerRuntime.Signal.CONT);

            Await.seen("S", () -> states(container));
        }
    }

    @Test
    void a_command_that_was_stopped_with_its_container_ends_well_after_it_is_continued() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container container = idle(pods.pod("a"));
            CompletableFuture<ContainerRuntime.CommandResult> running = CompletableFuture.supplyAsync(
                    () -> container.exec(List.of("sh", "-c", ": >/tmp/begun; sleep 0.3; exit 5"), LIMIT),
                    Await.OWN_THREAD);
            Await.seen("/tmp/begun", () -> said(container, "ls /tmp/begun"));

            container.signal(ContainerRuntime.Signal.STOP);
            container.signal(ContainerRuntime.Signal.CONT);

            assertThat(running.join().code()).hasValue(5);
        }
    }

    @Test
    void output_goes_to_one_log_whatever_way_it_takes() throws IOException {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Sandbox pod = pods.pod("logged");
            String talk = "echo one; echo two >&2; echo three >/dev/stderr; echo four >/proc/1/fd/1";
            ContainerRuntime.Container first = script(pod, talk);
            code(first);
            ContainerRuntime.Container again = script(pod, "echo five");
            code(again);

            assertThat(again.log()).isEqualTo(first.log());
            assertThat(Files.readString(again.log())).isEqualTo("one\ntwo\nthree\nfour\nfive\n");
        }
    }

    @Test
    void processes_of_a_removed_pod_are_gone() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Sandbox pod = pods.pod("a");
            ContainerRuntime.Container container = script(pod, "sleep 5000 & sleep 5000; :");
            Await.seen(2L, () -> NamespaceRunner.running("sleep 5000"));

            pod.remove();
            pod.remove();

            assertThat(NamespaceRunner.running("sleep 5000")).isZero();
            assertThat(code(container)).isEqualTo(137);
        }
    }

    /** Prints what sleeps for some 3000 s. */
    private static String commands() {
        return "for p in /proc/[0-9]*; do tr '\\0' ' ' <$p/cmdline 2>/dev/null; echo; done | grep '^sleep 300[0]'";
    }

    /** Of all that sleeps in a container; what has ended while the shell stood still is not reaped yet. */
    private static String states(ContainerRuntime.Container container) {
        return said(
                container,
                "for p in /proc/[0-9]*; do grep -q 'Name:.sleep' $p/status 2>/dev/null &&"
                        + " cut -d' ' -f3 $p/stat; done | grep -v Z | sort -u");
    }

    private static int code(ContainerRuntime.Container container) {
        try {
            return container.ended().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
