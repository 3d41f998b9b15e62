package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.render.ConfigFiles;
import redisha.support.Await;

/** Starts at which a member could be taken for absent, ready or up to date, and is not. */
@Tag("servers")
class CarefulStartTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues().withSlowSentinels();

    @Test
    void members_wait_for_a_restore_and_later_need_no_source() throws IOException {
        try (Members source =
                new Members(Files.createDirectory(folder.resolve("source")), new TestValues(), Shell.DASH)) {
            source.redisAlone(0);
            source.set(0, "restored");
            values.with("restore: {redis: {source: 'redis://" + source.address(0) + ":"
                    + source.release().redis().ports().plain() + "'}}");
            try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
                String restore = ConfigFiles.of(members.release()).restore().get("redis");
                members.start(1, 2);
                members.awaitSaid("guard", 1, "waits for the restore");

                assertThat(members.runText(0, restore).output()).contains("restore: done");
                Files.delete(members.data(0).resolve("dump.rdb"));
                // So Valkey 9.1 answers a client once a hash field has an expiry.
                members.beforeCli(0, "case $* in *--rdb*) exit 1 ;; esac");
                assertThat(members.runText(0, restore).output()).contains("as a replica", "restore: done");
                members.start(0);

                members.awaitReady(0, 1, 2);
                assertThat(members.askRedis(2, "GET", "key")).isEqualTo("restored");

                source.kill("redis", 0);
                members.crash(0);
                members.emptyDisk(0);
                String whileNobodyIsReady = "getent() { :; }\n" + restore;
                assertThat(members.runText(0, whileNobodyIsReady).code()).isEqualTo(1);
                members.run(0, "readonly-config/init.sh");
                assertThat(members.runText(0, whileNobodyIsReady).code()).isZero();
            }
        }
    }

    @Test
    void a_member_that_the_others_refuse_neither_starts_as_master_nor_asks_for_a_failover() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH, "old", null)) {
            members.startLevel();
            members.crash(2);
            // The init container asks with PING, and would wait for minutes before it lets the guard start.
            members.beforeCli(2, "case $* in *' ping') ;; *) [ -z \"$REDISCLI_AUTH\" ] || REDISCLI_AUTH=new ;; esac");

            members.start(2);

            members.awaitSaid("guard", 2, "refuses this pod");
            assertThat(members.said("guard", 2)).doesNotContain("starts as", "asked the Sentinel");
            assertThat(members.data(2).resolve("conf/waiting")).exists();
        }
    }

    @Test
    void a_master_is_not_ready_while_it_loads() throws IOException {
        try (Members members = new Members(folder, values.with("replicas: 1"), Shell.DASH)) {
            members.startLevel();
            members.askRedis(0, "EVAL", "for i = 1, 50000 do redis.call('SET', i, i) end", "0");
            members.askRedis(0, "BGREWRITEAOF");
            Await.containing("aof_rewrite_in_progress:0", () -> members.askRedis(0, "INFO"));
            members.stop(0);
            members.addConfig(0, "key-load-delay 2000\nloading-process-events-interval-bytes 1024");

            members.start(0);

            members.awaitSaid("guard", 0, "is loading");
            assertThat(members.run(0, "health/redis_readiness.sh").code()).isEqualTo(1);
            assertThat(members.run(0, "health/redis_liveness.sh").code()).isZero();
            members.askRedis(0, "CONFIG", "SET", "key-load-delay", "0");
            members.awaitReady(0);
        }
    }

    @Test
    void a_member_starts_although_it_cannot_reach_its_own_service() throws IOException {
        try (Members members = new Members(folder, values.with("replicas: 1"), Shell.DASH)) {
            members.beforeCli(0, "case $* in *cache-announce-0*) exit 1 ;; esac");

            members.startLevel();

            assertThat(members.role(0)).isEqualTo("master");
        }
    }

    @Test
    void an_empty_member_cannot_be_promoted_before_it_has_copied_the_data() throws IOException {
        try (Members members = new Members(folder, values.with("redis: {config: {replica-priority: 7}}"), Shell.DASH)) {
            members.startLevel();
            members.set(0, "value");
            members.crash(2);
            members.emptyDisk(2);
            members.askRedis(0, "CONFIG", "SET", "repl-diskless-sync-delay", "600");

            members.start(2);

            Await.seen("replica-priority\n0", () -> members.askRedis(2, "CONFIG", "GET", "replica-priority"));
            members.askRedis(0, "CONFIG", "SET", "repl-diskless-sync-delay", "0");
            Await.seen("replica-priority\n7", () -> members.askRedis(2, "CONFIG", "GET", "replica-priority"));
        }
    }

    @Test
    void hearing_of_a_failover_does_not_make_the_data_of_a_stopped_redis_newer() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.run(0, "readonly-config/init.sh");
            String hook = "sh /health/sentinel_remember.sh mymaster observer start old 6379 " + members.address(1);

            assertThat(members.runText(0, hook).code()).isZero();
            assertThat(members.data(0).resolve("last-master")).doesNotExist();

            members.redisAlone(0);
            members.runText(0, hook);
            assertThat(members.data(0).resolve("last-master"))
                    .as("the master of this number")
                    .hasContent("0 cache-announce-0");
        }
    }

    @Test
    void bundled_modules_are_passed_to_redis_and_an_image_without_them_is_refused() throws IOException {
        try (Members members =
                new Members(folder, values.with("{replicas: 1, redis: {bundledModules: true}}"), Shell.DASH)) {
            Path script = members.home(0).resolve("readonly-config/redis_start.sh");
            Files.writeString(
                    script, Files.readString(script).replace("/usr/local/lib/redis/modules", folder.toString()));
            members.start(0);
            members.awaitSaid("redis", 0, "this image has no modules");

            Path module = Files.createFile(folder.resolve("rejson.so"));
            members.redis(0);

            members.awaitSaid("redis", 0, "Module " + module + " failed to load");
        }
    }
}
