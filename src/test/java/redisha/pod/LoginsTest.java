package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.model.Release;
import redisha.support.Await;

/** A release whose logins are switched on and off while it runs. */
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

    private Members installed(Shell shell, String yaml) throws IOException {
        Members members = new Members(folder, values, shell);
        for (int index : members.release().indexes()) {
            members.configure(index, release(yaml));
            members.makePod(index, release(yaml), PASSWORD);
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
}
