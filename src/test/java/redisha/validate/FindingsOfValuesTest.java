package redisha.validate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.CommandRun;

/** Findings speak of what the user wrote, and of no password. */
class FindingsOfValuesTest {
    private static final String PROFILE = "{profile: redis-ha, haproxy: {enabled: true}}";

    @TempDir
    Path top;

    @Test
    void what_the_profile_brings_is_one_note() {
        CommandRun run = CommandRun.of(PROFILE, "validate", "-f", "-", "--fail-on", "warning");

        assertThat(run.output()).contains("[values/profile]", " objects, 1 note");
        assertThat(run.exitCode()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "sarif"})
    void that_note_stands_in_a_file(String format) throws IOException {
        Files.writeString(
                top.resolve("helmfile.yaml"), "releases: [{name: a, chart: a/redis-ha, values: [" + PROFILE + "]}]");

        assertThat(CommandRun.of("", "validate", top, "-o", format).output())
                .contains("values/profile", "helmfile.yaml")
                .doesNotContainPattern("\"profile( |%20)redis-ha\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"validate", "check"})
    void programs_get_each_of_them_too(String verb) {
        CommandRun run = CommandRun.of(PROFILE, verb, "-f", "-", "--fail-on", "warning", "-o", "json");

        assertThat(run.output()).contains("values/profile", "ha/haproxy-without-maxconn", "haproxy.checkFall");
        assertThat(run.exitCode()).isZero();
    }

    @Test
    void each_of_them_can_be_asked_for() {
        assertThat(CommandRun.of(PROFILE, "validate", "-f", "-", "--verbose").output())
                .contains("note    haproxy.checkFall: ", "Set haproxy.checkFall to 3.")
                .doesNotContain("global section", "[values/profile]");
        assertThat(CommandRun.of(PROFILE, "validate", "-f", "-", "--only", "haproxy-without-maxconn")
                        .output())
                .contains("1 warning", "The key for that is haproxy.maxconn.");
    }

    @Test
    void what_the_user_adds_to_the_profile_is_reported() {
        String values = "{profile: redis-ha, replicas: 5, haproxy: {enabled: true, timeout: {check: 3s}}}";

        assertThat(CommandRun.of(values, "validate", "-f", "-").output())
                .contains("warning haproxy.timeout.check: ", "[ha/quorum-not-majority]", "1 note");
    }

    @Test
    void an_entry_that_ignores_a_finding_of_the_profile_stays_in_use() throws IOException {
        Files.writeString(
                top.resolve("helmfile.yaml"), "releases: [{name: a, chart: a/redis-ha, values: [" + PROFILE + "]}]");
        Path config = Files.writeString(
                top.resolve(".redisha.yaml"), "ignore: [{rule: haproxy-without-maxconn, reason: known}]");

        assertThat(CommandRun.of("", "validate", top, "--config", config).output())
                .contains("1 release checked, 1 note, 1 ignored");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stringData: {auth:zq7x}",
                "stringData: {zq7x!: 5, other: a}",
                "data: {'zq7x!': '%'}, stringData: {'zq7x!': b}"
            })
    void a_key_of_a_secret_that_is_no_name_is_not_printed(String data) {
        String objects = "{apiVersion: v1, kind: Secret, metadata: {name: a}, " + data + "}\n---\n"
                + "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: 'a:1',"
                + " env: [{name: A, valueFrom: {secretKeyRef: {name: a, key: auth}}}]}]}}";

        assertThat(CommandRun.of(objects, "validate", "-", "-o", "json").output())
                .contains("api/bad-data-key", "api/missing-data-key")
                .doesNotContain("zq7x");
    }

    @Test
    void a_number_of_members_under_the_key_of_another_chart_leads_to_ours() {
        assertThat(CommandRun.of("replica: 5", "check", "-f", "-").output()).contains("write replicas");
    }
}
