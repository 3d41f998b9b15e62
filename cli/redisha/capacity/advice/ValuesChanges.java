package redisha.capacity.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import redisha.capacity.advice.Change.Cost;
import redisha.capacity.advice.Change.Steps;
import redisha.capacity.schedule.Node;
import redisha.capacity.schedule.Node.Taint;
import redisha.capacity.schedule.PodSet.Role;

/** Changes of values that may make room, for the Redis pods and for the HAProxy pods separately. */
record ValuesChanges(ReleaseInCluster trial, ReleaseValues values) {
    private static final int MOST_TAINTS = 4;

    /** The Redis pods are spread over the zones as evenly as possible. */
    static final Change EVEN_ZONES =
            Change.ofValues(Cost.MORE_NODES, Change.NOTHING, List.of("topologySpreadConstraints.enabled=true"));

    /** The pods that have their own values. */
    enum Pods {
        REDIS("", Role.REDIS, "Redis pods"),
        PROXY("haproxy.", Role.PROXY, "HAProxy pods");

        private final String prefix;
        private final Role role;
        private final String title;

        Pods(String prefix, Role role, String title) {
            this.prefix = prefix;
            this.role = role;
            this.title = title;
        }

        /** Other workloads have no values, and fields of the same names as the keys of the Redis pods. */
        static Pods of(Role role) {
            return role == Role.PROXY ? PROXY : REDIS;
        }

        /** The dotted key of one of their values. */
        String key(String name) {
            return prefix + name;
        }
    }

    /** What could be changed; whether it helps has to be tried. Empty when the values are not known. */
    static List<Steps> of(ReleaseInCluster trial) {
        return trial.values().stream()
                .flatMap(values -> new ValuesChanges(trial, values).all())
                .toList();
    }

    private Stream<Steps> all() {
        List<Function<Pods, Stream<Steps>>> changes = List.of(
                this::moreTolerations,
                this::looserBudget,
                this::updateWithoutSurge,
                this::smallerRequests,
                this::evenZones,
                this::spreadOverNodes,
                this::preferredSpread,
                this::preferredAntiAffinity,
                this::fewerReplicas);
        return Stream.concat(
                changes.stream().flatMap(change -> Stream.of(Pods.values())
                        .filter(pods -> trial.has(pods.role))
                        .flatMap(change)),
                homeLab());
    }

    private Stream<Steps> smallerRequests(Pods pods) {
        return pods == Pods.REDIS && new AcceptedAmounts(trial, values).requestHoldsOffSmallLimit()
                ? Stream.empty()
                : SmallerRequests.of(pods, values);
    }

    /** On one or two nodes, a profile says in one word what takes two changes, unless the user has chosen another. */
    private Stream<Steps> homeLab() {
        boolean allKeptApart = Stream.of(Pods.values())
                .allMatch(pods -> trial.has(pods.role) && Boolean.TRUE.equals(values.at(pods.key("hardAntiAffinity"))));
        return allKeptApart
                        && trial.cluster().nodes().size() <= 2
                        && values.text("profile").isEmpty()
                ? one(
                        Cost.SMALL_CLUSTER,
                        "pods may share a node: its loss may take the majority; 2 HAProxy pods share the connections",
                        "profile=home-lab")
                : Stream.empty();
    }

    static Stream<Steps> one(Cost cost, String costs, String... settings) {
        return Steps.of(List.of(Change.ofValues(cost, costs, List.of(settings))));
    }

    /** One more taint is tolerated with each step: first those that open the most nodes. */
    private Stream<Steps> moreTolerations(Pods pods) {
        String list = pods.key("tolerations");
        if (pods == Pods.PROXY && values.at(list) == null) {
            return Stream.empty();
        }
        int next = values.at(list) instanceof List<?> given ? given.size() : 0;
        List<String> settings = new ArrayList<>();
        List<String> keys = new ArrayList<>();
        List<Change> steps = new ArrayList<>();
        for (Map.Entry<String, Set<String>> taint : taints(trial.cluster().nodes())) {
            settings.add(toleration(list + "[" + (next + keys.size()) + "].", taint.getKey(), taint.getValue()));
            keys.add(taint.getKey());
            steps.add(Change.ofValues(
                    Cost.FOREIGN_NODES,
                    "pods run on nodes set aside by " + String.join(", ", keys),
                    List.copyOf(settings)));
        }
        return Steps.of(steps);
    }

    private static String toleration(String item, String key, Set<String> effects) {
        String any = item + "key=" + key + "," + item + "operator=Exists";
        return effects.size() == 1
                ? any + "," + item + "effect=" + effects.iterator().next()
                : any;
    }

    /** Effects by key, the keys of most nodes first. */
    private static List<Map.Entry<String, Set<String>>> taints(List<Node> nodes) {
        Map<String, Set<String>> effects = new TreeMap<>();
        Map<String, Integer> counts = new HashMap<>();
        for (Node node : nodes) {
            for (Taint taint : node.taints()) {
                if (taint.isBinding() && !taint.isOfCondition()) {
                    effects.computeIfAbsent(taint.key(), key -> new TreeSet<>()).add(taint.effect());
                    counts.merge(taint.key(), 1, Integer::sum);
                }
            }
        }
        return effects.entrySet().stream()
                .sorted(Comparator.comparing(
                        (Map.Entry<String, Set<String>> taint) -> counts.get(taint.getKey()),
                        Comparator.reverseOrder()))
                .limit(MOST_TAINTS)
                .toList();
    }

    private Stream<Steps> looserBudget(Pods pods) {
        String budget = pods.key("podDisruptionBudget");
        return values.at(budget) instanceof Map<?, ?> given && !given.isEmpty()
                ? one(
                        Cost.DRAINS,
                        "a drain may take one of the " + pods.title + " at a time",
                        budget + ".minAvailable=null",
                        budget + ".maxUnavailable=1")
                : Stream.empty();
    }

    /** An update deletes an HAProxy pod before it creates the next. */
    private Stream<Steps> updateWithoutSurge(Pods pods) {
        String rolling = pods.key("deploymentStrategy.rollingUpdate.");
        return pods == Pods.REDIS
                        || values.text(pods.key("deploymentStrategy.type")).equals("Recreate")
                ? Stream.empty()
                : one(
                        Cost.PROXY_IN_UPDATES,
                        "one HAProxy pod is missing while an update runs",
                        rolling + "maxSurge=0",
                        rolling + "maxUnavailable=1");
    }

    /** Otherwise the scheduler may put most of the Redis pods into one zone. */
    private Stream<Steps> evenZones(Pods pods) {
        return pods == Pods.PROXY || Boolean.TRUE.equals(values.at("topologySpreadConstraints.enabled"))
                ? Stream.empty()
                : Steps.of(List.of(EVEN_ZONES));
    }

    private Stream<Steps> spreadOverNodes(Pods pods) {
        String key = pods.key("topologyKey");
        String now = values.text(key);
        return now.isEmpty() || now.equals(Node.HOSTNAME)
                ? Stream.empty()
                : one(
                        Cost.ZONES,
                        pods.title + " may share a " + now.substring(now.lastIndexOf('/') + 1),
                        key + "=" + Node.HOSTNAME);
    }

    private Stream<Steps> preferredSpread(Pods pods) {
        String key = pods.key("topologySpreadConstraints.whenUnsatisfiable");
        return values.text(key).equals("DoNotSchedule")
                ? one(Cost.ZONES, pods.title + " may be spread unevenly over the places", key + "=ScheduleAnyway")
                : Stream.empty();
    }

    private Stream<Steps> preferredAntiAffinity(Pods pods) {
        String key = pods.key("hardAntiAffinity");
        if (!Boolean.TRUE.equals(values.at(key))) {
            return Stream.empty();
        }
        return pods == Pods.REDIS
                ? one(
                        Cost.NODES_OF_REDIS,
                        "Redis pods may share a node: its loss may take the majority",
                        key + "=false")
                : one(
                        Cost.NODES_OF_PROXIES,
                        "HAProxy pods may share a node: its loss takes them together",
                        key + "=false");
    }

    /** Of Redis an odd number, since an even one survives no more than the odd one below it. */
    private Stream<Steps> fewerReplicas(Pods pods) {
        String key = pods.key("replicas");
        List<Change> steps = new ArrayList<>();
        for (long fewer = ((Number) values.at(key)).longValue() - 1; fewer >= 1; fewer--) {
            List<String> setting = List.of(key + "=" + fewer);
            if (pods == Pods.PROXY) {
                steps.add(Change.ofValues(fewer == 1 ? Cost.ONE_PROXY : Cost.PROXIES, fewerProxies(fewer), setting));
            } else if (fewer % 2 == 1) {
                steps.add(Change.ofValues(Cost.REDIS_PODS, fewerRedisPods(fewer), setting));
            }
        }
        return Steps.of(steps);
    }

    private static String fewerRedisPods(long count) {
        return count == 1
                ? "nothing takes over when the only Redis pod is away"
                : "only " + count / 2 + " of the Redis pods may be away";
    }

    private static String fewerProxies(long count) {
        return count == 1
                ? "no way in while the only HAProxy pod is away"
                : count + " HAProxy pods share the connections";
    }
}
