package redisha.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.finding.UserError;
import redisha.redis.DumpStream;
import redisha.support.Namespace;
import redisha.support.Programs;

/** Dumps of a real Redis, as they are streamed and checked. */
@Tag("servers")
@Tag("gate")
class DumpTest {
    private final Random random = new Random(7);

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"yes, yes", "no, yes", "yes, no"})
    void a_streamed_dump_is_whole(String diskless, String checksum) throws Exception {
        byte[] bytes = dump(30_000, diskless, checksum);
        DumpCheck.Dump dump = check(bytes);

        assertThat(dump.size()).isEqualTo(bytes.length);
        assertThat(dump.number("used-mem")).isGreaterThan(dump.size());
        assertThat(dump.server()).matches("(Redis|Valkey) \\d+\\..*");
        assertThat(Namespace.run("", "redis-check-rdb " + Files.write(folder.resolve("copy.rdb"), bytes)))
                .contains("30000 keys read");
    }

    @Test
    void every_truncation_and_every_changed_byte_is_found() throws Exception {
        byte[] whole = dump(20, "yes", "yes");
        for (int i = 0; i < whole.length; i++) {
            byte[] cut = Arrays.copyOf(whole, i);
            byte[] changed = whole.clone();
            changed[i] ^= (byte) (1 << random.nextInt(8));

            assertThatThrownBy(() -> check(cut)).isInstanceOf(UserError.class);
            assertThatThrownBy(() -> check(changed)).isInstanceOf(UserError.class);
        }
    }

    @ParameterizedTest
    @CsvSource({"$100, ended before", "$EOF:mark, ended before", "-NOMASTERLINK, refuses SYNC: NOMASTERLINK"})
    void a_refusal_or_an_early_end_is_an_error(String reply, String message) {
        byte[] replies = ("+OK\r\n+OK\r\n-ERR\r\n\n\n" + reply + "\r\nREDIS0009").getBytes(StandardCharsets.US_ASCII);
        OutputStream nowhere = OutputStream.nullOutputStream();

        assertThatThrownBy(() -> DumpStream.copy(new ByteArrayInputStream(replies), nowhere, nowhere))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(message);
    }

    /** Valkey 9.1 otherwise sends nothing once a hash field has an expiry. */
    @Test
    void the_server_is_told_that_every_format_will_do() throws IOException {
        byte[] replies = "+OK\r\n+OK\r\n+OK\r\n$0\r\n".getBytes(StandardCharsets.US_ASCII);
        ByteArrayOutputStream commands = new ByteArrayOutputStream();

        DumpStream.copy(new ByteArrayInputStream(replies), commands, OutputStream.nullOutputStream());

        assertThat(commands.toString(StandardCharsets.US_ASCII)).endsWith("REPLCONF version 99.0.0\r\nSYNC\r\n");
    }

    private DumpCheck.Dump check(byte[] bytes) {
        DumpCheck check = new DumpCheck();
        int done = 0;
        while (done < bytes.length) {
            int count = Math.min(bytes.length - done, random.nextInt(100));
            check.write(bytes, done, count);
            done += count;
        }
        return check.result("dump.rdb");
    }

    private byte[] dump(int keys, String diskless, String checksum) throws Exception {
        Path socket = folder.resolve("s");
        Path conf = Files.writeString(
                folder.resolve("redis.conf"),
                "port 0\nunixsocket s\nrepl-diskless-sync-delay 0\nrepl-diskless-sync %s\nrdbchecksum %s\n"
                        .formatted(diskless, checksum));
        Process redis = new ProcessBuilder(Programs.path("redis-server").toString(), conf.toString())
                .directory(folder.toFile())
                .start();
        try {
            assertThat(redis.inputReader().lines().anyMatch(line -> line.contains("to accept connections")))
                    .isTrue();
            Namespace.run(
                    "",
                    "redis-cli -s " + socket + " eval 'for i = 1, " + keys
                            + " do redis.call(\"set\", i, redis.sha1hex(i)) end' 0");
            try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
                ByteArrayOutputStream dump = new ByteArrayOutputStream();
                DumpStream.copy(Channels.newInputStream(channel), Channels.newOutputStream(channel), dump);
                return dump.toByteArray();
            }
        } finally {
            redis.destroyForcibly().waitFor();
        }
    }
}
