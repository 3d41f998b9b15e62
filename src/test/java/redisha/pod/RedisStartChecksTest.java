package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The container of Redis starts it only in the role that the guard has just chosen, and with the right files. */
@Tag("servers")
@Judges({"hooks/redis_start.sh", "state/data_files.sh"})
class RedisStartChecksTest extends MemberChecks {
    @Test
    void the_role_of_the_last_start_does_not_count_nor_one_that_was_chosen_before_the_files_were_checked()
            throws IOException {
        pods(1, "{}");
        write(file(0, "conf/redis.conf"), "# too early\n");
        write(file(0, "appendonly.aof"), "damaged");
        Path ready = write(file(0, "conf/ready"), "");
        // The check of the files begins with this command.
        before(0, "rm", "if [ \"$*\" = '-f /data/conf/damaged' ]; then echo '# too early' >/data/conf/redis.conf; fi");

        for (int start = 1; start <= 3; start++) {
            write(file(0, "conf/chosen"), "appendonly yes\n");

            assertThat(members.runText(0, "sh /readonly-config/redis_start.sh cat /data/conf/redis.conf")
                            .output())
                    .endsWith("appendonly yes\n")
                    .doesNotContain("too early");
            assertThat(Files.exists(file(0, "conf/damaged")))
                    .as("a single failure proves nothing")
                    .isEqualTo(start == 3);
            assertThat(ready).as("a rollout must wait for this Redis").doesNotExist();
        }
    }

    @Test
    void a_dump_is_loaded_although_redis_appends() throws IOException {
        configured("{}");
        writeDump("dump.rdb", "dumped", Instant.now());

        startRedis(0);

        assertThat(key(0)).isEqualTo("dumped");
        assertThat(members.askRedis(0, "INFO", "persistence")).contains("aof_enabled:1");
    }

    @Test
    void a_replica_that_skips_its_append_only_files_keeps_them_and_loads_what_the_guard_says() throws IOException {
        configured("{}");
        writeDump("dump.rdb", "dumped", Instant.now());
        Path appended = write(file(0, "appendonly.aof"), APPENDED_KEY);

        assertThat(keyAfterStartWith("dump")).isEqualTo("dumped");
        assertThat(keyAfterStartWith("nothing")).isEmpty();

        assertThat(appended).hasContent(APPENDED_KEY);
    }

    @Test
    void the_dump_stays_if_it_is_the_only_file() throws IOException {
        configured("redis: {config: {appendonly: 'no'}}");
        writeDump("dump.rdb", "dumped", Instant.now());

        assertThat(keyAfterStartWith("nothing")).isEqualTo("dumped");
        assertThat(file(0, "appendonlydir"))
                .as("those would win as soon as Redis appends")
                .doesNotExist();
    }

    @Test
    void the_only_copy_opens_although_it_holds_a_command_that_was_disabled_since() throws IOException {
        configured("redis: {disableCommands: [FLUSHDB]}");
        write(file(0, "appendonly.aof"), "*1\r\n$7\r\nFLUSHDB\r\n" + APPENDED_KEY);
        write(file(0, "conf/starts"), "one\n");

        startRedis(0);

        assertThat(key(0)).isEqualTo("appended");
        assertThat(members.askRedis(0, "FLUSHDB")).contains("unknown command");
    }

    @Test
    void so_it_does_if_it_is_a_folder_of_redis_7() throws IOException {
        configured("redis: {disableCommands: [FLUSHDB]}");
        write(file(0, "appendonlydir/appendonly.aof.manifest"), "file appendonly.aof.1.incr.aof seq 1 type i\n");
        write(file(0, "appendonlydir/appendonly.aof.1.incr.aof"), "*1\r\n$7\r\nFLUSHDB\r\n" + APPENDED_KEY);
        write(file(0, "conf/starts"), "one\n");

        startRedis(0);

        assertThat(key(0)).isEqualTo("appended");
    }

    @Test
    void the_backlog_follows_from_the_memory_unless_the_user_sets_it() throws IOException {
        pods(2, "{}");

        assertThat(backlogWith("max", "")).as("from the request of 64 MiB").isEqualTo(32);
        assertThat(backlogWith("67108864", "")).isEqualTo(8);
        assertThat(backlogWith("268435456", "")).isEqualTo(32);
        assertThat(backlogWith("2147483648", "")).isEqualTo(128);
        assertThat(setting(0, "client-output-buffer-limit")).contains("slave " + (512 << 20) + " " + (128 << 20));
        assertThat(backlogWith("max", "repl-backlog-size 2mb")).isEqualTo(2);
    }

    /** In MiB. */
    private long backlogWith(String memoryLimit, String line) throws IOException {
        members.kill("redis", 0);
        write(members.home(0).resolve("sys/fs/cgroup/memory.max"), memoryLimit + "\n");
        members.addConfig(0, line);
        write(file(0, "conf/redis.conf"), Files.readString(members.home(0).resolve("readonly-config/redis.conf")));
        Files.deleteIfExists(file(0, "conf/starts"));
        startRedis(0);
        return Long.parseLong(setting(0, "repl-backlog-size")) >> 20;
    }

    private void configured(String values) throws IOException {
        pods(1, values);
        Files.copy(members.home(0).resolve("readonly-config/redis.conf"), file(0, "conf/redis.conf"));
    }

    private String keyAfterStartWith(String loads) throws IOException {
        write(file(0, "conf/unsynced"), loads + "\n");
        startRedis(0);
        String value = key(0);
        members.kill("redis", 0);
        return value;
    }
}
