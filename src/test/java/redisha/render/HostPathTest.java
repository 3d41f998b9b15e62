package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.RenderResult;

/** Members on one node would mount the same folder, and remove each other's files. */
class HostPathTest {
    private static final String MEMBERS = "StatefulSet/redis-ha-server";
    private static final String POD = "spec.template.spec.";
    private static final String REQUIRED =
            POD + "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hardAntiAffinity: false",
                "hardAntiAffinity: false\ntopologyKey: topology.kubernetes.io/zone",
                "affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: []}}",
                "affinity: 'nodeAffinity: {}'"
            })
    void members_never_share_a_node_and_their_folder_stays_where_it_is(String placement) {
        RenderResult rendered = render(placement);

        assertThat(rendered.at(MEMBERS, REQUIRED)).isEqualTo(render("").at(MEMBERS, REQUIRED));
        assertThat(rendered.at(MEMBERS, POD + "volumes[data].hostPath.path")).isEqualTo("/srv/redis");
        assertThat(rendered.errors()).contains("needs 3 nodes", "[shared-folder]");
    }

    @Test
    void a_required_term_of_the_user_stays_and_gets_no_warning() {
        RenderResult rendered = render("affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
                + " [{topologyKey: rack, labelSelector: {matchLabels: {app: redis-ha}}}]}}");

        assertThat(rendered.at(MEMBERS, REQUIRED + "[0].topologyKey")).isEqualTo("rack");
        assertThat(rendered.at(MEMBERS, REQUIRED + "[1].topologyKey")).isEqualTo("kubernetes.io/hostname");
        assertThat(rendered.errors()).doesNotContain("shared-folder");
    }

    @Test
    void hard_anti_affinity_needs_no_second_term() {
        RenderResult rendered = render("");

        assertThat((List<?>) rendered.at(MEMBERS, REQUIRED)).hasSize(1);
        assertThat(rendered.errors()).doesNotContain("shared-folder");
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicas: 1", "ignoreChecks: {shared-folder: a patch gives each pod a folder}"})
    void where_no_folder_is_shared_the_placement_stays(String values) {
        RenderResult rendered = render("hardAntiAffinity: false\n" + values);

        assertThat(rendered.at(MEMBERS, REQUIRED)).isNull();
        assertThat(rendered.errors()).doesNotContain("shared-folder");
    }

    private static RenderResult render(String values) {
        return RenderResult.of("persistentVolume: {enabled: false}", "hostPath: {path: /srv/redis}", values);
    }
}
