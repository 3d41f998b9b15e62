package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** What the pod of {@code helm test} does, against real servers. */
@Tag("servers")
class ServiceTestTest {
    private static final String SCRIPT = "tests/service_test.sh";

    @TempDir
    Path folder;

    private final TestValues values = new TestValues();

    @Test
    void itWritesAndReadsThroughTheProxyAndAsksSentinel() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "secret", "secret too")) {
            members.startAll();

            Members.Outcome withoutProxy = members.run(0, SCRIPT);
            assertThat(withoutProxy).doesNotMatch(Members.Outcome::succeeded);
            assertThat(withoutProxy.output()).contains("Cannot reach HAProxy at cache-haproxy, port");

            Proxy proxy = members.proxy();
            Await.seen("200", () -> proxy.status("/readyz"));
            Members.Outcome outcome = members.run(0, SCRIPT);
            assertThat(outcome).matches(Members.Outcome::succeeded);
            assertThat(outcome.output())
                    .contains("Sentinel names " + members.address(0) + ", port "
                            + members.release().redis().ports().plain())
                    .contains("the role of who answers: master", "writing: OK", "reading: ");

            // As with passwordsAsFiles. The pod of the test has no logins of a guard either.
            Members.Outcome withFiles = members.runText(
                    0,
                    """
                    unset AUTH SENTINELAUTH
                    export AUTH_FILE=/run/redisha/passwords/redis SENTINELAUTH_FILE=/run/redisha/passwords/sentinel
                    LOGIN_FILE=/nonexistent exec sh '%s'
                    """
                            .formatted(members.home(0).resolve(SCRIPT)));
            assertThat(withFiles).matches(Members.Outcome::succeeded);
        }
    }
}
