package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import redisha.render.ConfigFiles;
import redisha.support.Await;
import redisha.support.FreePorts;
import redisha.support.Programs;

/** For a minute after a node is lost, the Service of the other side leads some connections to a proxy that never answers. */
@Tag("servers")
class DeadProxyTest {
    @TempDir
    Path folder;

    /** JUnit warns about each link that it deletes. */
    @AfterEach
    void deleteLinks() throws IOException {
        try (var links = Files.newDirectoryStream(folder.resolve("bin"))) {
            for (Path link : links) {
                Files.delete(link);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Shell.class)
    void one_unanswered_connection_does_not_make_the_other_side_silent(Shell shell) throws IOException {
        int port = FreePorts.next();
        Process source = new ProcessBuilder(
                        Programs.path("redis-server").toString(), "--bind", "127.0.0.1", "--port", "" + port)
                .directory(folder.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (Link link = new Link(port)) {
            Await.seen("PONG", () -> Wire.ask("127.0.0.1", port, null, "PING"));
            link.swallowNext();

            assertThat(run(shell, "OTHER_PORT=" + link.port() + "; ask_other_side any; echo \"$OTHER\""))
                    .startsWith("other state=master ")
                    .hasLineCount(1);
        } finally {
            Await.exitCode("the source", source.destroyForcibly());
        }
    }

    /** The answers to ROLE are made up, since no connect hangs on loopback. 200 of them stand for a second. */
    @ParameterizedTest
    @CsvSource({"connecting, 300, 1", "connecting, 900, 2", "handshake, 900, 1"})
    void redis_dials_again_only_while_nobody_accepts_and_then_loses_its_login(String state, int answers, int dials)
            throws IOException {
        String role = "\"slave\",\"east\",6379,\"%s\",-1\n";
        Files.writeString(folder.resolve("roles"), role.formatted(state).repeat(answers) + role.formatted("sync"));

        assertThat(run(Shell.BUSYBOX, "follow_once 'east 6379' <roles"))
                .isEqualTo("replicaof localhost 0\nreplicaof east 6379\n".repeat(dials)
                        + "config set masteruser redisha-standby-waits\n");
    }

    private String run(Shell shell, String commands) throws IOException {
        TestValues values = new TestValues().with("standby: {enabled: true, host: 127.0.0.1}");
        for (var file : ConfigFiles.of(values.release()).mounted().entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        Path bin = Files.createDirectory(folder.resolve("bin"));
        shell.furnish(bin);
        String start = "SCRIPTS=. PATH=$PWD/bin:$PATH; . ./layers.sh; . ./standby.sh; ";
        Process process = new ProcessBuilder(bin.resolve("sh").toString(), "-euc", start + commands)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }
}
