package redisha.pod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import redisha.support.Await;

/** What the tests of a start and of a hand-over share: members whose guards do only what a test calls. */
abstract class MemberChecks extends ScriptChecks {
    /** Stands for the answer to a write while writes are paused. */
    static final String WAITS = "waits";

    /** An append-only file in which {@code key} is {@code appended}. */
    static final String APPENDED_KEY = "*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$8\r\nappended\r\n";

    /** Between the master and the replica of {@link #startPair}. */
    Link link;

    private final List<GuardRun> runs = new ArrayList<>();

    /** Each member knows the addresses, as after its init container. */
    void pods(int replicas, String values) throws IOException {
        release(replicas, values);
        String addresses = members.release().indexes().stream()
                .map(index -> members.release().names().announce().get(index) + " " + members.address(index) + "\n")
                .collect(Collectors.joining());
        for (int index : members.release().indexes()) {
            write(file(index, "conf/addresses"), addresses);
            write(memory(index).resolve("halt-at"), "");
            members.addConfig(index, "hz 100\nrepl-diskless-sync no\nreplica-announce-ip " + members.address(index));
            before(index, "redis-cli", GuardRun.BEFORE_CLI);
            // The container of Redis gets its configuration when it first waits for it.
            before(
                    index,
                    "sleep",
                    "if mv /data/conf/chosen /data/conf/redis.conf 2>/dev/null; then exit; fi; set -- 0.01");
        }
    }

    GuardRun guard(int index, String text) {
        GuardRun run = new GuardRun(memory(index), clock(index), () -> inGuard(index, "", GuardRun.BEGINNING + text));
        runs.add(run);
        return run;
    }

    String run(int index, String text) throws IOException {
        return guard(index, text).finish();
    }

    /** The exit code of the last command of a text, in the guard of member 0. */
    int status(String text) throws IOException {
        return inGuard(0, "", "set +e; " + text).code();
    }

    /** The Sentinels of the first two members. By themselves they tell each other nothing, and correct no role. */
    void startSentinels(int master) throws IOException {
        List<Integer> indexes = members.release().indexes().stream().limit(2).toList();
        for (int index : indexes) {
            run(index, "sentinel_config " + members.address(master) + " 1 1 >/data/conf/sentinel.conf");
            members.sentinel(index);
        }
        for (int index : indexes) {
            Await.seen("OK", () -> members.askSentinel(index, "SENTINEL", "DEBUG", "publish-period", "600000"));
        }
    }

    /** Member 1 is the master, and member 0 has copied its key. */
    void startPair(int replicas) throws IOException {
        pods(replicas, "redis: {config: {appendonly: 'no'}}");
        members.redisAlone(1);
        tell(1, "SET key first");
        link = new Link(port());
        members.addConfig(0, "replicaof " + members.address(1) + " " + link.port());
        members.redisAlone(0);
        Await.containing("master_link_status:up", () -> members.askRedis(0, "INFO", "replication"));
    }

    /** The real container, with the configuration that the guard has written. */
    void startRedis(int index) throws IOException {
        Files.copy(file(index, "conf/redis.conf"), file(index, "conf/chosen"));
        members.redis(index);
        Await.until("Redis answers", () -> {
            assertThat(members.runs("redis", index))
                    .as(members.said("redis", index))
                    .isTrue();
            return members.askRedis(index, "HELLO", "2").contains("role")
                    && !members.askRedis(index, "PING").startsWith("LOADING");
        });
    }

    /** Leaves on the volume what a Redis writes for these commands before it is killed. */
    void leaveFiles(int index, String... commands) {
        members.redisAlone(index);
        Stream.of(commands).forEach(command -> tell(index, command));
        members.awaitAppended(index);
        members.kill("redis", index);
    }

    /** A dump with this value of {@code key}, or without keys for the empty text. A checksum of 0 is not checked. */
    Path writeDump(String name, String value, Instant saved) throws IOException {
        String time = "\372\5ctime\12" + saved.getEpochSecond();
        String key = value.isEmpty() ? "" : "\376\0\0\3key" + (char) value.length() + value;
        return Files.writeString(file(0, name), "REDIS0009" + time + key + "\377" + "\0".repeat(8), ISO_8859_1);
    }

    void tell(int index, String command) {
        assertThat(members.askRedis(index, command.split(" "))).as(command).matches("OK|\\d+");
    }

    String key(int index) {
        return members.askRedis(index, "GET", "key");
    }

    String setting(int index, String name) {
        return members.askRedis(index, "CONFIG", "GET", name).split("\n")[1];
    }

    /** What a client gets that writes now. */
    String answerToWrite(int index) throws IOException {
        try (Wire client = client(index)) {
            String id = client.send("CLIENT", "ID");
            List<String> answer = new CopyOnWriteArrayList<>();
            new Thread(new FutureTask<>(() -> answer.add(client.send("SET", "other", "value")))).start();
            Await.until(
                    "the write is answered or held back",
                    () -> !answer.isEmpty()
                            || members.askRedis(index, "CLIENT", "LIST", "ID", id)
                                    .contains(" flags=b "));
            return answer.isEmpty() ? WAITS : answer.get(0);
        }
    }

    Wire client(int index) throws IOException {
        return new Wire(members.address(index), port());
    }

    /** Redis answers BUSY until SCRIPT KILL. */
    void keepBusy(int index) {
        tell(index, "CONFIG SET lua-time-limit 1");
        new Thread(() -> members.askRedis(index, "EVAL", "while true do end", "0")).start();
        Await.containing("BUSY", () -> members.askRedis(index, "PING"));
    }

    /** The next call of redis-cli with this text gets this answer, and does not reach its server. */
    void answerOnce(int index, String command, String answer) throws IOException {
        Path due = Files.createTempFile(folder, "answer", "");
        before(
                index,
                "redis-cli",
                "case $* in *'%s'*) if rm %s 2>/dev/null; then echo '%s'; exit; fi ;; esac"
                        .formatted(command, due, answer));
    }

    int port() {
        return members.release().redis().ports().plain();
    }

    Path file(int index, String name) {
        return members.data(index).resolve(name);
    }

    /** Each file that is set aside, as {@code REASON/PATH}. */
    List<String> setAside(int index) throws IOException {
        Path aside = file(index, "set-aside");
        try (Stream<Path> files = Files.isDirectory(aside) ? Files.walk(aside) : Stream.empty()) {
            return files.filter(Files::isRegularFile)
                    .map(file -> aside.relativize(file).toString().replaceFirst("^\\w+Z-", ""))
                    .toList();
        }
    }

    private Path memory(int index) {
        return members.home(index).resolve("dev/shm");
    }

    @Override
    @AfterEach
    void stop() {
        runs.forEach(GuardRun::kill);
        if (link != null) {
            link.close();
        }
        super.stop();
    }
}
