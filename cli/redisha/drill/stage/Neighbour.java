package redisha.drill.stage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import redisha.drill.release.DrillContainer;
import redisha.drill.release.DrillWorkload;
import redisha.drill.release.DrillWorkload.Volume;
import redisha.redis.RedisAccess;

/**
 * The master of another release with its Sentinel, both without a password and in clear text. It has the ports and the group name of
 * the drilled release, as two releases with default values have.
 *
 * @param epoch of its configuration; Sentinels follow the highest
 * @param known the Sentinels that it has learned of, each as {@code ADDRESS PORT ID}
 */
public record Neighbour(long epoch, List<String> known) {
    private static final int READABLE = 0644;

    /** Its Sentinel is alone, so with this quorum it begins no failover. */
    private static final String SENTINEL_CONF =
            """
            port %4$d
            protected-mode no
            sentinel resolve-hostnames yes
            sentinel monitor %1$s %2$s %3$d 2
            sentinel config-epoch %1$s %5$d
            sentinel current-epoch %5$d
            """;

    DrillWorkload workload(RedisAccess access, String address) {
        String configuration =
                SENTINEL_CONF.formatted(access.group(), address, access.redisPort(), access.sentinelPort(), epoch)
                        + known.stream()
                                .map(sentinel -> "sentinel known-sentinel " + access.group() + " " + sentinel + "\n")
                                .collect(Collectors.joining());
        Map<String, Volume> volumes = new TreeMap<>(Map.of(
                "data",
                new Volume.Empty(),
                "given",
                new Volume.Files(Map.of("sentinel.conf", configuration.getBytes(UTF_8)), READABLE)));
        List<DrillContainer> containers = List.of(
                container("redis", access.redisPort(), "exec redis-server --save '' --port " + access.redisPort()),
                container(
                        "sentinel",
                        access.sentinelPort(),
                        "cp /given/sentinel.conf . && exec redis-server sentinel.conf --sentinel"));
        return new DrillWorkload(
                "neighbour",
                1,
                false,
                0,
                new DrillWorkload.Template(Map.of(), Map.of(), "default", List.of(), containers, volumes, false, 1));
    }

    private static DrillContainer container(String name, int port, String script) {
        DrillContainer.Probe listens =
                new DrillContainer.Probe(new DrillContainer.Action.Tcp("", port), 0, 1, 1, 1, 1, OptionalInt.empty());
        return new DrillContainer(
                name,
                List.of("sh", "-c", script),
                "/data",
                List.of(),
                List.of(
                        new DrillContainer.Mount("data", "/data", "", false),
                        new DrillContainer.Mount("given", "/given", "", true)),
                Map.of(name, port),
                new DrillContainer.Probes(Optional.empty(), Optional.of(listens), Optional.empty()),
                new DrillContainer.Hooks(Optional.empty(), Optional.empty()),
                DrillContainer.StopSignal.TERM,
                false);
    }
}
