package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.RenderResult;

/** What the network policies open for a move or a standby. {@code ProductionClusterTest} tries the other pods. */
class JoinPolicyTest {
    @ParameterizedTest
    @ValueSource(strings = {"redis-ha-network-policy", "redis-ha-haproxy-network-policy"})
    void the_old_server_can_be_reached_only_while_the_release_joins_it(String policy) {
        assertThat(egress(policy, "join: {host: old.example, port: 7000}")).contains("{ports=[{port=7000,");
        assertThat(egress(policy, "join: {host: redis-old.shop.svc}")).contains("{podSelector={}}");
        assertThat(egress(policy, "join: {host: old.shop.svc.cluster.local}")).contains("{podSelector={}}");
        assertThat(egress(policy, "replicas: 3")).doesNotContain("{podSelector={}}", "{ports=[{port=6379,");
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-ha-network-policy", "redis-ha-haproxy-network-policy"})
    void the_other_side_of_a_pair_can_be_reached_only_while_the_values_name_it(String policy) {
        assertThat(egress(policy, "standby: {enabled: true, host: b.example, port: 7000}"))
                .contains("{ports=[{port=7000,");
        assertThat(egress(policy, "standby: {enabled: true, host: b.shop.svc}")).contains("{podSelector={}}");
        assertThat(egress(policy, "standby: {enabled: true, port: 7000}")).doesNotContain("7000");
        assertThat(egress(policy, "standby: {enabled: false, host: b.example, port: 7000}"))
                .doesNotContain("7000");
    }

    private static String egress(String policy, String values) {
        return RenderResult.with("--profile", "recommended", "-n", "shop")
                .of("networkPolicy: {enabled: true}", "haproxy: {networkPolicy: {enabled: true}}", values)
                .at("NetworkPolicy/" + policy, "spec.egress")
                .toString();
    }
}
