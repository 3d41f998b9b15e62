package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.Checkout;

/** A replica ends its link only if that is dead, and a new one is sure to help. */
class DeadLinkDecisionTest {
    private static final String MASTER =
            "master_replid:a master_replid2:0 master_repl_offset:200 repl_backlog_size:1000";
    private static final String REPLICA =
            "master_host:m master_link_status:up master_last_io_seconds_ago:9 master_repl_offset:100 master_replid:a";

    /** The columns have what differs from a replica that lacks 100 bytes, and has heard nothing for 9 s. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    the backlog has what is missing  | 0 | dead   | ''                                               | ''
                    the master is idle               | 0 | keep   | master_repl_offset:100                           | ''
                    something has arrived since      | 0 | keep   | ''                                               | master_repl_offset:101
                    a large value is arriving        | 0 | keep   | ''                                               | master_last_io_seconds_ago:0
                    it follows another master        | 0 | keep   | ''                                               | master_host:n
                    it is in a full sync             | 0 | keep   | ''                                               | master_link_status:down
                    a successor has the address      | 0 | dead   | master_replid:b master_replid2:a                 | ''
                    a stranger has the address       | 0 | keep   | master_replid:b                                  | ''
                    a new link may need a full sync  | 0 | wait 9 | master_repl_offset:601                           | ''
                    the master takes writes          | 1 | keep   | master_repl_offset:601 min_slaves_good_slaves:1  | ''
                    the master refuses writes        | 1 | dead   | master_repl_offset:601 min_slaves_good_slaves:0  | ''
                    its writes wait for another sync | 1 | keep   | master_repl_offset:601 min_slaves_good_slaves:0 slave0:ip=n,state=send_bulk | ''
                    """)
    void the_verdict_follows_from_both_answers(
            String name, int hasWaited, String verdict, String ofMaster, String ofReplica) throws Exception {
        String input = info(MASTER + " " + ofMaster) + "-\n" + info(REPLICA + " " + ofReplica);
        String awk = "awk -v host=m -v offset=100 -v has_waited=%d -f decide/record.awk -f act/dead_link.awk";

        Checkout.Outcome outcome = Checkout.run(
                Path.of("templates/scripts"),
                Map.of(),
                input.getBytes(UTF_8),
                List.of(awk.formatted(hasWaited).split(" ")));

        assertThat(outcome.out() + outcome.err()).isEqualTo(verdict + "\n");
    }

    private static String info(String fields) {
        return fields.strip().replace(" ", "\r\n") + "\r\n";
    }
}
