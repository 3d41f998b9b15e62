package redisha.model;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a password comes from.
 *
 * @param secret name of the Secret
 * @param key the key in it
 * @param literal the password itself when the values hold it and redisha makes the Secret, else null
 * @param generated whether the chart will generate it; {@code literal} then only stands in for it
 */
public record Password(String secret, String key, String literal, boolean generated) {
    private static final String STAND_IN = "generated-when-helm-installs";

    /**
     * Reads the password of a server.
     *
     * @param prefix of the keys {@code auth}, {@code authKey} and {@code existingSecret}
     * @param literalPath the key of the password itself
     * @param madeSecret the Secret that redisha makes when none exists
     * @return null when the server wants no password
     */
    static Password read(ReleaseInput input, String prefix, String literalPath, String madeSecret) {
        if (!input.flag(prefix + "auth")) {
            return null;
        }
        String key = input.text(prefix + "authKey");
        String existing = input.evaluated(prefix + "existingSecret");
        if (!existing.isEmpty()) {
            return new Password(existing, key, null, false);
        }
        String literal = input.text(literalPath);
        boolean generated = literal.isEmpty() && input.target().helmSeesCluster();
        return new Password(madeSecret, key, generated ? STAND_IN : literal, generated);
    }

    /** ACL rules with hashes in place of their passwords, unless quotes make it hard to tell where one ends. */
    static String hashedIn(String rules) {
        return rules.matches("(?s).*[\"'\t].*")
                ? rules
                : Stream.of(rules.split(" ", -1))
                        .map(rule ->
                                rule.startsWith(">") && !rule.contains("replace-default-") && !rule.startsWith(">$")
                                        ? "#" + sha256(rule.substring(1))
                                        : rule)
                        .collect(Collectors.joining(" "));
    }

    /** In hexadecimal digits. */
    public static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    public boolean isLiteral() {
        return literal != null;
    }

    /** Never shows the password. */
    @Override
    public String toString() {
        return "Password[" + secret + "/" + key + "]";
    }
}
