package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import redisha.model.Release;
import redisha.redis.RedisWords;
import redisha.support.Await;

/** What the tests of {@code secrets/} share: members without a guard, which follow their Secrets only in the rounds that a test runs. */
abstract class SecretChecks extends ScriptChecks {
    static final String OLD = "first-secret";
    static final String NEW = " n\"e\\w 'p#a$s%s&é-secret";
    static final int OVERLAP = 900;
    static final String CLOSED = "NOAUTH Authentication required.";

    static final String PASSWORD = "{auth: true, existingSecret: s}";
    static final String PASSWORDS = "{auth: true, existingSecret: s, sentinel: {auth: true, existingSecret: s}}";

    /** Only {@code follow_secrets} sleeps for one second. It ends when it has done so ROUNDS times. */
    static final String ROUNDS =
            """
            sleep() { if [ "$1" != 1 ]; then command sleep "$1"; elif [ $((ROUNDS -= 1)) -lt 0 ]; then exit 0; else before_round; fi; }
            before_round() { :; }
            """;

    enum Server {
        REDIS,
        SENTINEL
    }

    /** No init container has run yet. */
    void pods(int replicas, String yaml) throws IOException {
        release(replicas, "{authOverlapSeconds: " + OVERLAP + ", redis: {config: {appendonly: 'no'}}}");
        for (int index : members.release().indexes()) {
            replacePod(index, yaml);
        }
    }

    /** One member with these values, whose servers run. */
    void start(String yaml) throws IOException {
        pods(1, yaml);
        start(0);
    }

    void start(int index) throws IOException {
        init(index);
        startRedis(index);
        members.sentinel(index);
        Await.until(
                "Sentinel answers", () -> !ask(index, Server.SENTINEL, "PING").isEmpty());
    }

    /** As a master, with what its Secrets add to its configuration. */
    void startRedis(int index) throws IOException {
        members.kill("redis", index);
        inPod(index, "server_config redis >/data/conf/redis.conf");
        members.redisAlone(index, members.data(index).resolve("conf/redis.conf"));
    }

    /** The member keeps only its volume. Its next pod has these values, and {@link #OLD} for each password. */
    void replacePod(int index, String yaml) throws IOException {
        members.crash(index);
        apply(index, yaml);
        members.makePod(index, with(yaml), OLD);
        members.givePasswords(index, Map.of("user-app", OLD));
        members.emptyPodVolumes(index);
    }

    /** Only the ConfigMap changes. */
    void apply(int index, String yaml) throws IOException {
        members.configure(index, with(yaml));
        installChanges(members);
    }

    private Release with(String yaml) {
        return values.copy().with(yaml).release();
    }

    void assertDoesNotStart(int index, String reason) {
        assertFailed(members.run(index, "readonly-config/init.sh"), reason);
    }

    /** One round of the job that follows the Secrets. */
    String round(int index) throws IOException {
        return inPod(index, ROUNDS + "ROUNDS=1; follow_secrets");
    }

    /** Runs shell text with the pod's own copy of the scripts, and returns what it has printed. That is never a password. */
    String inPod(int index, String text) throws IOException {
        Members.Outcome outcome = members.runText(
                index,
                "SCRIPTS=/data/conf/scripts; . $SCRIPTS/layers.sh; ! follows_secrets || . $SCRIPTS/secrets.sh\n"
                        + text);
        assertSucceeded(outcome);
        assertThat(outcome.output()).doesNotContain("-secret");
        return outcome.output();
    }

    /** A file in the memory volume of the pod. */
    Path state(int index, String name) {
        return members.home(index).resolve("run/redisha/state").resolve(name);
    }

    Wire connect(int index, Server server) throws IOException {
        return new Wire(members.address(index), port(server));
    }

    int port(Server server) {
        return switch (server) {
            case REDIS -> members.release().redis().ports().plain();
            case SENTINEL -> members.release().sentinel().ports().plain();
        };
    }

    /** Without a login. */
    String ask(int index, Server server, String command) {
        return Wire.ask(members.address(index), port(server), null, command.split(" "));
    }

    /** The refusal of the login, or the answer to the command. */
    String askAs(int index, Server server, String user, String password, String command) throws IOException {
        try (Wire client = connect(index, server)) {
            String login = client.send("AUTH", user, password);
            return login.equals("OK") ? client.send(command.split(" ")) : login;
        }
    }

    boolean accepts(int index, Server server, String user, String password) throws IOException {
        return askAs(index, server, user, password, "PING").equals("PONG");
    }

    /** A setting of Redis, as the guard reads it. */
    String setting(int index, String name) throws IOException {
        inPod(index, "redis_at localhost config get " + name + " | sed 1d >/data/conf/setting");
        return Files.readString(members.data(index).resolve("conf/setting")).replaceFirst("\n$", "");
    }

    /** Without the quotes that newer versions put around the last word of a line. */
    String sentinelConf(int index) {
        return Members.read(members.data(index).resolve("conf/sentinel.conf"))
                .lines()
                .map(line -> line.matches("sentinel .*\"") ? String.join(" ", RedisWords.split(line)) : line)
                .collect(Collectors.joining("\n"));
    }
}
