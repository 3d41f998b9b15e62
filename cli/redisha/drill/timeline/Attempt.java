package redisha.drill.timeline;

import redisha.drill.release.DrillRelease;

/**
 * One command that a client sent, whether or not it was answered. A write appends its number to the list of its client;
 * a number that was not acknowledged is sent again until it is, so that one number may have several attempts.
 *
 * @param client who sent it, {@code writer-0}; the name of its list as well
 * @param route the way from the client to Redis
 * @param write false for a read
 * @param number what was written, counted from 0 by each client; -1 for a read
 * @param start when it was sent, in milliseconds since the origin of the timeline
 * @param end when the answer came, or the client gave up
 * @param server the pod whose Redis its connection led to, empty when the client did not know
 * @param error empty when it was acknowledged; else the class of error, one word for a reply ({@code NOREPLICAS},
 *     {@code READONLY}) and a phrase for the connection ({@code connection refused}, {@code read timed out})
 */
public record Attempt(
        String client, Route route, boolean write, long number, double start, double end, String server, String error) {
    private static final String FEW_REPLICAS = "NOREPLICAS";

    public Attempt {
        if (end < start) {
            throw new IllegalArgumentException("ends at " + end + " before it starts at " + start);
        }
    }

    /**
     * Whether the server that answered called itself master, even if it refused the write because replicas were missing. The old
     * server of a move gives that answer because it is closed for good.
     */
    boolean answeredByMaster() {
        return acknowledged() || error.equals(FEW_REPLICAS) && !server.equals(DrillRelease.OLD);
    }

    public boolean acknowledged() {
        return error.isEmpty();
    }

    public boolean isWriteThroughProxy() {
        return write && route == Route.PROXY;
    }

    public enum Route {
        /** Through a proxy that can reach the majority, to its port for the master. */
        PROXY,
        /** Through a proxy, to its port for reading. */
        READ_ONLY,
        /** Through a proxy, or straight to Redis where there is none, on the side of a partition that holds the minority. */
        MINORITY
    }
}
