package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** What the tests of a volume share. They start no server. */
abstract class VolumeChecks extends MemberChecks {
    /** Of the commands that write, the one fails at which {@code left} reaches 0. */
    static final String FAILING =
            """
            left=0 step=0
            for name in mkdir cat cp printf touch sync mv rm; do
                eval "$name() { [ \\$((left -= 1)) != 0 ] && command $name \\"\\$@\\"; }"
            done
            """;

    Members members(Shell shell) throws IOException {
        members = new Members(Files.createTempDirectory(folder, "pod"), new TestValues().with("replicas: 1"), shell);
        installChanges(members);
        return members;
    }

    static String withLayers(String text) {
        return "set -eu\nADDRESS=a\nSCRIPTS=/readonly-config; . $SCRIPTS/layers.sh\n" + text + "\n";
    }

    String run(String text) throws IOException {
        Members.Outcome outcome = members.runText(0, withLayers(text));
        assertThat(outcome.code()).as(outcome.output()).isZero();
        return outcome.output();
    }

    Path write(String name, String text, int daysOld) {
        try {
            Path file = members.data(0).resolve(name);
            Files.createDirectories(file.getParent());
            return age(Files.writeString(file, text), daysOld);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    static Path age(Path path, int days) throws IOException {
        return Files.setLastModifiedTime(path, FileTime.from(Instant.now().minus(Duration.ofDays(days))));
    }

    Path onlyCopy() throws IOException {
        try (Stream<Path> copies = Files.list(members.data(0).resolve("set-aside"))) {
            List<Path> all = copies.toList();
            assertThat(all).hasSize(1);
            return all.get(0);
        }
    }

    static List<String> files(Path below) throws IOException {
        try (Stream<Path> files = Files.walk(below)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> below.relativize(file).toString())
                    .toList();
        }
    }
}
