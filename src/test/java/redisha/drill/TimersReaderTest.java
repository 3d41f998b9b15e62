package redisha.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.drill.timeline.RunSettings.Timers;
import redisha.manifest.ManifestReader;
import redisha.manifest.Manifests;

class TimersReaderTest {

    /** The lines of a configuration file, and what they amount to; the rest is what the programs have by themselves. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            # nothing                                                   | 30000 | 180000 | 0     | 0    | 0
            sentinel down-after-milliseconds mymaster 5000              | 5000  | 180000 | 0     | 0    | 0
            sentinel failover-timeout cache 60000                       | 30000 | 60000  | 0     | 0    | 0
            min-replicas-max-lag 5                                      | 30000 | 180000 | 0     | 0    | 0
            min-replicas-to-write 0; min-replicas-max-lag 5             | 30000 | 180000 | 0     | 0    | 0
            min-replicas-to-write 1; min-replicas-max-lag 5             | 30000 | 180000 | 5000  | 0    | 0
            MIN-REPLICAS-TO-WRITE "1"; min-replicas-to-write $n         | 30000 | 180000 | 10000 | 0    | 0
            min-slaves-to-write 1                                       | 30000 | 180000 | 10000 | 0    | 0
            min-replicas-to-write 1; min-replicas-to-write 0            | 30000 | 180000 | 0     | 0    | 0
            option tcp-check; server R0 redis-0:6379 check              | 30000 | 180000 | 0     | 2000 | 2000
            default-server check inter 500ms                            | 30000 | 180000 | 0     | 500  | 500
            '  server R0 redis-0:6379 check inter 3s fall 1 rise 1'     | 30000 | 180000 | 0     | 3000 | 3000
            server R0 a:1 check inter 3s; server R1 b:1 check inter 700 | 30000 | 180000 | 0     | 3000 | 3000
            default-server check inter 1s; tcp-check send SENTINEL\\ get-master-addr-by-name\\ a; tcp-check expect string b; default-server fall 1 fastinter 2s inter 250ms | 30000 | 180000 | 0 | 1000 | 250
            default-server check inter 1s agent-inter 2s; tcp-check send SENTINEL\\ get-master-addr-by-name\\ a; default-server downinter 250ms | 30000 | 180000 | 0 | 1000 | 250
            """)
    void timers_are_read_off_the_configuration(
            String lines, long downAfter, long failoverTimeout, long maxLag, long proxyInterval, long voteInterval) {
        String manifest = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  file: |\n    "
                + String.join("\n    ", lines.split("; ")) + "\n";

        assertThat(TimersReader.read(new Manifests(ManifestReader.read("a", manifest.getBytes(StandardCharsets.UTF_8))
                        .manifests())))
                .isEqualTo(new Timers(downAfter, failoverTimeout, maxLag, proxyInterval, voteInterval));
    }
}
