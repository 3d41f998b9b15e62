package redisha;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which pods a change of HAProxy restarts. {@code ChartEqualsRenderingTest} holds the chart to the same checksums. */
class ProxyChangeTest {
    private static final String PODS = "spec.template";
    private static final String MEMBERS = "StatefulSet/redis-ha-server";
    private static final String PROXIES = "Deployment/redis-ha-haproxy";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{timeout: {client: 77s}}",
                "{maxconn: 9000}",
                "{holdSeconds: 0}",
                "{readOnly: {enabled: true}}",
                "{metrics: {enabled: true}}",
                "{extraConfig: '# mine'}"
            })
    void a_change_of_haproxy_restarts_the_proxies_and_no_member(String change) {
        RenderResult before = RenderResult.with("--profile", "recommended").of("haproxy: {}");
        RenderResult after = RenderResult.with("--profile", "recommended").of("haproxy: " + change);

        assertThat(after.at(MEMBERS, PODS)).isEqualTo(before.at(MEMBERS, PODS));
        assertThat(after.at(PROXIES, PODS)).isNotEqualTo(before.at(PROXIES, PODS));
    }
}
