package redisha.drill.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Recorder;
import redisha.redis.Connections;
import redisha.support.FreePorts;

@Tag("servers")
class SentinelReaderTest {
    private final Recorder recorder = new Recorder(System::nanoTime);

    @TempDir
    private Path folder;

    @Test
    void a_replica_without_data_may_refuse_a_read_but_not_say_that_the_key_is_missing() throws IOException {
        try (Server master = Server.plain();
                Server empty = Server.plain("--replicaof", "127.0.0.1", "" + FreePorts.next());
                Server sentinel = Server.sentinel(offering(master, empty));
                Jedis replica = empty.jedis()) {
            StagePod member = new FakePod("m1", "127.0.0.1", "127.0.0.1", empty.port(), sentinel.port(), true);
            replica.configSet("replica-serve-stale-data", "no");
            SentinelReader reader = new SentinelReader(
                    new Connections(Fixtures.ACCESS, 1000), () -> List.of(member), "old", recorder, Fixtures.AWAIT);
            try (reader) {
                awaitStatistics(replica, "cmdstat_get:calls=0,.*rejected_calls=[1-9]");
                assertThat(events(Event.Kind.KEY_MISSING)).isEmpty();

                replica.configSet("replica-serve-stale-data", "yes");
                awaitStatistics(replica, "cmdstat_get:calls=([2-9]|\\d\\d)");
            }

            assertThat(events(Event.Kind.KEY_MISSING)).map(Event::where).containsExactly("m1");
            assertThat(events(Event.Kind.OLD_KEY_READS)).singleElement().matches(all -> !all.text()
                    .equals("0"));
        }
    }

    private Path offering(Server master, Server replica) throws IOException {
        return Files.writeString(
                folder.resolve("sentinel.conf"),
                """
                sentinel monitor mymaster 127.0.0.1 %d 2
                sentinel known-replica mymaster 127.0.0.1 %d
                """
                        .formatted(master.port(), replica.port()));
    }

    private static void awaitStatistics(Jedis replica, String pattern) {
        Fixtures.AWAIT.until("the reader has asked", Duration.ofSeconds(30), () -> {
            String seen = replica.info("commandstats");
            return seen.lines().anyMatch(line -> line.matches(pattern + ".*")) ? "" : seen;
        });
    }

    private List<Event> events(Event.Kind kind) {
        return recorder.timeline(null, Map.of()).events(kind);
    }
}
