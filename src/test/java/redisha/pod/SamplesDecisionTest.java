package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.Checkout;

/** What the job that samples Redis reports to the guard, and what it records. A row has what differs in each reply to INFO. */
class SamplesDecisionTest {
    private static final String REPLICA =
            "run_id:r uptime_in_seconds:1 loading:0 role:slave master_host:m master_link_status:up"
                    + " master_last_io_seconds_ago:0 master_replid:s master_replid2:0 master_repl_offset:50 repl_backlog_active:1"
                    + " second_repl_offset:-1 aof_enabled:1 aof_base_size:9 aof_current_size:20 aof_buffer_length:3";

    @TempDir
    Path folder;

    @BeforeEach
    void volume() throws IOException {
        String script = Files.readString(Path.of("templates/scripts/observe/samples.awk"));
        Files.writeString(folder.resolve("samples.awk"), script.replace("/data/", folder + "/"));
        ScriptChecks.write(folder.resolve("conf/history"), "aa.b\n");
        ScriptChecks.write(
                folder.resolve("conf/sentinel.conf"), "sentinel monitor g m 1 2\nsentinel config-epoch g 7\n");
        ScriptChecks.write(folder.resolve("aof.manifest"), "file base seq 4 type b\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ;                                                                       | ''
                    ; unexpected_error_replies:1; unexpected_error_replies:1                | errors s m 1
                    ; role:master unexpected_error_replies:1                                | errors s m 1
                    ; role:master; role:master unexpected_error_replies:1                   | ''
                    master_last_io_seconds_ago:9; master_last_io_seconds_ago:10             | silent m 50
                    master_last_io_seconds_ago:9; ; master_last_io_seconds_ago:9            | silent m 50, silent m 50
                    role:master slave0:ip=o,port=0,state=online,lag=0                       | outsiders
                    role:master slave0:ip=o,port=0,state=online,lag=0 slave1:ip=b,port=1,state=online,lag=0  | ''
                    role:master slave0:ip=o,port=0,state=online,lag=0 slave1:ip=b,port=1,state=online,lag=-5 | outsiders
                    role:master slave0:ip=b,port=1,state=send_bulk,lag=0                    | ''
                    ; master_replid:t                                                       | replaced id=s
                    ; master_replid:t master_replid2:s                                      | ''
                    ; master_replid:t run_id:other                                          | ''
                    """)
    void it_reports_what_needs_the_guard(String replies, String reports) throws Exception {
        assertThat(answer(replies)
                        .filter(line -> !line.startsWith("whole="))
                        .map(line -> line.replaceFirst(" marks=.*", ""))
                        .collect(Collectors.joining(", ")))
                .isEqualTo(reports);
    }

    /** A word after {@code !} must be missing from the last line. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    loading:0                                    | whole=yes epoch=7 id=s base=4 marks=50:23,49:23,49:23 heard=yes history=aa.b
                    master_host:other                            | whole=yes !epoch=7
                    role:master                                  | whole=yes !epoch=7
                    master_last_io_seconds_ago:60                | heard=no !epoch=7
                    master_replid2:p second_repl_offset:41       | parent=p fork=40
                    repl_backlog_active:0                        | id=
                    aof_last_write_status:err                    | behind=7:s::0
                    aof_enabled:0                                | behind=7:s::0
                    ; aof_rewrite_in_progress:1 master_repl_offset:60 | whole=yes marks=60:23,50:23,49:23
                    ; loading:1 master_repl_offset:60            | marks=50:23,49:23,49:23
                    ; NOAUTH; master_repl_offset:60              | marks=50:23,49:23,49:23
                    """)
    void it_records_only_what_the_files_are_known_to_have(String replies, String words) throws Exception {
        List<String> record = List.of(answer(replies).toList().getLast().split(" "));

        assertThat(words.split(" "))
                .as("%s", record)
                .allMatch(word -> word.startsWith("!") ? !record.contains(word.substring(1)) : record.contains(word));
    }

    private Stream<String> answer(String replies) throws Exception {
        String input = Stream.of(replies.split(";", -1))
                .map(changes -> (REPLICA + " " + changes).strip().replaceAll(" +", "\r\n") + "\r\n# Keyspace\r\n")
                .collect(Collectors.joining());
        String awk = "awk -v address=a -v members=2 -v name=aof -f record.awk -f disk.awk -f "
                + folder.resolve("samples.awk");
        Checkout.Outcome outcome = Checkout.run(
                Path.of("templates/scripts/decide"),
                Map.of("FOLDER", "" + folder),
                input.getBytes(UTF_8),
                List.of(awk.split(" ")));
        assertThat(outcome.err()).isEmpty();
        return outcome.out().lines();
    }
}
