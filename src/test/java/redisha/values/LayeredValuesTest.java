package redisha.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.CommandRun;

/** Values whose meaning depends on the defaults, a profile or an earlier file. */
@Tag("slow")
class LayeredValuesTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void every_removable_default_can_be_null(boolean partsOn) {
        List<String> sets = new ArrayList<>();
        for (Key key : ValuesSchema.load().keys()) {
            if (key.removable() && !key.structured() && key.defaultValue() != null) {
                boolean on = partsOn
                        && key.name().matches("enabled|create")
                        && !key.path().contains("tls");
                sets.add(key.path() + (on ? "=true" : "=null"));
            }
        }

        // Sentinel needs a name, and says so.
        sets.remove("redis.masterGroupName=null");
        // These need another user, a store and a schedule, and say so.
        sets.remove("acl.defaultUser=null");
        // Without this, an empty protection is refused.
        sets.add("allowHalfProtection=true");
        if (partsOn) {
            sets.add("backup.existingClaim=backups");
            sets.remove("backup.schedule=null");
            // It needs Valkey, and says so.
            sets.remove("redis.availabilityZone.enabled=true");
        }

        CommandRun run = CommandRun.of(
                "",
                "render",
                "--no-validate",
                "--notes",
                "--api-versions=monitoring.coreos.com/v1",
                "--set",
                String.join(",", sets));

        assertThat(run.exitCode()).as(run.errors()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            {auth: true, existingSecret: p}  | auth: null                        | 2 | auth: is empty
            existingSecret: p                | auth:                             | 2 | auth: is empty
            replicas: 3                      | persistentVolume: {enabled: null} | 2 | is empty, so it is not clear
            profile: redis-ha                | persistentVolume: {enabled: ""}   | 0 | is empty, which switches it off
            cache: {hardAntiAffinity: false} | cahce: {auth: true}               | 2 | Did you mean 'cache'?
            redis-ha: {}                     | redis-ha2: {replicas: 5}          | 0 | only global is taken
            redis-ha: {}                     | redis-ha.auth: true               | 2 | below 'redis-ha'
            redis-ha: {}                     | {redis-ha: {}, redisHa: {auth: true}} | 2 | Did you mean 'redis-ha'?
            redis-ha: {}                     | image: {repository: my/app}       | 0 | warning: image: is taken for
            {redis-ha: {}, replicas: 1, a: b} | replicas: 5                      | 0 | warning: replicas: is taken for
            {}| {storageClass: &s fast, persistentVolume: {storageClass: *s}}    | 0 | warning: storageClass
            {}| {_tolerations: &t [{operator: Exists}], tolerations: *t}         | 0 | warning: _tolerations
            {}| {storageClass: &s fast, replicas: 3}                             | 2 | unknown key
            {}| {labels: {a: &s fast}, storageClass: *s}                         | 2 | unknown key
            {}| {haProxy: {replicas: &n 3, enabled: false}, replicas: *n}        | 2 | unknown key
            """)
    void a_second_file_has_its_effect_or_gets_a_message(String first, String second, int exitCode, String message)
            throws IOException {
        Path file = Files.writeString(folder.resolve("first.yaml"), first);

        CommandRun run = CommandRun.of(second, "render", "--no-validate", "-f", file, "-f", "-");

        assertThat(run.errors()).contains(message);
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(exitCode);
    }

    @Test
    void the_password_of_another_chart_is_no_error_when_a_profile_sets_ours() {
        CommandRun run = CommandRun.of(
                "global: {redis: {password: x}}", "render", "--no-validate", "--profile", "argo-cd", "-f", "-");

        assertThat(run.exitCode()).as(run.errors()).isZero();
    }

    @Test
    void set_takes_keys_without_their_section() {
        assertThat(CommandRun.of("", "render", "--set", "redis-ha.replicas=5").errors())
                .contains("Leave out 'redis-ha.'");
    }
}
