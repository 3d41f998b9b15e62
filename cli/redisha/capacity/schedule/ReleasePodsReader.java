package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import redisha.capacity.schedule.Cluster.Claim;
import redisha.capacity.schedule.PodSet.NewPod;
import redisha.capacity.schedule.PodSet.Role;
import redisha.capacity.schedule.PodSet.Update;
import redisha.capacity.schedule.ReleasePods.Budget;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.IntOrPercent;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Selector;
import redisha.manifest.Workload;

/** Reads from manifests which pods a release creates. */
public final class ReleasePodsReader {
    /** More pods than any release has; a larger number is a mistake, and placing them would take very long. */
    private static final int MOST = 1_000;

    /** The minor release from which Kubernetes knows {@code matchLabelKeys} of pod affinity. */
    private static final int LABEL_KEYS_IN_AFFINITY = 31;

    private static final IntOrPercent QUARTER = new IntOrPercent(25, true);

    private final String defaultNamespace;
    private final int minor;
    private final Admission admission;
    private final PodReader podReader;
    private final List<PodSet> sets = new ArrayList<>();
    private final List<JobPod> jobs = new ArrayList<>();
    private final List<Budget> budgets = new ArrayList<>();
    private final List<Claim> claims = new ArrayList<>();
    private final List<Selector> services;

    /** By the name of the workload. */
    private final Map<String, Integer> fewestOfAutoscalers = new HashMap<>();

    private ReleasePodsReader(List<Manifest> manifests, String defaultNamespace, int minor, Admission admission) {
        this.defaultNamespace = defaultNamespace;
        this.minor = minor;
        this.admission = admission;
        this.podReader = new PodReader(minor >= LABEL_KEYS_IN_AFFINITY, admission);
        manifests.stream()
                .map(each -> each.at("spec"))
                .filter(spec -> spec.at("scaleTargetRef").exists())
                .forEach(spec -> fewestOfAutoscalers.put(
                        spec.at("scaleTargetRef", "name").textOrEmpty(),
                        spec.at("minReplicas")
                                .integerOr(spec.at("minReplicaCount").integerOr(1))));
        this.services = manifests.stream()
                .filter(each -> each.kind().equals("Service")
                        && !each.at("spec", "selector").isEmptyOrAbsent())
                .map(each -> Selector.ofLabels(each.at("spec", "selector")))
                .toList();
    }

    /**
     * Reads the workloads whose pods are {@link #counted}, the pods of jobs, and the budgets and claims that are no hooks.
     *
     * @param namespace of the objects that name none
     * @param minor the minor release of Kubernetes 1 that the cluster has
     * @param admission that of the cluster
     * @throws UserError when an amount cannot be understood, or a workload has more than 1,000 pods
     */
    public static ReleasePods read(List<Manifest> manifests, String namespace, int minor, Admission admission) {
        ReleasePodsReader reader = new ReleasePodsReader(manifests, namespace, minor, admission.with(manifests));
        Manifests all = new Manifests(manifests);
        for (Manifest manifest : manifests) {
            Optional<Workload> workload = counted(manifest, all);
            if (workload.isPresent()) {
                reader.sets.add(reader.set(workload.get()));
            } else if (startsJobPod(manifest)) {
                reader.jobs.add(reader.job(Workload.of(manifest).orElseThrow(), manifests));
            } else if (!isHook(manifest)) {
                reader.add(manifest);
            }
        }
        return new ReleasePods(
                reader.sets,
                reader.jobs,
                reader.budgets,
                reader.claims,
                manifests.stream().anyMatch(reader::keepsClientsInZone),
                manifests,
                minor);
    }

    /** The workload that an object is, if it keeps its pods running: jobs, hooks and single pods do not. */
    static Optional<Workload> counted(Manifest manifest, Manifests all) {
        if (isHook(manifest)
                || manifest.kind().endsWith("Job")
                || manifest.kind().equals("Pod")) {
            return Optional.empty();
        }
        return Workload.of(manifest, all);
    }

    /** Of an object that is not {@link #counted}. What an operator makes of a template is not known. */
    static boolean startsJobPod(Manifest manifest) {
        return !manifest.isCustom()
                && Workload.isWorkload(manifest)
                && !manifest.at("spec", "suspend").isTrue();
    }

    private JobPod job(Workload workload, List<Manifest> manifests) {
        Manifest manifest = workload.manifest();
        String namespace = manifest.namespaceOr(defaultNamespace);
        String hooks = manifest.at("metadata", "annotations", "helm.sh/hook").textOrEmpty();
        PodNeeds needs = podReader.needs(
                workload.spec(), namespace, workload.labels(), admission.refusal(workload, namespace, minor));
        Pod pod = new Pod(namespace, manifest.name(), "", "", workload.labels(), Pod.State.ACTIVE, needs, List.of());
        return new JobPod(
                manifest.kind() + "/" + pod.id(),
                new NewPod(pod, List.of()),
                hooks.startsWith("test"),
                !hooks.contains("pre-install") && !hooks.contains("post-delete"),
                doubt(pod, manifests));
    }

    /** Jobs often get their requests and limits from the cluster, also where the other pods have their own. */
    private String doubt(Pod pod, List<Manifest> manifests) {
        List<String> mutators = admission.mutatorsOf(pod.namespace(), pod.labels());
        if (!mutators.isEmpty()) {
            return NotJudged.names(mutators) + " changes the pod";
        }
        return manifests.stream()
                        .anyMatch(each -> List.of("LimitRange", "ResourceQuota").contains(each.kind()))
                ? "a LimitRange or quota in the manifests changes that"
                : "";
    }

    private static boolean isHook(Manifest manifest) {
        return manifest.at("metadata", "annotations", "helm.sh/hook").exists();
    }

    static boolean isRollout(Manifest manifest) {
        return manifest.kind().equals("Rollout") && manifest.group().equals("argoproj.io");
    }

    private boolean keepsClientsInZone(Manifest service) {
        return service.kind().equals("Service")
                && ProxyZones.keepsClientsInZone(service)
                && sets.stream().filter(set -> set.role() == Role.PROXY).anyMatch(set -> Selector.ofLabels(
                                service.at("spec", "selector"))
                        .matches(set.oneMore().pod().labels()));
    }

    private void add(Manifest manifest) {
        switch (manifest.kind()) {
            case "PodDisruptionBudget" -> budgets.add(budget(manifest));
            case "PersistentVolumeClaim" ->
                claims.add(
                        ClusterObjects.claim(manifest.root(), manifest.namespaceOr(defaultNamespace), manifest.name()));
            default -> {}
        }
    }

    private PodSet set(Workload workload) {
        Manifest manifest = workload.manifest();
        Field spec = manifest.at("spec");
        String name = manifest.name();
        int first = spec.at("ordinals", "start").integerOr(0);
        int replicas = manifest.kind().equals("DaemonSet") ? 0 : replicas(manifest);
        return new PodSet(
                manifest.kind(),
                manifest.namespaceOr(defaultNamespace),
                name,
                Role.of(manifest.kind(), workload.spec()),
                workload.selector(Selector.NOTHING),
                workload.isStatefulSet()
                        && !spec.at("podManagementPolicy").textOrEmpty().equals("Parallel"),
                update(workload, replicas),
                pods(workload, name, first, replicas, "running"),
                pods(workload, keepsNames(workload) ? name : name + "-next", first, replicas, "next"),
                pod(workload, name, first + replicas, "running"));
    }

    /** A new pod takes the name of an old one, and with it the claims. */
    private static boolean keepsNames(Workload workload) {
        return workload.isStatefulSet() || !workload.claimTemplates().isEmpty();
    }

    /** An operator is assumed to replace pods as a Deployment does, or all at once if they have claims. */
    private static Update update(Workload workload, int replicas) {
        Field spec = workload.manifest().at("spec");
        if (isRollout(workload.manifest())) {
            return rolloutUpdate(spec.at("strategy"), replicas);
        }
        return switch (workload.manifest().kind()) {
            case "StatefulSet" -> statefulSetUpdate(spec.at("updateStrategy"));
            case "DaemonSet" -> daemonSetUpdate(spec.at("updateStrategy"));
            // These replace a pod only when somebody deletes it.
            case "ReplicaSet", "ReplicationController" -> new Update.Rolling(0, 1);
            default -> keepsNames(workload) ? new Update.Recreate() : deploymentUpdate(spec.at("strategy"), replicas);
        };
    }

    /** Blue-green, and a canary behind a traffic router, keep all old pods until all new ones run. */
    private static Update rolloutUpdate(Field strategy, int replicas) {
        Field canary = strategy.at("canary");
        boolean twice = strategy.at("blueGreen").exists()
                || canary.at("trafficRouting").exists()
                        && !canary.at("dynamicStableScale").isTrue();
        return twice ? new Update.SideBySide() : rolling(canary, replicas);
    }

    private static Update statefulSetUpdate(Field strategy) {
        return strategy.at("type").textOrEmpty().equals("OnDelete")
                ? new Update.OnDelete()
                : new Update.OneByOne(strategy.at("rollingUpdate", "partition").integerOr(0));
    }

    private static Update daemonSetUpdate(Field strategy) {
        return new Update.NodeByNode(IntOrPercent.at(strategy.at("rollingUpdate", "maxSurge"))
                .filter(surge -> surge.roundedUp(1) > 0)
                .isPresent());
    }

    private static Update deploymentUpdate(Field strategy, int replicas) {
        return strategy.at("type").textOrEmpty().equals("Recreate")
                ? new Update.Recreate()
                : rolling(strategy.at("rollingUpdate"), replicas);
    }

    private static Update rolling(Field limits, int replicas) {
        return Update.Rolling.of(
                IntOrPercent.at(limits.at("maxSurge")).orElse(QUARTER),
                IntOrPercent.at(limits.at("maxUnavailable")).orElse(QUARTER),
                replicas);
    }

    private List<NewPod> pods(Workload workload, String prefix, int first, int count, String revision) {
        return IntStream.range(first, first + count)
                .mapToObj(index -> pod(workload, prefix, index, revision))
                .toList();
    }

    /** In a cluster the name of a Deployment's pod ends in random letters instead of the index. */
    private NewPod pod(Workload workload, String prefix, int index, String revision) {
        String namespace = workload.manifest().namespaceOr(defaultNamespace);
        String name = prefix + "-" + index;
        Map<String, String> labels = new LinkedHashMap<>(workload.labels());
        if (workload.isStatefulSet()) {
            labels.put("statefulset.kubernetes.io/pod-name", name);
            labels.put("apps.kubernetes.io/pod-index", String.valueOf(index));
            labels.put("controller-revision-hash", revision);
        } else {
            labels.put(PodSet.TEMPLATE_HASH, revision);
        }
        List<Claim> ownClaims = claims(workload, namespace, name);
        Set<String> mounted = new LinkedHashSet<>();
        ownClaims.forEach(claim -> mounted.add(claim.name()));
        mounted.addAll(PodReader.claims(workload.spec(), name));
        Optional<Reason.Refusal> refusal = admission.refusal(workload, namespace, minor);
        PodNeeds needs = podReader.needs(workload.spec(), namespace, labels, refusal);
        return new NewPod(
                new Pod(
                        namespace,
                        name,
                        workload.spec().at("nodeName").textOrEmpty(),
                        workload.manifest().kind().equals("Deployment")
                                ? "ReplicaSet/" + workload.manifest().name() + "-" + revision
                                : workload.manifest().kind() + "/"
                                        + workload.manifest().name(),
                        labels,
                        Pod.State.ACTIVE,
                        workload.spec().at("topologySpreadConstraints").isEmptyOrAbsent()
                                ? needs.spreadByDefault(alike(workload, labels))
                                : needs,
                        List.copyOf(mounted)),
                ownClaims);
    }

    /**
     * The pods among which the scheduler spreads one without constraints: those that its ReplicaSet or StatefulSet
     * and all of its Services select. With a Service for each pod that is the pod alone.
     */
    private Selector alike(Workload workload, Map<String, String> labels) {
        Map<String, String> common = new LinkedHashMap<>();
        services.stream()
                .filter(service -> service.matches(labels))
                .forEach(service -> common.putAll(service.labels()));
        if (!workload.isStatefulSet()) {
            common.put(PodSet.TEMPLATE_HASH, labels.get(PodSet.TEMPLATE_HASH));
        }
        Selector own = workload.selector(Selector.NOTHING);
        common.putAll(own.labels());
        return new Selector(common, own.requirements());
    }

    /** Those of the claim templates, {@code data-redis-ha-server-0}, and those of ephemeral volumes. */
    private static List<Claim> claims(Workload workload, String namespace, String pod) {
        List<Claim> claims = new ArrayList<>();
        for (Field claim : workload.claimTemplates()) {
            String name = claim.at("metadata", "name").textOrEmpty() + "-" + pod;
            claims.add(ClusterObjects.claim(claim, namespace, name));
        }
        for (Field volume : workload.spec().volumes()) {
            Field claim = volume.at("ephemeral", "volumeClaimTemplate");
            if (claim.exists()) {
                claims.add(ClusterObjects.claim(
                        claim, namespace, pod + "-" + volume.at("name").textOrEmpty()));
            }
        }
        return claims;
    }

    private Budget budget(Manifest budget) {
        return new Budget(
                budget.namespaceOr(defaultNamespace),
                budget.name(),
                Selector.of(budget.at("spec", "selector"), Selector.NOTHING),
                IntOrPercent.at(budget.at("spec", "minAvailable")),
                IntOrPercent.at(budget.at("spec", "maxUnavailable")));
    }

    private int replicas(Manifest workload) {
        int replicas = Math.max(
                0, workload.at("spec", "replicas").integerOr(fewestOfAutoscalers.getOrDefault(workload.name(), 1)));
        if (replicas > MOST) {
            throw new UserError(
                    workload.id() + " spec.replicas: " + replicas + " pods are more than can be placed",
                    "Ask for " + MOST + " pods or fewer in one workload.");
        }
        return replicas;
    }
}
