package redisha.capacity.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import redisha.capacity.advice.Change.Cost;
import redisha.capacity.advice.Change.Steps;
import redisha.capacity.advice.ValuesChanges.Pods;
import redisha.capacity.schedule.Cluster.StorageClass;
import redisha.capacity.schedule.Reason;

/** Changes that are worth trying only when a pod stays Pending for a certain reason. */
record Remedies(ReleaseInCluster trial) {
    private static final int MOST_CLASSES = 3;

    static List<Steps> of(ReleaseInCluster trial, Set<Reason> reasons) {
        return reasons.stream().flatMap(new Remedies(trial)::of).distinct().toList();
    }

    private Stream<Steps> of(Reason reason) {
        return switch (reason) {
            case PRIORITY_CLASS ->
                without(
                        "the pods have the default priority",
                        "priorityClassName",
                        "haproxy.priorityClassName",
                        "global.priorityClassName");
            case RUNTIME_CLASS, RUNTIME_CONFLICT ->
                without("the pods run in the default runtime of their node", "runtimeClassName");
            case QUOTA_NEEDS_AMOUNTS, REQUEST_ABOVE_LIMIT, LIMIT_RANGE -> amounts();
            case QUOTA_EXCEEDED ->
                Stream.of(amounts(), smallerMemory(), new LargerQuotas(trial).steps())
                        .flatMap(steps -> steps);
            case RESOURCES -> smallerMemory();
            case VOLUME_ELSEWHERE, VOLUME_ZONE -> new StrandedVolumes(trial).all();
            case CLAIM_UNBOUND, NO_VOLUME, NO_STORAGE ->
                trial.isInstalled() || trial.values().isEmpty() ? defaultClass() : otherVolumes();
            case NODE_SELECTOR ->
                Stream.of(labels(), fewerLabels(), withoutAffinity("nodeAffinity"))
                        .flatMap(steps -> steps);
            case POD_AFFINITY -> withoutAffinity("podAffinity");
            default -> Stream.empty();
        };
    }

    private Stream<Steps> amounts() {
        return trial.values().stream().flatMap(values -> new AcceptedAmounts(trial, values).all());
    }

    private Stream<Steps> smallerMemory() {
        return trial.values().stream().flatMap(values -> new SmallerMemory(trial, values).all());
    }

    private Stream<Steps> withoutAffinity(String kind) {
        String key = "additionalAffinities." + kind;
        return without("the pods run without their " + kind, Pods.REDIS.key(key), Pods.PROXY.key(key));
    }

    /** Each of the keys that is set, and all of them. */
    private Stream<Steps> without(String costs, String... keys) {
        List<String> settings = Stream.of(keys)
                .filter(key -> trial.values()
                        .filter(values -> !values.text(key).isEmpty())
                        .isPresent())
                .map(key -> key + "=null")
                .toList();
        return Stream.concat(settings.stream().map(List::of), Stream.of(settings))
                .filter(some -> !some.isEmpty())
                .distinct()
                .flatMap(some -> Steps.of(List.of(Change.ofValues(Cost.WISHES, costs, some))));
    }

    private Stream<Steps> labels() {
        return trial.release().sets().stream()
                .map(set -> set.oneMore().pod().needs().nodeSelector())
                .distinct()
                .flatMap(new OpenNodes(trial)::labelled);
    }

    /** One label less is selected with each step, first the one that the fewest nodes have. */
    private Stream<Steps> fewerLabels() {
        return trial.values().stream().flatMap(values -> Stream.of(Pods.values())
                .map(pods -> pods.key("nodeSelector"))
                .flatMap(key ->
                        values.at(key) instanceof Map<?, ?> selector ? fewerLabels(key, selector) : Stream.empty()));
    }

    private Stream<Steps> fewerLabels(String key, Map<?, ?> selector) {
        List<String> settings = new ArrayList<>();
        List<String> labels = new ArrayList<>();
        List<Change> steps = new ArrayList<>();
        selector.entrySet().stream()
                .sorted(Comparator.comparingLong(this::nodesWith))
                .forEach(label -> {
                    settings.add(key + "." + label.getKey().toString().replace(".", "\\.") + "=null");
                    labels.add(label.getKey() + "=" + label.getValue());
                    steps.add(Change.ofValues(
                            Cost.WISHES,
                            "pods run on nodes without " + String.join(", ", labels),
                            labels.size() == selector.size() ? List.of(key + "=null") : List.copyOf(settings)));
                });
        return Steps.of(steps);
    }

    private long nodesWith(Map.Entry<?, ?> label) {
        return trial.cluster().nodes().stream()
                .filter(node ->
                        String.valueOf(label.getValue()).equals(node.labels().get(label.getKey())))
                .count();
    }

    /** Only before the install: Kubernetes refuses such a change of a StatefulSet. */
    private Stream<Steps> otherVolumes() {
        boolean withoutClass = trial.cluster().volumes().stream()
                .anyMatch(volume -> volume.storageClassName().isEmpty());
        // A class without volumes would get a warning.
        boolean hasClass = trial.values()
                .filter(values -> !values.text("persistentVolume.storageClass").isEmpty())
                .isPresent();
        Stream<String> names =
                Stream.concat(classes().map(StorageClass::name), withoutClass ? Stream.of("-") : Stream.empty());
        return Stream.concat(
                names.flatMap(name ->
                        ValuesChanges.one(Cost.SETTINGS, Change.NOTHING, "persistentVolume.storageClass=" + name)),
                ValuesChanges.one(
                        Cost.VOLUMES,
                        "the data is deleted with each pod, and is lost when all Redis pods are",
                        hasClass
                                ? new String[] {"persistentVolume.enabled=false", "persistentVolume.storageClass=null"}
                                : new String[] {"persistentVolume.enabled=false"}));
    }

    /** A claim without a class gets the default class as soon as there is one. */
    private Stream<Steps> defaultClass() {
        return trial.cluster().storageClasses().stream().anyMatch(StorageClass::isDefault)
                ? Stream.empty()
                : classes().flatMap(chosen -> Steps.of(List.of(asDefault(chosen))));
    }

    private static Change asDefault(StorageClass chosen) {
        StorageClass marked = new StorageClass(
                chosen.name(),
                chosen.provisioner(),
                chosen.waits(),
                true,
                chosen.allowedTopologies(),
                chosen.created());
        return Change.ofCluster(
                Cost.CLUSTER_SETTINGS,
                "every PVC of the cluster that names no class gets " + chosen.name(),
                "kubectl annotate --overwrite storageclass " + chosen.name()
                        + " storageclass.kubernetes.io/is-default-class=true",
                cluster -> cluster.withStorageClasses(cluster.storageClasses().stream()
                        .map(each -> each.equals(chosen) ? marked : each)
                        .toList()));
    }

    /** First the default, then those that make volumes, and make them where the pod is. */
    private Stream<StorageClass> classes() {
        return trial.cluster().storageClasses().stream()
                .sorted(Comparator.comparing((StorageClass each) -> !each.isDefault())
                        .thenComparing(each -> !each.provisions())
                        .thenComparing(each -> !each.waits())
                        .thenComparing(StorageClass::name))
                .limit(MOST_CLASSES);
    }
}
