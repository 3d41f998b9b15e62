package redisha.capacity;

import java.util.List;
import redisha.capacity.schedule.PodPlacement;
import redisha.capacity.schedule.Reason;

/**
 * Whether every pod of a release finds a node, and the API server accepts the pods of its jobs.
 *
 * @param workloads a line for each
 * @param placements the pods in the order in which they were tried
 * @param waiting {@code namespace/name} of pods that are never created, since the one before them stays Pending
 * @param otherwise another distribution in which all of them fit, when {@link Fit#LUCK} decides; else empty
 * @param refusedJobs those whose pods the API server does not create
 */
public record Install(
        Fit verdict,
        List<Line> workloads,
        List<PodPlacement> placements,
        List<String> waiting,
        List<PodPlacement> otherwise,
        List<RefusedJob> refusedJobs) {

    /**
     * A job, a hook or a single pod that cannot start.
     *
     * @param workload {@code Kind/namespace/name}
     * @param required the release does not fit because of it; not so for a test, or where the refusal is in doubt
     * @param sentence what cannot start, and why in the words of the API server
     */
    public record RefusedJob(String workload, boolean required, Reason reason, String sentence) {}

    Install with(List<RefusedJob> refused) {
        boolean startsAll = refused.stream().noneMatch(RefusedJob::required);
        return new Install(verdict.worse(Fit.of(startsAll)), workloads, placements, waiting, otherwise, refused);
    }

    /**
     * The numbers of a workload.
     *
     * @param workload {@code Kind/namespace/name}
     * @param needs pods
     * @param eligible nodes that its node selector, affinity, tolerations and topology keys allow
     * @param fits pods that found a node
     * @param spare nodes that have room for one more pod
     */
    public record Line(String workload, int needs, int eligible, int fits, int spare) {}
}
