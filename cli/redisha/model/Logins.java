package redisha.model;

/**
 * What the servers demand of their user {@code default}.
 *
 * @param sentinelIsForgotten whether Redis has a password, Sentinel lets everybody in, and the values do not say that this is wanted
 */
public record Logins(Login redis, Login sentinel, boolean sentinelIsForgotten) {
    /**
     * @param access {@code open}, {@code password} or {@code off}
     * @param written whether the user has asked for no more than that
     */
    public record Login(String access, boolean written) {}
}
