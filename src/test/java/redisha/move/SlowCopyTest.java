package redisha.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.command.QuickMove;
import redisha.redis.Await;
import redisha.redis.LocalRedis;

/** A real diskless copy, whose size Redis does not know, on the fast clock of the tests. */
@Tag("servers")
@Tag("gate")
class SlowCopyTest {

    @Test
    void a_copy_is_given_up_only_when_no_more_bytes_arrive(@TempDir Path folder) {
        try (MockMove move = new MockMove(folder)) {
            move.reach(MoveState.COPYING);
            move.old.ask("EVAL \"for i = 1, 20000 do redis.call('SET', i, string.rep('x', 2000)) end\" 0");
            move.old.ask("CONFIG SET repl-diskless-sync yes rdbcompression no rdb-key-save-delay 10000");
            move.first().ask("REPLICAOF NO ONE");
            move.first().ask("REPLICAOF 127.0.0.1 " + move.old.port());
            AtomicLong read = new AtomicLong();
            AtomicInteger minutes = new AtomicInteger();
            // Each wait of the command takes a minute. After five, the first member loses its master for good.
            Await await = new Await(() -> Duration.ofMinutes(minutes.get()).toNanos(), nanos -> {
                if (minutes.incrementAndGet() <= 5) {
                    read.set(move.first().info().number("master_sync_read_bytes"));
                    LocalRedis.await(
                            "more bytes arrive",
                            () -> move.first().info().number("master_sync_read_bytes") > read.get());
                } else {
                    move.old.close();
                    LocalRedis.await("the copy ends", () -> move.first().info().number("master_sync_in_progress") == 0);
                }
            });
            move.program = words -> QuickMove.run(words, await);

            assertThat(move.expect(2, "")).contains("no progress for 3 minutes: the old server does not answer");
        }
    }
}
