package redisha.values;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The parts of a values file that explains its keys, in their order. Each has keys of the top level. */
enum Topic {
    COMMON(
            "The keys that most users set",
            "More are the first keys of their sections below: redis.containerMemory, redis.config, tls.enabled and networkPolicy.clients.",
            "profile passwordSecret auth existingSecret prometheusOperator replicas image persistentVolume nodeSelector tolerations liveSettings"),
    SERVERS("Redis, Sentinel and the guard", "", "redis sentinel ro_replicas splitBrainDetection"),
    PROXY("HAProxy", "", "haproxy"),
    ACCESS(
            "Passwords, users, TLS and network policies",
            "",
            "redisPassword authKey authOverlapSeconds passwordsAsFiles authSecretAnnotations acl tls networkPolicy"
                    + " allowHalfProtection"),
    MONITORING("Monitoring", "", "exporter prometheusRule pinMonitorNamespace"),
    DATA(
            "Backups, restores, migration and other volumes",
            "",
            "backup restore standby join persistentVolumeClaimRetentionPolicy hostPath emptyDir"),
    PLACEMENT(
            "Where the pods run",
            "",
            "hardAntiAffinity topologyKey topologySpreadConstraints affinity additionalAffinities podDisruptionBudget"
                    + " priorityClassName schedulerName runtimeClassName podManagementPolicy"),
    PODS(
            "What the pods contain, and their rights",
            "",
            "securityContext containerSecurityContext readOnlyRoot configInMemory serviceAccount rbac imageRegistry"
                    + " imagePullSecrets init sysctlImage extraInitContainers extraContainers extraVolumes"),
    NETWORK(
            "DNS and service meshes",
            "",
            "clusterDomain dnsPolicy dnsConfig enableServiceLinks keepMemberPorts announceServices ipFamilyPolicy ipFamilies serviceMesh"),
    NAMES(
            "Names, labels and annotations",
            "",
            "nameOverride fullnameOverride statefulSetSuffix dataVolumeOverride labels extraLabels standardLabels podAnnotations serviceLabels"
                    + " serviceAnnotations configmap"),
    OTHER("Everything else", "", "");

    /** The keys that a long section begins with. */
    private static final Map<String, List<String>> FIRST =
            Map.of("redis", List.of("containerMemory", "resources", "config"), "sentinel", List.of("auth"));

    private final String title;
    private final String remark;
    private final List<String> keys;

    Topic(String title, String remark, String keys) {
        this.title = title;
        this.remark = remark;
        this.keys = List.of(keys.split(" "));
    }

    static Topic of(String key) {
        return Stream.of(values())
                .filter(topic -> topic.keys.contains(key))
                .findFirst()
                .orElse(OTHER);
    }

    /** The keys of the section with this path in the order of the file. Those that have no place keep their order, at the end. */
    static Set<String> ordered(String section, Collection<String> names) {
        Set<String> ordered = new LinkedHashSet<>(
                section.isEmpty()
                        ? Stream.of(values())
                                .flatMap(topic -> topic.keys.stream())
                                .toList()
                        : FIRST.getOrDefault(section, List.of()));
        ordered.retainAll(names);
        ordered.addAll(names);
        return ordered;
    }

    String title() {
        return title;
    }

    /** What stands below the title; may be empty. */
    String remark() {
        return remark;
    }
}
