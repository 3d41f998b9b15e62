package redisha.drill.release;

import java.util.List;
import java.util.Optional;
import redisha.manifest.Manifests;
import redisha.redis.RedisAccess;

/**
 * The parts of a release that the drill runs.
 *
 * @param members the StatefulSet whose pods run Redis
 * @param proxies the Deployment or DaemonSet whose pods run HAProxy
 * @param old a server that this release copies until it takes over from it
 * @param services with a selector, in the order of their names
 * @param notes what differs from a cluster, each a sentence
 */
public record DrillRelease(
        String namespace,
        DrillWorkload members,
        Optional<DrillWorkload> proxies,
        Optional<DrillWorkload> old,
        List<DrillService> services,
        RedisAccess access,
        List<String> notes) {
    /** The one {@code join.host} that the drill has a server for. */
    public static final String OLD = "redis-old";

    /**
     * Reads a release.
     *
     * @param seed decides what missing Secrets hold
     * @throws redisha.finding.UserError when there is no Redis or more than one, or something that cannot run here
     */
    public static DrillRelease read(Manifests manifests, long seed) {
        return new DrillReleaseReader(manifests).read(seed);
    }

    /**
     * The Service through which clients reach the proxies.
     *
     * @param port the name or number of the port that leads to the master
     * @param readOnlyPort of the one that leads to any member, if there is one
     */
    public record ProxyService(String name, String port, Optional<String> readOnlyPort) {}

    /** Empty when there are no proxies. The first port leads to the master. */
    public Optional<ProxyService> proxyService() {
        return proxies.flatMap(workload -> services.stream()
                .filter(service -> !service.headless()
                        && !service.ports().isEmpty()
                        && service.selects(workload.template().labels()))
                .findFirst()
                .map(service -> new ProxyService(
                        service.name(),
                        service.ports().get(0).key(),
                        service.ports().stream()
                                .filter(port -> port.name().contains("readonly"))
                                .map(DrillService.Port::key)
                                .findFirst())));
    }
}
