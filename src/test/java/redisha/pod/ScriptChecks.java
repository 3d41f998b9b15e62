package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;
import redisha.support.FreePorts;
import redisha.support.Programs;

/**
 * What the tests of single scripts share: a release in which nothing runs but what a test starts, and a Redis outside it.
 * Each member has a {@link ScriptClock}. {@link DisabledChecksTest} calls their methods itself, several at a time, so those have no parameters and share nothing.
 */
@Tag("gate")
abstract class ScriptChecks {
    static final String OUTSIDE = "127.0.0.20";

    @TempDir
    Path folder;

    /** The texts that take the place of scripts, by their paths in templates/scripts. */
    Map<String, String> changed = Map.of();

    final TestValues values = new TestValues().withSlowSentinels();
    Members members;
    final int outsidePort = FreePorts.next();

    private final Map<Integer, ScriptClock> clocks = new HashMap<>();
    private final List<Process> outside = new ArrayList<>();

    /** Waits of whole seconds pass at once. */
    void release(int replicas, String yaml) throws IOException {
        values.with("{replicas: " + replicas + ", haproxy: {enabled: false}}").with(yaml);
        members = new Members(folder, values, Shell.BUSYBOX);
        installChanges(members);
        for (int index : members.release().indexes()) {
            clocks.put(index, new ScriptClock(members, index));
            before(index, "sleep", "case $1 in *.*) ;; *) exit 0 ;; esac");
        }
    }

    ScriptClock clock(int index) {
        return clocks.get(index);
    }

    /** A test that makes a release itself, or gives it other files, calls this before it runs a script there. */
    void installChanges(Members release) throws IOException {
        for (int index : release.release().indexes()) {
            for (String path : changed.keySet()) {
                for (String mount : List.of("readonly-config", "health")) {
                    Path file = release.home(index)
                            .resolve(mount)
                            .resolve(Path.of(path).getFileName());
                    if (Files.exists(file)) {
                        Members.executable(file, release.local(index, script(path)));
                    }
                }
            }
        }
    }

    String script(String path) throws IOException {
        return changed.getOrDefault(path, Files.readString(Path.of("templates/scripts", path)));
    }

    void install(int index, String path, String text) throws IOException {
        Path file = members.home(index)
                .resolve("readonly-config")
                .resolve(Path.of(path).getFileName());
        Members.executable(file, members.local(index, text));
    }

    /** Has a member run this shell text before each call of a program. In it, {@code real} is the program as it was. */
    void before(int index, String program, String text) throws IOException {
        Path file = members.home(index).resolve("bin").resolve(program);
        Path real = Files.createTempDirectory(file.getParent(), "real").resolve(program);
        if (Files.exists(file)) {
            Files.move(file, real);
        } else {
            Files.createSymbolicLink(real, Programs.path(program));
        }
        Members.executable(
                file,
                "#!/bin/sh\nreal() { %1$s \"$@\"; }\n%2$s\nexec %1$s \"$@\"\n"
                        .formatted(real, members.local(index, text)));
    }

    /** The real rclone gets this folder wherever a script names a bucket. */
    Path buckets() throws IOException {
        Path buckets = Files.createDirectories(folder.resolve("buckets"));
        before(
                0,
                "rclone",
                "for word; do shift; case $word in :s3:*) word=%s/${word#:s3:} ;; esac; set -- \"$@\" \"$word\"; done"
                        .formatted(buckets));
        return buckets;
    }

    void init(int index) {
        assertSucceeded(members.run(index, "readonly-config/init.sh"));
    }

    void startSentinel(int index) {
        members.sentinel(index);
        Await.seen("PONG", () -> members.askSentinel(index, "PING"));
    }

    /** Runs shell text where the functions of the guard and of these further scripts are known. */
    Members.Outcome inGuard(int index, String scripts, String text) throws IOException {
        return members.runText(
                index,
                """
                set -eu
                SCRIPTS=/readonly-config
                for file in layers.sh %s; do . "$SCRIPTS/$file"; done
                ADDRESS=$(own_address)
                mkdir -p "$PROCESSES"
                begin start
                %s
                """
                        .formatted(scripts, text));
    }

    /** Starts the Redis outside the release, with one key. */
    void startOutside() throws IOException {
        Process redis = new ProcessBuilder(Programs.path("redis-server").toString(), "-")
                .directory(Files.createDirectories(folder.resolve("outside")).toFile())
                .redirectOutput(folder.resolve("outside.log").toFile())
                .start();
        outside.add(redis);
        try (Writer settings = redis.outputWriter()) {
            settings.write(
                    """
                    bind %s
                    port %d
                    save ""
                    hz 100
                    repl-diskless-sync no
                    repl-diskless-sync-delay 0
                    repl-ping-replica-period 3600
                    """
                            .formatted(OUTSIDE, outsidePort));
        }
        Await.seen("OK", () -> askOutside("SET key outside"));
    }

    void stopOutside() {
        outside.forEach(redis -> Await.exitCode("the Redis outside", redis.destroyForcibly()));
    }

    String askOutside(String command) {
        return Wire.ask(OUTSIDE, outsidePort, null, command.split(" "));
    }

    static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    static void assertSucceeded(Members.Outcome outcome) {
        assertThat(outcome.code()).as(outcome.output()).isZero();
    }

    static void assertFailed(Members.Outcome outcome, String reason) {
        assertThat(outcome.output()).contains(reason);
        assertThat(outcome.code()).as(outcome.output()).isNotZero();
    }

    @AfterEach
    void stop() {
        stopOutside();
        if (members != null) {
            members.close();
        }
    }
}
