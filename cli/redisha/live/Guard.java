package redisha.live;

import redisha.cluster.NamespaceClient;

/** The container of redisha's members that decides when Redis starts, and in which role. */
public record Guard(NamespaceClient client, LivePod pod) {
    public static final String CONTAINER = "split-brain-fix";

    /**
     * Why it does not start Redis; empty when it has, or is of a version or chart that does not say.
     *
     * @throws redisha.cluster.ApiFailure when it cannot be asked
     */
    public String waitsFor(int millis) {
        return client.exec(pod.name(), CONTAINER, millis, "cat", "/data/conf/waiting")
                .out()
                .strip();
    }
}
