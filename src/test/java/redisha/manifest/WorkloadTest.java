package redisha.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadTest {
    private static final String TEMPLATE = "{metadata: {labels: {app: web}}, spec: {containers: [{name: web}]}}";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            argoproj.io/v1alpha1      | Rollout               | {template: POD}                 | complete
            apps.kruise.io/v1alpha1   | CloneSet              | {template: POD}                 | complete
            v1                        | ReplicationController | {template: POD}                 | complete
            serving.knative.dev/v1    | Service               | {template: POD}                 | partial
            flink.apache.org/v1beta1  | FlinkDeployment       | {podTemplate: POD}              | partial
            keda.sh/v1alpha1          | ScaledJob             | {jobTargetRef: {template: POD}} | partial
            argoproj.io/v1alpha1      | ApplicationSet        | {template: {spec: {source: a}}} | none
            batch.volcano.sh/v1alpha1 | Job                   | {tasks: []}                     | none
            """)
    void anObjectWithAPodTemplateIsAWorkload(String apiVersion, String kind, String spec, String expected) {
        assertThat(Workload.of(object(apiVersion, kind, spec))
                        .map(workload -> workload.hasCompleteTemplate() ? "complete" : "partial")
                        .orElse("none"))
                .isEqualTo(expected);
    }

    @Test
    void aRolloutHasItsOwnReplicasAndTheTemplateThatItRefersTo() {
        Manifest rollout =
                object("argoproj.io/v1alpha1", "Rollout", "{replicas: 5, workloadRef: {kind: Deployment, name: web}}");
        Manifest deployment = object("apps/v1", "Deployment", "{replicas: 0, template: POD}");

        Workload workload = Workload.of(rollout, new Manifests(List.of(rollout, deployment)))
                .orElseThrow();

        assertThat(workload.replicas()).isEqualTo(5);
        assertThat(workload.labels()).isEqualTo(Map.of("app", "web"));
        assertThat(Workload.of(rollout, new Manifests(List.of(rollout)))).isEmpty();
    }

    private static Manifest object(String apiVersion, String kind, String spec) {
        String text = "apiVersion: %s\nkind: %s\nmetadata: {name: web}\nspec: %s\n"
                .formatted(apiVersion, kind, spec.replace("POD", TEMPLATE));
        return ManifestReader.read("m.yaml", text.getBytes(UTF_8)).complete().get(0);
    }
}
