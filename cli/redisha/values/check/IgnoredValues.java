package redisha.values.check;

import java.util.List;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.values.Key;
import redisha.values.ValuesSchema;
import redisha.values.VitalKeys;

/**
 * Values that have no effect because of another one. For passwords, TLS, persistence and restores that is an error, unless the
 * user has written the other value too: then it is a decision, and a warning.
 */
record IgnoredValues(CheckedValues values) {

    void check(ValuesSchema schema) {
        passwords("", "redisPassword");
        passwords("sentinel.", "sentinel.password");
        tls();
        storage();
        needs("restore.s3.source", "restore.s3.access_key", "restore.s3.secret_key");
        needs("restore.s3.source", "restore.s3.endpoint", "restore.s3.existingSecret");
        if (values.isOn("restore.s3.existingSecret")) {
            overridden("restore.s3.secret_key", "restore.s3.existingSecret");
        }
        needs("backup.enabled", "backup.existingClaim", "backup.s3.destination", "backup.schedule");
        needs("backup.s3.destination", "backup.s3.existingSecret", "backup.s3.endpoint");
        needs("restore.ssh.source", "restore.ssh.key", "restore.ssh.knownHosts");
        needs("join.host", "join.port");
        schema.keys().forEach(this::forgottenSwitch);
        ofOtherCharts("global.redis.password", "auth");
        ofOtherCharts("global.imageRegistry", "imageRegistry");
        if (values.isOn("haproxy.customConfig")) {
            overridden("haproxy.extraConfig", "haproxy.customConfig");
        }
    }

    private void passwords(String prefix, String literal) {
        String secret = prefix + "existingSecret";
        needs(prefix + "auth", literal);
        if (!prefix.isEmpty() || !values.isOn("restore.existingSecret")) {
            needs(prefix + "auth", secret);
        }
        if (values.isOn(prefix + "auth") && values.isOn(secret)) {
            overridden(literal, secret);
        }
    }

    private void tls() {
        needs("redis.tlsPort", "redis.tlsReplication");
        needs("sentinel.tlsPort", "sentinel.tlsReplication");
        if (!values.isOn("sentinel.tlsPort")) {
            needs("redis.tlsPort", "tls.secretName");
        }
        needs("haproxy.tls.enabled", "haproxy.tls.secretName");
        needs("haproxy.enabled", "haproxy.tls.enabled");
    }

    private void storage() {
        String claims = "persistentVolume.enabled";
        if (!values.isOn(claims)) {
            needs(claims, "persistentVolume.size", "persistentVolume.storageClass");
            return;
        }
        for (String path : List.of("hostPath.path", "emptyDir")) {
            if (values.isChanged(path)) {
                values.add(
                        values.isWritten("persistentVolume") ? Severity.WARNING : Severity.ERROR,
                        path,
                        "has no effect, because the data is on a PersistentVolumeClaim",
                        "Set " + claims + " to false, or remove this key.");
            }
        }
        ofOtherCharts("global.storageClass", "persistentVolume.storageClass");
        ofOtherCharts("global.defaultStorageClass", "persistentVolume.storageClass");
    }

    /** A part such as the exporter has settings, and nobody has switched it on or off. */
    private void forgottenSwitch(Key part) {
        String enabled = part.path() + ".enabled";
        if (part.properties().containsKey("enabled")
                && Boolean.FALSE.equals(values.merged().plain(enabled))
                && !values.isWritten(enabled)
                && !VitalKeys.isVital(enabled)) {
            changedBelow(part).findFirst().ifPresent(path -> needs(enabled, path));
        }
    }

    private Stream<String> changedBelow(Key key) {
        return key.structured()
                ? key.properties().values().stream().flatMap(this::changedBelow)
                : Stream.of(key.path()).filter(values::isChanged).filter(path -> !VitalKeys.isVital(path));
    }

    private void needs(String other, String... paths) {
        for (String path : paths) {
            if (values.isChanged(path) && !values.isOn(other)) {
                boolean flag = other.endsWith("auth") || other.endsWith("enabled");
                values.add(
                        severity(path, other),
                        path,
                        "has no effect, because " + other + (flag ? " is false" : " is not set"),
                        "Set " + other + (flag ? " to true" : "") + ", or remove this key.");
            }
        }
    }

    private void overridden(String path, String by) {
        if (values.isChanged(path)) {
            values.add(
                    Severity.WARNING,
                    path,
                    "has no effect, because " + by + " is used instead",
                    "Remove one of the two.");
        }
    }

    /** Global values that other charts read. */
    private void ofOtherCharts(String path, String ours) {
        if (values.isChanged(path) && !values.isWritten(ours)) {
            values.add(severity(path, ours), path, "has no effect on this release", "Set " + ours + " as well.");
        }
    }

    private Severity severity(String path, String other) {
        boolean decided = values.isWritten(other) || values.isRemoved(other) || values.isOn(other);
        return VitalKeys.isVital(path) && !decided ? Severity.ERROR : Severity.WARNING;
    }
}
