package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.render.ConfigFiles;
import redisha.support.Await;

/** A release gets the warning {@code unprotected-copies} exactly if {@code can_gate} gives its members no gate. */
class GateConditionsTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            true  | {}
            true  | {auth: true, existingSecret: cache}
            true  | redis: {disableCommands: [KEYS]}
            false | redis: {disableCommands: [CONFIG]}
            false | redis: {disableCommands: [shutdown]}
            true  | redis: {disableCommands: [CONFIG], customConfig: port 6379}
            false | redis: {customCommand: [redis-server]}
            false | redis: {customArgs: [--hz, "20"]}
            true  | redis: {customCommand: [], customArgs: []}
            false | redis: {config: {aclfile: /data/users}}
            true  | redis: {config: {aclfile: ""}}
            false | redis: {config: {user: [app on nopass, default on nopass +@all]}}
            """)
    void both_read_the_values_alike(boolean gated, String yaml) throws IOException {
        values.with(yaml);

        assertThat(hasGate()).as("the gate").isEqualTo(gated);
        assertThat(isWarned()).as("the warning").isEqualTo(!gated);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            false | include /data/more.conf
            false | \\t ACLFILE\\t/data/users
            true  | # aclfile /data/users
            false | requirepass own
            true  | requirepass ''
            true  | requirepass 'replace-default-auth'\\r
            false | requirepass replace-default-auth-2
            false | masterauth own
            true  | masterauth replace-default-auth
            false | primaryauth own
            true  | primaryauth replace-default-auth
            false | masteruser own
            false | masteruser ''
            false | primaryuser own
            false | user 'default' on nopass +@all
            true  | user DEFAULT on nopass
            true  | user default-reader on nopass
            false | rename-command 'Config' other
            false | rename-command SHUTDOWN ''
            true  | rename-command KEYS config-keys
            """)
    void both_read_a_line_of_redis_conf_alike(boolean gated, String line) throws IOException {
        both_read_the_values_alike(gated, "redis: {customConfig: \"port 6379\\n" + line + "\\nhz 10\"}");
    }

    @Test
    void a_single_member_gets_no_warning_since_it_follows_nobody() throws IOException {
        values.with("{replicas: 1, redis: {disableCommands: [SHUTDOWN]}}");

        assertThat(hasGate()).isFalse();
        assertThat(isWarned()).isFalse();
    }

    @Test
    void a_move_gets_no_warning_since_it_is_meant_to_copy_another_server() throws IOException {
        values.with("join: {host: old.example}");

        assertThat(hasGate()).isFalse();
        assertThat(isWarned()).isFalse();
    }

    private boolean isWarned() {
        return values.warnings().toString().contains("[unprotected-copies]");
    }

    private boolean hasGate() throws IOException {
        Map<String, String> files = ConfigFiles.of(values.release()).mounted();
        for (String name : List.of("redis.conf", "settings.sh", "server_config.sh", "gate.sh")) {
            Files.writeString(folder.resolve(name), files.get(name).replace("/readonly-config", "."));
        }
        Process shell = new ProcessBuilder(
                        "sh", "-euc", "unset AUTH; . ./settings.sh; . ./server_config.sh; . ./gate.sh; can_gate")
                .directory(folder.toFile())
                .start();
        assertThat(shell.errorReader().lines()).isEmpty();
        return Await.exitCode("can_gate", shell) == 0;
    }
}
