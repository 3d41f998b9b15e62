package redisha.update;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.command.Main;

/** A change that needs all members stopped gets the steps for that only if the installed ones keep their data. */
@Tag("slow")
@Tag("gate")
class StopAdviceTest {
    private static final Path MEMBERS = Path.of("src/test/resources/rules/objects/members.yaml");

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    it saves        | true  | save 900 1                 | $0
                    it appends      | true  | ( +)save 900 1             | $1save ""\\n$1appendonly yes
                    it does neither | false | save 900 1                 | save ""
                    no ConfigMap    | false | kind: ConfigMap            | kind: Other
                    no claims       | false | volumeClaimTemplates:      | other:
                    claims that go  | false | ( +)volumeClaimTemplates:  | $1persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}\\n$0
                    """)
    void the_installed_members_decide(String name, boolean isAdvised, String wanted, String installed)
            throws IOException {
        String before =
                Files.readString(MEMBERS).replace("26379", "26380").replaceFirst(wanted, installed.translateEscapes());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(out, false, UTF_8);

        Main.run(
                new ByteArrayInputStream(before.getBytes(UTF_8)),
                stream,
                stream,
                ("validate " + MEMBERS + " --from - --only ha/change-splits-members").split(" "));

        assertThat(out.toString(UTF_8)).contains("[ha/change-splits-members]");
        assertThat(out.toString(UTF_8).contains("replicas: 0")).isEqualTo(isAdvised);
    }
}
