package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.model.Release;
import redisha.support.Await;

/** Real servers while their logins are switched on, switched off, and forgotten. */
@Tag("servers")
class LoginsTest {
    private static final String PASSWORD = "long-secret";
    private static final String CLOSED = "NOAUTH Authentication required.";
    private static final String ON = "{auth: true, existingSecret: s, sentinel: {auth: true, existingSecret: s}}";
    private static final String OFF = "{auth: false, sentinel: {auth: false}}";
    private static final String FORGOTTEN = "{}";

    private final TestValues values = new TestValues().withSlowSentinels().with("replicas: 2");

    @TempDir
    Path folder;

    @Test
    @Tag("long")
    void forgotten_values_open_no_server_and_start_no_pod_without_the_password() throws IOException {
        try (Members members = installed(Shell.BUSYBOX, ON)) {
            members.set(0, "kept", 1);

            apply(members, FORGOTTEN);
            assertThat(List.of(redis(members, 0), redis(members, 1), sentinel(members, 0), sentinel(members, 1)))
                    .containsOnly(CLOSED);
            members.kill("redis", 1);
            members.redis(1);
            assertThat(firstAnswer(members, 1)).isEqualTo(CLOSED);

            members.crash(1);
            members.makePod(1, release(FORGOTTEN), PASSWORD);
            assertThatThrownBy(() -> members.start(1)).hasMessageContaining("write 'auth: false'");
            members.emptyDisk(1);
            assertThatThrownBy(() -> members.start(1)).hasMessageContaining("write 'auth: false'");

            apply(members, ON);
            members.makePod(1, release(ON), PASSWORD);
            members.start(1);
            assertThat(firstAnswer(members, 1)).isEqualTo(CLOSED);
            Await.seen("kept", () -> members.askRedis(1, "GET", "key"));
        }
    }

    @Test
    @Tag("long")
    void auth_false_opens_without_showing_the_password_and_a_rollback_closes_at_once() throws IOException {
        try (Members members = installed(Shell.DASH, ON)) {
            apply(members, OFF);
            everywhere(members, "PONG");
            assertShowsNoPassword(members, 0);
            assertThat(members.runText(0, ". /readonly-config/redisha.sh; redis_at localhost config get dir")
                            .output())
                    .startsWith("dir");

            try (Wire stranger = new Wire(members.address(0), redisPort(members))) {
                apply(members, ON);
                everywhere(members, CLOSED);
                assertThatThrownBy(() -> stranger.send("PING")).isInstanceOf(IOException.class);
            }
            Await.containing(PASSWORD, () -> members.askRedis(0, "CONFIG", "GET", "masterauth"));
            members.set(0, "linked", 1);
        }
    }

    @Test
    void a_password_is_switched_on_and_off_pod_by_pod() throws IOException {
        values.with("authOverlapSeconds: 3");
        try (Members members = installed(Shell.BUSYBOX, FORGOTTEN)) {
            members.set(0, "kept", 1);

            apply(members, ON);
            replace(members, 1, ON);
            everywhere(members, "PONG");
            assertShowsNoPassword(members, 1);
            replace(members, 0, ON);
            everywhere(members, CLOSED);

            apply(members, OFF);
            replace(members, 1, OFF);
            replace(members, 0, OFF);
            everywhere(members, "PONG");
            for (int index : List.of(0, 1)) {
                assertThat(members.askRedis(index, "GET", "key")).isEqualTo("kept");
            }
        }
    }

    @Test
    void the_default_user_stays_off_until_the_values_say_otherwise() throws IOException {
        values.with("{replicas: 1, auth: true, existingSecret: s}");
        String off = "acl: {defaultUser: false, users: [{name: app, rules: +ping, existingSecret: app}]}";
        try (Members members = installed(Shell.DASH, off)) {
            apply(members, FORGOTTEN);
            assertThat(members.askRedis(0, "PING")).isEqualTo(CLOSED);

            apply(members, "acl: {defaultUser: true}");
            Await.seen("PONG", () -> members.askRedis(0, "PING"));
            apply(members, FORGOTTEN);
            Await.seen(CLOSED, () -> members.askRedis(0, "PING"));
            members.givePasswords(0, Map.of("user-app", "next"));
            Await.seen("PONG", () -> as(members, "app", "next", "PING"));

            members.crash(0);
            members.makePod(0, release(FORGOTTEN), PASSWORD);
            assertThatThrownBy(() -> members.start(0)).hasMessageContaining("write 'acl.defaultUser: true'");
        }
    }

    @Test
    void redis_starts_closed_with_a_configuration_that_sets_no_password() throws IOException {
        try (Members members = new Members(folder, values.with("replicas: 1"), Shell.DASH, PASSWORD, null)) {
            Path conf = members.home(0).resolve("readonly-config/redis.conf");
            Files.writeString(conf, Files.readString(conf).replaceAll(".*replace-default-auth", ""));
            members.addConfig(0, "user app on >other +ping");

            members.start(0);

            assertThat(firstAnswer(members, 0)).isEqualTo(CLOSED);
            assertThat(members.askRedis(0, "CONFIG", "GET", "masterauth")).contains(PASSWORD);
        }
    }

    @Test
    void a_password_changes_although_clients_have_no_command_acl() throws IOException {
        try (Members members = new Members(folder, values.with("replicas: 1"), Shell.BUSYBOX, PASSWORD, null)) {
            members.addConfig(0, "rename-command ACL \"\"");
            members.startAll();

            members.givePasswords(0, Map.of("redis", "next"));

            Await.seen("PONG", () -> as(members, "default", "next", "PING"));
            assertThat(members.askRedis(0, "ACL", "LIST")).startsWith("ERR unknown command");
        }
    }

    @Test
    void the_exporter_reads_statistics_and_no_password() throws IOException {
        try (Members members = installed(Shell.DASH, ON, "{replicas: 1, exporter: {enabled: true}}")) {
            String own = Members.read(members.home(0).resolve("run/redisha/state/exporter.password"));
            members.awaitSaid("guard", 0, "starts as master");

            assertThat(as(members, "redisha-exporter", own, "CONFIG", "GET", "masterauth"))
                    .startsWith("NOPERM");
            assertThat(as(members, "redisha-exporter", own, "COMMAND", "INFO", "get"))
                    .startsWith("get");
            assertThat(as(members, "redisha-exporter", own, "INFO", "everything"))
                    .contains("role:master")
                    .doesNotContain(PASSWORD);
        }
    }

    private Members installed(Shell shell, String yaml, String... always) throws IOException {
        List.of(always).forEach(values::with);
        Members members = new Members(folder, values, shell);
        for (int index : members.release().indexes()) {
            members.configure(index, release(yaml));
            members.makePod(index, release(yaml), PASSWORD);
            members.givePasswords(index, Map.of("user-app", "first"));
        }
        try {
            members.startAll();
        } catch (AssertionError e) {
            members.close();
            throw e;
        }
        return members;
    }

    private Release release(String yaml) {
        return values.copy().with(yaml).release();
    }

    /** Shows all members another ConfigMap, and waits until those with Secrets have finished a round with it. */
    private void apply(Members members, String yaml) throws IOException {
        for (int index : members.release().indexes()) {
            members.configure(index, release(yaml));
            Path checked = members.home(index).resolve("run/redisha/state/checked");
            for (int round = 0;
                    round < 2 && Files.exists(checked.getParent()) && members.runs("guard", index);
                    round++) {
                Files.setLastModifiedTime(members.home(index).resolve("readonly-config"), FileTime.from(Instant.now()));
                Files.deleteIfExists(checked);
                Await.until("member " + index + " looks at its ConfigMap", () -> Files.exists(checked));
            }
        }
    }

    private void replace(Members members, int index, String yaml) throws IOException {
        members.stop(index);
        members.makePod(index, release(yaml), PASSWORD);
        members.start(index);
        members.awaitReady(0, 1);
    }

    private static void assertShowsNoPassword(Members members, int index) {
        String address = members.address(index);
        int sentinel = members.release().sentinel().ports().plain();
        for (String command :
                List.of("CONFIG GET masterauth", "CONFIG GET *", "ACL LIST", "ACL SETUSER default +@all")) {
            assertThat(Wire.ask(address, redisPort(members), null, command.split(" ")))
                    .startsWith("NOPERM");
        }
        for (String command : List.of("SENTINEL CONFIG GET sentinel-pass", "ACL LIST")) {
            assertThat(Wire.ask(address, sentinel, null, command.split(" "))).startsWith("NOPERM");
        }
        assertThat(Wire.ask(address, redisPort(members), null, "SLOWLOG", "GET"))
                .doesNotContain(PASSWORD);
    }

    private static void everywhere(Members members, String answer) {
        for (int index : members.release().indexes()) {
            Await.seen(answer, () -> redis(members, index));
            Await.seen(answer, () -> sentinel(members, index));
        }
    }

    private static String firstAnswer(Members members, int index) {
        String[] answer = {""};
        Await.until("Redis answers", () -> {
            answer[0] = redis(members, index);
            return !answer[0].isEmpty();
        });
        return answer[0];
    }

    private static String redis(Members members, int index) {
        return Wire.ask(members.address(index), redisPort(members), null, "PING");
    }

    private static String sentinel(Members members, int index) {
        return Wire.ask(
                members.address(index), members.release().sentinel().ports().plain(), null, "PING");
    }

    private static int redisPort(Members members) {
        return members.release().redis().ports().plain();
    }

    private static String as(Members members, String user, String password, String... command) {
        try (Wire wire = new Wire(members.address(0), redisPort(members))) {
            wire.send("AUTH", user, password);
            return wire.send(command);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
