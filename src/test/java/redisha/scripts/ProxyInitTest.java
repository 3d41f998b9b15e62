package redisha.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.RenderResult;
import redisha.support.Sandbox.Outcome;
import redisha.support.Sandbox.Shell;

/** The init container of HAProxy, after other tools have changed the objects. They were rendered for the namespace ns1. */
@Tag("servers")
@Tag("gate")
class ProxyInitTest {
    private static final String INIT = "/readonly/haproxy_init.sh";
    private static final String PROXY = "haproxy: {enabled: true}";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_proxy_in_another_namespace_knows_only_the_members_there(boolean byName) throws Exception {
        SimulatedPod pod =
                pod(PROXY, "sentinel: {announceHostnames: " + byName + "}").set("POD_NAMESPACE", "staging");

        assertThat(pod.run(INIT)).isEqualTo(new Outcome(0, "", ""));

        assertThat(pod.file("/data/haproxy.cfg"))
                .contains("server R1 redis-ha-announce-1.staging.svc.cluster.local:6379")
                .doesNotContain("ns1");
    }

    @Test
    void other_names_of_the_user_stay_in_their_namespace() throws Exception {
        SimulatedPod pod = pod(
                "haproxy: {enabled: true, customConfig: 'redis-ha-announce-0.ns1.svc:1 old.ns1.svc:2 redis-ha-announce-0.far.svc:3'}");

        pod.set("POD_NAMESPACE", "staging").run(INIT);

        assertThat(pod.file("/data/haproxy.cfg").strip().split(" "))
                .containsExactly(
                        "redis-ha-announce-0.staging.svc.cluster.local:1",
                        "old.ns1.svc.cluster.local:2",
                        "redis-ha-announce-0.far.svc:3");
    }

    /** Like glibc with a wildcard in a search domain, this getent finds any name that is not absolute. */
    @Test
    void haproxy_starts_without_dns_and_no_search_domain_answers_for_a_member() throws Exception {
        SimulatedPod pod = pod(PROXY)
                .program(
                        "getent",
                        """
                        case $2 in
                            *-2.ns1.svc.cluster.local.) exit 2 ;;
                            *.ns1.svc.cluster.local.) echo "10.96.0.7 STREAM $2" ;;
                            *) echo "2001:db8::1 STREAM $2" ;;
                        esac
                        """);

        assertThat(pod.run(INIT).err()).contains("do not resolve: redis-ha-announce-2.");

        assertThat(pod.file("/data/haproxy.cfg").lines().filter(line -> line.startsWith("  server R")))
                .containsOnlyOnce(
                        "  server R0 ipv4@redis-ha-announce-0.ns1.svc.cluster.local:6379 tcp-ut 9s init-addr 10.96.0.7")
                .allMatch(line -> line.endsWith(line.contains("R2") ? " init-addr none" : " init-addr 10.96.0.7"));
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    redis-ha-haproxy-5d8f7c9b64-x2x7q,      0
                    redis-ha-haproxy-x2x7q,                 0
                    stg-redis-ha-haproxy-5d8f7c9b64-x2x7q,  1
                    redis-ha-haproxy-stg-5d8f7c9b64-x2x7q,  1
                    redis-ha-haproxy-stg-x2x7q,             1
                    redis-ha-haproxy-5d8fx2x7q,             0
                    """)
    void a_pod_of_a_renamed_workload_stops_with_the_reason(String name, int code) throws Exception {
        SimulatedPod pod = pod(PROXY).set("POD_NAME", name);

        Outcome outcome = pod.run(INIT);

        assertThat(outcome.exitCode()).as(outcome.err()).isEqualTo(code);
        assertThat(outcome.err().contains("Remove the name prefix or suffix")).isEqualTo(code == 1);
        assertThat(Files.exists(pod.path("/data/haproxy.cfg"))).isEqualTo(code == 0);
    }

    @Test
    void kubernetes_tells_the_init_container_its_pod() {
        RenderResult rendered = RenderResult.of(PROXY);
        String path = "spec.template.spec.initContainers[config-init].env[%s].valueFrom.fieldRef.fieldPath";

        assertThat(rendered.at("Deployment/redis-ha-haproxy", path.formatted("POD_NAME")))
                .isEqualTo("metadata.name");
        assertThat(rendered.at("Deployment/redis-ha-haproxy", path.formatted("POD_NAMESPACE")))
                .isEqualTo("metadata.namespace");
    }

    @Test
    void an_image_without_a_program_is_named_as_the_cause() throws Exception {
        Outcome outcome = pod(PROXY).runText("rm \"$(command -v getent)\"; sh " + INIT);

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.err()).contains("has no 'getent'", "haproxy.init.image");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void every_listener_uses_ipv6_only_if_the_node_has_it(boolean hasIpv6) throws Exception {
        String values = "haproxy: {enabled: true, readOnly: {enabled: true}, metrics: {enabled: true},"
                + " tls: {enabled: true, secretName: front, keyName: all.pem}, IPv6: {enabled: %s}}";
        SimulatedPod pod = onNode(pod(values.formatted(true)), hasIpv6);

        assertThat(pod.run(INIT).exitCode()).isZero();

        assertThat(listeners(pod.file("/data/haproxy.cfg")))
                .hasSizeGreaterThan(3)
                .isEqualTo(listeners(RenderResult.of(values.formatted(hasIpv6)).file("haproxy.cfg")));
    }

    @Test
    void without_ipv6_a_custom_configuration_changes_only_where_it_listens_on_all_addresses() throws Exception {
        SimulatedPod pod = pod(
                """
                haproxy:
                  enabled: true
                  customConfig: |
                    bind :::1 v4v6 name a
                    bind [::]:2,[::]:3
                    bind [::]:4 v6only
                    bind [fd00::]:5
                    server a [::]:6
                """);

        onNode(pod, false).run(INIT);

        assertThat(pod.file("/data/haproxy.cfg").strip().lines())
                .containsExactly(
                        "bind :1 name a", "bind :2,:3", "bind [::]:4 v6only", "bind [fd00::]:5", "server a [::]:6");
    }

    @Test
    void listeners_stay_as_they_are_where_the_kernel_shows_nothing_of_its_network() throws Exception {
        SimulatedPod pod = pod(PROXY);

        pod.run(INIT);

        assertThat(pod.file("/data/haproxy.cfg")).contains("bind [::]:6379 v4v6");
    }

    private static SimulatedPod onNode(SimulatedPod pod, boolean hasIpv6) throws IOException {
        Path network = Files.createDirectories(pod.path("/proc/net"));
        Files.createFile(network.resolve("tcp"));
        if (hasIpv6) {
            Files.createFile(network.resolve("if_inet6"));
        }
        return pod;
    }

    private static List<String> listeners(String config) {
        return config.lines().filter(line -> line.startsWith("  bind ")).toList();
    }

    private SimulatedPod pod(String... values) throws IOException {
        return new SimulatedPod(folder, Shell.BUSYBOX, RenderResult.of(values), 0);
    }
}
