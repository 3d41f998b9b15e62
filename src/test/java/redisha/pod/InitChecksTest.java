package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new pod starts only where it can work, and knows the master that the others know. */
@Tag("servers")
@Judges({"hooks/init.sh", "hooks/ground.sh"})
class InitChecksTest extends MemberChecks {
    private static final String INIT = "readonly-config/init.sh";
    private static final String RESTORES = "restore: {redis: {source: 'redis://" + OUTSIDE + ":%d'}}";

    @Test
    void the_master_is_that_of_the_majority_and_nothing_is_restored_beside_a_member_that_runs() throws IOException {
        pods(3, RESTORES.formatted(outsidePort));
        startSentinels(1);
        members.redisAlone(1);
        write(file(2, "last-master"), "7 cache-announce-2\n");

        init(2);

        assertThat(sentinelConfig(2)).contains(monitor(1, 2), "config-epoch mymaster 1\n");
        assertThat(file(2, "no-restore")).exists();
    }

    @Test
    void alone_it_is_that_of_the_volume_and_no_order_to_an_earlier_pod_counts() throws IOException {
        release(3, RESTORES.formatted(outsidePort));
        write(file(2, "last-master"), "7 cache-announce-1\n");
        List<String> earlier = List.of(
                "no-restore",
                "conf/redis.conf",
                "conf/stopped",
                "conf/damaged",
                "conf/unsynced",
                "conf/replaced",
                "conf/compared",
                "conf/promoted",
                "conf/peers/cache-announce-0",
                "conf/side-note",
                "conf/side-news",
                "conf/take-over",
                "conf/accept-source",
                "conf/scripts/earlier.sh");
        for (String name : earlier) {
            write(file(2, name), "");
        }

        init(2);

        assertThat(sentinelConfig(2))
                .as("no election before a Redis runs")
                .contains(monitor(1, 4), "config-epoch mymaster 7\n");
        assertThat(earlier).noneMatch(name -> Files.exists(file(2, name)));
    }

    /** Its Sentinel would take that member for dead. */
    @Test
    void it_waits_while_a_member_refuses_its_password() throws IOException {
        members = new Members(folder, new TestValues().with("replicas: 2"), Shell.BUSYBOX, "secret", null);
        installChanges(members);
        members.addConfig(1, "requirepass secret");
        members.redisAlone(1);
        tell(1, "CONFIG SET requirepass earlier");
        String admit = "REDISCLI_AUTH=earlier redis-cli -h %s -p %d config set requirepass secret >&2";
        before(0, "sleep", "if [ $1 = 2 ]; then " + admit.formatted(members.address(1), port()) + "; exit; fi");

        init(0);

        assertThat(members.askRedis(1, "PING")).as("it has waited").isEqualTo("PONG");
        assertThat(sentinelConfig(0)).contains(monitor(0, 2));
    }

    @Test
    void a_pod_with_another_name_stops() throws IOException {
        release(1, "{}");
        Files.writeString(members.home(0).resolve("hostname"), "staging-cache-server-0\n");

        assertFailed(members.run(0, INIT), "A name prefix or suffix cannot work");
    }

    @Test
    void a_surplus_pod_stops_and_names_the_value_replicas() throws IOException {
        release(1, "{}");
        Files.writeString(members.home(0).resolve("hostname"), "cache-server-3\n");

        assertFailed(members.run(0, INIT), "only with the value replicas");
    }

    /** A webhook may set ndots, so that no check of the values sees it. */
    @Test
    void a_member_stops_if_its_host_name_resolves_only_with_the_domain_of_the_cluster() throws IOException {
        release(1, "sentinel: {resolveHostnames: true, announceHostnames: true}");
        before(0, "getent", "case $2 in *.test.) ;; *) exit 2 ;; esac");

        assertFailed(members.run(0, INIT), "ndots");
    }

    @Test
    void a_missing_program_is_named() throws IOException {
        release(1, "{}");
        Files.delete(members.home(0).resolve("bin/sort"));

        assertFailed(
                members.runText(0, "PATH=${PATH%%:*}; exec sh /readonly-config/init.sh"),
                "lacks programs that the scripts need: sort.");
    }

    @Test
    void a_volume_that_cannot_be_written_names_the_value_that_helps() throws IOException {
        members = new Members(folder, new TestValues().with("replicas: 1"), Shell.DASH);
        installChanges(members);
        String readOnly = "mount --bind /data /data && mount -o remount,bind,ro /data && sh /readonly-config/init.sh";

        assertFailed(
                members.runText(0, "exec unshare --user --map-root-user --mount sh -c '" + readOnly + "'"),
                "persistentVolume.chown: true");
    }

    @Test
    void a_last_master_whose_pod_is_late_does_not_count_as_scaled_away() throws IOException {
        release(2, "announceServices: {headless: true}");
        write(file(0, "last-master"), "7 cache-announce-1\n");
        before(0, "sleep", ": >/data/waited");
        before(
                0,
                "getent",
                "case $2 in *-server-0) set -- ahosts cache-announce-0 ;; *-1.*) [ -e /data/waited ] || exit 2 ;; esac");

        init(0);

        assertThat(file(0, "conf/sentinel.conf"))
                .content()
                .contains("monitor mymaster " + members.address(1) + " ", "config-epoch mymaster 7\n");
    }

    private String sentinelConfig(int index) {
        return Members.read(file(index, "conf/sentinel.conf"));
    }

    private String monitor(int master, int quorum) {
        return "monitor mymaster %s %d %d\n".formatted(members.address(master), port(), quorum);
    }
}
