package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a master does about its outside replicas. The id of each connection is the name of its replica. */
class OutsidersDecisionTest {
    /** Its line in INFO, and that in CLIENT LIST. The master is at the offset 900. */
    private static final Map<String, String> REPLICAS = Map.ofEntries(
            entry("member", "ip=m,port=6379,state=online,offset=900,lag=0 cmd=replconf user=open@b"),
            entry("cut-off", "ip=m,port=6379,state=online,offset=100,lag=6 cmd=replconf user=open@b"),
            entry("fading", "ip=m,port=6379,state=online,offset=100,lag=5 cmd=replconf user=open@b"),
            entry("syncing", "ip=m,port=6379,state=wait_bgsave,offset=0,lag=0 cmd=psync user=open@b"),
            entry("ungated", "ip=m,port=0,state=wait_bgsave,offset=0,lag=0 cmd=psync user=default"),
            entry("added", "ip=n,port=6379,state=online,offset=900,lag=0 cmd=replconf user=open@b"),
            entry("standby", "ip=port=99999,port=0,state=online,offset=800,lag=0 cmd=replconf user=default"),
            entry("behind", "ip=port=99999,port=0,state=online,offset=799,lag=0 cmd=replconf user=default"),
            entry("loading", "ip=port=99999,port=0,state=online,offset=0,lag=0 cmd=psync user=default"),
            entry("slow", "ip=port=99999,port=0,state=wait_bgsave,offset=0,lag=0 cmd=psync user=default"),
            entry("plain", "ip=x,port=0,state=online,offset=90,lag=1 cmd=replconf user=default"),
            entry("dead", "ip=x,port=0,state=online,offset=90,lag=40 cmd=replconf user=default"),
            entry("silent", "ip=port=99999,port=0,state=online,offset=90,lag=40 cmd=replconf user=default"),
            entry("backup", "ip=x,port=0,state=wait_bgsave,offset=0,lag=0 cmd=sync user=default"));

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    3 | 1    | 1 | fading standby         | add 1, doubt 900
                    3 | 1    | 1 | cut-off standby        | add 1, doubt 900
                    3 | 2    | 1 | cut-off standby        | add 1, doubt 900
                    3 | 2    | 1 | fading standby         | add 1
                    3 | 3    | 3 | standby                | add 0, doubt 900
                    3 | 1000 | 1 | standby                | add 1
                    3 | 1    | 1 | slow                   | add 0
                    3 | 2    | 1 | loading                | add 1
                    3 | 2    | 1 | plain                  | add 1
                    3 | 2    | 1 | member standby         | add 0
                    3 | 1    | 1 | member cut-off standby | add 0
                    3 | 1    | 1 | added standby          | add 0
                    3 | 0    | 0 | standby                | add 0
                    1 | 1    | 1 | standby                | add 0
                    3 | 1    | 1 | syncing slow           | add 0, close slow
                    3 | 1    | 1 | member slow            | add 0
                    3 | 1    | 1 | member syncing slow    | add 0
                    3 | 0    | 0 | syncing slow           | add 0, close slow
                    3 | 0    | 0 | cut-off syncing slow   | add 0, close slow
                    3 | 0    | 0 | member syncing slow    | add 0
                    3 | 0    | 0 | slow                   | add 0
                    3 | 1    | 1 | syncing backup         | add 0
                    3 | 1    | 1 | ungated slow           | add 0
                    """)
    void members_come_first(int members, int needs, int usual, String replicas, String actions) throws IOException {
        assertThat(decide(members, needs, usual, "", replicas)).isEqualTo(actions);
    }

    /** The master has refused writes at the offset 800, and no majority names it. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    2 | standby         | close standby
                    2 | cut-off standby | close standby
                    2 | standby slow    | close standby
                    3 | standby loading | close standby
                    2 | standby dead    | close dead, close standby
                    1 | standby         | close standby
                    1 | behind          | ''
                    2 | standby silent  | ''
                    2 | behind          | ''
                    3 | standby behind  | ''
                    3 | standby plain   | ''
                    1 | slow            | ''
                    2 | loading         | ''
                    1 | member standby  | ''
                    """)
    void a_deserted_master_disconnects_a_standby_only_when_that_has_its_writes(
            int needs, String replicas, String actions) throws IOException {
        assertThat(decide(3, needs, 1, "800", replicas).split(", ")).containsExactlyInAnyOrder(actions.split(", "));
    }

    private String decide(int members, int needs, int usual, String goal, String replicas) throws IOException {
        List<String> names = List.of(replicas.split(" "));
        StringBuilder replies = new StringBuilder("min-replicas-to-write\n" + needs + "\nmin-replicas-max-lag\n5\n");
        replies.append("role:master\r\nmaster_repl_offset:900\r\n");
        if (needs > 0) {
            long good = names.stream()
                    .filter(name -> REPLICAS.get(name).matches(".*state=online.*lag=[0-5] .*"))
                    .count();
            replies.append("min_slaves_good_slaves:" + good + "\r\n");
        }
        for (String name : names) {
            replies.append("slave0:" + REPLICAS.get(name).replaceFirst(" ", "\r\nid=" + name + " ") + "\n");
        }
        Process awk = new ProcessBuilder(
                        "awk",
                        "-v",
                        "members=" + members,
                        "-v",
                        "usual=" + usual,
                        "-v",
                        "goal=" + goal,
                        "-f",
                        "templates/scripts/decide/record.awk",
                        "-f",
                        "templates/scripts/act/outsiders.awk",
                        Files.writeString(folder.resolve("addresses"), "name m\n")
                                .toString(),
                        Files.writeString(folder.resolve("replies"), replies).toString())
                .redirectErrorStream(true)
                .start();

        return new String(awk.getInputStream().readAllBytes(), UTF_8).strip().replace("\n", ", ");
    }
}
