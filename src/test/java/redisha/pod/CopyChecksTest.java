package redisha.pod;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** A member of a standby copies only when its guard lets it, and no full sync erases what only this member has. */
@Tag("servers")
@Judges({"standby/copy.sh", "standby/waiting.sh", "standby/standby.sh", "standby/calls.sh"})
class CopyChecksTest extends SideChecks {
    private static final String COPIED = STANDBY + " source=old.branch stream=s reached=9 wrote=7 synced=5";
    private static final String UNCOPIED = STANDBY + " source=old.branch";
    private static final String NO_PIPES = "PROCESSES=/data/missing; ";

    @Test
    void redis_starts_with_its_copy_and_cannot_log_in_to_an_empty_source() throws IOException {
        prepareWithDump(COPIED);
        put("conf/side-note", "other=known tries=2");
        List<String> earlier =
                List.of("conf/compared", "conf/resync", "conf/history", "conf/unsynced", "conf/gate", "data-set");
        for (String name : earlier) {
            put(name, "old.branch");
        }
        Files.createDirectory(file("diverged"));

        guard("start_standby");

        assertThat(firstLine("side")).isEqualTo(COPIED);
        assertThat(firstLine("conf/side-note")).matches("holds=\\S* tries=2");
        assertThat(file("diverged")).exists();
        assertThat(earlier).noneMatch(name -> Files.exists(file(name)));
        Files.copy(file("conf/redis.conf"), members.home(0).resolve("readonly-config/redis.conf"), REPLACE_EXISTING);
        members.redisAlone(0);
        assertCopiesNobody(0);
        assertThat(setting(0, "replica-priority")).isEqualTo("0");
        askOutside("FLUSHALL");
        ask(0, "REPLICAOF " + OUTSIDE + " " + outsidePort);
        assertIsTurnedAway();
    }

    @Test
    void damaged_files_are_set_aside_and_the_record_forgets_what_they_had() throws IOException {
        prepareWithDump(COPIED);
        put("conf/damaged", "");
        put("conf/starts", "failed");
        Files.createDirectory(file("diverged"));

        guard("start_standby");

        assertSetAside("damaged");
        assertThat(List.of(file("conf/damaged"), file("conf/starts"), file("diverged")))
                .noneMatch(Files::exists);
    }

    @Test
    void redis_waits_until_files_with_unique_writes_are_set_aside_and_the_record_says_so() throws IOException {
        prepareWithDump(COPIED + " unique=yes");
        put("set-aside", "no folder can be made here");
        assertThat(guard("start_standby")).contains("cannot be set aside");
        assertThat(file("conf/redis.conf")).doesNotExist();
        assertThat(firstLine("side")).endsWith("unique=yes");
        Files.delete(file("set-aside"));

        guard("start_standby");

        assertSetAside("newer");
    }

    @Test
    void files_without_keys_are_not_set_aside_and_redis_waits_for_the_record() throws IOException {
        prepareWithDump(UNCOPIED + " unique=yes");
        askOutside("FLUSHALL");
        takeDump();
        before(0, "sync", "if mkdir /dev/shm/once 2>/dev/null; then exit 1; fi");
        guard("start_standby");
        assertThat(file("conf/redis.conf")).doesNotExist();

        guard("start_standby");

        assertThat(file("conf/redis.conf")).exists();
        assertThat(firstLine("side")).isEqualTo(UNCOPIED);
        assertThat(file("set-aside")).doesNotExist();
    }

    @Test
    void the_login_serves_one_connection_so_a_source_that_comes_back_empty_is_not_copied() throws IOException {
        startOutside();
        prepare(1, STANDBY);
        members.addConfig(0, "replicaof " + members.address(0) + " 0");
        members.redisAlone(0);

        act("dial-source", "other=known");

        Await.seen("outside", () -> ask(0, "GET key"));
        stopOutside();
        Files.deleteIfExists(folder.resolve("outside/dump.rdb"));
        startOutside();
        askOutside("DEL key");
        assertIsTurnedAway();
    }

    @Test
    void a_release_that_comes_back_empty_between_its_answer_and_the_handshake_is_not_copied() throws IOException {
        copyOutside(1);
        String answer = answerAsRelease("aa.old");
        stopOutside();
        Files.deleteIfExists(folder.resolve("outside/dump.rdb"));
        startOutside();
        askOutside("DEL key");
        answerAsRelease("bb.new");

        dialAfter(answer);

        assertIsTurnedAway();
        assertThat(askOutside("INFO stats")).contains("sync_full:0");
    }

    @Test
    void a_release_that_has_kept_its_branch_gives_a_full_sync_also_without_the_user_for_a_standby() throws IOException {
        copyOutside(1);
        String answer = answerAsRelease("aa.old");

        for (String user : List.of("standby:aa.old", "default")) {
            ask(0, "REPLICAOF NO ONE");
            askOutside("SET key " + user);

            dialAfter(answer);

            awaitLink(0);
            assertThat(ask(0, "GET key")).isEqualTo(user);
            assertThat(askOutside("CLIENT LIST TYPE replica")).contains(" user=" + user + " ");
            assertThat(setting(0, "masteruser")).isEqualTo(NO_LOGIN);
            // As in a release without a gate.
            askOutside("ACL DELUSER standby:aa.old");
        }
    }

    /** Gives the other side the users and the title of a release on this branch, and returns its answer to the guard. */
    private String answerAsRelease(String branch) throws IOException {
        guard("echo %s >/data/conf/history; echo closed >$GATE; gate_users; forget_own_history".formatted(branch))
                .lines()
                .forEach(user -> assertThat(askOutside("ACL SETUSER " + user)).isEqualTo("OK"));
        showOutside("gated=yes history=" + branch + ",earlier " + SOURCE);
        return guard("ask_other_side any; echo \"$OTHER\"").strip();
    }

    private void dialAfter(String answer) throws IOException {
        guard("OTHER='%s' NEXT_SIDE='%s' NOTE=other=known SIDE_ACTION=dial-source; keep_copying"
                .formatted(answer, STANDBY));
    }

    @Test
    void a_member_copies_its_leader_and_a_link_that_is_cut_stays_down() throws IOException {
        copyOutside(2);
        follow(1, OUTSIDE, outsidePort);
        act("cut", "other=known");
        assertThat(ask(0, "INFO replication")).contains("master_link_status:down");
        askOutside("SET key next");

        act("dial " + members.address(1), "other=known");

        Await.seen("next", () -> ask(0, "GET key"));
        assertThat(members.role(0)).isEqualTo("slave of " + members.address(1));
        assertThat(setting(0, "masteruser")).isEqualTo(NO_LOGIN);
    }

    @Test
    void the_connection_that_has_given_redis_its_master_takes_the_login_back_right_after_the_handshake()
            throws IOException {
        prepare(1, STANDBY);

        String commands = guard(
                """
                printf '"slave","source",1,"%s",-1\\n' connect connecting handshake sync connected |
                    { follow_once 'source 1'; cat; }""");

        assertThat(commands.lines().skip(1))
                .containsExactly(
                        "replicaof source 1",
                        "config set masteruser " + NO_LOGIN,
                        "\"slave\",\"source\",1,\"connected\",-1");
    }

    @Test
    void the_login_is_taken_back_also_if_the_guard_cannot_watch_the_handshake() throws IOException {
        copyOutside(1);

        guard(NO_PIPES + "dial $OTHER_HOST $OTHER_PORT no");

        assertThat(members.role(0)).isEqualTo("slave of " + OUTSIDE);
        assertThat(setting(0, "masteruser")).isEqualTo(NO_LOGIN);
    }

    @Test
    void redis_stops_trying_a_lost_source_but_not_a_member_or_a_source_that_prepares_its_sync() throws IOException {
        prepare(2, STANDBY);
        members.redisAlone(0);
        String standBy = "SEEN=$(survey_own) ACTION=repair; stand_by";
        ask(0, "REPLICAOF " + members.address(1) + " " + port());
        guard(standBy);
        assertThat(members.role(0)).isEqualTo("slave of " + members.address(1));
        for (String lost : List.of(OUTSIDE + " " + port(), members.address(1) + " " + outsidePort)) {
            ask(0, "REPLICAOF " + lost);
            guard("DIALLING=yes; stop_dialling");
            assertCopiesNobody(0);
        }
        try (ServerSocket silent = new ServerSocket(outsidePort, 10, InetAddress.getByName(OUTSIDE))) {
            ask(0, "REPLICAOF " + OUTSIDE + " " + silent.getLocalPort());
            Await.containing("handshake", () -> ask(0, "ROLE"));
            guard("DIALLING=yes; stop_dialling");
            assertThat(members.role(0)).isEqualTo("slave of " + OUTSIDE);

            guard(standBy);

            assertCopiesNobody(0);
        }
    }

    @Test
    void a_marked_copy_is_replaced_by_a_full_sync_and_keeps_its_mark_until_that_is_on_the_disk() throws IOException {
        copyOutside(1);
        ask(0, "CONFIG SET replica-read-only no");
        ask(0, "SET key different");
        guard("begin_resync");
        assertThat(members.role(0)).as("a member without the mark").isEqualTo("slave of " + OUTSIDE);
        Files.createDirectory(file("diverged"));
        put("conf/ready", "");
        ask(0, "ACL SETUSER default -replicaof");
        guard("begin_resync; SIDES=$(observe_members); tend_standby");
        assertThat(file("diverged")).as("Redis has kept its stream").exists();
        assertThat(ask(0, "INFO errorstats")).contains("DIVERGED");
        ask(0, "ACL SETUSER default +@all");
        guard("begin_resync; SIDES=$(observe_members); tend_standby");
        assertThat(file("diverged")).as("Redis has no link").exists();

        guard("rm /data/conf/resync; dial $OTHER_HOST $OTHER_PORT no");

        Await.seen("outside", () -> ask(0, "GET key"));
        awaitLink(0);
        ask(0, "CONFIG RESETSTAT");
        guard("SIDES=$(observe_members); tend_standby");
        assertThat(file("diverged")).doesNotExist();
        assertThat(ask(0, "INFO errorstats")).doesNotContain("DIVERGED");
    }

    @Test
    void a_job_that_has_ended_is_started_again() throws IOException {
        prepare(1, STANDBY);

        guard(
                "job() { echo ran >>/data/runs; }; start_job job; wait; NEXT_SIDE='%s' SIDE_ACTION=rest; keep_copying; wait"
                        .formatted(STANDBY));

        assertThat(file("runs")).hasContent("ran\nran");
    }

    @Test
    void the_consent_to_another_source_counts_once() throws IOException {
        copyOutside(1);
        put("conf/accept-source", "");
        assertThat(act("rest", "other=silent")).contains("The standby keeps its data and waits");
        assertThat(file("conf/accept-source")).exists();

        act("rest", "other=known");

        assertThat(file("conf/accept-source")).doesNotExist();
    }

    @Test
    void a_rollout_waits_for_a_member_that_is_about_to_copy_but_not_for_one_that_cannot() throws IOException {
        copyOutside(1);
        put("conf/starts", "once");
        act("rest", "other=known copy=stopped");
        assertThat(file("conf/ready")).doesNotExist();
        assertThat(file("conf/starts")).exists();
        act("rest", "other=known copy=current");
        assertThat(file("conf/ready")).exists();
        assertThat(file("conf/starts"))
                .as("the next start is not taken for a crash loop")
                .doesNotExist();
        assertThat(ask(0, "INFO errorstats")).contains("STANDBYBEHIND");

        assertThat(
                        guard(
                                """
                                for NOTE in loading=1 other=silent 'other=known keeps=yes' 'other=known tries=2'; do
                                    case $NOTE in loading=*) SIDES= ;; *) SIDES=' loading=0' ;; esac
                                    SIDES="redis member=$ADDRESS$SIDES $NOTE"
                                    if is_about_to_copy; then echo "waits: $NOTE"; fi
                                done"""))
                .isEqualTo("waits: loading=1\n");
    }

    @Test
    void the_alert_tells_of_a_copy_that_is_behind_or_was_never_in_sync() throws IOException {
        copyOutside(1);
        guard("NOTE=behind=$MOST_BEHIND; tend_standby");
        assertThat(ask(0, "INFO errorstats")).doesNotContain("STANDBYBEHIND");
        Files.createDirectories(file("set-aside/20260101T000000Z-newer"));

        guard("for NOTE in '' behind=$((MOST_BEHIND + 1)); do tend_standby; done");

        assertThat(ask(0, "INFO errorstats")).contains("STANDBYBEHIND:count=2", "SETASIDE");
    }

    @Test
    void a_member_of_the_old_source_stays_blocked_while_another_one_could_still_be_its_master() throws IOException {
        copyOutside(2);
        ask(0, "CONFIG SET min-replicas-to-write 1000");
        members.redisAlone(1);
        showInTitle(1, "history=old.branch " + SOURCE);
        guard("SIDES=$(observe_members); tend_standby");
        assertThat(setting(0, "min-replicas-to-write")).isEqualTo("1000");
        showInTitle(1, "history= " + STANDBY);

        guard("SIDES=$(observe_members); tend_standby");

        assertThat(setting(0, "min-replicas-to-write")).isEqualTo("0");
    }

    @Test
    void only_the_block_of_this_member_is_lifted_at_the_source() throws IOException {
        copyOutside(1);
        String lift = "NEXT_SIDE='" + STANDBY + " lifts=1,7@source'; unblock_source";
        askOutside("CONFIG SET min-replicas-to-write 2");
        guard(lift);
        assertThat(askOutside("CONFIG GET min-replicas-to-write")).endsWith("\n2");
        askOutside("CONFIG SET min-replicas-to-write 1000");
        assertThat(guard("NEXT_SIDE='" + STANDBY + "'; unblock_source")).isEmpty();
        askOutside("ACL SETUSER default -config|set");
        assertThat(guard(lift)).contains("may refuse writes");
        askOutside("ACL SETUSER default +@all");

        assertThat(guard(lift.replace("unblock_source", "SIDE_ACTION=lift; keep_copying")))
                .contains("has its own min-replicas settings");

        assertThat(askOutside("CONFIG GET min-replicas-*")).contains("to-write\n1", "max-lag\n7");
        assertThat(askOutside("SET key next")).isEqualTo("OK");
    }

    private void prepareWithDump(String record) throws IOException {
        startOutside();
        prepare(1, record);
        takeDump();
        put("in-sync", "id=s marks=9:0 checked=yes");
    }

    private void takeDump() throws IOException {
        assertThat(askOutside("SAVE")).isEqualTo("OK");
        Files.copy(folder.resolve("outside/dump.rdb"), file("dump.rdb"), REPLACE_EXISTING);
    }

    private String act(String action, String note) throws IOException {
        return guard("SIDES=$(own_facts; observe_members) NEXT_SIDE='%s' NOTE='%s' SIDE_ACTION='%s'; keep_copying"
                .formatted(STANDBY, note, action));
    }

    /** Redis tries its master by itself. */
    private void assertIsTurnedAway() {
        Await.until(
                "Redis has tried its master",
                () -> askOutside("ACL LOG").contains(NO_LOGIN)
                        || ask(0, "GET key").isEmpty());
        assertThat(ask(0, "GET key")).isEqualTo("outside");
    }

    private void assertSetAside(String reason) throws IOException {
        try (Stream<Path> files = Files.walk(members.data(0))) {
            assertThat(files.filter(path -> path.endsWith("dump.rdb")))
                    .singleElement()
                    .asString()
                    .matches(".*/set-aside/.*-" + reason + "/dump.rdb");
        }
        assertThat(firstLine("side")).isEqualTo(UNCOPIED);
        assertThat(firstLine("conf/side-note")).isEmpty();
        assertThat(file("in-sync")).doesNotExist();
        assertThat(file("conf/redis.conf")).exists();
    }
}
