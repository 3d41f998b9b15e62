package redisha.live;

import java.time.Instant;
import java.util.Optional;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.manifest.Manifest;

/** The CronJob that backs up a release. */
public record BackupSchedule(Manifest cronJob) {
    private static final String SCRIPT = "-configmap/backup.sh";

    /** Empty when the release has none. */
    public static Optional<BackupSchedule> of(NamespaceClient client, LiveRelease release) {
        return release.configs().keySet().stream()
                .filter(key -> key.endsWith(SCRIPT))
                .findFirst()
                .flatMap(key -> client.get(Kind.CRON_JOB, key.replace(SCRIPT, "-backup")))
                .map(BackupSchedule::new);
    }

    public String name() {
        return cronJob.name();
    }

    public Optional<Instant> lastSuccess() {
        return time("lastSuccessfulTime");
    }

    /** Whether the last scheduled run has ended without a backup, and none was made since. */
    public boolean hasFailed() {
        return cronJob.at("status", "active").items().isEmpty()
                && time("lastScheduleTime")
                        .orElse(Instant.MIN)
                        .isAfter(lastSuccess().orElse(Instant.MIN));
    }

    private Optional<Instant> time(String field) {
        return cronJob.at("status", field).text().map(Instant::parse);
    }
}
