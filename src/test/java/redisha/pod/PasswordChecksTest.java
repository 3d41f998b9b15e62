package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.pod.SecretChecks.Server.REDIS;
import static redisha.pod.SecretChecks.Server.SENTINEL;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** A changed password locks out no member, and the one before is refused when its overlap has ended. */
@Tag("servers")
class PasswordChecksTest extends SecretChecks {
    private static final Map<String, String> BOTH_NEW = Map.of("redis", NEW, "sentinel", NEW);

    @Test
    void a_new_password_works_at_once_and_the_old_one_until_the_overlap_ends() throws IOException {
        start(PASSWORDS);
        assertAccepted(0, OLD);
        assertThat(round(0)).isEmpty();
        members.givePasswords(0, BOTH_NEW);

        assertThat(round(0)).contains("has a new password", "uses the new login for redis", "for sentinel");

        assertAccepted(0, OLD, NEW);
        assertUses(0, NEW);
        clock(0).advance(OVERLAP - 1);
        assertThat(round(0)).isEmpty();
        assertAccepted(0, OLD, NEW);
        clock(0).advance(1);
        assertThat(round(0)).contains("of redis is refused from now on", "of sentinel is refused from now on");
        assertAccepted(0, NEW);
    }

    @Test
    void servers_that_restart_have_the_passwords_of_that_moment() throws IOException {
        start(PASSWORDS);
        members.givePasswords(0, BOTH_NEW);
        round(0);
        restartServers();
        assertAccepted(0, OLD, NEW);
        assertUses(0, NEW);
        clock(0).advance(OVERLAP);
        round(0);

        restartServers();

        assertAccepted(0, NEW);
    }

    @Test
    void a_change_that_is_taken_back_keeps_the_first_password_for_good() throws IOException {
        start(PASSWORDS);
        members.givePasswords(0, BOTH_NEW);
        round(0);
        members.givePasswords(0, Map.of("redis", OLD, "sentinel", OLD));
        round(0);

        clock(0).advance(OVERLAP);
        round(0);

        assertAccepted(0, OLD);
        assertUses(0, OLD);
    }

    @Test
    void the_old_password_stays_in_use_until_the_last_member_has_the_new_one() throws IOException {
        startTwo(PASSWORDS);
        members.givePasswords(0, BOTH_NEW);
        round(0);
        clock(0).advance(2 * OVERLAP);
        round(0);
        assertAccepted(0, OLD, NEW);
        assertUses(0, OLD);

        members.givePasswords(1, BOTH_NEW);
        round(1);
        round(0);

        assertUses(0, NEW);
        clock(0).advance(OVERLAP);
        round(0);
        assertAccepted(0, NEW);
    }

    @Test
    void it_also_stays_while_only_the_limited_sentinel_of_a_member_lacks_the_new_one() throws IOException {
        startTwo(PASSWORD);
        Wire.ask(members.address(1), port(REDIS), OLD, "ACL", "SETUSER", "default", ">" + NEW);
        members.givePasswords(0, BOTH_NEW);
        round(0);

        clock(0).advance(OVERLAP);
        round(0);

        assertThat(setting(0, "masterauth")).isEqualTo(NEW);
        assertThat(sentinelConf(0)).contains("sentinel-pass " + OLD);
        assertThat(accepts(0, SENTINEL, "redisha-admin", OLD)).isTrue();
    }

    @Test
    void a_member_that_refuses_both_passwords_holds_up_nothing() throws IOException {
        startTwo(PASSWORDS);
        for (Server server : Server.values()) {
            askAs(1, server, "default", OLD, "ACL SETUSER default resetpass >third");
        }
        members.givePasswords(0, BOTH_NEW);

        round(0);

        assertUses(0, NEW);
    }

    @Test
    void nor_does_any_member_once_the_own_redis_refuses_the_old_password() throws IOException {
        startTwo(PASSWORDS);
        Wire.ask(members.address(0), port(REDIS), OLD, "ACL", "SETUSER", "default", "resetpass", ">" + NEW);
        members.givePasswords(0, Map.of("redis", NEW));

        round(0);

        assertThat(sentinelConf(0)).contains("auth-pass mymaster " + NEW);
    }

    @Test
    void a_sentinel_that_leads_a_failover_keeps_its_connections() throws IOException {
        start(PASSWORDS);
        before(0, "redis-cli", "case $* in *' sentinel master '*) echo master,failover_in_progress; exit ;; esac");
        members.givePasswords(0, BOTH_NEW);

        round(0);

        assertAccepted(0, OLD, NEW);
        assertUses(0, OLD);
    }

    @Test
    void a_sentinel_that_is_down_during_the_change_gets_it_when_it_returns() throws IOException {
        start(PASSWORDS);
        members.kill("sentinel", 0);
        members.givePasswords(0, BOTH_NEW);
        round(0);
        startSentinelAgain();

        round(0);

        assertAccepted(0, OLD, NEW);
        assertUses(0, NEW);
    }

    @Test
    void so_does_one_that_has_only_the_password_of_redis() throws IOException {
        start(PASSWORD);
        members.kill("sentinel", 0);
        members.givePasswords(0, BOTH_NEW);
        round(0);
        members.sentinel(0);
        Await.seen("PONG", () -> ask(0, SENTINEL, "PING"));

        round(0);

        assertThat(accepts(0, SENTINEL, "redisha-admin", NEW)).isTrue();
        assertThat(sentinelConf(0)).contains("auth-pass mymaster " + NEW);
    }

    @Test
    void the_old_password_ends_in_time_although_sentinel_is_down_until_after_that() throws IOException {
        start(PASSWORD);
        members.kill("sentinel", 0);
        members.givePasswords(0, BOTH_NEW);
        round(0);
        clock(0).advance(OVERLAP);
        round(0);
        assertThat(accepts(0, REDIS, "default", OLD)).isFalse();
        members.sentinel(0);
        Await.seen("PONG", () -> ask(0, SENTINEL, "PING"));

        round(0);

        assertThat(accepts(0, SENTINEL, "redisha-admin", NEW)).isTrue();
        assertThat(accepts(0, SENTINEL, "redisha-admin", OLD)).isFalse();
        assertThat(sentinelConf(0)).contains("sentinel-pass " + NEW);
    }

    /** The guard may be waiting for members that no longer accept the old password. */
    @Test
    void a_member_whose_redis_has_not_started_uses_the_new_password_and_starts_with_it() throws IOException {
        start(PASSWORDS);
        members.kill("redis", 0);
        members.givePasswords(0, BOTH_NEW);

        assertThat(round(0)).contains("uses the new login for redis");

        startRedis(0);
        assertAccepted(0, OLD, NEW);
        assertUses(0, NEW);
    }

    @Test
    void a_server_that_refuses_its_commands_is_asked_again_and_named_in_the_log() throws IOException {
        start(PASSWORDS);
        askAs(0, REDIS, "default", OLD, "ACL SETUSER default -acl");

        assertThat(rounds(14, "due=0")).isEmpty();
        assertThat(rounds(15, "due=0")).contains("refuses the commands ACL and CONFIG");

        assertThat(askAs(0, REDIS, "default", OLD, "INFO errorstats")).contains("NOPERM");
    }

    @Test
    void the_job_looks_when_a_secret_changes_and_when_an_overlap_ends_and_not_between() throws IOException {
        start(PASSWORDS);
        members.givePasswords(0, BOTH_NEW);
        round(0);
        clock(0).advance(OVERLAP - 6);
        String unchanged = "touch -d @1 /readonly-config /run/redisha/passwords; rm -f /tls-certs; ";
        String look = "follow_passwords() { echo \"looks $ROUNDS\"; }; ";

        // Each round stands for four seconds.
        assertThat(rounds(4, unchanged + look).lines()).containsExactly("looks 3", "looks 1");
        String later = "[ $ROUNDS != 0 ] || touch /run/redisha/passwords";
        assertThat(rounds(2, unchanged + look + later).lines()).containsExactly("looks 1", "looks 0");
    }

    @Test
    void a_password_that_cannot_be_used_changes_nothing() throws IOException {
        start(PASSWORDS);
        for (String broken : List.of("", "line-secret\n", "line-secret\r", "tab\t-secret")) {
            members.givePasswords(0, Map.of("redis", broken, "sentinel", broken));

            assertThat(round(0)).containsAnyOf("is empty or has a line break", "has a tab");

            clock(0).advance(OVERLAP);
            round(0);
            assertAccepted(0, OLD);
            assertUses(0, OLD);
        }
    }

    @Test
    void no_pod_starts_with_an_empty_password_but_one_keeps_the_tab_that_it_began_with() throws IOException {
        pods(1, PASSWORD);
        members.givePasswords(0, Map.of("redis", ""));
        assertDoesNotStart(0, "Secret s, key auth, is empty");
        members.givePasswords(0, Map.of("redis", "with\ttab"));

        start(0);

        assertThat(round(0)).isEmpty();
        assertThat(accepts(0, REDIS, "default", "with\ttab")).isTrue();
    }

    @Test
    void a_new_pod_accepts_the_password_of_the_pod_before_for_one_overlap() throws IOException {
        start(PASSWORDS);
        round(0);
        assertThat(savedHashes()).content().doesNotContain(OLD);

        replaceWithNewPasswords();

        assertAccepted(0, OLD, NEW);
        clock(0).advance(OVERLAP);
        round(0);
        assertAccepted(0, NEW);
    }

    @Test
    void it_does_not_accept_one_that_has_expired() throws IOException {
        start(PASSWORDS);
        members.givePasswords(0, BOTH_NEW);
        round(0);
        clock(0).advance(OVERLAP);
        round(0);
        round(0);

        replaceWithNewPasswords();

        assertAccepted(0, NEW);
    }

    @Test
    void nor_one_from_a_volume_that_was_away_for_longer_than_the_overlap() throws IOException {
        start(PASSWORDS);
        round(0);
        Files.setLastModifiedTime(savedHashes(), FileTime.from(Instant.ofEpochSecond(clock(0).now() - 2 * OVERLAP)));

        replaceWithNewPasswords();

        assertAccepted(0, NEW);
    }

    @Test
    void a_full_volume_does_not_stop_a_change() throws IOException {
        start(PASSWORDS);
        Members.delete(savedHashes().getParent());
        write(savedHashes().getParent(), "no folder can be made here");
        members.givePasswords(0, BOTH_NEW);

        round(0);

        assertAccepted(0, OLD, NEW);
    }

    @Test
    void a_password_changes_although_clients_have_no_command_acl() throws IOException {
        pods(1, PASSWORDS);
        members.addConfig(0, "rename-command ACL \"\"");
        start(0);
        members.givePasswords(0, BOTH_NEW);

        round(0);

        assertAccepted(0, OLD, NEW);
        assertThat(askAs(0, REDIS, "default", NEW, "ACL LIST")).startsWith("ERR unknown command");
    }

    @Test
    void beside_a_file_of_users_redis_follows_the_secret_by_command() throws IOException {
        pods(1, PASSWORDS);
        members.addConfig(
                0,
                "aclfile "
                        + write(
                                folder.resolve("users.acl"),
                                "user default on >" + OLD + " ~* &* +@all\nuser app on >other +ping\n"));
        start(0);
        assertAccepted(0, OLD);
        members.givePasswords(0, BOTH_NEW);

        round(0);

        assertAccepted(0, OLD, NEW);
        assertThat(accepts(0, REDIS, "app", "other")).isTrue();
    }

    @Test
    void hashes_that_cannot_be_written_whole_do_not_replace_those_from_before() throws IOException {
        start(PASSWORDS);
        round(0);
        String saved = Members.read(savedHashes());

        inPod(0, "cat() { return 1; }; save_hashes");

        assertThat(savedHashes()).hasContent(saved);
    }

    /** @param beforeEach shell text that runs before each round */
    private String rounds(int count, String beforeEach) throws IOException {
        return inPod(0, ROUNDS + "before_round() {\n%s\n}; ROUNDS=%d; follow_secrets".formatted(beforeEach, count));
    }

    private void startTwo(String yaml) throws IOException {
        pods(2, yaml);
        start(0);
        start(1);
    }

    private void restartServers() throws IOException {
        startRedis(0);
        members.kill("sentinel", 0);
        startSentinelAgain();
    }

    private void startSentinelAgain() {
        members.sentinel(0);
        Await.seen(CLOSED, () -> ask(0, SENTINEL, "PING"));
    }

    private void replaceWithNewPasswords() throws IOException {
        replacePod(0, PASSWORDS);
        members.givePasswords(0, BOTH_NEW);
        start(0);
    }

    private Path savedHashes() {
        return members.data(0).resolve("conf-logins/accepted");
    }

    /** Of the two passwords, both servers accept only these, and no client without one. */
    private void assertAccepted(int index, String... passwords) throws IOException {
        for (Server server : Server.values()) {
            assertThat(ask(index, server, "PING")).isEqualTo(CLOSED);
            for (String password : List.of(OLD, NEW)) {
                assertThat(accepts(index, server, "default", password))
                        .as("%s accepts '%s'", server, password)
                        .isEqualTo(List.of(passwords).contains(password));
            }
        }
    }

    /** For the logins of Redis to its master, and of Sentinel to all servers. */
    private void assertUses(int index, String password) throws IOException {
        assertThat(setting(index, "masterauth")).isEqualTo(password);
        assertThat(askAs(index, SENTINEL, "default", password, "SENTINEL CONFIG GET sentinel-pass"))
                .isEqualTo("sentinel-pass\n" + password);
        assertThat(sentinelConf(index).lines())
                .filteredOn(line -> line.startsWith("sentinel auth-pass "))
                .map(line -> line.contains(OLD) ? OLD : NEW)
                .containsExactly(password);
    }
}
