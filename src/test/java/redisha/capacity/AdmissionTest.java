package redisha.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.capacity.InstallTest.capacity;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.capacity.schedule.Cluster;
import redisha.capacity.schedule.Notation;
import redisha.capacity.schedule.Reason;
import redisha.capacity.schedule.ReleaseNotation;

/** What the API server refuses before the scheduler sees a pod: quotas, LimitRanges, classes and Pod Security. */
class AdmissionTest {

    /** Columns: the name in the quota, what two pods need of it, a little less. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    cpu | 200m | 199m
                    requests.cpu | 200m | 199m
                    limits.cpu | 2 | 1999m
                    memory | 2Gi | 2047Mi
                    requests.memory | 2Gi | 2047Mi
                    limits.memory | 4Gi | 4095Mi
                    ephemeral-storage | 6Gi | 5Gi
                    requests.ephemeral-storage | 6Gi | 5Gi
                    limits.ephemeral-storage | 8Gi | 7Gi
                    hugepages-2Mi | 8Mi | 6Mi
                    requests.hugepages-2Mi | 8Mi | 6Mi
                    requests.example.com/gpu | 2 | 1
                    pods | 2 | 1
                    count/pods | 2 | 1
                    persistentvolumeclaims | 2 | 1
                    count/persistentvolumeclaims | 2 | 1
                    requests.storage | 2Gi | 2047Mi
                    s.storageclass.storage.k8s.io/requests.storage | 2Gi | 2047Mi
                    s.storageclass.storage.k8s.io/persistentvolumeclaims | 2 | 1
                    """)
    void a_quota_counts_by_each_of_its_names(String name, String enough, String less) {
        String cluster = "a scratch=99Gi gpu=2 hugepages-2Mi=1Gi; class s waits; quota q hard(" + name + "=%s)";
        String release = "set r replicas(2) claims(s) cpu=100m memory=1Gi scratch=3Gi"
                + " limit(cpu=1 memory=2Gi scratch=4Gi gpu=1 hugepages-2Mi=4Mi)";

        assertRefused(cluster.formatted(enough), release, null);
        assertRefused(cluster.formatted(less), release, Reason.QUOTA_EXCEEDED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory"})
    void a_quota_for_cpu_or_memory_refuses_containers_without_an_amount(String name) {
        assertRefused("a; quota q hard(" + name + "=9G)", "set r", Reason.QUOTA_NEEDS_AMOUNTS);
    }

    /** Columns: the scope of a quota that allows no pods, the pod, whether the quota counts it. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    scopeName: Terminating, operator: Exists | spec(activeDeadlineSeconds: 9) | true
                    scopeName: NotTerminating, operator: Exists | spec(activeDeadlineSeconds: 9) | false
                    scopeName: BestEffort, operator: Exists | scratch=0 | true
                    scopeName: BestEffort, operator: Exists | cpu=1 | false
                    scopeName: NotBestEffort, operator: Exists | scratch=0 | false
                    scopeName: NotBestEffort, operator: Exists | memory=1Gi | true
                    scopeName: NotBestEffort, operator: Exists | cpu=0 limit(cpu=1) | true
                    scopeName: NotBestEffort, operator: Exists | all(cpu=1) | true
                    scopeName: PriorityClass, operator: In, values: [system-node-critical] | spec(priorityClassName: system-node-critical) | true
                    scopeName: PriorityClass, operator: In, values: [system-node-critical] | spec(priorityClassName: system-cluster-critical) | false
                    scopeName: PriorityClass, operator: Exists | cpu=1 | false
                    scopeName: CrossNamespacePodAffinity, operator: Exists | away(app=x, host) | false
                    scopeName: CrossNamespacePodAffinity, operator: Exists | away(app=x, host, namespaces=other) | true
                    scopeName: CrossNamespacePodAffinity, operator: Exists | prefersNear(1, app=x, host, namespaceSelector=any) | true
                    """)
    void a_quota_with_a_scope_counts_only_the_pods_in_it(String scope, String pod, boolean counted) {
        String quota = "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q},"
                + " spec: {hard: {pods: 0}, scopeSelector: {matchExpressions: [{%s}]}}}".formatted(scope);

        assertRefused("a; " + quota, "set r " + pod, counted ? Reason.QUOTA_EXCEEDED : null);
    }

    /** Columns: cluster, release, why it does not fit. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    a; quota q hard(requests.ephemeral-storage=1Gi) | set r |
                    a; quota q hard(requests.example.com/gpu=1) used(requests.example.com/gpu=2) | set r |
                    a; quota q hard(limits.cpu=1) | set r all(cpu=1) |
                    a; quota q hard(limits.cpu=1) | set r limit(cpu=1) overhead(cpu=100m) | QUOTA_EXCEEDED
                    a; quota q hard(pods=9); quota z hard(pods=0) | set r | QUOTA_EXCEEDED
                    a; class s waits; quota q hard(t.storageclass.storage.k8s.io/requests.storage=0) | set r claims(s) |
                    a; class s waits; quota q hard(persistentvolumeclaims=0) scope(NotTerminating) | set r claims(s) |
                    a; limits Container max(cpu=1) in=other | set r limit(cpu=2) |
                    a; limits Container min(cpu=1) max(cpu=1) | set r limit(cpu=1) |
                    a; limits Container ratio(cpu=2) | set r cpu=500m limit(cpu=1) |
                    a; limits Container ratio(cpu=2) | set r cpu=499m limit(cpu=1) | LIMIT_RANGE
                    a; limits Pod max(cpu=1) | set r limit(cpu=1) overhead(cpu=100m) | LIMIT_RANGE
                    a; limits Pod request(cpu=9) | set r |
                    a; limits Container limit(cpu=1) | set r cpu=1 |
                    a; limits Container limit(cpu=1) | set r start(cpu=2) | REQUEST_ABOVE_LIMIT
                    a; namespace default pod-security.kubernetes.io/enforce=baseline | set r |
                    a; namespace default pod-security.kubernetes.io/enforce=baseline | set r spec(hostPID: true) | POD_SECURITY
                    a; namespace default pod-security.kubernetes.io/enforce=baseline; {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: w}, webhooks: [{rules: [{apiGroups: [''], operations: [CREATE], resources: [pods]}]}]} | set r spec(hostPID: true) |
                    a; namespace default pod-security.kubernetes.io/enforce=baseline; {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: w}, webhooks: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: other}}, rules: [{apiGroups: [''], operations: [CREATE], resources: [pods]}]}]} | set r spec(hostPID: true) | POD_SECURITY
                    a; {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 9} | set r spec(priorityClassName: high) |
                    a; {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 9} | set r spec(priorityClassName: system-cluster-critical) |
                    a; {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 9} | set r spec(priorityClassName: higher) | PRIORITY_CLASS
                    a; {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 9} | set r spec(priorityClassName: own); {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: own}, value: 1} |
                    a; {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: usual}, value: 1, globalDefault: true}; quota q hard(pods=0) scope(PriorityClass) | set r | QUOTA_EXCEEDED
                    a; {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: kata}, overhead: {podFixed: {cpu: 1}}} | set r cpu=3 spec(runtimeClassName: kata) |
                    a; {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: kata}, overhead: {podFixed: {cpu: 1}}} | set r cpu=3100m spec(runtimeClassName: kata) | RESOURCES
                    a; {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: kata}, overhead: {podFixed: {cpu: 1}}} | set r spec(runtimeClassName: gvisor) | RUNTIME_CLASS
                    a; {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: kata}, scheduling: {nodeSelector: {sandbox: kata}}} | set r spec(runtimeClassName: kata) | NODE_SELECTOR
                    a taint(k:NoSchedule); {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: kata}, scheduling: {tolerations: [{key: k, operator: Exists}]}} | set r spec(runtimeClassName: kata) |
                    """)
    void a_pod_is_admitted_or_refused(String cluster, String release, Reason reason) {
        assertRefused(cluster, release, reason);
    }

    /** Columns: cluster with the pods that run, release, why it does not fit. A webhook may have given those pods their amounts. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a; quota q hard(pods=1) used(pods=1); pod r-0@a app=r | set r |
                    a; quota q hard(requests.cpu=2) used(requests.cpu=1); pod r-0@a app=r cpu=1 | set r cpu=2100m | QUOTA_EXCEEDED
                    a; limits Container max(cpu=1); pod r-0@a app=r limit(cpu=1) | set r limit(cpu=2) | LIMIT_RANGE
                    a; class s waits; unknown CLAIMS; quota q hard(requests.storage=1Gi) used(requests.storage=1Gi); pod r-0@a app=r | set r claims(s) cpu=1 |
                    a; quota q hard(pods=1) used(pods=1); pod r-0@a app=r failed | set r | QUOTA_EXCEEDED
                    a; quota q hard(pods=2) used(pods=2); pod r-0@a app=r | set r replicas(2) | QUOTA_EXCEEDED
                    a; quota q hard(count/pods=1) used(count/pods=1) hard(cpu=1) used(cpu=1); pod r-0@a app=r cpu=1 | set r cpu=1 |
                    a; quota q hard(cpu=500m) used(cpu=1); pod r-0@a app=r cpu=1 | set r cpu=1 |
                    a; quota q hard(memory=2Gi) used(memory=2Gi); pod r-0@a app=r memory=2Gi | set r memory=1Gi |
                    a; quota q hard(cpu=9) used(cpu=1); pod r-0@a app=r cpu=1 | set r |
                    a; limits Container max(cpu=1); pod r-0@a app=r limit(cpu=2) | set r limit(cpu=2) |
                    a; quota q hard(count/pods=1) used(count/pods=1) hard(cpu=2) used(cpu=1); pod r-0@a app=r cpu=1 | set r cpu=2 |
                    a; quota q hard(limits.memory=1Gi) used(limits.memory=1Gi); pod r-0@a app=r limit(memory=1Gi) | set r memory=1Gi limit(memory=2Gi) | QUOTA_EXCEEDED
                    a; quota q hard(cpu=2) used(cpu=2); pod r-0@a app=r cpu=1; pod x@a app=p hash=1 cpu=1 | deploy p cpu=2; set r cpu=1 | QUOTA_EXCEEDED
                    """)
    void an_installed_release_is_admitted_again_when_it_asks_for_more(String cluster, String release, Reason reason) {
        assertRefused(cluster, release, reason);
    }

    /** Columns: cluster, release, why it does not fit. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    a; quota q hard(pods=2) | set r; job j |
                    a; quota q hard(pods=1) | set r; job j | QUOTA_EXCEEDED
                    a; quota q hard(pods=1) | set r; job j hook(post-install) | QUOTA_EXCEEDED
                    a; quota q hard(pods=1) | set r; job j hook(pre-install) |
                    a; quota q hard(pods=1) | set r; job j hook(post-delete) |
                    a; quota q hard(pods=1) | set r; job j hook(test) |
                    a; quota q hard(pods=1) | set r; job j suspended |
                    a; quota q hard(cpu=9) | set r cpu=1; job j hook(pre-install) | QUOTA_NEEDS_AMOUNTS
                    a; quota q hard(cpu=9); {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: w}, webhooks: [{rules: [{apiGroups: [''], operations: [CREATE], resources: [pods]}]}]} | set r cpu=1; job j |
                    a; quota q hard(cpu=9) | set r cpu=1; job j; {apiVersion: v1, kind: LimitRange, metadata: {name: l}} |
                    a; quota q hard(cpu=9) | set r cpu=1; job j; {apiVersion: v1, kind: ResourceQuota, metadata: {name: q}} |
                    a; limits Container max(cpu=1) | set r limit(cpu=1); job j limit(cpu=2) | LIMIT_RANGE
                    a; namespace default pod-security.kubernetes.io/enforce=baseline | set r; job j spec(hostPID: true) | POD_SECURITY
                    a; quota q hard(pods=2) used(pods=1); pod x@a owner(Job/j) | set r; job j |
                    a; quota q hard(pods=2) used(pods=1); pod x@a owner(Job/j-2911) | set r; job j |
                    a; quota q hard(pods=2) used(pods=1); pod x@a owner(Job/j-1) | set r; job j-1 |
                    a; quota q hard(pods=2) used(pods=1); pod x@a app=j owner(Job/by-hand) | set r; job j |
                    a; quota q hard(pods=2) used(pods=1); pod j@a | set r; job j |
                    a; quota q hard(pods=2) used(pods=1); pod x@a owner(Job/other) | set r; job j | QUOTA_EXCEEDED
                    a; quota q hard(pods=2) used(pods=1); pod x@a app=j | set r; job j | QUOTA_EXCEEDED
                    a; quota q hard(pods=2) used(pods=1); pod x@a owner(Job/j) succeeded | set r; job j | QUOTA_EXCEEDED
                    a; quota q hard(pods=2) used(pods=1); pod x@a owner(Job/j) | set r; job j; job k | QUOTA_EXCEEDED
                    """)
    void the_pod_of_a_job_has_to_be_admitted_too(String cluster, String release, Reason reason) {
        assertRefused(cluster, release, reason);
    }

    /** Columns: cluster, release, whether it is noted that a default limit is too small. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    limits Container limit(memory=8Mi) | set r sentinel | true
                    limits Container limit(cpu=10m) | deploy p haproxy | true
                    limits Container limit(memory=1Gi) | set r sentinel | false
                    limits Container limit(memory=8Mi) | set r sentinel limit(memory=1Gi) | false
                    """)
    void a_default_limit_may_starve_a_container(String objects, String release, boolean noted) {
        Cluster cluster = Notation.cluster(objects);

        assertThat(cluster.smallLimits(ReleaseNotation.release(release, cluster)))
                .hasSize(noted ? 1 : 0);
    }

    /** @param reason null if the release fits */
    private static void assertRefused(String cluster, String release, Reason reason) {
        Install install = capacity(cluster, release).install();

        assertThat(Stream.concat(
                        install.placements().stream().flatMap(placement -> placement.reasons().stream()),
                        install.refusedJobs().stream()
                                .filter(Install.RefusedJob::required)
                                .map(Install.RefusedJob::reason)))
                .containsExactlyElementsOf(Stream.ofNullable(reason).toList());
        assertThat(install.verdict()).isEqualTo(reason == null ? Fit.FITS : Fit.DOES_NOT_FIT);
    }
}
