package redisha.update;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.command.Main;

/** {@code render --from} keeps the volumes and the password of an installed release, or refuses. */
class InstalledReleaseTest {
    private record Result(int exitCode, String manifests, String messages) {}

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    persistentVolume.enabled=false
                    persistentVolume.size=3Gi
                    persistentVolume.storageClass=fast
                    persistentVolume.storageClass=-
                    persistentVolume.accessModes={ReadWriteOncePod}
                    persistentVolume.labels.backup=daily
                    persistentVolume.annotations.owner=shop
                    podManagementPolicy=OrderedReady
                    """)
    void a_field_that_kubernetes_cannot_change_is_kept_if_the_values_have_forgotten_it(String setting) {
        String installed = render("", "--set auth=false," + setting).manifests();

        Result update = render(installed, "--set auth=false --from -");

        assertThat(update.manifests()).as(update.messages()).isEqualTo(installed);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    (?s)(volumeClaimTemplates:.*?name:) data          | $1 other
                    (?s)(volumeClaimTemplates:.*?)( +)(accessModes:)  | $1$2volumeName: disk\\n$2$3
                    """)
    void a_claim_that_no_values_render_is_refused(String rendered, String patched) {
        String installed =
                render("", "--set auth=false").manifests().replaceFirst(rendered, patched.translateEscapes());

        Result update = render(installed, "--set auth=false --from -");

        assertThat(update.exitCode()).isEqualTo(2);
        assertThat(update.messages()).contains("a volume claim template that no values can render");
    }

    @Test
    void the_user_learns_that_a_new_password_is_not_demanded_at_once() {
        String open = render("", "--set auth=false").manifests();
        String closed = render("", "--set auth=true,existingSecret=s").manifests();
        String update = "--set auth=true,existingSecret=s --from -";

        assertThat(render(open, update).messages()).contains("Redis stays open");
        assertThat(render(closed, update).messages()).doesNotContain("Redis stays open");
    }

    private static Result render(String input, String options) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = Main.run(
                new ByteArrayInputStream(input.getBytes(UTF_8)),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                ("render --no-validate " + options).split(" "));
        return new Result(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }
}
