package redisha.model;

/**
 * Where a password comes from.
 *
 * @param secret name of the Secret
 * @param key the key in it
 * @param literal the password itself when redisha makes the Secret, else null
 * @param awaited whether the values give neither it nor a Secret, so that the pods wait until the user has created the Secret
 * @param generated whether the chart has made one in the place of one that would be awaited
 */
public record Password(String secret, String key, String literal, boolean awaited, boolean generated) {
    /** Never shows the password. */
    @Override
    public String toString() {
        return "Password[" + secret + "/" + key + "]";
    }
}
