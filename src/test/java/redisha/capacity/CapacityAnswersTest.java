package redisha.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.CommandRun;

/** What {@code capacity} and {@code check} answer for storage pools, Pod Security and few nodes. */
class CapacityAnswersTest {
    private static final String NODE =
            "{apiVersion: v1, kind: Node, metadata: {name: %1$s, labels: {kubernetes.io/hostname: %1$s}},"
                    + " status: {allocatable: {cpu: 4, memory: 16Gi, pods: 110}}}";
    private static final String DRIVER =
            "{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: pool.example.org},"
                    + " spec: {storageCapacity: true}}";
    private static final String CLASS = "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: pool},"
            + " provisioner: pool.example.org, volumeBindingMode: WaitForFirstConsumer}";
    private static final String POOL = "{apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity,"
            + " metadata: {name: %s}, storageClassName: pool, nodeTopology: %s, %s}";
    private static final String NAMESPACE = "{apiVersion: v1, kind: Namespace, metadata: {name: default, %s}}";
    private static final String BASELINE = "labels: {pod-security.kubernetes.io/enforce: baseline}";
    private static final String MEMBERS =
            """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db, namespace: default}
            spec:
              replicas: 3
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec: {containers: [{name: db, image: "example.org/db:1", securityContext: %s}]}
              volumeClaimTemplates: %s
            """;
    private static final String SYS_ADMIN = MEMBERS.formatted("{capabilities: {add: [SYS_ADMIN]}}", "[]");

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0} pool with {1} for {2} claims a pod")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    shared | capacity: 15Gi                          | 1 | does not fit
                    shared | capacity: 30Gi                          | 1 | fits
                    shared | capacity: 25Gi, maximumVolumeSize: 10Gi | 1 | does not fit
                    shared | maximumVolumeSize: 10Gi                 | 1 | fits
                    shared | capacity: 55Gi                          | 2 | does not fit
                    shared | capacity: 60Gi                          | 2 | fits
                    own    | capacity: 15Gi                          | 1 | fits
                    own    | capacity: 15Gi                          | 2 | does not fit
                    """)
    void each_new_volume_takes_its_size_from_its_pool(String kind, String room, int claims, String verdict)
            throws IOException {
        List<String> objects = new ArrayList<>(List.of(DRIVER, CLASS));
        if (kind.equals("shared")) {
            objects.add(POOL.formatted("all", "{}", room));
        } else {
            for (String node : List.of("a", "b", "c")) {
                objects.add(POOL.formatted(node, "{matchLabels: {kubernetes.io/hostname: " + node + "}}", room));
            }
        }
        objects.add(NAMESPACE.formatted("labels: {}"));
        List<String> templates = List.of(claim("data"), claim("log")).subList(0, claims);

        assertThat(capacity(MEMBERS.formatted("{}", templates), objects).output())
                .contains("Install: " + verdict + "\n");
    }

    @Test
    void pods_that_pod_security_refuses_do_not_fit_for_the_reason_that_validate_gives() throws IOException {
        String namespace = NAMESPACE.formatted(BASELINE);
        String reason = "namespace default enforces baseline and refuses these pods: capabilities.add has more than";

        CommandRun capacity = capacity(SYS_ADMIN, List.of(namespace));

        assertThat(capacity.exitCode()).isOne();
        assertThat(capacity.output()).contains(reason);
        assertThat(CommandRun.of(SYS_ADMIN + "---\n" + namespace, "validate", "-")
                        .output())
                .contains(reason);
    }

    @Test
    void a_namespace_in_the_manifests_is_enforced_too() throws IOException {
        assertThat(capacity(SYS_ADMIN + "---\n" + NAMESPACE.formatted(BASELINE), List.of())
                        .output())
                .contains("Install: does not fit", "enforces baseline");
    }

    @Test
    void pod_security_is_not_judged_where_the_cluster_changes_pods_first() throws IOException {
        String openShift = NAMESPACE.formatted(BASELINE + ", annotations: {openshift.io/sa.scc.uid-range: 1000/10}");

        CommandRun run = capacity(SYS_ADMIN, List.of(openShift));

        assertThat(run.exitCode()).isZero();
        assertThat(run.output()).contains("not judged", "enforces baseline");
    }

    @Test
    void an_item_of_an_export_with_a_misspelt_kind_is_named() throws IOException {
        String misspelt = NODE.formatted("d").replace("kind: Node", "kind: node");

        assertThat(capacity(MEMBERS.formatted("{}", "[]"), List.of(misspelt)).output())
                .contains("items of this kind are not read. Did you mean 'Node'?");
    }

    @Test
    void on_two_nodes_the_first_answer_is_short_and_its_profile_helps() {
        String answer = CommandRun.of("", "check", "--nodes", "2").output();

        assertThat(answer).contains("Install: does not fit", "--set profile=home-lab\n", "--verbose");
        assertThat(answer).doesNotContain("Rollout", "Node loss");
        assertThat(CommandRun.of("", "check", "--nodes", "2", "--set", "profile=home-lab")
                        .exitCode())
                .isZero();
    }

    @Test
    void a_profile_that_the_user_chose_is_not_replaced() {
        assertThat(CommandRun.of("", "capacity", "--nodes", "2", "--set", "profile=valkey")
                        .output())
                .contains("--set hardAntiAffinity=false")
                .doesNotContain("home-lab");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    sarif | "ruleId" : "capacity/install"
                    tap   | not ok 1 - capacity/install
                    """)
    void check_has_the_formats_of_validate(String format, String failure) {
        CommandRun run = CommandRun.of("", "check", "--nodes", "2", "-o", format);

        assertThat(run.exitCode()).isOne();
        assertThat(run.output()).contains(failure);
    }

    private static String claim(String name) {
        return "{metadata: {name: " + name + "}, spec: {storageClassName: pool, accessModes: [ReadWriteOnce],"
                + " resources: {requests: {storage: 10Gi}}}}";
    }

    /** In a cluster of three nodes and these objects. */
    private CommandRun capacity(String manifests, List<String> objects) throws IOException {
        List<String> all = new ArrayList<>(List.of(NODE.formatted("a"), NODE.formatted("b"), NODE.formatted("c")));
        all.addAll(objects);
        Path cluster = Files.writeString(folder.resolve("cluster.yaml"), "---\n" + String.join("\n---\n", all));
        return CommandRun.of(manifests, "capacity", "--manifests", "-", "--cluster", cluster);
    }
}
