package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a master does about its outside replicas. The id of each connection is the name of its replica. */
class OutsidersDecisionTest {
    /** Its line in INFO, and that in CLIENT LIST. */
    private static final Map<String, String> REPLICAS = Map.of(
            "member", "ip=m,port=6379,state=online,lag=0 cmd=replconf user=open@b",
            "cut-off", "ip=m,port=6379,state=online,lag=5 cmd=replconf user=open@b",
            "syncing", "ip=m,port=6379,state=wait_bgsave,lag=0 cmd=psync user=open@b",
            "ungated", "ip=m,port=0,state=wait_bgsave,lag=0 cmd=psync user=default",
            "added", "ip=n,port=6379,state=online,lag=0 cmd=replconf user=open@b",
            "standby", "ip=port=99999,port=0,state=online,lag=0 cmd=replconf user=default",
            "plain", "ip=x,port=0,state=online,lag=1 cmd=replconf user=default",
            "slow", "ip=port=99999,port=0,state=wait_bgsave,lag=0 cmd=psync user=default",
            "backup", "ip=x,port=0,state=wait_bgsave,lag=0 cmd=sync user=default");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    3 | 1 | 1 | cut-off standby        | add 1, doubt standby
                    3 | 1 | 1 | plain                  | add 1
                    3 | 2 | 1 | cut-off standby        | add 1
                    3 | 2 | 1 | member standby         | add 0
                    3 | 1 | 1 | member cut-off standby | add 0
                    3 | 1 | 1 | added standby          | add 0
                    3 | 0 | 0 | standby                | add 0
                    1 | 1 | 1 | standby                | add 0
                    3 | 1 | 1 | syncing slow           | add 0, close slow
                    3 | 1 | 1 | member slow            | add 0
                    3 | 1 | 1 | member syncing slow    | add 0
                    3 | 0 | 0 | syncing slow           | add 0
                    3 | 1 | 1 | syncing backup         | add 0
                    3 | 1 | 1 | ungated slow           | add 0
                    """)
    void members_come_first(int members, int needs, int usual, String replicas, String actions, @TempDir Path folder)
            throws IOException {
        StringBuilder replies =
                new StringBuilder("min-replicas-to-write\n" + needs + "\nmin-replicas-max-lag\n5\nrole:master\r\n");
        for (String name : replicas.split(" ")) {
            replies.append("slave0:" + REPLICAS.get(name).replaceFirst(" ", "\r\nid=" + name + " ") + "\n");
        }
        Process awk = new ProcessBuilder(
                        "awk",
                        "-v",
                        "members=" + members,
                        "-v",
                        "usual=" + usual,
                        "-f",
                        "templates/scripts/decide/record.awk",
                        "-f",
                        "templates/scripts/act/outsiders.awk",
                        Files.writeString(folder.resolve("addresses"), "name m\n")
                                .toString(),
                        Files.writeString(folder.resolve("replies"), replies).toString())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(awk.getInputStream().readAllBytes(), UTF_8)
                        .strip()
                        .replace("\n", ", "))
                .isEqualTo(actions);
    }
}
