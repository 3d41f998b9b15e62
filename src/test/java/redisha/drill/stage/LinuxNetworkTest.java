package redisha.drill.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.drill.stage.TestPods.address;
import static redisha.drill.stage.TestPods.idle;
import static redisha.drill.stage.TestPods.ping;
import static redisha.drill.stage.TestPods.said;
import static redisha.drill.stage.TestPods.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.drill.stage.Programs.Program;
import redisha.support.Await;

@InNamespaces
@Tag("servers")
class LinuxNetworkTest {
    private static final String NOBODY = "Could not connect to Redis at %s:6379: No route to host";
    private static final String SILENCE = "";

    private final LinuxRuntime stage = NamespaceRunner.stage();

    @Test
    void pods_reach_each_other_and_themselves_by_address() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container a = redis(pods.pod("a"));
            String addressOfA = address();
            ContainerRuntime.Container b = redis(pods.pod("b"));

            assertThat(ping(b, addressOfA)).isEqualTo("PONG");
            assertThat(ping(a, address())).isEqualTo("PONG");
            assertThat(ping(b, address())).isEqualTo("PONG");
        }
    }

    @Test
    void a_service_leads_to_one_pod_then_to_another_then_to_none() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Sandbox a = pods.pod("a");
            ContainerRuntime.Sandbox b = pods.pod("b");
            ContainerRuntime.Container client = redis(a);
            ContainerRuntime.Container server = redis(b);
            said(client, "redis-cli set who a");
            said(server, "redis-cli set who b");

            stage.route(service(), b);
            assertThat(who(client)).isEqualTo("b");
            assertThat(who(server)).as("a pod reaches itself by its Service").isEqualTo("b");

            stage.route(service(), a);
            assertThat(who(server)).isEqualTo("a");

            stage.route(service(), null);
            assertThat(ping(server, service())).isEqualTo(NOBODY.formatted(service()));
            assertThat(ping(client, service())).isEqualTo(NOBODY.formatted(service()));

            stage.route(service(), b);
            assertThat(who(client)).isEqualTo("b");
        }
    }

    @Test
    void the_service_of_a_pod_that_is_gone_leads_nowhere_and_its_own_address_is_silent() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container client = idle(pods.pod("a"));
            ContainerRuntime.Sandbox gone = pods.pod("b");
            redis(gone);
            stage.route(service(), gone);
            assertThat(ping(client, service())).isEqualTo("PONG");

            gone.remove();

            assertThat(ping(client, service())).isEqualTo(NOBODY.formatted(service()));
            assertThat(TestPods.briefPing(client, address())).isEqualTo(SILENCE);
        }
    }

    @Test
    void a_service_that_never_had_a_pod_answers_a_few_attempts_at_once_and_lets_the_next_ones_wait() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container client = idle(pods.pod("a"));

            stage.route(service(), null);
            stage.route(service(), null);

            assertThat(ping(client, service())).isEqualTo(NOBODY.formatted(service()));

            // The kernel answers about one attempt a second, so most of these are still waiting when they are ended.
            String answers = said(
                    client,
                    "for i in $(seq 20); do timeout 0.5 redis-cli -h %s ping & done; wait".formatted(service()));
            assertThat(answers.lines().filter(line -> line.contains("No route to host")))
                    .hasSizeLessThan(20);
        }
    }

    @Test
    void a_cut_loses_packets_both_ways_to_pods_and_services_until_it_is_healed() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Sandbox a = pods.pod("a");
            String addressOfA = address();
            ContainerRuntime.Sandbox b = pods.pod("b");
            String addressOfB = address();
            ContainerRuntime.Container inA = redis(a);
            ContainerRuntime.Container inB = redis(b);
            ContainerRuntime.Container inC = redis(pods.pod("c"));
            stage.route(service(), a);

            stage.cut(Set.of(a));

            assertThat(TestPods.briefPing(inB, addressOfA)).isEqualTo(SILENCE);
            assertThat(TestPods.briefPing(inB, service())).isEqualTo(SILENCE);
            assertThat(TestPods.briefPing(inA, addressOfB)).isEqualTo(SILENCE);
            assertThat(ping(inA, addressOfA)).isEqualTo("PONG");
            assertThat(ping(inC, addressOfB)).as("the majority is not cut").isEqualTo("PONG");
            assertThat(fromNode(addressOfA)).isEqualTo("PONG");
            assertThat(fromNode(addressOfB)).isEqualTo("PONG");

            stage.cut(Set.of(b));

            assertThat(ping(inC, service()))
                    .as("a second cut replaces the first")
                    .isEqualTo("PONG");
            assertThat(TestPods.briefPing(inC, addressOfB)).isEqualTo(SILENCE);

            stage.cut(Set.of());

            assertThat(ping(inB, addressOfA)).isEqualTo("PONG");
            assertThat(ping(inA, addressOfB)).isEqualTo("PONG");
            assertThat(rules()).as("rules left behind").doesNotContain("blackhole");
        }
    }

    @Test
    void a_cut_holds_for_pods_and_services_that_come_later() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Sandbox a = pods.pod("a");
            ContainerRuntime.Container inA = redis(a);
            stage.cut(Set.of(a));

            ContainerRuntime.Sandbox late = pods.pod("b");
            redis(late);
            stage.route(service(), late);

            assertThat(TestPods.briefPing(inA, address())).isEqualTo(SILENCE);
            assertThat(TestPods.briefPing(inA, service())).isEqualTo(SILENCE);

            stage.cut(Set.of());

            assertThat(ping(inA, service())).isEqualTo("PONG");
        }
    }

    @Test
    void names_resolve_in_all_forms_as_soon_as_they_are_set() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container early = idle(pods.pod("early"));
            stage.names(Map.of(
                    "redis-0.default.svc", List.of("10.43.9.1"),
                    "all.default.svc", List.of("10.42.9.1", "10.42.9.2")));
            ContainerRuntime.Container late = idle(pods.pod("late"));

            for (String form :
                    List.of("redis-0", "redis-0.default", "redis-0.default.svc", "redis-0.default.svc.cluster.local")) {
                assertThat(resolved(early, form)).as(form).isEqualTo("10.43.9.1");
                assertThat(resolved(late, form)).as(form).isEqualTo("10.43.9.1");
            }
            assertThat(said(late, "getent ahostsv4 all.default | awk '$2 == \"STREAM\" { print $1 }' | sort"))
                    .isEqualTo("10.42.9.1\n10.42.9.2");
            assertThat(resolved(late, "late")).isEqualTo(address());

            stage.names(Map.of("redis-0.default.svc", List.of("10.43.9.2")));

            assertThat(resolved(early, "redis-0")).isEqualTo("10.43.9.2");
            assertThat(resolved(early, "all")).isEmpty();
        }
    }

    private static ContainerRuntime.Container redis(ContainerRuntime.Sandbox pod) {
        ContainerRuntime.Container redis = TestPods.container(pod, List.of("redis-server", "--save", ""));
        Await.seen("PONG", () -> said(redis, "redis-cli ping"));
        return redis;
    }

    private static String who(ContainerRuntime.Container from) {
        return said(from, "redis-cli -h %s get who".formatted(service()));
    }

    private static String resolved(ContainerRuntime.Container in, String name) {
        return said(in, "getent hosts %s | awk '{ print $1 }'".formatted(name));
    }

    private static String fromNode(String address) {
        return onNode(Program.CLI, "-h", address, "ping");
    }

    private static String rules() {
        return onNode(Program.IP, "rule");
    }

    private static String onNode(Program program, String... arguments) {
        List<String> command =
                new ArrayList<>(List.of(NamespaceRunner.programs().required(program)));
        command.addAll(List.of(arguments));
        return Processes.run(command, NamespaceRunner.programs().environment(), "", TestPods.LIMIT)
                .output()
                .strip();
    }
}
