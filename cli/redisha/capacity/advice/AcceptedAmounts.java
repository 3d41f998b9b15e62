package redisha.capacity.advice;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import redisha.capacity.advice.Change.Cost;
import redisha.capacity.advice.Change.Steps;
import redisha.capacity.advice.ValuesChanges.Pods;
import redisha.capacity.schedule.ContainerBounds;
import redisha.capacity.schedule.ContainerBounds.Amounts;
import redisha.capacity.schedule.JobPod;
import redisha.capacity.schedule.Pod;
import redisha.capacity.schedule.PodNeeds.ContainerNeeds;
import redisha.capacity.schedule.PodSet;
import redisha.capacity.schedule.PodSet.Role;
import redisha.capacity.schedule.Resources;
import redisha.manifest.SmallestLimits;
import redisha.redis.RedisConf;

/** Requests and limits for the containers that a quota or a LimitRange refuses, and lower limits where a quota has no room. */
record AcceptedAmounts(ReleaseInCluster trial, ReleaseValues values) {
    private static final String REDIS = "redis";
    private static final String PROXY = "haproxy";

    /** The search for a lower limit begins here, however large the present one is. */
    private static final long MOST_MILLICORES = 64_000;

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
            PROXY,
            new Usual(PROXY, amounts(20, 48), amounts(1000, 256)));

    private static final Usual BACKUP = new Usual("backup", amounts(20, 64), amounts(500, 256));
    private static final Usual TEST = new Usual("haproxy.tests", amounts(10, 32), amounts(200, 64));

    /** @param key the values key that has the container's {@code resources} */
    private record Usual(String key, Resources requests, Resources limits) {}

    /**
     * How far limits are lowered for a quota. None goes below {@link SmallestLimits}.
     *
     * @param millicores the most that a container gets, also where the user has given it more
     * @param halfMemory containers without a memory limit get half of the usual one
     */
    private record Ceiling(long millicores, boolean halfMemory) {
        static final Ceiling NONE = new Ceiling(Long.MAX_VALUE, false);

        Amounts lowered(Amounts amounts, ContainerNeeds container) {
            long least = SmallestLimits.of(container.name())
                    .map(SmallestLimits::millicores)
                    .orElse(0L);
            long most = Math.max(millicores, least);
            return new Amounts(
                    amounts.requests().atMost(Resources.CPU, most),
                    amounts.limits().atMost(Resources.CPU, most));
        }

        Resources memory(Resources usual) {
            long half = Math.max(usual.of(Resources.MEMORY) / 2, SmallestLimits.GUARD.mebibytes() << 20);
            return halfMemory ? usual.atMost(Resources.MEMORY, half) : usual;
        }

        /** @param keys those of the containers that get other amounts */
        List<String> costs(Set<String> keys) {
            List<String> costs = new ArrayList<>();
            if (millicores != NONE.millicores) {
                String cpu = Resources.written(Resources.CPU, millicores) + " of CPU";
                costs.add(
                        keys.contains(REDIS) || keys.contains(PROXY)
                                ? "Redis and HAProxy may each use at most " + cpu + ", which limits their throughput"
                                : "these containers take longer with a lower limit of CPU");
            }
            if (halfMemory) {
                costs.add("the memory limits leave room for fewer connections");
            }
            return costs;
        }
    }

    /** The values key that has the {@code resources} of a job; empty for a job that redisha has not written. */
    static Optional<String> key(JobPod job) {
        return usual(job).map(Usual::key);
    }

    private static Optional<Usual> usual(JobPod job) {
        Pod pod = job.wanted().pod();
        if (job.isTest() && pod.name().endsWith("-service-test")) {
            return Optional.of(TEST);
        }
        List<String> containers =
                pod.needs().containers().stream().map(ContainerNeeds::name).toList();
        return Optional.of(BACKUP).filter(backup -> containers.equals(List.of("dump", "store")));
    }

    private static Resources amounts(long millicores, long mebibytes) {
        return new Resources(Map.of(Resources.CPU, millicores, Resources.MEMORY, mebibytes << 20));
    }

    /** The usual amounts, and ever lower limits if a quota has no room for those. */
    Stream<Steps> all() {
        Optional<Change> usual = change(Ceiling.NONE);
        Set<String> lacking = trial.with(usual.orElse(Change.NONE))
                .filter(then -> !then.cluster().quotas().isEmpty())
                .map(then -> new LargerQuotas(then).lacking())
                .orElse(Set.of());
        List<Change> lower = ceilings(lacking).stream()
                .flatMap(ceiling -> change(ceiling).stream())
                .filter(change ->
                        !change.settings().equals(usual.orElse(Change.NONE).settings()))
                .toList();
        return Stream.concat(Steps.of(usual.stream().toList()), Steps.of(lower));
    }

    /** The highest first. The lowest is the smallest limit of HAProxy, which needs more CPU than Redis. */
    private List<Ceiling> ceilings(Set<String> lacking) {
        boolean halfMemory = lacking.contains("limits.memory");
        List<Ceiling> ceilings = new ArrayList<>();
        if (halfMemory) {
            ceilings.add(new Ceiling(Ceiling.NONE.millicores(), true));
        }
        long highest = containers()
                .mapToLong(container -> container.limits().of(Resources.CPU))
                .map(limit -> Math.min(limit, MOST_MILLICORES))
                .reduce(USUAL.get(REDIS).limits().of(Resources.CPU), Math::max);
        long cpu = SmallerRequests.cpuBelow(highest);
        while (lacking.contains("limits.cpu") && cpu >= SmallestLimits.HAPROXY.millicores()) {
            ceilings.add(new Ceiling(cpu, halfMemory));
            cpu = SmallerRequests.cpuBelow(cpu);
        }
        return ceilings;
    }

    /** Empty if nothing changes, or Redis would get a memory limit that its data may not fit into. */
    private Optional<Change> change(Ceiling ceiling) {
        Map<String, Amounts> changed = new LinkedHashMap<>();
        List<String> settings = new ArrayList<>();
        List<String> costs = new ArrayList<>();
        for (PodSet set : trial.release().sets()) {
            if (set.role() != Role.OTHER) {
                changed.putAll(changed(set, ceiling));
            }
        }
        trial.release().jobs().forEach(job -> usual(job)
                .ifPresent(usual -> changed.putAll(changed(job, usual, ceiling))));
        changed.forEach((key, amounts) -> {
            add(settings, key + ".resources.requests.", amounts.requests());
            add(settings, key + ".resources.limits.", amounts.limits());
        });
        long limit = changed.containsKey(REDIS) ? changed.get(REDIS).limits().of(Resources.MEMORY) : 0;
        if (limit != 0 && limit != presentLimit()) {
            if (!isRoomForData(limit)) {
                return Optional.empty();
            }
            if (maxmemory() == 0) {
                if (!hasPercent()) {
                    settings.add("redis.maxmemoryPercent=50");
                }
                costs.add("Redis may use only " + Resources.written(Resources.MEMORY, limit)
                        + " of memory; write twice the size of your data as its limit");
                if (hasPercent() && limit < presentLimit()) {
                    costs.add(new SmallerMemory(trial, values).costForRedis(presentLimit(), limit));
                }
            }
        }
        Optional.ofNullable(changed.get(PROXY))
                .map(amounts -> amounts.limits().of(Resources.MEMORY))
                .filter(this::lowersLimitOfProxies)
                .ifPresent(lower -> costs.add(SmallerMemory.costForProxies(lower)));
        boolean lowered = !ceiling.equals(Ceiling.NONE);
        costs.addAll(ceiling.costs(changed.keySet()));
        String words = costs.isEmpty() ? Change.NOTHING : String.join("; ", costs);
        return settings.isEmpty()
                ? Optional.empty()
                : Optional.of(Change.ofValues(lowered ? Cost.LIMITS : Cost.SETTINGS, words, settings));
    }

    /** A backup checks its dump key by key, and one key may be nearly all of the data. */
    private Map<String, Amounts> changed(JobPod job, Usual usual, Ceiling ceiling) {
        Pod pod = job.wanted().pod();
        ContainerNeeds container = pod.needs().containers().get(0);
        long data = maxmemory() > 0 ? maxmemory() : presentLimit() / 2;
        Resources limits =
                usual == BACKUP ? usual.limits().max(amounts(0, (data + (1 << 20) - 1) >> 20)) : usual.limits();
        Amounts accepted = new ContainerBounds(trial.cluster(), pod)
                .nearest(
                        ceiling.lowered(given(container), container),
                        ceiling.lowered(new Amounts(usual.requests(), limits), container));
        return accepted.equals(given(container)) ? Map.of() : Map.of(usual.key(), accepted);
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
    private Map<String, Amounts> changed(PodSet set, Ceiling ceiling) {
        Pod pod = set.oneMore().pod();
        ContainerBounds bounds = new ContainerBounds(trial.cluster(), pod);
        List<ContainerNeeds> known = pod.needs().containers().stream()
                .filter(each -> !each.init() && USUAL.containsKey(each.name()))
                .toList();
        Map<String, Amounts> changed = new LinkedHashMap<>();
        for (ContainerNeeds container : known.isEmpty() ? known : pod.needs().containers()) {
            if (container.init() || known.contains(container)) {
                ContainerNeeds main = known.get(0);
                Amounts usual = usual(container.init() ? main : container, ceiling);
                Amounts wanted = container.init() ? orElse(bounds.nearest(given(main), usual), usual) : usual;
                Amounts accepted = bounds.nearest(
                        ceiling.lowered(given(container), container), ceiling.lowered(wanted, container));
                if (!accepted.equals(given(container))) {
                    changed.putIfAbsent(key(container, Pods.of(set.role())), accepted);
                }
            }
        }
        return changed;
    }

    private static Amounts orElse(Amounts amounts, Amounts other) {
        return new Amounts(
                amounts.requests().orElse(other.requests()), amounts.limits().orElse(other.limits()));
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
    private Amounts usual(ContainerNeeds container, Ceiling ceiling) {
        Usual usual = USUAL.get(container.name());
        long data = maxmemory() > 0 ? maxmemory() : container.requests().of(Resources.MEMORY);
        Resources twice = container.name().equals(REDIS) ? amounts(0, (data + (1 << 19) - 1) >> 19) : Resources.NONE;
        return new Amounts(usual.requests(), ceiling.memory(usual.limits()).max(twice));
    }

    private Stream<ContainerNeeds> containers() {
        return trial.release().sets().stream().flatMap(set -> set.oneMore().pod().needs().containers().stream());
    }

    private Stream<ContainerNeeds> redis() {
        return containers().filter(container -> container.name().equals(REDIS));
    }

    private boolean lowersLimitOfProxies(long limit) {
        return limit != 0 && limit < presentLimit(PROXY);
    }

    private long presentLimit() {
        return presentLimit(REDIS);
    }

    private long presentLimit(String name) {
        return containers()
                .filter(container -> container.name().equals(name))
                .mapToLong(container -> container.limits().of(Resources.MEMORY))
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
