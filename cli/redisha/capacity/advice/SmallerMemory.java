package redisha.capacity.advice;

import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import redisha.capacity.advice.Change.Cost;
import redisha.capacity.advice.Change.Steps;
import redisha.capacity.schedule.PodSet.Role;
import redisha.capacity.schedule.Resources;
import redisha.manifest.Quantity;
import redisha.redis.RedisConf;

/** Less memory for Redis or for HAProxy, in a release whose limits follow from {@code redis.containerMemory}. */
record SmallerMemory(ReleaseInCluster trial, ReleaseValues values) {
    private static final String SIZE = "redis.containerMemory";
    private static final String PROXY_LIMIT = "haproxy.resources.limits.memory";

    /** The container that copies a dump needs that much, and HAProxy gets no less in any other proposal. */
    private static final long LEAST = 128L << 20;

    /** The search begins here, however large the present limit is. */
    private static final long MOST = 256L << 30;

    Stream<Steps> all() {
        return bytes(SIZE) == 0 ? Stream.empty() : Stream.concat(ofRedis(), ofProxies());
    }

    /** What a lower limit costs. docs/reference/resources.md has the measurement. */
    static String costForProxies(long limit) {
        return "HAProxy is killed if its connections need more than " + written(limit)
                + ", and 4,000 clients with TLS took 345 MiB";
    }

    /** What a lower limit of Redis does to a {@code maxmemory} that is a share of it. */
    String costForRedis(long present, long limit) {
        return "maxmemory falls from " + written(share(present)) + " to " + written(share(limit))
                + ", beyond which Redis evicts keys or refuses writes";
    }

    private Stream<Steps> ofProxies() {
        if (!trial.has(Role.PROXY)) {
            return Stream.empty();
        }
        return steps(
                bytes(PROXY_LIMIT),
                bytes("haproxy.resources.requests.memory"),
                limit -> change(Cost.LIMITS, costForProxies(limit), PROXY_LIMIT, limit));
    }

    /** Not where the user has written the limit, or where nothing is known that keeps Redis below it. */
    private Stream<Steps> ofRedis() {
        long present = bytes(SIZE);
        long maxmemory = RedisConf.bytes(values.text("redis.config.maxmemory")).orElse(0);
        if (bytes("redis.resources.limits.memory") != present
                || !values.text("redis.customConfig").isEmpty()
                || maxmemory == 0 && share(present) == 0) {
            return Stream.empty();
        }
        long request = bytes("redis.resources.requests.memory");
        long least = Math.max(2 * maxmemory, request == present ? 0 : request);
        return steps(present, least, limit -> maxmemory > 0 ? keepingMaxmemory(limit) : withLessData(present, limit));
    }

    private static Change keepingMaxmemory(long limit) {
        String costs = "Redis may use only " + written(limit) + " of memory, which is still twice its maxmemory";
        return change(Cost.LIMITS, costs, SIZE, limit);
    }

    private Change withLessData(long present, long limit) {
        String costs = costForRedis(present, limit);
        return trial.mayHoldData()
                ? change(
                        Cost.STORED_DATA,
                        costs + "; the release may lose data, or be killed while it loads it, so first see that"
                                + " used_memory in INFO is below " + written(share(limit)),
                        SIZE,
                        limit)
                : change(Cost.ROOM_FOR_DATA, costs, SIZE, limit);
    }

    /** Every round amount below the present one. */
    private static Stream<Steps> steps(long present, long least, LongFunction<Change> change) {
        return Steps.of(LongStream.iterate(
                        SmallerRequests.memoryBelow(Math.min(present, MOST)),
                        limit -> limit >= Math.max(least, LEAST),
                        SmallerRequests::memoryBelow)
                .mapToObj(change)
                .toList());
    }

    private static Change change(Cost cost, String costs, String key, long limit) {
        return Change.ofValues(cost, costs, List.of(key + "=" + written(limit)));
    }

    /** In whole mebibytes, as redis.conf gets it. */
    private long share(long limit) {
        long percent = values.at("redis.maxmemoryPercent") instanceof Number number ? number.longValue() : 0;
        return (limit * percent / 100) >> 20 << 20;
    }

    private long bytes(String key) {
        return Quantity.parse(values.text(key))
                .map(amount -> amount.number().longValue())
                .orElse(0L);
    }

    private static String written(long bytes) {
        return Resources.written(Resources.MEMORY, bytes);
    }
}
