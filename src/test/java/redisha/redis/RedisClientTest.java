package redisha.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.FreePorts;

@Tag("servers")
@Tag("gate")
class RedisClientTest {
    @TempDir
    Path folder;

    private static List<String> ask(RedisAccess access, String host, int port, String... command) {
        try (RedisClient client = RedisClient.ofRedis(new Connections(access, 30_000), host, port)) {
            return client.ask(command);
        }
    }

    @Test
    void an_error_reply_throws_without_the_arguments() {
        try (LocalRedis server = new LocalRedis(folder, "rename-command CONFIG ''");
                RedisClient client = server.client()) {
            assertThatThrownBy(() -> client.set("masterauth", "hunter2"))
                    .isInstanceOfSatisfying(RedisFailure.class, failure -> assertThat(failure.isRefusal())
                            .isTrue())
                    .hasMessageContaining("refuses CONFIG SET masterauth")
                    .hasMessageNotContaining("hunter2");
        }
    }

    @Test
    void a_lost_connection_is_no_refusal_and_the_next_command_reconnects() {
        try (LocalRedis server = new LocalRedis(folder);
                RedisClient client = server.client()) {
            client.ask("INCR", "count");
            server.ask("CLIENT KILL TYPE NORMAL");

            assertThatThrownBy(() -> client.ask("INCR", "count"))
                    .isInstanceOfSatisfying(RedisFailure.class, failure -> assertThat(failure.isRefusal())
                            .isFalse());
            assertThat(client.ask("INCR", "count")).containsExactly("2");
        }
    }

    @Test
    void it_logs_in_as_a_user() {
        try (LocalRedis server = new LocalRedis(folder, "user default off", "user shop on >secret +@all")) {
            RedisAccess shop = LocalRedis.OPEN.withUser("shop");

            assertThat(ask(shop.withPassword("secret"), LocalRedis.HOST, server.port(), "ACL", "WHOAMI"))
                    .containsExactly("shop");
            for (RedisAccess wrong : List.of(shop.withPassword("other"), LocalRedis.OPEN)) {
                assertThatThrownBy(() -> ask(wrong, LocalRedis.HOST, server.port(), "PING"))
                        .isInstanceOfSatisfying(RedisFailure.class, failure -> assertThat(failure.isWrongLogin())
                                .as(failure.getMessage())
                                .isTrue());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "genrsa -traditional",
                "genpkey -algorithm RSA",
                "ecparam -genkey -name prime256v1",
                "ecparam -genkey -noout -name secp521r1",
                "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-384",
                "genpkey -algorithm ED25519"
            })
    void every_usual_key_works_and_required_tls_checks_the_host_name(String key) throws IOException {
        OpenSsl.certificate(folder, key, "IP:127.0.0.1");
        String certificate = Files.readString(folder.resolve("redis.crt"));
        RedisAccess.Tls tls =
                new RedisAccess.Tls(certificate, certificate, Files.readString(folder.resolve("redis.key")));
        RedisAccess optional = new RedisAccess("", "", "", 0, 0, Optional.of(tls));
        RedisAccess required = new RedisAccess("", "", "", 0, 0, Optional.of(tls.asRequired()));
        int port = FreePorts.next();
        try (LocalRedis server = new LocalRedis(
                folder,
                "tls-port " + port,
                "tls-cert-file ../redis.crt",
                "tls-key-file ../redis.key",
                "tls-ca-cert-file ../ca.crt")) {
            assertThat(ask(required, LocalRedis.HOST, port, "PING")).containsExactly("PONG");
            assertThat(ask(optional, "localhost", port, "PING")).containsExactly("PONG");
            assertThat(ask(optional, "localhost", server.port(), "PING")).containsExactly("PONG");
            assertThatThrownBy(() -> ask(required, "localhost", port, "PING"))
                    .hasMessageContaining("matching localhost");
        }
    }
}
