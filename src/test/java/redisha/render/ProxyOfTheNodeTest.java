package redisha.render;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.cluster.MockCluster;
import redisha.cluster.NamespaceClient.Kind;
import redisha.drill.release.DrillRelease;
import redisha.live.LiveRelease;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.ManifestReader;
import redisha.manifest.Manifests;
import redisha.support.CommandRun;
import redisha.support.Namespace;
import redisha.support.OfflineHelm;
import redisha.yaml.JsonWriter;

/** Clients use the proxy of their own node, and a DaemonSet gives each node one. */
@Tag("slow")
class ProxyOfTheNodeTest {
    private static final String PROXY = "redis-ha-haproxy";
    private static final String DAEMON_SET = "--set=haproxy.kind=DaemonSet";

    /** Helm assumes a version v1.N.0 when it has no cluster, so it cannot tell that one was given. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # version     | kind       | mesh    | value          | redisha        | helm template  | asks for version
                    ''            | DaemonSet  | none    | auto           | ''             | ''             | true
                    1.33.4        | DaemonSet  | none    | auto           | ''             | ''             | false
                    1.34.1        | DaemonSet  | none    | auto           | PreferSameNode | PreferSameNode | false
                    v1.36.2+k3s1  | DaemonSet  | istio   | auto           | PreferSameNode | PreferSameNode | false
                    v1.35.3-eks-1 | DaemonSet  | none    | auto           | PreferSameNode | PreferSameNode | false
                    1.37.0        | DaemonSet  | none    | auto           | PreferSameNode | ''             | false
                    1.36.1        | DaemonSet  | linkerd | auto           | ''             | ''             | false
                    1.36.1        | DaemonSet  | none    | none           | ''             | ''             | false
                    ''            | Deployment | none    | auto           | ''             | ''             | false
                    1.36.1        | Deployment | none    | auto           | ''             | ''             | false
                    ''            | Deployment | none    | ifSupported    | ''             | ''             | true
                    1.33.4        | Deployment | none    | ifSupported    | ''             | ''             | false
                    1.36.1        | Deployment | none    | ifSupported    | PreferSameNode | PreferSameNode | false
                    ''            | Deployment | none    | PreferSameNode | PreferSameNode | PreferSameNode | false
                    1.33.4        | Deployment | none    | PreferClose    | PreferClose    | PreferClose    | false
                    """)
    void the_default_needs_a_proxy_on_each_node_and_a_version_that_is_known(
            String version, String kind, String mesh, String value, String rendered, String templated, boolean asks) {
        String key = "haproxy.service.trafficDistribution";
        String set = "--set=haproxy.kind=" + kind + ",serviceMesh=" + mesh + "," + key + "=" + value;
        CommandRun run = version.isEmpty()
                ? render("", "--notes", set)
                : render("", "--notes", set, "--kube-version=" + version);
        String byHelm = OfflineHelm.template(Path.of("charts/redis-ha"), helm -> helm.withName("redis-ha")
                .withKubeVersion(version.isEmpty() ? null : version)
                .set("haproxy.kind", kind)
                .set("serviceMesh", mesh)
                .set(key, value));

        assertThat(distribution(run.output())).isEqualTo(rendered);
        assertThat(run.errors().contains("--kube-version")).isEqualTo(asks);
        assertThat(distribution(byHelm)).isEqualTo(templated);
    }

    /** As Argo CD calls Helm. Only the programs can be told what a cluster offers; they are where the cluster tests run. */
    @Tag("cluster")
    @ParameterizedTest
    @MethodSource("redisha.incluster.ClusterTest#helms")
    void the_kinds_of_a_cluster_show_that_its_version_is_known(String helm) {
        String template = helm + " template redis-ha charts/redis-ha " + DAEMON_SET;

        assertThat(distribution(Namespace.run("", template))).isEmpty();
        assertThat(distribution(Namespace.run("", template + " -a v1/Service --kube-version 1.33.0")))
                .isEmpty();
        assertThat(distribution(Namespace.run("", template + " -a v1/Service --kube-version 1.34.0")))
                .isEqualTo("PreferSameNode");
    }

    @Test
    void an_installed_service_shows_that_the_cluster_has_it() {
        String installed = render("", "--kube-version=1.34", DAEMON_SET).output();

        assertThat(distribution(render(installed, "--from=-", DAEMON_SET).output()))
                .isEqualTo("PreferSameNode");
        assertThat(distribution(
                        render(installed, "--from=-", DAEMON_SET, "--set=haproxy.service.trafficDistribution=none")
                                .output()))
                .isEmpty();
    }

    /** Version 1.1.0 gave a Deployment the field by default. */
    @Test
    void an_update_of_a_deployment_keeps_the_field_only_where_the_values_ask_for_it() {
        String installed =
                render("", "--kube-version=1.34", "--profile=home-lab").output();

        assertThat(distribution(
                        render(installed, "--from=-", "--profile=home-lab").output()))
                .isEqualTo("PreferSameNode");
        assertThat(distribution(render(installed, "--from=-").output())).isEmpty();
    }

    @Test
    void no_scratch_volume_of_a_proxy_keeps_the_autoscaler_from_removing_its_node() {
        Field pods = proxies(
                        read(render("", "--set=auth=true,redisPassword=secret").output()))
                .at("spec", "template");
        String named = pods.at(
                        "metadata", "annotations", "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes")
                .textOrEmpty();

        assertThat(pods.at("spec", "volumes").items())
                .filteredOn(volume -> volume.at("emptyDir").exists())
                .map(volume -> volume.at("name").textOrEmpty())
                .containsExactlyInAnyOrder(named.split(","));
    }

    @Test
    void nothing_keeps_the_pods_of_the_daemon_set_off_a_node() {
        Manifests all = read(render("", DAEMON_SET, "--set=topologySpreadConstraints.enabled=true")
                .output());

        assertThat(proxies(all).at("spec", "template", "spec").entries())
                .doesNotContainKeys("affinity", "topologySpreadConstraints");
        assertThat(all.ofKind("Deployment", "PodDisruptionBudget").map(Manifest::name))
                .containsExactly("redis-ha-pdb");
    }

    @ParameterizedTest
    @CsvSource({"Deployment, DaemonSet", "DaemonSet, Deployment", "DaemonSet, DaemonSet"})
    void an_update_keeps_the_selector_and_warns_of_a_change_of_the_kind(String from, String to) {
        String installed = render("", "--set=haproxy.componentInSelector=false,haproxy.kind=" + from)
                .output();

        CommandRun run = render(installed, "--from=-", "--set=haproxy.kind=" + to);

        assertThat(proxies(read(run.output()))
                        .at("spec", "selector", "matchLabels")
                        .texts())
                .containsOnlyKeys("app", "release");
        assertThat(run.errors().contains(from + " " + PROXY + " becomes a " + to))
                .isEqualTo(!from.equals(to));
    }

    @Test
    void the_drill_runs_several_pods_of_the_daemon_set() {
        DrillRelease release = DrillRelease.read(read(render("", DAEMON_SET).output()), 1);

        assertThat(release.proxies().orElseThrow().replicas()).isEqualTo(3);
    }

    @Test
    void a_running_release_knows_how_many_pods_its_daemon_set_lacks(@TempDir Path folder) {
        Manifests all =
                read(render("", DAEMON_SET, "-n=" + MockCluster.NAMESPACE).output());
        try (MockCluster cluster = new MockCluster(folder)) {
            all.ofKind("Service", "StatefulSet").forEach(cluster::put);
            cluster.put(JsonWriter.compact(proxies(all).tree().plain())
                    .replaceFirst("\\{", "{\"status\": {\"desiredNumberScheduled\": 4},"));
            cluster.put(pod(all.ofKind("StatefulSet").findFirst().orElseThrow()));
            cluster.put(pod(proxies(all)));

            LiveRelease release = LiveRelease.find(cluster.client(), "", Runnable::run);

            assertThat(release.workloads().stream().map(each -> each.kind() + " " + release.missingPods(each)))
                    .containsExactly("StatefulSet 2", "DaemonSet 3");

            cluster.remove(Kind.POD, PROXY + "-0");
            assertThat(LiveRelease.find(cluster.client(), "", Runnable::run).lacksProxies())
                    .isTrue();
        }
    }

    private static String pod(Manifest workload) {
        return """
                {"apiVersion": "v1", "kind": "Pod", "spec": %s,
                 "metadata": {"name": "%s-0", "labels": %s, "ownerReferences": [{"kind": "%s"}]}}
                """
                .formatted(
                        JsonWriter.compact(
                                workload.at("spec", "template", "spec").tree().plain()),
                        workload.name(),
                        JsonWriter.compact(workload.at("spec", "template", "metadata", "labels")
                                .texts()),
                        workload.kind());
    }

    private static CommandRun render(String stdin, String... options) {
        CommandRun run = CommandRun.of(
                stdin, Stream.concat(Stream.of("render"), Stream.of(options)).toArray());
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run;
    }

    private static Manifests read(String text) {
        return new Manifests(
                ManifestReader.read("rendered", text.getBytes(UTF_8)).complete());
    }

    private static Manifest proxies(Manifests all) {
        return all.ofKind("Deployment", "DaemonSet").findFirst().orElseThrow();
    }

    private static String distribution(String manifests) {
        List<Manifest> services = read(manifests)
                .ofKind("Service")
                .filter(service -> service.name().equals(PROXY))
                .toList();
        return services.get(0).at("spec", "trafficDistribution").textOrEmpty();
    }
}
