package redisha.live;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.manifest.Field;
import redisha.manifest.Manifest;

/**
 * The CronJob that backs up a release.
 *
 * @param jobs its own, also those that were started by hand; none if they were not read
 */
public record BackupSchedule(Manifest cronJob, List<Manifest> jobs) {
    /** Every version that has scheduled backups has this file. What stands before it is the name of the release. */
    private static final String FILE = "-health-configmap/settings.sh";

    /** Empty when the release has none. */
    public static Optional<BackupSchedule> of(NamespaceClient client, LiveRelease release) {
        return release.configs().keySet().stream()
                .filter(key -> key.endsWith(FILE))
                .findFirst()
                .flatMap(key -> client.get(Kind.CRON_JOB, key.replace(FILE, "-backup")))
                .map(cronJob -> new BackupSchedule(cronJob, List.of()));
    }

    /** With its own among these Jobs. */
    public BackupSchedule with(List<Manifest> all) {
        return new BackupSchedule(
                cronJob,
                all.stream()
                        .filter(job -> job.at("metadata", "ownerReferences").items().stream()
                                .anyMatch(owner -> owner.at("kind")
                                                .textOrEmpty()
                                                .equals("CronJob")
                                        && owner.at("name").textOrEmpty().equals(name())))
                        .toList());
    }

    public String name() {
        return cronJob.name();
    }

    public Optional<Instant> lastSuccess() {
        return time("lastSuccessfulTime");
    }

    /** A sentence about the last run that has ended, if that has failed. */
    public Optional<String> failure() {
        Optional<End> last = jobs.stream()
                .flatMap(job -> job.at("status", "conditions").items().stream().map(each -> new End(job.name(), each)))
                .filter(End::isReached)
                .max(Comparator.comparing(End::time));
        if (last.filter(end ->
                        end.hasFailed() && end.time().isAfter(lastSuccess().orElse(Instant.MIN)))
                .isPresent()) {
            return last.map(end -> "The Job " + end.job() + " failed at " + end.time() + ": "
                    + end.condition().at("reason").textOr("no reason is given") + ".");
        }
        return last.isEmpty() && hasEndedWithoutBackup()
                ? Optional.of("The last run of the CronJob " + name() + " made no backup.")
                : Optional.empty();
    }

    private record End(String job, Field condition) {
        boolean isReached() {
            return condition.at("status").textOrEmpty().equals("True")
                    && condition.at("type").textOrEmpty().matches("Complete|Failed");
        }

        boolean hasFailed() {
            return condition.at("type").textOrEmpty().equals("Failed");
        }

        Instant time() {
            return condition.at("lastTransitionTime").text().map(Instant::parse).orElse(Instant.EPOCH);
        }
    }

    /** What the CronJob alone tells of its last scheduled run. */
    private boolean hasEndedWithoutBackup() {
        return cronJob.at("status", "active").items().isEmpty()
                && time("lastScheduleTime")
                        .orElse(Instant.MIN)
                        .isAfter(lastSuccess().orElse(Instant.MIN));
    }

    private Optional<Instant> time(String field) {
        return cronJob.at("status", field).text().map(Instant::parse);
    }
}
