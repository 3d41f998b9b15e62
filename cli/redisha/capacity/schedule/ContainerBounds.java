package redisha.capacity.schedule;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.capacity.schedule.LimitRange.Limit;

/** The requests and limits that the LimitRanges and quotas of a namespace accept of a container. */
public final class ContainerBounds {
    private final List<Limit> limits;
    private final Set<String> counted;

    /** The requests and limits of a container. */
    public record Amounts(Resources requests, Resources limits) {}

    public ContainerBounds(Cluster cluster, Pod pod) {
        this.limits = cluster.limitRangesOf(pod.namespace()).stream()
                .flatMap(LimitRange::ofContainers)
                .toList();
        this.counted = cluster.quotas().stream()
                .filter(quota -> Quotas.counts(quota, pod))
                .flatMap(quota -> quota.hard().amounts().keySet().stream())
                .collect(Collectors.toSet());
    }

    /**
     * The amounts that are accepted and nearest to the given ones.
     *
     * @param usual what the container gets where an amount is demanded and not given
     */
    public Amounts nearest(Amounts given, Amounts usual) {
        Map<String, Long> requests = new TreeMap<>(given.requests.amounts());
        Map<String, Long> most = new TreeMap<>(given.limits.amounts());
        for (String resource : List.of(Resources.CPU, Resources.MEMORY)) {
            boolean hasLimit = given.limits.has(resource) || needsLimit(resource);
            if (!hasLimit && !given.requests.has(resource) && !needsRequest(resource)) {
                continue;
            }
            long request = given.requests.orElse(usual.requests).of(resource);
            for (Limit each : limits) {
                request = Math.max(request, each.min().of(resource));
            }
            if (hasLimit) {
                long limit = limit(resource, request, given, usual);
                request = Math.max(Math.min(request, limit), leastRequest(resource, limit));
                most.put(resource, limit);
            }
            requests.put(resource, request);
        }
        return new Amounts(new Resources(requests), new Resources(most));
    }

    private long limit(String resource, long request, Amounts given, Amounts usual) {
        long limit = given.limits.of(resource) >= request && given.limits.has(resource)
                ? given.limits.of(resource)
                : Math.max(request, usual.limits.of(resource));
        return limits.stream()
                .filter(each -> each.max().has(resource))
                .map(each -> each.max().of(resource))
                .reduce(limit, Math::min);
    }

    /** Rounded up, of memory to whole mebibytes. */
    private long leastRequest(String resource, long limit) {
        long unit = resource.equals(Resources.CPU) ? 1 : 1 << 20;
        return limits.stream()
                .filter(each -> each.ratio().of(resource) > 0)
                .map(each -> (long) Math.ceil(limit * 1000.0 / each.ratio().of(resource) / unit) * unit)
                .reduce(0L, Math::max);
    }

    private boolean needsLimit(String resource) {
        return counted.contains("limits." + resource)
                || limits.stream()
                        .anyMatch(
                                each -> each.max().has(resource) || each.ratio().has(resource));
    }

    private boolean needsRequest(String resource) {
        return Stream.of(resource, "requests." + resource).anyMatch(counted::contains)
                || limits.stream().anyMatch(each -> each.min().has(resource));
    }
}
