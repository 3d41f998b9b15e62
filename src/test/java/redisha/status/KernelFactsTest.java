package redisha.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.UnknownHostException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What status makes of the files in /proc of a member. */
class KernelFactsTest {
    private static final String THREADS =
            """
            /proc/1/task/1/status:Name:\tredis-server
            /proc/1/task/1/status:State:\tD (disk sleep)
            /proc/1/task/1/status:voluntary_ctxt_switches:\t20843
            /proc/1/task/70/status:Name:\tbio_close_file
            /proc/1/task/70/status:State:\tS (sleeping)
            /proc/1/task/70/status:voluntary_ctxt_switches:\t2
            /proc/1/task/71/status:Name:\tbio_aof
            /proc/1/task/71/status:State:\tD (disk sleep)
            /proc/1/task/71/status:voluntary_ctxt_switches:\t374
            """;

    @Test
    void a_wait_for_the_disk_lasts_until_the_thread_runs() {
        DiskWaits waits = new DiskWaits();
        waits.note("first", THREADS, 100);

        assertThat(waits.note("first", THREADS.replace("374", "375"), 107))
                .isEqualTo(Map.of("redis-server", 7, "bio_aof", 0));
        assertThat(waits.note("second", THREADS, 107)).containsEntry("redis-server", 0);
    }

    @ParameterizedTest
    @CsvSource({
        "4D00030A, 10.3.0.77",
        "0000000000000000FFFF00004D00030A, 10.3.0.77",
        "00000000000000000000000001000000, ::1",
        "000000FD01000000000000004D000000, fd00:0:0:1::4d"
    })
    void the_address_of_a_client_is_written_as_kubectl_shows_it(String hex, String address)
            throws UnknownHostException {
        assertThat(ClientCount.address(hex)).isEqualTo(address);
    }
}
