package redisha.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.Sandbox;

/**
 * Which backups stay with {@code keep: 2}, and which one is the latest. A run is written as WRITER:BYTES or WRITER:BYTES:KEYS.
 * The writer is the cluster a or b, or 'old' for a backup of 1.10.0. Backups are known by the number of their run.
 */
@Tag("servers")
@Tag("gate")
class BackupRetentionTest {
    private static final String RUNS =
            """
            . templates/scripts/backup/store.sh
            export OWNER=shop_cache CLUSTER_CA
            all='' number=100
            for run; do
                number=$((number + 1)) CLUSTER_CA=${run%%:*} run=${run#*:}
                case $run in *:*) label=${run#*:}-keys_$(own_cluster) ;; *) label=$(own_cluster) ;; esac
                if [ $CLUSTER_CA = old ]; then label=; fi
                name=20270101T000${number}Z_$label$OWNER.rdb
                all=$(printf '%s\\n' $all "$name;${run%:*}")
                if [ $CLUSTER_CA = old ]; then continue; fi
                for old in $(judged_as outdated "$(echo "$all" | judge $name 2)"); do all=$(echo "$all" | grep -v $old); done
            done
            echo $all
            CLUSTER_CA=a
            newest "$all" || echo refused
            """;

    @TempDir
    Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            it grows                      | a:100 a:300 a:900 a:2700                           | 3 4         | 4
            it shrinks slowly             | a:900 a:600 a:400 a:250                            | 3 4         | 4
            it is emptied                 | a:910 a:900 a:90 a:90 a:90 a:90                    | 2 3 5 6     | 6 2 refused
            and fills with other keys     | a:900 a:90 a:600 a:900 a:900 a:900                 | 1 2 5 6     | 6 1
            and loses the rest            | a:900 a:300 a:300 a:90 a:90 a:90                   | 1 2 3 4 5 6 | 6 3 refused
            it swings                     | a:900 a:90 a:800 a:90 a:700 a:90 a:600             | 5 6 7       | 7 5
            a few small keys are lost     | a:120:2 a:90:0 a:90:0 a:90:0                       | 1 2 3 4     | 4 1 refused
            all but a large key are lost  | a:900:50 a:800:1 a:800:1 a:800:1                   | 1 2 3 4     | 4 1 refused
            it never had a key            | a:92:0 a:91:0 a:90:0                               | 2 3         | 3
            1.10.0 is updated             | old:900 old:900 a:900:9                            | 2 3         | 3
            and its backups are removed   | old:900 old:900 a:900:9 a:900:9                    | 3 4         | 4
            but not its last with data    | old:120 old:120 a:90:0 a:90:0 a:90:0               | 2 3 4 5     | 5 2 refused
            1.10.0 has backed up nothing  | old:900 old:90                                     | 1 2         | 2 1 refused
            two clusters run              | b:900 a:900 b:900 a:900 a:900 a:900                | 1 3 5 6     | 6
            and the other one was last    | a:900 b:900 b:900 b:900                            | 1 3 4       | 4 refused
            the other one runs 1.10.0     | a:900 old:900 a:90 old:900 a:90                    | 1 2 3 4 5   | 5 4 refused
            a lost cluster is built again | b:900 b:900 a:90 a:90 a:90                         | 1 2 4 5     | 5 2 refused
            and has not backed up yet     | old:900 b:900                                      | 1 2         | 2
            """)
    void the_last_backup_with_the_data_stays(String story, String runs, String stay, String latest) throws Exception {
        List<String> said = run(Sandbox.Shell.BUSYBOX, runs.split(" "));

        assertThat(said).containsExactly(stay, latest);
    }

    /** Sizes between 2^7 and 2^10 allow three held backups, each with the one after it. */
    @Test
    void a_size_that_swings_does_not_fill_the_store() throws Exception {
        String[] runs = new Random(1)
                .ints(60, 128, 1024)
                .mapToObj(bytes -> "a:" + bytes)
                .toArray(String[]::new);

        assertThat(run(Sandbox.Shell.DASH, runs).get(0).split(" ")).hasSizeBetween(2, 2 + 2 * 3);
    }

    /** The backups that are left, and those that the choice of the latest names. */
    private List<String> run(Sandbox.Shell shell, String... runs) throws Exception {
        Sandbox.Outcome outcome = new Sandbox(folder, shell)
                .copy("templates/scripts/backup/store.sh")
                .program("sha256sum", "exec sha256sum")
                .file("runs.sh", RUNS)
                .run("runs.sh", runs);
        return Stream.of((outcome.out() + outcome.err().replaceFirst("^\\S+", "")).split("\n", 2))
                .map(text -> text.replaceAll("20270101T00010?(\\d+)Z\\S*|(refused)|\\S+", "$1$2")
                        .replaceAll("\\s+", " ")
                        .strip())
                .toList();
    }
}
