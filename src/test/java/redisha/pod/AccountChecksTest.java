package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.pod.SecretChecks.Server.REDIS;
import static redisha.pod.SecretChecks.Server.SENTINEL;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each user of Redis and Sentinel has its password and its rights, and no more. */
@Tag("servers")
class AccountChecksTest extends SecretChecks {
    private static final String USERS = "{auth: true, existingSecret: s, acl: {defaultUser: %s,"
            + " users: [{name: app, rules: '~app:* +@all -@dangerous', existingSecret: app}]}}";
    private static final String VOTE = "SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 0 *";
    private static final String HARMLESS_CHANGE = "SENTINEL SET mymaster parallel-syncs 1";
    private static final List<String> CHANGES = List.of(
            VOTE,
            HARMLESS_CHANGE,
            "SENTINEL FAILOVER mymaster",
            "SENTINEL RESET mymaster",
            "SENTINEL REMOVE mymaster",
            "SENTINEL MONITOR other 127.0.0.1 1 1",
            "SENTINEL CONFIG GET sentinel-pass",
            "SENTINEL CONFIG SET announce-port 1",
            "SENTINEL FLUSHCONFIG",
            "PUBLISH __sentinel__:hello x",
            "ACL LIST",
            "ACL SETUSER other",
            "CLIENT KILL TYPE pubsub",
            "CLIENT PAUSE 1",
            "SHUTDOWN");

    @Test
    void redis_starts_closed_with_a_configuration_that_sets_no_password() throws IOException {
        pods(1, PASSWORD);
        Path conf = members.home(0).resolve("readonly-config/redis.conf");
        Files.writeString(conf, Files.readString(conf).replaceAll(".*replace-default-auth.*", ""));
        members.addConfig(0, "user app on >other +ping");

        start(0);

        assertThat(ask(0, REDIS, "PING")).isEqualTo(CLOSED);
        assertThat(setting(0, "masterauth")).isEqualTo(OLD);
        assertThat(askAs(0, REDIS, "default", OLD, "ACL USERS").lines()).containsExactly("app", "default");
    }

    @Test
    void without_the_default_user_each_user_has_only_its_own_rights() throws IOException {
        start(USERS.formatted(false));

        for (int rounds = 0; rounds < 2; rounds++) {
            assertThat(askAs(0, REDIS, "app", OLD, "SET app:key 1")).isEqualTo("OK");
            assertThat(askAs(0, REDIS, "app", OLD, "GET other")).startsWith("NOPERM");
            assertThat(askAs(0, REDIS, "app", OLD, "PUBLISH __sentinel__:hello x"))
                    .startsWith("NOPERM");
            assertThat(accepts(0, REDIS, "default", OLD)).isFalse();
            assertThat(askAs(0, REDIS, "redisha", OLD, "GET app:key")).startsWith("NOPERM");
            assertThat(askAs(0, REDIS, "redisha", OLD, "ACL SETUSER more")).startsWith("NOPERM");
            for (String user : List.of("app", "redisha", "redisha-guard")) {
                assertThat(accepts(0, REDIS, user, "guessed")).as(user).isFalse();
            }
            assertThat(setting(0, "masteruser")).isEqualTo("redisha");
            assertThat(sentinelConf(0)).contains("auth-user mymaster redisha");
            assertThat(inPod(0, "redis_at localhost acl whoami")).isEqualTo("redisha-guard\n");
            round(0);
        }
    }

    @Test
    void the_password_of_a_user_changes_alone_and_may_have_a_tab() throws IOException {
        start(USERS.formatted(true));
        members.givePasswords(0, Map.of("user-app", "with\ttab"));
        round(0);
        assertThat(accepts(0, REDIS, "app", OLD)).isTrue();

        clock(0).advance(OVERLAP);
        round(0);

        assertThat(accepts(0, REDIS, "app", "with\ttab")).isTrue();
        assertThat(accepts(0, REDIS, "app", OLD)).isFalse();
        assertThat(accepts(0, REDIS, "default", OLD)).isTrue();
        assertThat(accepts(0, REDIS, "default", "with\ttab")).isFalse();
    }

    @Test
    void only_a_user_of_the_configuration_that_has_the_mark_follows_the_secret() throws IOException {
        pods(1, PASSWORD);
        members.addConfig(0, "user marked on >replace-default-auth +ping\nuser own on >other +ping");
        start(0);
        members.givePasswords(0, Map.of("redis", NEW));
        round(0);

        clock(0).advance(OVERLAP);
        round(0);

        assertThat(accepts(0, REDIS, "marked", NEW)).isTrue();
        assertThat(accepts(0, REDIS, "marked", OLD)).isFalse();
        assertThat(accepts(0, REDIS, "own", NEW)).isFalse();
        assertThat(askAs(0, REDIS, "marked", NEW, "GET key")).startsWith("NOPERM");
    }

    @Test
    void logins_that_the_configuration_sets_are_left_alone() throws IOException {
        pods(1, PASSWORDS);
        replaceInConfig("redis.conf", "masterauth .*", "masterauth theirs\nmasteruser them");
        replaceInConfig(
                "sentinel.conf",
                "sentinel auth-pass .*",
                "sentinel auth-pass mymaster theirs\nsentinel auth-user mymaster them\nsentinel sentinel-user them\nsentinel sentinel-pass theirs");
        start(0);
        members.givePasswords(0, Map.of("redis", NEW, "sentinel", NEW));

        round(0);

        assertThat(setting(0, "masteruser") + " " + setting(0, "masterauth")).isEqualTo("them theirs");
        assertThat(sentinelConf(0)).contains("auth-pass mymaster theirs", "sentinel-user them", "sentinel-pass theirs");
    }

    @Test
    void a_change_keeps_the_gate_closed_and_gives_a_standby_no_login() throws IOException {
        start(PASSWORD);
        write(members.data(0).resolve("conf/gate"), "closed\n");
        write(members.data(0).resolve("conf/history"), "branch,earlier\n");
        members.givePasswords(0, Map.of("redis", NEW));
        round(0);
        assertThat(setting(0, "masteruser")).isEqualTo("default@branch");
        assertThat(accepts(0, REDIS, "default@branch", NEW)).isTrue();
        assertThat(accepts(0, REDIS, "default@branch", "guessed")).isFalse();
        assertThat(accepts(0, REDIS, "open@branch", "guessed")).isFalse();
        assertThat(members.data(0).resolve("conf/woken"))
                .as("the guard limits the users that were set anew")
                .exists();
        write(members.data(0).resolve("side"), "side=standby\n");
        askAs(0, REDIS, "default", NEW, "CONFIG SET masteruser waits");
        members.givePasswords(0, Map.of("redis", OLD));

        round(0);

        assertThat(setting(0, "masteruser") + " " + setting(0, "masterauth")).isEqualTo("waits " + OLD);
    }

    @Test
    void the_exporter_has_a_password_of_its_own_and_reads_nothing_but_statistics() throws IOException {
        start("{auth: true, existingSecret: s, exporter: {enabled: true}}");
        String own = Members.read(state(0, "exporter.password"));

        assertThat(own).hasSize(64).isNotEqualTo(Members.read(state(0, "guard.password")));
        assertThat(state(0, "exporter.json")).content().contains(own);
        assertThat(Files.getPosixFilePermissions(state(0, "exporter.json"))).hasSize(4);
        for (String command : List.of("CONFIG GET masterauth", "GET key", "ACL LIST", "CLIENT KILL TYPE normal")) {
            assertThat(askAs(0, REDIS, "redisha-exporter", own, command)).startsWith("NOPERM");
        }
        assertThat(askAs(0, REDIS, "redisha-exporter", own, "COMMAND INFO get")).startsWith("get");
        assertThat(askAs(0, REDIS, "redisha-exporter", own, "INFO everything"))
                .contains("role:master")
                .doesNotContain(OLD);
        assertThat(accepts(0, REDIS, "redisha-exporter", OLD)).isFalse();
    }

    @Test
    void without_a_login_a_sentinel_only_answers_questions() throws IOException {
        start(PASSWORD);
        assertOnlyAsks();
        assertThat(askAs(0, SENTINEL, "redisha-admin", OLD, HARMLESS_CHANGE)).isEqualTo("OK");
        members.givePasswords(0, Map.of("redis", NEW));

        try (Wire listener = connect(0, SENTINEL)) {
            listener.send("PSUBSCRIBE", "*");
            round(0);

            for (String event = ""; !event.startsWith("pong"); event = listener.send("PING")) {
                assertThat(event).doesNotContain("-secret");
            }
        }
        clock(0).advance(OVERLAP);
        round(0);
        assertOnlyAsks();
        String member =
                Members.read(state(0, "sentinel.login")).lines().findFirst().orElseThrow();
        for (String user : List.of("redisha-admin", member)) {
            assertThat(askAs(0, SENTINEL, user, NEW, HARMLESS_CHANGE)).isEqualTo("OK");
            assertThat(accepts(0, SENTINEL, user, OLD)).isFalse();
        }
        assertThat(sentinelConf(0)).contains("sentinel-user " + member, "sentinel-pass " + NEW);
    }

    @Test
    void it_gives_votes_without_a_login_only_while_a_member_has_none() throws IOException {
        start(PASSWORD);
        Path peer = write(members.data(0).resolve("conf/peers/other.login"), "anonymous\n");
        try (Wire voter = connect(0, SENTINEL);
                Wire client = connect(0, SENTINEL)) {
            voter.send("CLIENT", "SETNAME", "sentinel-0123-cmd");
            round(0);
            assertThat(voter.send(VOTE.split(" "))).contains("*");
            assertThat(voter.send("SENTINEL", "CONFIG", "GET", "sentinel-pass")).startsWith("NOPERM");
            Files.delete(peer);

            round(0);

            assertThat(voter.isOpen()).as("it connects again, and logs in").isFalse();
            assertThat(client.isOpen()).isTrue();
        }
        assertOnlyAsks();
    }

    @Test
    void it_is_open_if_the_values_ask_for_that_or_decide_its_users() throws IOException {
        start("{auth: true, existingSecret: s, sentinel: {openToChanges: true}}");
        round(0);
        assertThat(ask(0, SENTINEL, HARMLESS_CHANGE)).isEqualTo("OK");
        replacePod(0, PASSWORD);
        replaceInConfig("sentinel.conf", "\\z", "user default on nopass &* +@all -shutdown\n");

        start(0);

        round(0);
        assertThat(ask(0, SENTINEL, HARMLESS_CHANGE)).isEqualTo("OK");
    }

    @Test
    void redis_cli_in_a_member_logs_in_to_the_release_and_to_nobody_else() throws IOException {
        start(PASSWORD);
        String redis = "-p " + port(REDIS);
        String stranger = redis + " -h " + members.secondAddress(0);

        assertThat(typed(redis + " -h cache set key value")).isEqualTo("OK");
        assertThat(typed("-p " + port(SENTINEL) + " " + HARMLESS_CHANGE)).isEqualTo("OK");
        assertThat(typed(stranger + " get key")).startsWith("NOAUTH");
        assertThat(typed(stranger + " --raw set -h localhost")).startsWith("NOAUTH");
        assertThat(typed(redis + " -h cache set -a -h")).isEqualTo("OK");
        assertThat(typed(redis + " --user other --pass wrong get key")).contains("WRONGPASS");
    }

    @Test
    void a_user_of_sentinel_that_has_its_mark_follows_the_password_of_sentinel() throws IOException {
        pods(1, PASSWORDS);
        replaceInConfig(
                "sentinel.conf",
                "\\z",
                "user marked on >replace-default-sentinel-auth +ping\nsentinel auth-user mymaster default\n");
        start(0);
        members.givePasswords(0, Map.of("sentinel", NEW));

        round(0);

        assertThat(accepts(0, SENTINEL, "marked", NEW)).isTrue();
        assertThat(accepts(0, REDIS, "default", NEW)).isFalse();
        assertThat(inPod(0, "links sentinel | grep -c auth-user || true")).isEqualTo("0\n");
    }

    /** The tests have no Redis 6, so they can only see what it would be told. */
    @Test
    void a_sentinel_of_redis_6_shows_no_password_to_its_subscribers_or_in_its_settings() throws IOException {
        start(PASSWORD);
        before(0, "redis-server", "echo 'Redis server v=6.2.14'; exit");

        assertThat(inPod(0, "link_commands sentinel | cut -d ' ' -f -4").lines())
                .startsWith("acl setuser default resetchannels")
                .contains("sentinel set mymaster auth-pass")
                .endsWith("acl setuser default allchannels", "sentinel flushconfig");
        assertThat(inPod(0, "hiding_rules sentinel"))
                .startsWith("-acl -sentinel +sentinel|")
                .doesNotContain("config");
    }

    /** With the script first on the search path, where the pod mounts it. */
    private String typed(String arguments) throws IOException {
        String mount = "mkdir -p /data/sbin; cp /health/cli.sh /data/sbin/redis-cli; PATH=\"/data/sbin:$PATH\"";
        return members.runText(0, mount + "; redis-cli " + arguments).output().strip();
    }

    private void replaceInConfig(String name, String pattern, String lines) throws IOException {
        Path file = members.home(0).resolve("readonly-config").resolve(name);
        Files.writeString(file, Files.readString(file).replaceFirst(pattern, lines));
    }

    private void assertOnlyAsks() {
        assertThat(CHANGES)
                .allSatisfy(command -> assertThat(ask(0, SENTINEL, command)).startsWith("NOPERM"));
        List<String> questions = List.of(
                "HELLO 2",
                "INFO",
                "ROLE",
                "CLIENT SETNAME app",
                "SUBSCRIBE +switch-master",
                "SENTINEL MASTERS",
                "SENTINEL REPLICAS mymaster",
                "SENTINEL SENTINELS mymaster",
                "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster");
        assertThat(questions)
                .allSatisfy(command -> assertThat(ask(0, SENTINEL, command)).doesNotContain("NOPERM", "NOAUTH"));
    }
}
