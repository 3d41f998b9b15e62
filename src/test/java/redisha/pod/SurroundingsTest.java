package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** What a member needs around it, and what it can do without. */
@Tag("servers")
class SurroundingsTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues().withSlowSentinels();

    @Test
    void a_hand_over_and_a_restart_need_no_dns_and_no_configmap() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.startAll();
            members.set(0, "value", 1, 2);
            for (int index : members.release().indexes()) {
                Files.writeString(members.home(index).resolve("bin/getent"), "#!/bin/sh\nexec sleep 600\n");
                members.beforeCli(index, "case $* in *'-h cache-announce-'*) exec sleep 600 ;; esac");
                Files.delete(members.home(index).resolve("readonly-config/observation.awk"));
            }

            members.kill("redis", 1);
            members.kill("guard", 1);
            members.redis(1);
            members.guard(1);
            Await.seen("value", () -> members.askRedis(1, "GET", "key"));
            members.stop(0);

            assertThat(members.said("guard", 0)).contains("handed over to").doesNotContain("asked the Sentinel");
        }
    }

    @Test
    void each_job_of_the_guard_is_started_again() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH, "secret", null)) {
            members.startAll();

            members.exec("guard", 0, "sh", "-c", "kill -KILL $(cat /data/conf/processes/job-*.pid)");

            for (String job :
                    new String[] {"watch_addresses", "follow_secrets", "listen_to_sentinel", "watch_elections"}) {
                members.awaitSaid("guard", 0, "The job " + job + " of the guard has ended and is started again");
            }
            assertHearsAnElection(members);
            members.givePasswords(0, Map.of("redis", "next"));
            int port = members.release().redis().ports().plain();
            Await.seen("PONG", () -> Wire.ask(members.address(0), port, "next", "PING"));
            members.resolveToSecondAddresses();
            Await.containing(members.secondAddress(1), () -> members.exec("guard", 0, "cat", "/data/conf/addresses")
                    .output());
        }
    }

    /** The first member pauses its writes when a Sentinel begins to replace it. */
    private static void assertHearsAnElection(Members members) throws IOException {
        // The client of a killed job lives on, so all guards have to subscribe again.
        members.release().indexes().forEach(index -> members.askSentinel(index, "CLIENT", "KILL", "TYPE", "pubsub"));
        for (int index : members.release().indexes()) {
            Await.seen(3L, () -> members.askSentinel(index, "CLIENT", "LIST", "TYPE", "pubsub")
                    .lines()
                    .count());
        }
        members.beforeCli(0, "case $* in *' pause '*) : >'" + members.home(0) + "/paused' ;; esac");
        members.failOver();
        Await.seen(true, () -> Files.exists(members.home(0).resolve("paused")));
    }

    /** musl with ndots: 0 finds no other name, and a search domain with a wildcard would answer for any other. */
    @Test
    void services_are_asked_for_by_their_absolute_names() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            Members.executable(members.home(0).resolve("bin/getent"), "#!/bin/sh\necho \"$2\"\n");
            String script = ". /readonly-config/redisha.sh; address_of cache-announce-1";

            assertThat(members.runText(0, script).output()).isEqualTo("cache-announce-1.prod.svc.test.\n");
        }
    }

    @Test
    @Tag("gate")
    void a_password_is_quoted_although_it_is_not_valid_in_the_locale() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "unused", null)) {
            String script =
                    """
                    export LC_ALL=C.UTF-8 AUTH="$(printf 'a\\377"b')"
                    sh -c '. /readonly-config/redisha.sh; . /readonly-config/passwords.sh
                        echo requirepass replace-default-auth | with_passwords -; quoted "$AUTH"' | tr '\\377' X
                    """;

            assertThat(members.runText(0, script).output()).isEqualTo("requirepass \"aX\\\"b\"\n\"aX\\\"b\"");
        }
    }

    @Test
    void redis_keeps_the_locale_of_its_container() throws IOException {
        try (Members members = new Members(folder, values.with("replicas: 1"), Shell.BUSYBOX)) {
            members.startAll();
            members.kill("redis", 0);

            assertThat(members.runText(0, "LC_ALL=C.UTF-8 sh /readonly-config/redis_start.sh env")
                            .output())
                    .contains("LC_ALL=C.UTF-8");
        }
    }

    @Test
    void a_full_disk_costs_neither_the_identity_of_the_data_nor_a_copy() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            Files.writeString(members.data(0).resolve("data-set"), "set.one\n");
            Files.writeString(members.data(0).resolve("dump.rdb"), "REDIS0011");

            Members.Outcome outcome = members.runText(
                    0,
                    """
                    SCRIPTS=/readonly-config; . $SCRIPTS/layers.sh
                    trap '' XFSZ
                    ulimit -f 0
                    store_line /data/data-set set.two
                    stored=$?
                    set_aside newer
                    exit $((stored * 10 + $?))
                    """);

            assertThat(outcome.code()).as("both functions ran, and returned 1").isEqualTo(11);
            assertThat(members.data(0).resolve("data-set")).hasContent("set.one");
            assertThat(members.data(0).resolve("dump.rdb")).exists();
            assertThat(members.data(0).resolve("set-aside")).isEmptyDirectory();
        }
    }
}
