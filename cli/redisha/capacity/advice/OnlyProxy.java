package redisha.capacity.advice;

import java.util.Optional;
import redisha.capacity.Rollout;
import redisha.capacity.schedule.PodSet;
import redisha.capacity.schedule.PodSet.Role;
import redisha.capacity.schedule.PodSet.Update;
import redisha.capacity.schedule.ReleasePods;

/** What an update costs the clients of a release that has one proxy. */
final class OnlyProxy {
    private static final String GAP = "takes the address away for some seconds";

    private OnlyProxy() {}

    /**
     * Empty if the successor can start first after the change, or the only proxy stopped first before it too.
     *
     * @param rollout that after the change
     */
    static Optional<String> cost(ReleasePods before, ReleasePods after, Rollout rollout) {
        return of(after).flatMap(proxy -> {
            if (stopsFirst(proxy)) {
                return of(before).filter(OnlyProxy::stopsFirst).isPresent()
                        ? Optional.empty()
                        : Optional.of("an update stops the only HAProxy pod first, which " + GAP);
            }
            return rollout.workloads().stream()
                    .filter(step -> step.workload().equals(proxy.id()) && step.stuck() != null)
                    .findFirst()
                    .map(step -> "a second HAProxy pod has no room, so an update must stop the only one first"
                            + " (haproxy.deploymentStrategy.rollingUpdate.maxSurge=0), which " + GAP);
        });
    }

    private static Optional<PodSet> of(ReleasePods release) {
        return release.sets().stream()
                .filter(set -> set.role() == Role.PROXY && set.replicas() == 1)
                .findFirst();
    }

    private static boolean stopsFirst(PodSet proxy) {
        return proxy.update() instanceof Update.Recreate
                || proxy.update() instanceof Update.Rolling rolling && rolling.unavailable() > 0;
    }
}
