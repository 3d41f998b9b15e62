package redisha.model;

import java.util.List;

/** Refuses backups that would be stored nowhere, and alerts that could not fire. */
final class BackupValues {
    private BackupValues() {}

    static void check(ReleaseInput input) {
        if (input.flag("backup.enabled")) {
            checkBackup(input);
        }
        for (String needed : List.of("prometheusRule.enabled", "exporter.enabled")) {
            if (input.flag("prometheusRule.alerts") && !input.flag(needed)) {
                input.error("prometheusRule.alerts", "needs " + needed, "Set that to true.");
            }
        }
    }

    private static void checkBackup(ReleaseInput input) {
        String destination = input.text("backup.s3.destination");
        if (destination.isEmpty() == input.text("backup.existingClaim").isEmpty()) {
            input.error(
                    "backup.enabled",
                    "needs exactly one place for the backups",
                    "Set either backup.s3.destination or backup.existingClaim.");
        }
        if (!destination.isEmpty() && !destination.matches("(?s)s3://[^/].*")) {
            input.error("backup.s3.destination", "is not the address of a bucket", "Write s3://bucket/folder.");
        }
        if (!input.text("backup.schedule").matches("@[a-z]+( \\w+)?|[\\w*?,/-]+( +[\\w*?,/-]+){4}")) {
            input.error("backup.schedule", "is not a cron schedule", "Write five fields, such as \"0 3 * * *\".");
        }
    }
}
