package redisha.validate.rule.ha;

import java.util.List;
import java.util.Optional;
import redisha.finding.Severity;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Workload;
import redisha.redis.ImageVersion;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Rule;

/** Whether a new image reads what the installed one has stored, and sends to its replicas. */
final class StoredDataRules {
    static final List<Rule> RULES =
            List.of(Releases.eachRedis("ha/image-cannot-read-data", StoredDataRules::imageCannotReadData));

    /** Valkey began as this version of Redis, and kept its format until version 9. */
    private static final int FORK = 702;

    /** Each version of Redis after this one is assumed to have a format of its own. */
    private static final int LAST_MEASURED = 808;

    /** The versions of Redis that began a new format of dump.rdb, newest first. */
    private static final List<Integer> NEW_FORMATS = List.of(LAST_MEASURED, 806, 704, FORK, 700, 500, 0);

    private StoredDataRules() {}

    private static void imageCannotReadData(Server redis, Release release, Findings findings) {
        Manifest wanted = redis.workload().manifest();
        Optional<ImageVersion> reader = ImageVersion.of(redis.container().image());
        findings.input()
                .before()
                .flatMap(before -> before.find(wanted.kind(), wanted.namespace(), wanted.name()))
                .flatMap(Workload::of)
                .flatMap(installed -> installed.spec().containers().stream()
                        .filter(each -> each.name().equals(redis.container().name()))
                        .findFirst())
                .filter(installed -> !installed.image().equals(redis.container().image()))
                .ifPresent(installed -> {
                    Optional<ImageVersion> writer = ImageVersion.of(installed.image());
                    if (reader.isPresent() && writer.isPresent()) {
                        compare(reader.get(), writer.get(), redis, findings);
                    } else {
                        findings.add(
                                Severity.INFO,
                                redis.container().at("image"),
                                "the names do not tell whether this image can read the data of " + installed.image(),
                                "Make sure that it is not an older version.");
                    }
                });
    }

    private static void compare(ImageVersion reader, ImageVersion writer, Server redis, Findings findings) {
        if (reads(reader, writer)) {
            return;
        }
        Field image = redis.container().at("image");
        String data = " the data of the installed " + writer;
        boolean canRelax = reader.isValkey() && reader.number() >= (writer.isValkey() ? 801 : 900);
        if (canRelax && redis.conf().text("rdb-version-check").equalsIgnoreCase("relaxed")) {
            findings.add(
                    Severity.WARNING,
                    image,
                    reader + " reads" + data + " only if it knows all types in it",
                    "Save a copy first; streams and hashes whose fields expire may be refused.");
        } else {
            boolean assumed = !reader.isValkey() && !writer.isValkey() && reader.number() >= LAST_MEASURED;
            findings.add(
                    image,
                    reader + (assumed ? " is not known to read" : " cannot read") + data,
                    "Keep " + writer + " or newer" + (canRelax ? ", or set rdb-version-check to relaxed." : "."));
        }
    }

    private static boolean reads(ImageVersion reader, ImageVersion writer) {
        if (writer.isValkey() && writer.number() >= 900) {
            return reader.isValkey() && reader.number() / 100 >= writer.number() / 100;
        }
        return format(reader) >= format(writer);
    }

    /** The first version of Redis with the same format. */
    private static int format(ImageVersion version) {
        int number = version.isValkey() ? FORK : version.number();
        return number > LAST_MEASURED
                ? number
                : NEW_FORMATS.stream()
                        .filter(first -> first <= number)
                        .findFirst()
                        .orElseThrow();
    }
}
