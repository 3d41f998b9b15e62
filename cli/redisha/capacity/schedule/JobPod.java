package redisha.capacity.schedule;

import redisha.capacity.schedule.PodSet.NewPod;

/**
 * A pod that runs only for a while: that of a Job, a CronJob or a hook of Helm, or a single pod. It is judged by admission
 * alone, since it can wait for a node.
 *
 * @param workload {@code Kind/namespace/name}
 * @param isTest it runs only when somebody calls {@code helm test}
 * @param besideRelease it is created while the other pods of the release exist, so that it shares the quotas with them
 * @param doubt why the API server may see another pod than this one, a clause; empty when nothing says so
 */
public record JobPod(String workload, NewPod wanted, boolean isTest, boolean besideRelease, String doubt) {

    /** Whether the release does not fit if this pod is refused. */
    public boolean isRequired() {
        return !isTest && doubt.isEmpty();
    }

    /** Whether a pod of the cluster is a run of the same job, whose share of the quotas the next run gets. */
    public boolean isRun(Pod other) {
        Pod pod = wanted.pod();
        if (!other.namespace().equals(pod.namespace()) || other.state() == Pod.State.TERMINATED) {
            return false;
        }
        if (!other.owner().startsWith("Job/")) {
            return other.name().equals(pod.name());
        }
        // A Job that was made by hand from a CronJob has any name, but the labels of the template.
        return other.owner().replaceFirst("-\\d+$", "").equals("Job/" + pod.name())
                || other.owner().equals("Job/" + pod.name())
                || !pod.labels().isEmpty()
                        && other.labels().entrySet().containsAll(pod.labels().entrySet());
    }
}
