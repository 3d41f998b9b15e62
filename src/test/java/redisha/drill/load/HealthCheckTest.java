package redisha.drill.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.drill.stage.StagePod;
import redisha.redis.Connections;

/** Real servers and Sentinels; two members are enough to see that the questions reach the right ones. */
@Tag("servers")
class HealthCheckTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    @Test
    void a_release_is_healthy_until_a_replica_is_lost() throws IOException {
        try (Server master = Server.plain();
                Server replica = Server.plain("--replicaof", "127.0.0.1", "" + master.port());
                Server one = sentinel("one", master);
                Server two = sentinel("two", master)) {
            List<StagePod> members = List.of(member("m0", master, one), member("m1", replica, two));

            Fixtures.AWAIT.until("all is well", LIMIT, () -> problems(members, 2));
            replica.kill();

            assertThat(problems(members, 2)).contains("Redis answers on m0 only");
            assertThat(problems(members, 3)).isEqualTo("there are 2 of 3 members");
        }
    }

    private static String problems(List<StagePod> members, int expected) {
        return HealthCheck.problems(new Connections(Fixtures.ACCESS, 1000), members, expected, List.of(), 0);
    }

    private Server sentinel(String name, Server master) throws IOException {
        Path file = Files.writeString(
                folder.resolve(name + ".conf"), "sentinel monitor mymaster 127.0.0.1 " + master.port() + " 2\n");
        return Server.sentinel(file);
    }

    private static StagePod member(String name, Server redis, Server sentinel) {
        return new FakePod(name, "127.0.0.1", "127.0.0.1", redis.port(), sentinel.port(), true);
    }
}
