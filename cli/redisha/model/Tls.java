package redisha.model;

/**
 * The certificate files that Redis and Sentinel share, all of one Secret.
 *
 * @param ca empty when none is named
 * @param dhParams empty when none is named
 */
public record Tls(String secretName, String cert, String key, String ca, String dhParams) {}
