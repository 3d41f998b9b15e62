package redisha.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.RenderResult;
import redisha.support.Sandbox;

/** What the container that restores from S3 or SFTP tells rclone, which is a script here that only writes it down. */
@Tag("slow")
@Tag("gate")
class StoreScriptsTest {
    @TempDir
    Path folder;

    private RenderResult rendered;

    @ParameterizedTest
    @ValueSource(strings = {"store.sh", "restore.sh"})
    void scripts_in_arguments_have_nothing_that_flux_or_the_kubelet_replaces(String name) throws IOException {
        assertThat(Files.readString(Path.of("templates/scripts/backup", name))).doesNotContain("${", "$$");
    }

    @Tag("servers")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            ''                                     | Other http://secret.test of-secret
            'endpoint: "http://v.test", region: v' | Other http://v.test v
            """)
    void the_secret_names_endpoint_and_region_unless_the_values_do(String values, String expected) throws Exception {
        SimulatedPod pod = pod(
                        "s3: {source: 's3://b/d.rdb', " + values + "}",
                        "$RCLONE_S3_PROVIDER $RCLONE_S3_ENDPOINT $RCLONE_S3_REGION")
                .set("RCLONE_S3_ENDPOINT", "http://secret.test")
                .set("RCLONE_S3_REGION", "of-secret");

        assertThat(restore(pod, "s3")).isEqualTo(expected);
    }

    @Tag("servers")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            me@host:/d/a:b.rdb              | :sftp:/d/a:b.rdb me host 22
            me@host:~/d.rdb                 | :sftp:d.rdb me host 22
            me@[fd00::1]:/d.rdb             | :sftp:/d.rdb me [fd00::1] 22
            scp://me@host:2222/d/d.rdb      | :sftp:d/d.rdb me host 2222
            scp://me@[fd00::1]//d.rdb       | :sftp:/d.rdb me [fd00::1] 22
            scp://me@[fd00::1]:2222//d.rdb  | :sftp:/d.rdb me [fd00::1] 2222
            """)
    void an_ssh_source_is_read_as_scp_reads_it(String source, String expected) throws Exception {
        SimulatedPod pod =
                pod("ssh: {key: k, source: '" + source + "'}", "$4 $6 $8 ${10}").set("SSH_KEY", "k");

        assertThat(restore(pod, "ssh")).isEqualTo(expected);
    }

    @Tag("servers")
    @Test
    void a_login_in_files_reaches_rclone_and_other_keys_of_its_secret_do_not() throws Exception {
        SimulatedPod pod =
                pod("s3: {source: 's3://b/d.rdb'}", "$AWS_SECRET_ACCESS_KEY $RCLONE_S3_PROVIDER ${auth-} $4");
        Path login = Files.createDirectories(pod.path("/run/redisha/store"));
        Map<String, String> keys = Map.of(
                "AWS_SECRET_ACCESS_KEY", "a 'b' $c",
                "RCLONE_S3_ENDPOINT", "http://secret.test",
                "AWS_CA.pem", "no name of a variable",
                "SOURCE", "s3://other/d.rdb",
                "auth", "of Redis");
        for (Map.Entry<String, String> key : keys.entrySet()) {
            Files.writeString(login.resolve(key.getKey()), key.getValue());
        }

        assertThat(restore(pod, "s3")).isEqualTo("a 'b' $c Other  :s3:b/d.rdb");
    }

    private SimulatedPod pod(String restore, String noted) throws IOException {
        rendered = RenderResult.of("restore: {" + restore + "}");
        return new SimulatedPod(folder, Sandbox.Shell.BUSYBOX, rendered, 0)
                .program(
                        "rclone",
                        "echo \"" + noted + "\" >>\"$SANDBOX/log\"; for file; do :; done; echo REDIS >\"$file\"\n");
    }

    private String restore(SimulatedPod pod, String kind) throws Exception {
        String script = (String) rendered.at(
                "StatefulSet/redis-ha-server", "spec.template.spec.initContainers[restore-" + kind + "].args[1]");
        Sandbox.Outcome outcome = pod.runText(script);
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        return String.join("\n", pod.asked());
    }
}
