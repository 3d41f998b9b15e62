package redisha.capacity.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.command.Main;
import redisha.manifest.ManifestReader;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Each row has one note, or none if its last column is empty. Objects are set apart by semicolons. */
class NotJudgedTest {
    private static final String NODE =
            "{apiVersion: v1, kind: Node, metadata: {name: a}, status: {allocatable: {cpu: 4, pods: 9}}}";

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            schedulerName: default-scheduler |
            schedulerName: volcano | schedulerName is 'volcano'
            runtimeClassName: gvisor | RuntimeClass 'gvisor' exists, and its overhead
            priorityClassName: high | PriorityClass 'high' exists
            priorityClassName: system-node-critical |
            schedulingGates: [{name: example.org/queue}] | schedulingGates: example.org/queue
            resourceClaims: [{name: gpu}] | resourceClaims: gpu
            schedulingGroup: {podGroupName: g} | scheduling group
            tolerations: [{key: k, operator: Gt, value: '1'}] | Gt or Lt
            hostNetwork: true, hostUsers: false | hostNetwork without hostUsers
            containers: [{restartPolicyRules: [{action: RestartAllContainers}]}] | RestartAllContainers
            containers: [{resources: {limits: {example.org/gpu: 1}}}] | a DeviceClass may provide it
            volumes: [{name: v, iscsi: {iqn: x}}] | the iscsi volume 'v'
            volumes: [{name: v, emptyDir: {}}] |
            containers: [{resources: {requests: '${REQUESTS}'}}] | a placeholder stands in spec.template.spec.containers[0].resources.requests,
            containers: [{resources: {limits: {cpu: '${CPU}'}}}] | a placeholder stands in spec.template.spec.containers[0].resources.limits.cpu,
            nodeSelector: {pool: '${POOL}'} | a placeholder stands in spec.template.spec.nodeSelector.pool,
            containers: [{image: '${IMAGE}', args: [$HOME]}] |
            volumes: [{name: v, awsElasticBlockStore: {}}] | the awsElasticBlockStore volume 'v'
            volumes: [{name: v, gcePersistentDisk: {}}] | the gcePersistentDisk volume 'v'
            volumes: [{name: v, azureDisk: {}}] | the azureDisk volume 'v'
            volumes: [{name: v, cinder: {}}] | the cinder volume 'v'
            volumes: [{name: v, vsphereVolume: {}}] | the vsphereVolume volume 'v'
            volumes: [{name: v, portworxVolume: {}}] | the portworxVolume volume 'v'
            volumes: [{name: v, rbd: {}}] | the rbd volume 'v'
            tolerations: [{key: k, operator: Lt, value: '1'}] | Gt or Lt
            os: {name: linux} |
            nodeName: '${NODE}' | a placeholder stands in spec.template.spec.nodeName,
            affinity: '${AFFINITY}' | a placeholder stands in spec.template.spec.affinity,
            tolerations: '${TOLERATIONS}' | a placeholder stands in spec.template.spec.tolerations,
            topologySpreadConstraints: '${SPREAD}' | a placeholder stands in spec.template.spec.topologySpreadConstraints,
            containers: [{ports: [{hostPort: '${PORT}'}]}] | a placeholder stands in spec.template.spec.containers[0].ports[0].hostPort,
            """)
    void a_field_of_the_pod_that_is_not_modelled_is_named(String spec, String note) {
        assertNote(notes("", deployment(spec), false), note);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            annotations: {scheduler.alpha.kubernetes.io/node-selector: pool=a} | | PodNodeSelector
            annotations: {openshift.io/node-selector: ''} | |
            annotations: {scheduler.alpha.kubernetes.io/tolerationsWhitelist: '[]'} | | PodTolerationRestriction
            labels: {istio-injection: enabled} | | sidecar, whose requests are not counted: istio-injection
            labels: {istio-injection: disabled} | |
            annotations: {linkerd.io/inject: enabled} | | linkerd.io/inject
            labels: {pod-security.kubernetes.io/enforce: baseline} | |
            labels: {pod-security.kubernetes.io/enforce: baseline} | hostPID: true |
            labels: {pod-security.kubernetes.io/enforce: baseline}, annotations: {openshift.io/sa.scc.uid-range: 1/9} | hostPID: true | enforces baseline
            annotations: {openshift.io/node-selector: pool=a} | | OriginPodNodeEnvironment
            annotations: {scheduler.alpha.kubernetes.io/defaultTolerations: '[]'} | | PodTolerationRestriction
            labels: {istio.io/rev: stable} | | istio.io/rev
            annotations: {dapr.io/enabled: 'true'} | | dapr.io/enabled
            annotations: {dapr.io/enabled: 'false'} | |
            """)
    void what_the_namespace_asks_for_is_named(String metadata, String spec, String note) {
        String namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: default, " + metadata + "}}";

        assertNote(notes(namespace, deployment(spec), false), note);
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            operations: [CREATE], resources: [pods] | | MutatingWebhookConfiguration/mesh
            operations: ['*'], resources: ['*/*'] | objectSelector: {matchLabels: {app: d}} | MutatingWebhookConfiguration/mesh
            operations: [UPDATE], resources: [pods] | |
            operations: [CREATE], resources: [services] | |
            operations: [CREATE], resources: [pods] | objectSelector: {matchLabels: {app: other}} |
            operations: [CREATE], resources: [pods] | namespaceSelector: {matchLabels: {mesh: 'on'}} |
            """)
    void a_webhook_is_named_if_it_is_asked_about_the_pods(String rule, String selector, String note) {
        String webhook = "{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration,"
                + " metadata: {name: mesh}, webhooks: [{rules: [{apiGroups: [''], %s}], %s}]}"
                        .formatted(rule, selector == null ? "" : selector);

        assertNote(notes(webhook, deployment(null), false), note);
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicy, metadata: {name: p}, spec: {matchConstraints: {resourceRules: [{apiGroups: [''], operations: [CREATE], resources: [pods]}]}}} | | MutatingAdmissionPolicy/p
            {apiVersion: v1, kind: Pod, metadata: {name: p, ownerReferences: [{kind: ReplicaSet, name: d-1, controller: true}]}, spec: {containers: [{name: envoy}]}} | | add them again: envoy
            {apiVersion: v1, kind: Pod, metadata: {name: p}, status: {nominatedNodeName: a}} | | keeps room on a
            {apiVersion: v1, kind: Node, metadata: {name: w, labels: {kubernetes.io/os: windows}}, status: {allocatable: {cpu: 1}}} | os: {name: linux} | os.name is linux
            {apiVersion: v1, kind: Node, metadata: {name: g}, spec: {taints: [{key: x.org/gpu, effect: NoSchedule}]}, status: {allocatable: {x.org/gpu: 1}}} | containers: [{resources: {limits: {x.org/gpu: 1}}}] | ExtendedResourceToleration
            {apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {count/deployments.apps: 2}}, status: {used: {count/deployments.apps: 2}}} | | 0 more count/deployments.apps, and the manifests have 1
            {apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {count/deployments.apps: 1}}} | |
            """)
    void what_other_objects_of_the_cluster_may_change_is_named(String cluster, String spec, String note) {
        assertNote(notes(cluster, deployment(spec), false), note);
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            rancher.io/local-path | |
            disk.org | | how many volumes of disk.org a node can attach
            disk.org | {apiVersion: storage.k8s.io/v1, kind: CSINodeList, items: []} | disk.org has enough free storage (csidrivers
            disk.org | {apiVersion: storage.k8s.io/v1, kind: CSINodeList, items: []}; {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: disk.org}} |
            disk.org | {apiVersion: storage.k8s.io/v1, kind: CSINodeList, items: []}; {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: disk.org}, spec: {storageCapacity: true}} | free storage (csistoragecapacities
            disk.org | {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: b}, spec: {drivers: [{name: disk.org}]}}; {apiVersion: v1, kind: Node, metadata: {name: b}, status: {allocatable: {cpu: 1}}}; {apiVersion: storage.k8s.io/v1, kind: CSIDriverList, items: []} | does not run on a.
            """)
    void what_is_not_known_of_a_storage_driver_is_named(String provisioner, String more, String note) {
        String cluster = "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: s}, provisioner: %s};%s"
                .formatted(provisioner, more == null ? "" : more);
        String volume = "volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: {storageClassName: s}}}}]";

        assertNote(notes(cluster, deployment(volume), false), note);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            apiVersion: batch/v1, kind: CronJob | Job/x: pods of jobs and hooks
            apiVersion: v1, kind: Pod | Pod/x: pods of jobs and hooks
            apiVersion: postgresql.cnpg.io/v1, kind: Cluster | Cluster/x: an operator may make pods
            apiVersion: monitoring.coreos.com/v1, kind: Prometheus | an operator may make pods
            apiVersion: monitoring.coreos.com/v1, kind: ServiceMonitor |
            apiVersion: cert-manager.io/v1, kind: Certificate |
            apiVersion: argoproj.io/v1alpha1, kind: Rollout, spec: {workloadRef: {kind: Deployment, name: y}} | its workloadRef
            apiVersion: argoproj.io/v1alpha1, kind: Rollout, spec: {workloadRef: {kind: Deployment, name: d}} |
            apiVersion: serving.knative.dev/v1, kind: Service, spec: {template: {spec: {containers: [{}]}}} | an operator may make more
            apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, spec: {scaleTargetRef: {name: d}} | number of pods of 'd'
            apiVersion: autoscaling.k8s.io/v1, kind: VerticalPodAutoscaler | changes the requests
            apiVersion: v1, kind: LimitRange | in the cluster already
            apiVersion: v1, kind: Service |
            apiVersion: apps/v1, kind: Deploymnet | Deploymnet/x: redisha does not know this kind
            apiVersion: rbac.authorization.k8s.io/v1, kind: Role |
            apiVersion: apps/v1, kind: Deployment, spec: {replicas: '${N}'} | Deployment/default/x: a placeholder stands in spec.replicas,
            apiVersion: v1, kind: PersistentVolumeClaim, spec: {resources: {requests: {storage: '${N}'}}} | a placeholder stands in spec.resources.requests.storage,
            apiVersion: policy/v1, kind: PodDisruptionBudget, spec: {minAvailable: '${N}'} | a placeholder stands in spec.minAvailable,
            apiVersion: v1, kind: ResourceQuota | in the cluster already
            apiVersion: v1, kind: PersistentVolume | in the cluster already
            apiVersion: storage.k8s.io/v1, kind: StorageClass | in the cluster already
            apiVersion: autoscaling.k8s.io/v1, kind: VerticalPodAutoscaler, spec: {updatePolicy: {updateMode: 'Off'}} |
            apiVersion: apps/v1, kind: Deployment, spec: {strategy: '${S}'} | a placeholder stands in spec.strategy,
            apiVersion: apps/v1, kind: StatefulSet, spec: {updateStrategy: '${S}'} | a placeholder stands in spec.updateStrategy,
            apiVersion: policy/v1, kind: PodDisruptionBudget, spec: {maxUnavailable: '${N}'} | a placeholder stands in spec.maxUnavailable,
            apiVersion: apps/v1, kind: Deployment, spec: {template: {metadata: {labels: {sidecar.istio.io/inject: 'true'}}}} | sidecar.istio.io/inject
            apiVersion: apps/v1, kind: Deployment, spec: {template: {metadata: {annotations: {linkerd.io/inject: enabled}}}} | linkerd.io/inject
            """)
    void an_object_whose_pods_are_not_counted_is_named(String object, String note) {
        assertNote(notes("", deployment(null) + "; {metadata: {name: x}, " + object + "}", false), note);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "services, v1, Service",
        "configmaps, v1, ConfigMap",
        "count/secrets, v1, Secret",
        "persistentvolumeclaims, v1, PersistentVolumeClaim",
        "count/serviceaccounts, v1, ServiceAccount",
        "count/statefulsets.apps, apps/v1, StatefulSet",
        "count/daemonsets.apps, apps/v1, DaemonSet"
    })
    void a_quota_without_room_for_an_object_is_named(String name, String apiVersion, String kind) {
        String quota =
                "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: %s}, spec: {hard: {%s: 0}}}";
        String manifests =
                deployment(null) + "; {apiVersion: %s, kind: %s, metadata: {name: x}}".formatted(apiVersion, kind);

        assertNote(notes(quota.formatted("default", name), manifests, false), "0 more " + name);
        assertNote(notes(quota.formatted("other", name), manifests, false), null);
    }

    @Test
    void a_class_in_the_manifests_is_known() {
        String runtime = "; {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: gvisor}}";

        assertNote(notes("", deployment("runtimeClassName: gvisor") + runtime, false), null);
    }

    @Test
    void preemption_is_named_only_when_room_is_lacking() {
        String pod = "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {nodeName: a}}";
        String important = deployment("priorityClassName: system-node-critical");

        assertNote(notes(pod, important, true), "the pods may evict 1 of a lower one");
        assertNote(notes(pod, important, false), null);
        assertNote(notes(pod, deployment(null), true), null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "json", "junit", "github"})
    void every_format_has_the_note(String format) {
        assertThat(capacity("--set", "schedulerName=volcano", "-o", format))
                .contains("not judged for StatefulSet/default/redis-ha-server: schedulerName is ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"persistentVolume.size", "redis.resources.requests.memory"})
    void a_placeholder_for_an_amount_in_the_values_gets_an_answer_with_a_note(String key) {
        assertThat(capacity("--set", key + "=$AMOUNT"))
                .contains("Install: fits", "StatefulSet/default/redis-ha-server: a placeholder stands in");
    }

    @Test
    void a_usual_release_has_no_such_note() throws IOException {
        JsonNode answer = new ObjectMapper().readTree(capacity("--profile", "recommended", "-o", "json"));

        assertThat(answer.at("/summary/notJudged").asInt(-1))
                .as(answer.get("notes").toString())
                .isZero();
    }

    private static String capacity(String... options) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(out, true, UTF_8);
        Main.run(
                InputStream.nullInputStream(),
                both,
                both,
                ("capacity --nodes 3 " + String.join(" ", options)).split(" "));
        return out.toString(UTF_8);
    }

    private static String deployment(String spec) {
        return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {template: {metadata: {labels: {app: d}}, spec: {%s}}}}"
                .formatted(spec == null ? "" : spec);
    }

    private static List<String> notes(String cluster, String manifests, boolean lacksRoom) {
        ClusterSource.Snapshot snapshot =
                new ClusterSource.Files(List.of("-")).read(new ByteArrayInputStream(yaml(NODE + ";" + cluster)));
        ReleasePods release = ReleasePodsReader.read(
                ManifestReader.read("manifests", yaml(manifests)).manifests(),
                "default",
                37,
                snapshot.cluster().admission());
        assertThat(release.sets()).isNotEmpty();
        return NotJudged.of(snapshot, release, lacksRoom);
    }

    private static byte[] yaml(String objects) {
        return ("---\n" + objects.replace(";", "\n---\n")).getBytes(UTF_8);
    }

    private static void assertNote(List<String> notes, String note) {
        assertThat(notes).hasSize(note == null ? 0 : 1).allSatisfy(each -> assertThat(each)
                .contains(note));
    }
}
