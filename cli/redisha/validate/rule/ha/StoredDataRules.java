package redisha.validate.rule.ha;

import java.util.List;
import java.util.Optional;
import redisha.finding.Severity;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Workload;
import redisha.redis.ImageVersion;
import redisha.redis.RdbFormat;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Rule;

/** Whether a new image reads what the installed one has stored, and sends to its replicas. */
final class StoredDataRules {
    static final List<Rule> RULES =
            List.of(Releases.eachRedis("ha/image-cannot-read-data", StoredDataRules::imageCannotReadData));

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
        if (RdbFormat.reads(reader, writer)) {
            return;
        }
        Field image = redis.container().at("image");
        String data = " the data of the installed " + writer;
        boolean canRelax = RdbFormat.canRelax(reader, writer);
        if (canRelax && redis.conf().text("rdb-version-check").equalsIgnoreCase("relaxed")) {
            findings.add(
                    Severity.WARNING,
                    image,
                    reader + " reads" + data + " only if it knows all types in it",
                    "Save a copy first; streams and hashes whose fields expire may be refused.");
        } else {
            boolean assumed = RdbFormat.isAssumed(reader, writer);
            findings.add(
                    image,
                    reader + (assumed ? " is not known to read" : " cannot read") + data,
                    "Keep " + writer + " or newer" + (canRelax ? ", or set rdb-version-check to relaxed." : "."));
        }
    }
}
