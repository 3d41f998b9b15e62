package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** A replica whose data may differ from that of its master has the mark, until a full sync or the master's answer clears it. */
@Tag("servers")
@Judges({"act/diverged.sh", "tasks/recording.sh", "tasks/hand_over.sh"})
class MarkChecksTest extends MemberChecks {
    private static final String LACKING = "databases 2";
    private static final String NOTE_ERRORS =
            "note_errors \"$(own_redis | pick replid)\" \"$(own_redis | pick follows)\" 1";
    private static final String TEND = "SEEN=$(own_redis); tend_divergence";
    private static final String ON_REJECTION = "propagation-error-behavior";

    @Test
    void a_rejected_command_leaves_the_mark_on_the_disk_even_after_a_full_sync() throws IOException {
        start(LACKING);
        write(file(0, "conf/resync"), "");
        write(file(0, "conf/ready"), "");
        write(file(0, "last-master"), "1 cache-announce-1\n");
        write(file(0, "joining"), "");
        before(0, "sync", "if [ -d /data/diverged ]; then : >/data/conf/confirmed; fi");
        try (Wire client = client(1)) {
            client.send("SELECT", "9");
            client.send("SET", "key", "of database 9");
        }
        Await.containing("unexpected_error_replies:1", () -> members.askRedis(0, "INFO", "stats"));

        run(0, "record_end; " + TEND);

        assertThat(mark()).exists();
        assertThat(file(0, "conf/confirmed")).exists();
        assertThat(members.askRedis(0, "INFO", "errorstats")).as("the alert").contains("DIVERGED");
    }

    @Test
    void a_mark_that_found_no_room_is_made_at_the_next_look() throws IOException {
        start(LACKING);
        run(0, "mkdir() { false; }; " + NOTE_ERRORS);
        assertThat(mark()).doesNotExist();

        run(0, NOTE_ERRORS);

        assertThat(mark()).exists();
    }

    @Test
    void an_error_that_the_master_has_had_too_leaves_no_mark_and_takes_none_away() throws IOException {
        start("");
        run(0, NOTE_ERRORS + "; " + TEND);
        assertThat(mark()).doesNotExist();
        assertThat(members.askRedis(0, "INFO", "errorstats")).doesNotContain("DIVERGED");
        Files.delete(file(0, "conf/compared"));
        Files.createDirectory(mark());

        run(0, NOTE_ERRORS);

        assertThat(mark()).exists();
    }

    @Test
    void a_mark_for_which_the_master_did_not_answer_is_taken_back_when_it_does() throws IOException {
        start("");
        withoutAnswer(NOTE_ERRORS + "; " + TEND);
        assertThat(mark()).exists();

        run(0, TEND);

        assertThat(mark()).doesNotExist();
    }

    @Test
    void the_mark_of_an_earlier_redis_stays_until_a_full_sync_is_on_the_disk() throws IOException {
        start("");
        Files.createDirectory(mark());
        Path replaced = write(file(0, "set-aside/20260101T000000Z-diverged/dump.rdb"), "writes");
        write(file(0, "conf/replaced"), replaced.getParent() + "\n");
        withoutAnswer(NOTE_ERRORS);
        write(file(0, "conf/resync"), "");
        run(0, TEND);
        assertThat(mark()).exists();
        assertThat(replaced).exists();
        write(file(0, "conf/ready"), "");

        run(0, TEND);

        assertThat(mark()).doesNotExist();
        assertThat(replaced).doesNotExist();
    }

    @Test
    void a_rollout_waits_for_a_member_of_a_promoted_standby_unless_its_new_master_can_do_no_more() throws IOException {
        start("");
        Path compared = write(file(0, "conf/compared"), "holds=stream errors=1\n");
        String review = "review_hold " + members.address(1);
        run(0, review);
        withoutAnswer("LEFT_SOURCE=yes; if " + review + "; then exit 1; fi");
        assertThat(compared).content().startsWith("holds=");

        run(0, "LEFT_SOURCE=yes; " + review);

        assertThat(compared).content().startsWith("lacks=");
    }

    @Test
    void after_its_last_record_a_replica_that_can_do_less_ends_at_a_rejected_command() throws IOException {
        start(LACKING);

        run(0, "leave() { :; }; stop");

        assertThat(setting(0, ON_REJECTION)).isEqualTo("panic-on-replicas");
        run(0, "allow_rejections");
        assertThat(setting(0, ON_REJECTION)).isEqualTo("ignore");
    }

    @Test
    void one_that_can_do_the_same_goes_on() throws IOException {
        start("");

        run(0, "end_on_rejection");

        assertThat(setting(0, ON_REJECTION)).isEqualTo("ignore");
    }

    private void start(String configOfReplica) throws IOException {
        pods(2, "redis: {config: {appendonly: 'no'}}");
        write(file(0, "conf/redis.conf"), "# guarded\n");
        members.redisAlone(1);
        members.addConfig(0, configOfReplica + "\nreplicaof " + members.address(1) + " " + port());
        members.redisAlone(0);
        Await.containing("master_link_status:up", () -> members.askRedis(0, "INFO", "replication"));
    }

    private void withoutAnswer(String text) throws IOException {
        tell(1, "ACL SETUSER default -info");
        run(0, text);
        tell(1, "ACL SETUSER default +@all");
    }

    private Path mark() {
        return file(0, "diverged");
    }
}
