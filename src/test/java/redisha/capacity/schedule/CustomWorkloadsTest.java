package redisha.capacity.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.capacity.Capacity;
import redisha.capacity.Fit;
import redisha.manifest.ManifestReader;

/** Workloads other than StatefulSets, Deployments and DaemonSets. Each pod asks for one of a node's four processors. */
class CustomWorkloadsTest {
    private static final String TEMPLATE = "template: {spec: {containers: [{resources: {requests: {cpu: 1}}}]}}";

    @ParameterizedTest(name = "{1} {2}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            argoproj.io/v1alpha1    | Rollout    | replicas: 5 | DOES_NOT_FIT | DOES_NOT_FIT
            argoproj.io/v1alpha1    | Rollout    | replicas: 4, strategy: {canary: {}} | FITS | FITS
            argoproj.io/v1alpha1    | Rollout    | replicas: 4, strategy: {canary: {maxUnavailable: 0}} | FITS | DOES_NOT_FIT
            argoproj.io/v1alpha1    | Rollout    | replicas: 2, strategy: {blueGreen: {}} | FITS | FITS
            argoproj.io/v1alpha1    | Rollout    | replicas: 3, strategy: {blueGreen: {}} | FITS | DOES_NOT_FIT
            argoproj.io/v1alpha1    | Rollout    | replicas: 3, strategy: {canary: {trafficRouting: {}}} | FITS | DOES_NOT_FIT
            apps.kruise.io/v1alpha1 | CloneSet   | replicas: 5 | DOES_NOT_FIT | DOES_NOT_FIT
            apps.kruise.io/v1alpha1 | CloneSet   | replicas: 4, volumeClaimTemplates: [{metadata: {name: d}}] | FITS | FITS
            apps/v1                 | ReplicaSet | replicas: 4 | FITS | FITS
            v1           | ReplicationController | replicas: 5 | DOES_NOT_FIT | DOES_NOT_FIT
            """)
    void their_pods_are_placed_and_replaced(String apiVersion, String kind, String spec, Fit install, Fit rollout) {
        Capacity capacity = capacity("a", apiVersion, kind, spec);

        assertThat(List.of(capacity.install().verdict(), capacity.rollout().verdict()))
                .containsExactly(install, rollout);
    }

    @Test
    void the_running_pods_of_a_rollout_count_once() {
        String cluster = "a; pod web-1-x@a cpu=1 owner(ReplicaSet/web-1) ";

        assertThat(capacity(cluster + "rollouts-pod-template-hash=1", "argoproj.io/v1alpha1", "Rollout", "replicas: 4")
                        .install()
                        .verdict())
                .isEqualTo(Fit.FITS);
        assertThat(capacity(cluster + "pod-template-hash=1", "argoproj.io/v1alpha1", "Rollout", "replicas: 4")
                        .install()
                        .verdict())
                .isEqualTo(Fit.DOES_NOT_FIT);
    }

    private static Capacity capacity(String nodes, String apiVersion, String kind, String spec) {
        String object = "apiVersion: %s\nkind: %s\nmetadata: {name: web}\nspec: {%s, %s}";
        byte[] text = object.formatted(apiVersion, kind, spec, TEMPLATE).getBytes(UTF_8);
        Cluster given = Notation.cluster(nodes);
        return new Capacity(
                Cluster.of(given.nodes()).withPods(given.pods()),
                ReleasePodsReader.read(ManifestReader.read("web", text).manifests(), "default", 37, new Admission()));
    }
}
