package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.RenderResult;

/** The network policies let pods reach DNS also where it is not a pod with port 53. */
class DnsPolicyTest {
    @Test
    void the_test_pod_reaches_dns_whatever_the_members_may() {
        RenderResult rendered =
                RenderResult.with("--profile", "recommended").of("networkPolicy: {clients: [{}], egressRules: []}");

        assertThat(rendered.at("NetworkPolicy/redis-ha-test", "spec.egress"))
                .asString()
                .contains("port=53,");
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-ha-network-policy", "redis-ha-haproxy-network-policy"})
    void node_local_dns_and_that_of_openshift_are_allowed(String policy) {
        RenderResult rendered = RenderResult.with("--profile", "recommended")
                .of("networkPolicy: {enabled: true}", "haproxy: {networkPolicy: {enabled: true}}");

        assertThat((Iterable<?>) rendered.at("NetworkPolicy/" + policy, "spec.egress"))
                .map(Object::toString)
                .anySatisfy(rule -> assertThat(rule).startsWith("{ports=").contains("port=53,", "UDP", "TCP"))
                .anySatisfy(rule -> assertThat(rule).contains("openshift-dns", "port=5353,", "UDP", "TCP"));
    }
}
