package redisha.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.cluster.NamespaceClient.Kind;
import redisha.manifest.Field;

/** Which workloads {@code move --finish} stops, and what it leaves. */
@Tag("servers")
@Tag("gate")
class FinishTest {
    private static final String WORKLOAD =
            "--- {apiVersion: apps/v1, kind: %s, metadata: {name: %s}, spec: {replicas: 1, selector: {matchLabels: {app: redis}}%s}}";

    @TempDir
    Path folder;

    @Test
    void only_the_owner_of_the_old_server_is_named_and_stopped() {
        try (MockMove move = new MockMove(folder)) {
            move.cluster.put(WORKLOAD.formatted("Deployment", "web", ""));
            move.cluster.put(WORKLOAD.formatted("StatefulSet", "redis", ""));
            move.reach(MoveState.SWITCHED);

            String question = move.expect(2, MockMove.options(Step.FINISH).replace(" --yes", ""));
            String said = move.expect(0, MockMove.options(Step.FINISH) + " --profile fast-failover");

            assertThat(said)
                    .containsPattern(
                            "helm upgrade --install \\S+ charts/redis-ha -n \\S+ --set .* --set 'profile=\\{fast-failover}'"
                                    + ".* --take-ownership --server-side=false");
            assertThat(spec(move, Kind.DEPLOYMENT, "web").at("replicas").integer())
                    .hasValue(1);
            assertThat(spec(move, Kind.STATEFUL_SET, "redis").at("replicas").integer())
                    .hasValue(1);
            assertThat(spec(move, Kind.DEPLOYMENT, "redis").at("replicas").integer())
                    .hasValue(0);
            assertThat(question).contains("the old server: Deployment/redis.");
        }
    }

    @Test
    void a_stateful_set_that_would_delete_its_claims_keeps_them() {
        try (MockMove move = new MockMove(folder)) {
            move.cluster.put(WORKLOAD.formatted(
                    "StatefulSet", "redis", ", persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}"));
            move.cluster
                    .client()
                    .change(move.cluster.get(Kind.POD, "redis-1").orElseThrow(), Pod.class, pod -> pod.getMetadata()
                            .setOwnerReferences(List.of(new OwnerReferenceBuilder()
                                    .withKind("StatefulSet")
                                    .withName("redis")
                                    .build())));
            move.reach(MoveState.SWITCHED);

            String said = move.expect(0, MockMove.options(Step.FINISH));

            Field spec = spec(move, Kind.STATEFUL_SET, "redis");
            assertThat(spec.at("persistentVolumeClaimRetentionPolicy", "whenScaled")
                            .text())
                    .hasValue("Retain");
            assertThat(spec.at("replicas").integer()).hasValue(0);
            assertThat(said).contains("is set to Retain");
        }
    }

    @ParameterizedTest
    @CsvSource({"example.com/rack, PreferSameNode", "topology.kubernetes.io/zone, ''"})
    void clients_keep_to_their_node_unless_a_node_has_a_zone(String label, String distribution) {
        try (MockMove move = new MockMove(folder)) {
            move.cluster.put(MockMove.NODE.formatted(3).replace("labels: {", "labels: {" + label + ": a, "));
            move.reach(MoveState.SWITCHED);

            String said = move.expect(0, MockMove.options(Step.FINISH));

            assertThat(spec(move, Kind.SERVICE, MockMove.PROXY)
                            .at("trafficDistribution")
                            .textOrEmpty())
                    .isEqualTo(distribution);
            assertThat(said.contains("trafficDistribution=ifSupported")).isEqualTo(!distribution.isEmpty());
        }
    }

    private static Field spec(MockMove move, Kind kind, String name) {
        return move.cluster.get(kind, name).orElseThrow().at("spec");
    }
}
