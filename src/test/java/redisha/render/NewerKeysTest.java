package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.RenderResult;

/** The keys that DandyDeveloper's chart has gained after 4.39.0 do what they do there. */
class NewerKeysTest {
    private static final String MEMBERS = "StatefulSet/redis-ha-server";

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
    statefulSetSuffix: ""                 | Service/redis-ha-announce-1 | spec.selector.'statefulset.kubernetes.io/pod-name' | redis-ha-1
    dataVolumeOverride: store             | StatefulSet/redis-ha-server | spec.volumeClaimTemplates[0].metadata.name | store
    announceServices: {headless: true}    | Service/redis-ha-announce-2 | spec.clusterIP | None
    ipFamilies: [IPv6]                    | Service/redis-ha-announce-0 | spec.ipFamilies | [IPv6]
    ipFamilyPolicy: PreferDualStack       | Service/redis-ha            | spec.ipFamilyPolicy | PreferDualStack
    topologySpreadConstraints: {enabled: true, nodeTaintsPolicy: Honor} | StatefulSet/redis-ha-server | spec.template.spec.topologySpreadConstraints[0].nodeTaintsPolicy | Honor
    topologySpreadConstraints: {enabled: true, matchLabelKeys: [a]} | Deployment/redis-ha-haproxy | spec.template.spec.topologySpreadConstraints[0].matchLabelKeys | [a]
    sentinel: {startupProbe: {enabled: false, override: {tcpSocket: {port: 1}}}} | StatefulSet/redis-ha-server | spec.template.spec.containers[sentinel].startupProbe | {tcpSocket={port=1}}
    splitBrainDetection: {startupProbe: {exec: {command: [a]}}} | StatefulSet/redis-ha-server | spec.template.spec.containers[split-brain-fix].startupProbe | {exec={command=[a]}}
    sentinel: {lifecycle: {postStart: {sleep: {seconds: 30}}}} | StatefulSet/redis-ha-server | spec.template.spec.containers[1].name | split-brain-fix
    """)
    void a_key_reaches_its_field(String values, String object, String path, String expected) {
        assertThat(RenderResult.of(values, "haproxy: {enabled: true}").at(object, path))
                .hasToString(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
    {whenDeleted: Delete}                 | null                                    | true
    {enabled: false, whenScaled: Delete}  | null                                    | true
    {enabled: false, whenScaled: Retain}  | null                                    | false
    {enabled: true, whenDeleted: Delete}  | {whenDeleted=Delete, whenScaled=Retain} | false
    """)
    void claims_are_deleted_only_with_the_switch(String policy, String expected, boolean warns) {
        RenderResult rendered = RenderResult.of("persistentVolumeClaimRetentionPolicy: " + policy);

        assertThat(String.valueOf(rendered.at(MEMBERS, "spec.persistentVolumeClaimRetentionPolicy")))
                .isEqualTo(expected);
        assertThat(rendered.errors().contains("persistentVolumeClaimRetentionPolicy.enabled"))
                .isEqualTo(warns);
    }

    @Test
    void with_a_readiness_probe_of_the_user_a_pod_is_still_ready_only_in_sync() {
        RenderResult rendered = RenderResult.of("redis: {readinessProbe: {override: {tcpSocket: {port: 6379}}}}");

        assertThat(rendered.at(MEMBERS, "spec.template.spec.containers[split-brain-fix].readinessProbe.exec.command"))
                .isEqualTo(List.of("test", "-e", "/data/conf/ready"));
    }

    @Test
    void the_names_of_members_and_volumes_reach_the_alerts() {
        RenderResult rendered = RenderResult.of(
                "{statefulSetSuffix: node, dataVolumeOverride: store,",
                " exporter: {enabled: true}, prometheusRule: {enabled: true, alerts: true}}");

        assertThat(rendered.at("PrometheusRule/redis-ha", "spec").toString())
                .contains("pod=~\"redis-ha-node-[0-9]+\"", "SET=redis-ha-node and VOLUME=store")
                .doesNotContain("redis-ha-server");
    }

    @Test
    void a_maxconn_of_the_global_section_leaves_room_for_the_checks() {
        RenderResult rendered = RenderResult.with("--profile", "recommended")
                .of("haproxy: {globalConfig: \"global\\n  maxconn 3000 # all\\n  nbthread {{ .Values.replicas }}\"}");

        assertThat(rendered.lines("haproxy.cfg"))
                .contains("setenv REDISHA_MAXCONN 2976", "nbthread 3")
                .noneMatch(line -> line.startsWith("thread-hard-limit"))
                .filteredOn(line -> line.startsWith("maxconn"))
                .as("HAProxy takes the first one")
                .containsExactly("maxconn 3000 # all");
    }

    @Test
    void a_maxconn_of_another_section_does_not_limit_the_process() {
        RenderResult rendered = RenderResult.with("--profile", "recommended")
                .of("haproxy: {globalConfig: \"global\\n  # nbthread 2\\ndefaults\\n  maxconn 100\"}");

        assertThat(rendered.file("haproxy.cfg")).contains("REDISHA_MAXCONN 4096", "thread-hard-limit");
    }

    @Test
    void a_key_that_only_tunes_the_scripts_of_that_chart_changes_nothing() {
        RenderResult rendered = RenderResult.of(
                "splitBrainDetection: {masterlessWaitRounds: 20}", "restore: {removeStaleTemporaryFiles: true}");

        assertThat(rendered).isEqualTo(RenderResult.of("{}"));
    }
}
