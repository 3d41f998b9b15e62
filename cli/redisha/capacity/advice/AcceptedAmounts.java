package redisha.capacity.advice;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import redisha.capacity.advice.Change.Cost;
import redisha.capacity.advice.Change.Steps;
import redisha.capacity.advice.ValuesChanges.Pods;
import redisha.capacity.schedule.ContainerBounds;
import redisha.capacity.schedule.ContainerBounds.Amounts;
import redisha.capacity.schedule.Pod;
import redisha.capacity.schedule.PodNeeds.ContainerNeeds;
import redisha.capacity.schedule.PodSet;
import redisha.capacity.schedule.PodSet.Role;
import redisha.capacity.schedule.Resources;
import redisha.redis.RedisConf;

/** Requests and limits for the containers that a quota or a LimitRange refuses. */
record AcceptedAmounts(ReleaseInCluster trial, ReleaseValues values) {
    private static final String REDIS = "redis";

    /** By the name of the container. The requests are the defaults; docs/reference/capacity.md lists the limits. */
    private static final Map<String, Usual> USUAL = Map.of(
            REDIS,
            new Usual(REDIS, amounts(50, 64), amounts(1000, 512)),
            "sentinel",
            new Usual("sentinel", amounts(20, 32), amounts(200, 128)),
            "split-brain-fix",
            new Usual("splitBrainDetection", amounts(10, 32), amounts(500, 64)),
            "redis-exporter",
            new Usual("exporter", amounts(10, 32), amounts(200, 64)),
            "haproxy",
            new Usual("haproxy", amounts(20, 48), amounts(1000, 256)));

    /** @param key the values key that has the container's {@code resources} */
    private record Usual(String key, Resources requests, Resources limits) {}

    private static Resources amounts(long millicores, long mebibytes) {
        return new Resources(Map.of(Resources.CPU, millicores, Resources.MEMORY, mebibytes << 20));
    }

    /** Nothing if Redis would get a memory limit that its data may not fit into. */
    Stream<Steps> all() {
        Map<String, Amounts> changed = new LinkedHashMap<>();
        List<String> settings = new ArrayList<>();
        String costs = Change.NOTHING;
        for (PodSet set : trial.release().sets()) {
            if (set.role() != Role.OTHER) {
                changed.putAll(changed(set));
            }
        }
        changed.forEach((key, amounts) -> {
            add(settings, key + ".resources.requests.", amounts.requests());
            add(settings, key + ".resources.limits.", amounts.limits());
        });
        long limit = changed.containsKey(REDIS) ? changed.get(REDIS).limits().of(Resources.MEMORY) : 0;
        if (limit != 0 && limit != presentLimit()) {
            if (!isRoomForData(limit)) {
                return Stream.empty();
            }
            if (maxmemory() == 0) {
                if (!hasPercent()) {
                    settings.add("redis.maxmemoryPercent=50");
                }
                costs = "Redis may use only " + Resources.written(Resources.MEMORY, limit)
                        + " of memory; write twice the size of your data as its limit";
            }
        }
        return settings.isEmpty() ? Stream.empty() : Steps.of(List.of(Change.ofValues(Cost.SETTINGS, costs, settings)));
    }

    /** Whether only its larger request keeps Redis from starting with a limit that its data may not fit into. */
    boolean requestHoldsOffSmallLimit() {
        long limit = presentLimit();
        return limit > 0
                && redis().anyMatch(container -> container.requests().of(Resources.MEMORY) > limit)
                && !isRoomForData(limit);
    }

    private boolean isRoomForData(long limit) {
        return values.text("redis.customConfig").isEmpty()
                && (maxmemory() == 0 ? !trial.mayHoldData() : limit / 2 >= maxmemory());
    }

    /** An init container runs alone, so the amounts of the main container cost it nothing. */
    private Map<String, Amounts> changed(PodSet set) {
        Pod pod = set.oneMore().pod();
        ContainerBounds bounds = new ContainerBounds(trial.cluster(), pod);
        List<ContainerNeeds> known = pod.needs().containers().stream()
                .filter(each -> !each.init() && USUAL.containsKey(each.name()))
                .toList();
        Map<String, Amounts> changed = new LinkedHashMap<>();
        for (ContainerNeeds container : known.isEmpty() ? known : pod.needs().containers()) {
            if (container.init() || known.contains(container)) {
                ContainerNeeds main = known.get(0);
                Amounts usual = container.init() ? bounds.nearest(given(main), usual(main)) : usual(container);
                Amounts accepted = bounds.nearest(given(container), container.init() ? orElse(usual, main) : usual);
                if (!accepted.equals(given(container))) {
                    changed.putIfAbsent(key(container, Pods.of(set.role())), accepted);
                }
            }
        }
        return changed;
    }

    private Amounts orElse(Amounts amounts, ContainerNeeds main) {
        return new Amounts(
                amounts.requests().orElse(usual(main).requests()),
                amounts.limits().orElse(usual(main).limits()));
    }

    private static String key(ContainerNeeds container, Pods pods) {
        if (!container.init()) {
            return USUAL.get(container.name()).key();
        }
        return container.name().equals("init-sysctl") ? "sysctlImage" : pods.key("init");
    }

    /** A container without a request asks for its limit. */
    private static Amounts given(ContainerNeeds container) {
        return new Amounts(container.requests().orElse(container.limits()), container.limits());
    }

    /** Redis needs twice its data while it saves. */
    private Amounts usual(ContainerNeeds container) {
        Usual usual = USUAL.get(container.name());
        long data = maxmemory() > 0 ? maxmemory() : container.requests().of(Resources.MEMORY);
        Resources twice = container.name().equals(REDIS) ? amounts(0, (data + (1 << 19) - 1) >> 19) : Resources.NONE;
        return new Amounts(usual.requests(), usual.limits().max(twice));
    }

    private Stream<ContainerNeeds> redis() {
        return trial.release().sets().stream()
                .flatMap(set -> set.oneMore().pod().needs().containers().stream())
                .filter(container -> container.name().equals(REDIS));
    }

    private long presentLimit() {
        return redis().mapToLong(container -> container.limits().of(Resources.MEMORY))
                .findFirst()
                .orElse(0);
    }

    private long maxmemory() {
        return RedisConf.bytes(values.text("redis.config.maxmemory")).orElse(0);
    }

    private boolean hasPercent() {
        return values.at("redis.maxmemoryPercent") instanceof Number percent && percent.longValue() > 0;
    }

    /** All amounts are written, since any of them replaces the default as a whole. */
    private static void add(List<String> settings, String prefix, Resources amounts) {
        Stream.of(Resources.CPU, Resources.MEMORY)
                .filter(amounts::has)
                .forEach(resource ->
                        settings.add(prefix + resource + "=" + Resources.written(resource, amounts.of(resource))));
    }
}
