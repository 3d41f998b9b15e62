package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** What the guard writes once it has chosen a role, and what the member offers if its Redis then never starts. */
@Tag("servers")
@Judges({
    "tasks/start.sh",
    "observe/files.sh",
    "state/gate.sh",
    "state/mark.sh",
    "state/record.sh",
    "act/volume.sh",
    "act/member.sh"
})
class ConfigureChecksTest extends MemberChecks {
    private static final String STANDBY = "standby: {enabled: true, host: " + OUTSIDE + "}";
    private static final String OFFER = "read_own_copy; echo \"$COPY\"";
    private static final String MASTER = "read_own_copy; configure master";

    /** The Sentinel names a master of the next branch, which has all that this member has. */
    private static final String REPLICA =
            """
            read_own_copy
            SEEN="vote member=$ADDRESS names=elsewhere epoch=1
            redis member=elsewhere state=master keys=yes gated=yes history=set.next
            offer member=$ADDRESS $COPY"
            configure replica elsewhere keys
            """;

    @Test
    void a_master_begins_a_branch_behind_a_closed_gate_and_its_files_count_as_no_newer_for_that() throws IOException {
        withData();
        String offer = run(0, OFFER);
        write(file(0, "conf/unsynced"), "nothing\n");
        write(file(0, "conf/compared"), "able=earlier errors=1\n");

        run(0, MASTER);

        String history = Members.read(file(0, "data-set"));
        assertThat(history).matches("set\\.\\w+,set\\.own@.*");
        assertThat(config())
                .contains("} gated=yes history=" + history, "\nuser open@set.", "\nmasteruser open@set.")
                .doesNotContain("\nreplicaof");
        assertThat(file(0, "conf/unsynced")).doesNotExist();
        assertThat(file(0, "conf/compared"))
                .as("this Redis counts its errors anew")
                .doesNotExist();
        assertThat(file(0, "conf/started")).exists();
        assertThat(run(0, OFFER)).isEqualTo(offer);
    }

    @Test
    void a_master_that_has_rejected_a_command_says_so_in_its_history() throws IOException {
        withData();
        Files.createDirectory(file(0, "diverged"));

        assertThat(run(0, "SEEN=\"offer member=$ADDRESS diverged=yes\"; " + MASTER))
                .contains("without the commands that this member has rejected");

        assertThat(file(0, "data-set")).content().startsWith("set.doubt-");
        assertThat(file(0, "diverged")).doesNotExist();
        assertThat(file(0, "conf/promoted")).exists();
        assertThat(run(0, MASTER)).doesNotContain("rejected");
    }

    @Test
    void a_replica_cannot_be_promoted_and_its_files_keep_their_history_until_it_has_copied() throws IOException {
        withData();
        String offer = run(0, OFFER);

        run(0, REPLICA);

        assertThat(config())
                .contains("\nreplicaof elsewhere ", "\nreplica-priority 0", "\nreplica-serve-stale-data no")
                .contains("history=set.next", "\nmasteruser open@set.next");
        assertThat(file(0, "data-set")).hasContent("set.own");
        assertThat(Records.of(members, 0)).contains(" history=set.next loads=files ");
        assertThat(run(0, OFFER)).isEqualTo(offer);
    }

    /** A master of an earlier version lacks the user of the gate. */
    @Test
    void beside_a_master_without_a_gate_it_logs_in_as_usual_and_shows_its_mark() throws IOException {
        withData();
        Files.createDirectory(file(0, "diverged"));

        run(0, REPLICA.replace(" gated=yes", ""));

        assertThat(config()).contains("\nmasteruser \"\"", " diverged=yes ");
    }

    @Test
    void files_are_given_up_only_if_redis_has_failed_on_them_three_times() throws IOException {
        withData();
        write(file(0, "conf/starts"), "1\n2\n");
        run(0, REPLICA);
        assertThat(setAside(0)).isEmpty();
        write(file(0, "conf/starts"), "1\n2\n3\n");

        run(0, REPLICA);

        assertThat(setAside(0)).contains("damaged/appendonly.aof");
        assertThat(file(0, "data-set")).hasContent("set.next");
    }

    @Test
    void with_a_password_the_gate_asks_for_it_too() throws IOException {
        members = new Members(folder, new TestValues().with("replicas: 1"), Shell.BUSYBOX, "secret", null);
        installChanges(members);
        init(0);

        assertSucceeded(inGuard(0, "secrets.sh", MASTER));

        assertThat(config())
                .containsPattern("\nuser redisha@\\S+ reset on #")
                .containsPattern("\nuser open@\\S+ reset off ");
        assertThat(inGuard(0, "secrets.sh", "gate_login").output()).containsPattern("^masteruser (default|redisha)@");
        assertThat(inGuard(0, "secrets.sh", "echo open >$STATE/redis.access; gate_users")
                        .output())
                .as("while the password is switched on, other members may lack it")
                .contains(" reset on nopass ");
        assertThat(inGuard(0, "secrets.sh", "rm $STATE/redis.login; gate_login").output())
                .as("as with TLS alone")
                .startsWith("masteruser open@");
    }

    /** The gate would replace the login with which Redis copies its master. */
    @Test
    void there_is_no_gate_if_the_user_decides_the_logins() throws IOException {
        withData();
        assertThat(Stream.of("JOIN_HOST=old", "CUSTOM_COMMAND=true", "AUTH=secret"))
                .allSatisfy(
                        setting -> assertThat(status(setting + "; can_gate")).isOne());
        run(0, MASTER);
        members.addConfig(0, "masteruser mine");

        for (String start : new String[] {MASTER, REPLICA, "echo closed >$GATE; configure_master"}) {
            run(0, start);

            assertThat(config()).doesNotContain("open@", "gated=yes");
        }
    }

    /** Sentinel finds replicas in this list, and can promote none that has the port 0. */
    @Test
    void an_outside_replica_is_served_but_no_sentinel_can_reach_it() throws IOException {
        withData();
        startOutside();
        run(0, MASTER);
        startRedis(0);
        askOutside("REPLICAOF " + members.address(0) + " " + port());
        Await.seen("appended", () -> askOutside("GET key"));

        assertThat(run(0, "keep_users")).contains("hides outside replicas");

        tell(0, "SET key later");
        Await.seen("later", () -> askOutside("GET key"));
        assertThat(members.askRedis(0, "INFO", "replication"))
                .contains(",port=0,")
                .doesNotContain(",port=" + outsidePort + ",");
    }

    @Test
    void restored_data_starts_as_master_with_the_gate_and_without_the_marks_of_the_data_before() throws IOException {
        withData();
        run(0, REPLICA);
        Files.createDirectory(file(0, "diverged"));

        run(0, "configure_master");

        assertThat(config()).contains("\nmasteruser open@set.next").doesNotContain("\nreplicaof", "priority 0");
        assertThat(file(0, "diverged")).doesNotExist();
    }

    @Test
    void a_member_of_a_move_never_starts_as_master() throws IOException {
        pods(1, "join: {host: %s, port: %d}".formatted(OUTSIDE, outsidePort));
        write(file(0, "conf/history"), "set.earlier\n");
        run(0, ". $SCRIPTS/join.sh; COPY=joins; configure join $ADDRESS");
        assertThat(config()).contains("\nreplicaof " + OUTSIDE, "\nreplica-priority 0");
        assertThat(file(0, "conf/history")).doesNotExist();
    }

    @Test
    void nor_does_one_of_a_standby() throws IOException {
        pods(1, STANDBY);

        run(0, ". $SCRIPTS/standby.sh; write_config standby");

        assertThat(config()).contains("\nreplicaof ", "\nreplica-priority 0");
    }

    /** The standby may have copied just that branch. */
    @Test
    void a_source_names_the_branch_without_writes_that_its_history_leaves_out() throws IOException {
        pods(1, STANDBY);
        write(file(0, "appendonly.aof"), APPENDED_KEY);
        write(file(0, "in-sync"), "whole=yes wrote=none marks=450:9 history=set.idle\n");

        run(0, ". $SCRIPTS/standby.sh; " + MASTER);

        assertThat(file(0, "data-set")).content().contains("-after-idle-450");
    }

    @Test
    void nothing_is_chosen_or_changed_if_the_release_has_become_a_standby() throws IOException {
        pods(1, "{}");
        write(file(0, "conf/side-news"), "");
        write(file(0, "conf/ready"), "");
        write(file(0, "conf/history"), "set.own\n");
        Files.createDirectory(file(0, "diverged"));

        run(0, "start_redis");

        assertThat(file(0, "conf/redis.conf")).doesNotExist();
        assertThat(file(0, "conf/ready")).doesNotExist();
        assertThat(file(0, "conf/history")).hasContent("set.own");
        assertThat(file(0, "diverged")).as("there is no data to mark").doesNotExist();
    }

    @Test
    void a_dump_that_is_further_than_the_append_only_files_is_what_the_member_offers() throws IOException {
        withData();
        run(0, "note_behind behind=0:::0");
        writeDump("dump.rdb", "dumped", Instant.now().plusSeconds(1));
        write(file(0, "conf/side-news"), "");

        assertThat(run(0, "choose_role; echo \"$COPY\"")).contains(" keys=yes files=dump:");
    }

    @Test
    void marked_files_are_replaced_by_one_full_sync_and_lose_the_mark_when_that_is_on_the_disk() throws IOException {
        withData();
        String state = "end_resync; if needs_resync; then echo needs; elif is_diverged; then echo marked; fi";
        assertThat(run(0, state)).isEmpty();
        Files.createDirectory(file(0, "diverged"));
        write(file(0, "conf/ready"), "");
        assertThat(run(0, state)).isEqualTo("needs\n");
        assertThat(run(0, ": >$COMPARED; " + state)).isEqualTo("marked\n");
        assertThat(run(0, "rm $COMPARED /data/conf/ready; : >$RESYNC; " + state))
                .isEqualTo("marked\n");

        run(0, ": >/data/conf/ready; " + state);

        assertThat(file(0, "diverged")).doesNotExist();
        assertThat(run(0, "mkdir $DIVERGED; " + state)).as("a later mark").isEqualTo("needs\n");
    }

    /** Those that are noted are deleted after the full sync. */
    @Test
    void marked_files_are_kept_for_good_if_they_have_writes_that_the_master_lacks() throws IOException {
        withData();
        String leave = "read_own_copy; SEEN=\"vote member=$ADDRESS names=elsewhere\nredis member=elsewhere state=master"
                + " keys=yes history=%s\"; leave_diverged_copy";
        run(0, leave.formatted("another.one"));
        assertThat(setAside(0)).contains("other-data-set/appendonly.aof");
        assertThat(file(0, "conf/replaced")).doesNotExist();
        write(file(0, "appendonly.aof"), APPENDED_KEY);
        write(file(0, "data-set"), "set.own\n");

        run(0, "rm /data/in-sync; " + leave.formatted("set.own"));

        assertThat(file(0, "conf/replaced")).content().endsWith("-diverged\n");
    }

    private void withData() throws IOException {
        pods(1, "{}");
        write(file(0, "appendonly.aof"), APPENDED_KEY);
        write(file(0, "data-set"), "set.own\n");
    }

    private String config() {
        return Members.read(file(0, "conf/redis.conf"));
    }
}
