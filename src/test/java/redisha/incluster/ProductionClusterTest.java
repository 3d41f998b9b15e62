package redisha.incluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.redis.Authority;
import redisha.support.Namespace;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The example for production, in a namespace that denies all connections by default. The cluster must enforce
 * network policies, and needs the image of rclone.
 */
@Tag("cluster")
class ProductionClusterTest {
    private static final int KEYS = 5000;
    private static final String EXAMPLE = " -f examples/production/values.yaml";
    private static final String ADDED_VALUES =
            """
            networkPolicy: {clients: [{namespace: %s}]}
            haproxy: {kind: DaemonSet, readOnly: {enabled: true}}
            passwordsAsFiles: true
            liveSettings: true
            redis: {containerMemory: 256Mi, resources: {requests: {cpu: 50m}}}
            persistentVolume: {size: 1Gi}
            topologySpreadConstraints: {topologyKey: kubernetes.io/hostname}
            backup: {s3: {destination: 's3://bucket/orders', endpoint: 'http://s3.%s.svc:9000'}}
            """;
    private static final String DENY_ALL =
            """
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: deny-all}
            spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
            """;
    private static final String KIND_OF_THE_OPERATOR =
            """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: %2$s.monitoring.coreos.com}
            spec:
              group: monitoring.coreos.com
              scope: Namespaced
              names: {kind: %1$s, plural: %2$s}
              versions:
                - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
            """;

    /** It finds the Services of the release by their short names. */
    private static final String CLIENT =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: %s, namespace: %s}
            spec:
              terminationGracePeriodSeconds: 1
              dnsConfig: {searches: [%s.svc.cluster.local]}
              containers: [{name: client, image: '%s', command: [sleep, '3600']}]
            """;

    private static final String PROXY = "redis-ha-haproxy";
    private static final String LOGIN = "--tls --cacert /tmp/ca.crt --no-auth-warning --pass ";

    /** The manifests of what the tests have created outside of their namespaces. */
    private static final List<String> CREATED = new ArrayList<>();

    private final DataRelease release = DataRelease.prepare();
    private final Namespace namespace = release.namespace();
    private final Namespace application = Namespace.create();
    private final Namespace stranger = Namespace.create();
    private final String helm = ClusterTest.helms().get(0);

    @TempDir
    Path folder;

    private Authority authority;

    @AfterEach
    void delete() {
        List.of(namespace, application, stranger).forEach(Namespace::close);
    }

    /** After the last test, since another would take a namespace that is still ending for one that exists. */
    @AfterAll
    static void deleteWhatTheTestsShare() {
        CREATED.forEach(manifest -> Namespace.run(manifest, "kubectl delete --wait=false --ignore-not-found -f -"));
    }

    @Test
    void what_the_manual_recommends_works_together() throws IOException {
        install();

        Namespace.run("", helm + " test redis-ha --logs -n " + namespace);
        onlyTheApplicationReachesTheData();
        aBackupBringsDeletedKeysBack();
        theApplicationWritesThroughAHandOver();
        aNewPasswordNeedsNoRestart();
    }

    @Test
    void the_writer_of_a_live_drill_gets_through_the_policies() throws IOException {
        install();
        Namespace.await("a healthy release", () -> StatusClusterTest.troubles(namespace));
        Path report = folder.resolve("drill.json");

        release.redisha(0, "drill --live --yes --scenario planned --max-outage 60s -o json=" + report);

        JsonNode figures = new ObjectMapper().readTree(report.toFile()).at("/scenarios/0/runs/0/figures");
        assertThat(figures.path("acknowledged").asInt()).isPositive();
        assertThat(figures.path("lost").asInt(-1)).isZero();
    }

    private void install() throws IOException {
        for (String kind : List.of("ServiceMonitor", "PrometheusRule")) {
            createIfMissing(KIND_OF_THE_OPERATOR.formatted(kind, kind.toLowerCase(Locale.ROOT) + "s"));
        }
        createIfMissing("apiVersion: v1\nkind: Namespace\nmetadata: {name: monitoring}");
        stranger.kubectl(
                "run s3 --image=rclone/rclone:1.73.3 --port=9000 --expose --command -- sh -c"
                        + " 'mkdir -p /tmp/s3/bucket && exec rclone serve s3 --addr :9000 --auth-key test-id,test-secret /tmp/s3'");
        authority = Authority.in(folder.resolve("authority"));
        Map<String, String> files = certificate();
        namespace.apply(DENY_ALL);
        namespace.secret("redis-tls", files);
        namespace.secret("redis-password", Map.of("password", "first"));
        namespace.secret("s3", Map.of("AWS_ACCESS_KEY_ID", "test-id", "AWS_SECRET_ACCESS_KEY", "test-secret"));

        Namespace.run(
                ADDED_VALUES.formatted(application, stranger),
                helm + " install redis-ha charts/redis-ha" + EXAMPLE + " -f - -n " + namespace);

        String image = namespace.kubectl("get statefulset -o jsonpath={..containers[0].image}");
        createIfMissing(CLIENT.formatted(namespace, "monitoring", namespace, image));
        for (Namespace each : List.of(application, stranger)) {
            each.apply(CLIENT.formatted("client", each, namespace, image));
            each.kubectl("wait --for=condition=Ready pod --all --timeout=5m");
        }
        application.giveClient(files);
        Namespace.run("", "kubectl -n monitoring wait --for=condition=Ready --timeout=5m pod/" + namespace);
        namespace.awaitReady();
    }

    private Map<String, String> certificate() throws IOException {
        return authority.issue(Instant.now().plus(Duration.ofDays(20)), "subjectAltName=DNS:" + PROXY);
    }

    private void createIfMissing(String manifest) {
        if (Namespace.run(manifest, "kubectl get --ignore-not-found -f -").isBlank()) {
            Namespace.run(manifest, "kubectl create -f -");
            CREATED.add(manifest);
        }
    }

    private void onlyTheApplicationReachesTheData() {
        String script =
                """
                for door in haproxy:6379 haproxy:6380 announce-0:6379 announce-0:26379; do
                    if nc -w 4 "redis-ha-${door%:*}" "${door#*:}" -e true; then echo "$door"; fi &
                done
                wait
                """;
        assertThat(application.shell("client", "client", script, List.of()).lines())
                .containsExactlyInAnyOrder("haproxy:6379", "haproxy:6380");
        assertThat(stranger.shell("client", "client", script, List.of())).isEmpty();

        assertThat(application.redis(PROXY, "-p 6380 " + LOGIN + "first role")).startsWith("slave");

        assertThat(metrics(PROXY + ":9101")).contains("haproxy_server_status");
        for (int member = 0; member < 3; member++) {
            assertThat(metrics("redis-ha-announce-" + member + ":9121")).contains("\nredis_up 1\n");
        }
    }

    private String metrics(String address) {
        return Namespace.run(
                "", "kubectl -n monitoring exec " + namespace + " -- wget -qO- http://" + address + "/metrics");
    }

    private void aBackupBringsDeletedKeysBack() {
        // The key of helm test would expire at some point between the comparisons.
        assertThat(application.redis(PROXY, LOGIN + "first del redisha-test:redis-ha"))
                .isIn("0", "1");
        release.fill(KEYS);
        List<String> data = release.data(release.master(), KEYS);
        release.runBackup("first", "Succeeded");
        release.deleteHalf(KEYS);

        release.redisha(0, "restore --yes --from-backup latest");

        release.master();
        release.assertAllHave(data);
    }

    private void theApplicationWritesThroughAHandOver() {
        Namespace.await("a healthy release", () -> StatusClusterTest.troubles(namespace));
        String before = release.master();
        CountingClients clients = new CountingClients(application, "redis-ha", LOGIN + "first");

        namespace.deletePods(before);

        clients.check("a hand-over");
        Namespace.await(before + " is back", () -> release.members().contains(before) ? "" : "it has no pod");
        assertThat(release.master()).isNotEqualTo(before);
    }

    private void aNewPasswordNeedsNoRestart() {
        String restarts = "get pod -l app=redis-ha -o jsonpath={..restartCount}";
        String before = namespace.kubectl(restarts);

        namespace.secret("redis-password", Map.of("password", "second"));
        // A change of a pod makes its kubelet update the volumes now.
        namespace.kubectl("annotate pod -l release=redis-ha seen=1");

        Namespace.await("the new password works", () -> {
            String answer = application.redis(PROXY, LOGIN + "second ping");
            return answer.equals("PONG") ? "" : "the answer is " + answer;
        });
        assertThat(namespace.kubectl(restarts)).isEqualTo(before);
    }
}
