package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import redisha.support.RenderResult;

/** Without a readiness probe, a container is Ready as soon as its startup probe has passed. */
class DisabledProbesTest {
    private static final String MEMBERS = "StatefulSet/redis-ha-server";
    private static final String STARTUP = "spec.template.spec.containers[redis].startupProbe.";

    @Test
    void without_a_readiness_probe_the_startup_probe_waits_for_the_sync_and_ends_no_slow_member() {
        RenderResult rendered =
                RenderResult.of("redis: {readinessProbe: {enabled: false}, config: {maxmemory: 100gb}}");

        assertThat(rendered.at(MEMBERS, STARTUP + "exec.command"))
                .isEqualTo(List.of("sh", "/health/redis_readiness.sh"));
        assertThat(rendered.at(MEMBERS, STARTUP + "failureThreshold")).isEqualTo((long) Integer.MAX_VALUE);
        assertThat(rendered.errors()).doesNotContain("startup-budget-too-short", "ready-too-early]");
    }

    @Test
    void with_a_readiness_probe_it_passes_after_half_of_its_tries() {
        RenderResult rendered = RenderResult.of("redis: {startupProbe: {failureThreshold: 40}}");

        assertThat(rendered.at(MEMBERS, STARTUP + "exec.command"))
                .isEqualTo(List.of("sh", "/health/redis_readiness.sh", "startup", "20"));
        assertThat(rendered.at(MEMBERS, STARTUP + "failureThreshold")).isEqualTo(40L);
    }

    @Test
    void without_both_probes_the_user_is_warned() {
        RenderResult rendered =
                RenderResult.of("redis: {readinessProbe: {enabled: false}, startupProbe: {enabled: false}}");

        assertThat(rendered.at(MEMBERS, STARTUP + "exec")).isNull();
        assertThat(rendered.errors()).contains("redis.readinessProbe.enabled", "[ready-too-early]");
    }
}
