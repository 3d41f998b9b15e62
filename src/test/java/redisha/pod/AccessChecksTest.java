package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.pod.SecretChecks.Server.REDIS;
import static redisha.pod.SecretChecks.Server.SENTINEL;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A login goes only when the user says so, and a new one is demanded only when no member would be locked out. */
@Tag("servers")
class AccessChecksTest extends SecretChecks {
    private static final String FORGOTTEN = "{}";
    private static final String GIVEN_UP = "{auth: false, sentinel: {auth: false}}";
    private static final String DEFAULT_USER = "{auth: true, existingSecret: s, acl: {defaultUser: true}}";
    private static final String NO_DEFAULT_USER =
            "{auth: true, existingSecret: s, acl: {defaultUser: false, users: [{name: app, rules: +ping, existingSecret: app}]}}";

    @Test
    void forgotten_values_open_no_server_even_when_it_restarts() throws IOException {
        start(PASSWORDS);

        apply(0, FORGOTTEN);
        round(0);

        assertAnswer(0, CLOSED);
        startRedis(0);
        assertAnswer(0, CLOSED);
    }

    @Test
    void no_pod_starts_with_fewer_logins_than_its_volume_had_until_the_user_gives_them_up() throws IOException {
        start(PASSWORDS);
        replacePod(0, FORGOTTEN);
        assertDoesNotStart(0, "write 'auth: false'");
        replacePod(0, PASSWORD);
        assertDoesNotStart(0, "write 'sentinel.auth: false'");
        replacePod(0, GIVEN_UP);

        start(0);

        assertAnswer(0, "PONG");
        replacePod(0, FORGOTTEN);
        init(0);
    }

    @Test
    void nor_with_fewer_than_the_other_members_demand() throws IOException {
        pods(2, NO_DEFAULT_USER);
        start(0);

        replacePod(1, FORGOTTEN);
        assertDoesNotStart(1, "write 'auth: false'");
        replacePod(1, PASSWORD);
        assertDoesNotStart(1, "write 'acl.defaultUser: true'");
    }

    @Test
    void a_member_with_another_password_is_not_taken_for_one_without_the_default_user() throws IOException {
        pods(2, PASSWORD);
        start(0);
        init(1);
        askAs(0, REDIS, "default", OLD, "ACL SETUSER default resetpass >other");

        assertThat(inPod(1, "peers_access redis cache-announce-0; peers_access sentinel cache-announce-0"))
                .isEmpty();
    }

    @Test
    void a_volume_without_a_record_tells_its_logins_by_what_an_earlier_version_left() throws IOException {
        pods(1, FORGOTTEN);
        for (String line : List.of("requirepass \"word\"", "user default off")) {
            write(members.data(0).resolve("conf/redis.conf"), line + "\n");
            assertDoesNotStart(0, "write 'auth: false'");
        }
        write(members.data(0).resolve("conf/redis.conf"), "requirepass \"\"\n");
        var hashes = write(members.data(0).resolve("conf-logins/accepted"), "redis 0123 current\n");
        write(members.data(0).resolve("in-sync"), "");
        assertDoesNotStart(0, "write 'auth: false'");

        // The member has run for long since it last had a password.
        Files.setLastModifiedTime(hashes, FileTime.fromMillis(0));

        init(0);
        assertThat(hashes).doesNotExist();
    }

    @Test
    void what_an_earlier_version_left_is_recorded_before_the_start_removes_it() throws IOException {
        pods(1, PASSWORD);
        write(members.data(0).resolve("conf/redis.conf"), "requirepass word\n");
        init(0);

        assertThat(members.data(0).resolve("conf-logins/redis")).hasContent("password");
    }

    @Test
    void a_pod_that_cannot_follow_its_secret_does_not_start_with_a_broken_password() throws IOException {
        pods(1, PASSWORD);
        Members.delete(state(0, ""));
        for (String broken : List.of("", "line\n")) {
            members.makePod(0, values.copy().with(PASSWORD).release(), broken);

            assertDoesNotStart(0, "is empty or has a line break");
        }
    }

    @Test
    void servers_that_are_opened_show_no_password_and_a_rollback_closes_them_at_once() throws IOException {
        start(PASSWORDS);
        write(members.data(0).resolve("conf/gate"), "closed\n");
        write(members.data(0).resolve("conf/history"), "branch\n");
        apply(0, GIVEN_UP);
        round(0);
        assertAnswer(0, "PONG");
        assertShowsNoPassword(0);
        assertThat(setting(0, "protected-mode")).isEqualTo("no");

        try (Wire ofRedis = connect(0, REDIS);
                Wire ofSentinel = connect(0, SENTINEL);
                Wire replica = connect(0, REDIS)) {
            assertThat(replica.send("AUTH", "open@branch", "none")).isEqualTo("OK");
            apply(0, PASSWORDS);
            round(0);

            assertThat(List.of(ofRedis, ofSentinel, replica)).noneMatch(Wire::isOpen);
        }
        assertAnswer(0, CLOSED);
        assertThat(askAs(0, REDIS, "default", OLD, "CONFIG GET masterauth")).endsWith(OLD);
        assertThat(askAs(0, SENTINEL, "default", OLD, "SENTINEL CONFIG GET sentinel-pass"))
                .endsWith(OLD);
        try (Wire client = connect(0, REDIS)) {
            client.send("AUTH", OLD);
            round(0);
            assertThat(client.isOpen()).as("clients are disconnected once").isTrue();
        }
    }

    @Test
    void a_server_that_closes_again_gets_back_only_the_rights_of_its_configuration() throws IOException {
        pods(1, PASSWORD);
        members.addConfig(0, "user default ~* +@all -acl");
        start(0);
        apply(0, GIVEN_UP);
        round(0);

        apply(0, PASSWORD);
        round(0);

        assertThat(askAs(0, REDIS, "default", OLD, "ACL LIST")).startsWith("NOPERM");
        assertThat(askAs(0, REDIS, "default", OLD, "CONFIG GET masterauth")).endsWith(OLD);
    }

    @Test
    void a_new_password_is_demanded_one_overlap_after_the_last_member_has_it() throws IOException {
        pods(2, FORGOTTEN);
        start(0);
        replacePod(1, PASSWORDS);
        start(1);
        assertAnswer(1, "PONG");
        assertShowsNoPassword(1);
        assertThat(setting(1, "protected-mode")).isEqualTo("no");
        clock(1).advance(OVERLAP);
        round(1);
        assertAnswer(1, "PONG");

        replacePod(0, PASSWORDS);
        start(0);
        clock(1).advance(OVERLAP - 1);
        round(1);
        round(0);
        assertAnswer(0, "PONG");
        assertAnswer(1, "PONG");
        clock(1).advance(1);
        round(1);

        assertAnswer(1, CLOSED);
        round(0);
        assertAnswer(0, CLOSED);
        members.crash(0);
        replacePod(1, FORGOTTEN);
        assertDoesNotStart(1, "write 'auth: false'");
    }

    @Test
    void a_member_that_started_alone_opens_for_one_that_needs_it() throws IOException {
        pods(2, FORGOTTEN);
        start(0);
        members.kill("sentinel", 0);
        members.kill("redis", 0);
        replacePod(1, PASSWORD);
        start(1);
        round(1);
        assertThat(ask(1, REDIS, "PING")).isEqualTo(CLOSED);
        Members.delete(members.data(1).resolve("conf-logins"));
        startRedis(0);
        write(members.data(1).resolve("conf/ready"), "");

        assertThat(round(1)).contains("has the access 'open' as on other members");

        assertThat(ask(1, REDIS, "PING")).isEqualTo("PONG");
        assertThat(round(1)).isEmpty();
    }

    @Test
    void a_member_that_has_had_a_password_never_opens_for_another_one() throws IOException {
        pods(2, PASSWORD);
        start(1);
        replacePod(1, PASSWORD);
        replacePod(0, FORGOTTEN);
        start(0);
        start(1);
        write(members.data(1).resolve("conf/ready"), "");

        round(1);

        assertThat(ask(1, REDIS, "PING")).isEqualTo(CLOSED);
    }

    @Test
    void a_password_that_was_given_up_returns_at_once_within_the_overlap_and_pod_by_pod_after_it() throws IOException {
        pods(2, PASSWORD);
        start(1);
        for (int seconds : List.of(OVERLAP - 1, OVERLAP)) {
            for (int index : List.of(1, 0)) {
                replacePod(index, GIVEN_UP);
                start(index);
            }
            clock(1).advance(seconds);

            replacePod(1, PASSWORD);
            start(1);

            assertThat(ask(1, REDIS, "PING")).isEqualTo(seconds < OVERLAP ? CLOSED : "PONG");
        }
    }

    @Test
    void the_default_user_stays_off_until_the_values_say_otherwise() throws IOException {
        start(NO_DEFAULT_USER);
        apply(0, PASSWORD);
        round(0);
        assertThat(accepts(0, REDIS, "default", OLD)).isFalse();

        apply(0, DEFAULT_USER);
        round(0);

        try (Wire client = connect(0, REDIS)) {
            assertThat(client.send("AUTH", OLD)).isEqualTo("OK");
            apply(0, PASSWORD);
            round(0);
            assertThat(client.isOpen()).isFalse();
        }
        assertThat(accepts(0, REDIS, "default", OLD)).isFalse();
        replacePod(0, PASSWORD);
        assertDoesNotStart(0, "write 'acl.defaultUser: true'");
    }

    @Test
    void it_goes_off_one_overlap_after_the_last_member_has_stopped_using_it() throws IOException {
        pods(2, PASSWORD);
        start(0);
        replacePod(1, NO_DEFAULT_USER);
        start(1);
        clock(1).advance(OVERLAP);
        round(1);
        assertThat(accepts(1, REDIS, "default", OLD)).isTrue();
        assertThat(setting(1, "masteruser")).isEqualTo("default");

        replacePod(0, NO_DEFAULT_USER);
        start(0);
        round(0);
        round(1);
        assertThat(setting(1, "masteruser")).isEqualTo("redisha");
        clock(1).advance(OVERLAP - 1);
        round(1);
        assertThat(accepts(1, REDIS, "default", OLD)).isTrue();
        clock(1).advance(1);
        round(1);

        assertThat(accepts(1, REDIS, "default", OLD)).isFalse();
        assertThat(members.data(1).resolve("conf-logins/redis")).hasContent("off");
    }

    @Test
    void a_connection_from_the_open_time_gets_no_rights_back_before_it_is_closed() throws IOException {
        start(PASSWORD);
        apply(0, GIVEN_UP);
        round(0);
        before(0, "redis-cli", "sed 's/^client kill .*/unknown/' | real \"$@\"; exit");
        try (Wire stranger = connect(0, REDIS)) {
            apply(0, PASSWORD);

            inPod(0, "exec </dev/null; follow_passwords '' || true");

            assertThat(stranger.send("CONFIG", "GET", "masterauth")).startsWith("NOPERM");
        }
        assertThat(ask(0, REDIS, "PING")).isEqualTo(CLOSED);
    }

    private void assertAnswer(int index, String answer) {
        assertThat(List.of(ask(index, REDIS, "PING"), ask(index, SENTINEL, "PING")))
                .containsOnly(answer);
    }

    private void assertShowsNoPassword(int index) {
        for (String command :
                List.of("CONFIG GET masterauth", "ACL LIST", "ACL SETUSER default +@all", "MODULE LOAD x")) {
            assertThat(ask(index, REDIS, command)).as(command).containsAnyOf("NOPERM", "not allowed");
        }
        for (String command : List.of("SENTINEL CONFIG GET sentinel-pass", "ACL LIST")) {
            assertThat(ask(index, SENTINEL, command)).as(command).startsWith("NOPERM");
        }
        assertThat(ask(index, REDIS, "SLOWLOG GET")).doesNotContain(OLD);
    }
}
