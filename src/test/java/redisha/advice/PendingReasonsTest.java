package redisha.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.advice.GivenValuesFile.json;
import static redisha.advice.GivenValuesFile.tree;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import redisha.capacity.schedule.Reason;
import redisha.support.CommandRun;
import tools.jackson.databind.JsonNode;

/** Each reason for which {@code capacity} says Pending comes with a step. A reason without a case fails. */
@Tag("slow")
class PendingReasonsTest {
    private static final String QUOTA =
            "{kind: ResourceQuota, metadata: {name: q}, spec: {hard: {%s}}, status: {used: {%s}}}";

    @TempDir
    private Path folder;

    /** A cluster without nodes is refused when it is read. */
    @ParameterizedTest
    @EnumSource(value = Reason.class, mode = EnumSource.Mode.EXCLUDE, names = "NO_NODES")
    void each_reason_has_a_step_and_the_cheapest_change_comes_first(Reason reason) throws IOException {
        JsonNode cases = GivenCluster.cases(reason);

        assertThat(cases).isNotEmpty();
        for (JsonNode each : cases) {
            CommandRun run = GivenCluster.of(each, folder).run("capacity", "json");
            assertThat(run.exitCode()).as(run.output()).isOne();
            JsonNode report = json(run.output());

            assertThat(report.get("steps"))
                    .filteredOn(step ->
                            step.get("reason").asString().equals(reason.name().toLowerCase(Locale.ROOT)))
                    .anySatisfy(step -> assertThat(step.get("step").asString())
                            .contains(each.get("step").asString()));
            assertThat(report.at("/advice/0/change").asString()).matches(like(each.path("first")));
            if (each.has("second")) {
                assertThat(report.at("/advice/1/change").asString()).matches(like(each.get("second")));
            }
            if (report.at("/advice/0/givesUpFailoverOrData").asBoolean()) {
                assertThat(GivenCluster.of(each, folder).run("capacity", "text").output())
                        .containsSubsequence(each.get("step").asString(), "Changes that would help");
            }
        }
    }

    private static String like(JsonNode text) {
        return Pattern.quote(text.asString()).replace("...", "\\E.*\\Q");
    }

    @Test
    void the_text_has_the_step_where_no_change_was_found() {
        assertThat(text("pod: {nodeName: d}").output())
                .contains("didn't match the requested node name\n    Remove nodeName");
    }

    @Test
    void a_refused_test_pod_is_named_with_its_key_and_fails_nothing() {
        CommandRun run = text("objects: [" + QUOTA.formatted("requests.cpu: 2", "") + "]\n"
                + "set: init.resources.requests.cpu=10m,haproxy.init.resources.requests.cpu=10m");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.output())
                .contains("'helm test' cannot start Pod/default/redis-ha-service-test: ")
                .contains("1. --set haproxy.tests.resources.requests.cpu=10m\n");
    }

    /** The quota has room for the four pods of the StatefulSet and for no other, or for one more. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            no room              | 4 | 0 |                                             |               |         | 1
            room                 | 5 | 0 |                                             |               |         | 0
            suspended            | 4 | 0 |                                             | suspend: true |         | 0
            before the install   | 4 | 0 | annotations: {helm.sh/hook: pre-install}    |               |         | 0
            after the install    | 4 | 0 | annotations: {helm.sh/hook: post-install}   |               |         | 1
            it runs at this time | 5 | 1 |                                             |               | j-29000 | 0
            another job runs     | 5 | 1 |                                             |               | other   | 1
            """)
    void a_job_needs_room_in_the_quota_beside_the_release(
            String name, int hard, int used, String metadata, String spec, String running, int exitCode) {
        String pod = ", {kind: Pod, metadata: {name: p, ownerReferences: [{kind: Job, name: %s, controller: true}]}}";
        CommandRun run = text("pod: {}\nobjects: [" + QUOTA.formatted("pods: " + hard, "pods: " + used)
                + (running == null ? "" : pod.formatted(running)) + "]\n" + job(metadata, spec));

        assertThat(run.exitCode()).as(run.output() + run.errors()).isEqualTo(exitCode);
        assertThat(run.output().contains("no pod can start for CronJob/default/j: "))
                .isEqualTo(exitCode == 1);
    }

    @Test
    void a_job_that_a_webhook_may_change_gets_only_a_note() {
        CommandRun run = text(
                """
                pod: {containers: [{name: db, resources: {limits: {cpu: 1}}}]}
                objects:
                  - %s
                  - {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: m},
                     webhooks: [{rules: [{apiGroups: [''], operations: [CREATE], resources: [pods]}]}]}
                %s
                """
                        .formatted(QUOTA.formatted("limits.cpu: 9", ""), job(null, null)));

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.output()).contains("CronJob/default/j, unless MutatingWebhookConfiguration/m changes the pod");
    }

    private static String job(String metadata, String spec) {
        return """
                job: {apiVersion: batch/v1, kind: CronJob, metadata: {name: j, %s},
                  spec: {jobTemplate: {spec: {template: {spec: {containers: [{name: j}]}}}}, %s}}
                """
                .formatted(metadata == null ? "" : metadata, spec == null ? "" : spec);
    }

    private CommandRun text(String given) {
        return GivenCluster.of(tree(given), folder).run("capacity", "text");
    }
}
