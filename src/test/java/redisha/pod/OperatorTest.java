package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;
import redisha.support.FreePorts;
import redisha.support.Programs;

/** People attach servers of their own to a running release, and type commands. */
@Tag("servers")
class OperatorTest {
    private static final String OUTSIDE = "127.0.0.77";

    @TempDir
    Path folder;

    private final TestValues values = new TestValues();
    private final List<Process> outsiders = new ArrayList<>();

    @AfterEach
    void endOutsiders() {
        outsiders.forEach(outsider -> Await.exitCode("an outside Redis", outsider.destroyForcibly()));
    }

    @Test
    void outside_replicas_are_served_but_no_sentinel_reaches_them() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "secret", null)) {
            members.startAll();
            Proxy proxy = members.proxy();
            Await.seen("OK", () -> proxy.ask("SET", "key", "value"));
            int port = members.release().redis().ports().plain();

            int direct =
                    outsider("--masterauth secret --replica-priority 1 --replicaof " + members.address(0) + " " + port);
            // With the usual ports, the master takes the proxy for this replica.
            int behindProxy = outsider("--masterauth secret --replica-announce-port %1$d --replicaof 127.0.0.1 %1$d"
                    .formatted(proxy.port()));

            for (int outsider : List.of(direct, behindProxy)) {
                Await.seen("value", () -> Wire.ask(OUTSIDE, outsider, null, "GET", "key"));
            }
            members.release()
                    .indexes()
                    .forEach(index -> members.awaitSaid("sentinel", index, "+slave slave " + OUTSIDE));
            String dump = "REDISCLI_AUTH=secret redis-cli -p " + port + " --rdb " + folder.resolve("copy.rdb");
            assertThat(members.runText(0, dump).output())
                    .contains("finished with success")
                    .doesNotContain("NOPERM");
            members.crash(0);

            members.awaitMasterOtherThan(0);
            Await.seen("OK", () -> proxy.ask("SET", "key", "later"));
            Await.seen("later", () -> Wire.ask(OUTSIDE, behindProxy, null, "GET", "key"));
            assertThat(members.said("sentinel", 1) + members.said("sentinel", 2))
                    .doesNotContain(":" + direct, ":" + proxy.port());
        }
    }

    @Test
    void a_release_heals_when_its_sentinels_name_a_stranger_or_have_lost_the_group() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startAll();
            members.set(0, "value", 1, 2);
            int stranger = outsider("--dbfilename stranger.rdb");
            Await.seen("PONG", () -> Wire.ask(OUTSIDE, stranger, null, "PING"));
            String hello = String.join(
                    ",",
                    members.address(1),
                    "" + members.release().sentinel().ports().plain(),
                    members.release().sentinel().ids().get(1),
                    "5,mymaster," + OUTSIDE + "," + stranger + ",5");

            members.tellSentinel(0, hello);

            members.release().indexes().forEach(index -> members.awaitSaid("sentinel", index, "+switch-master"));
            members.release().indexes().forEach(index -> {
                members.awaitSaid("guard", index, OUTSIDE + ":" + stranger + " (answers)");
            });
            DataSetTest.awaitEverywhere(members, "value");
            String master = members.named();

            assertThat(members.askSentinel(1, "SENTINEL", "REMOVE", "mymaster")).isEqualTo("OK");

            Await.containing("quorum\n2\n", () -> members.askSentinel(1, "SENTINEL", "MASTER", "mymaster"));
            assertThat(members.named()).isEqualTo(master);
        }
    }

    @Test
    void the_guard_puts_back_its_users_and_settings_and_leaves_the_others() throws IOException {
        values.with("{acl: {defaultUser: true}, redis: {config: {min-replicas-to-write: 2}}}");
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "a \"secret\" \\", null)) {
            members.startAll();
            // The round over the Secrets sends users and logins without a word, until it has sent those of the closed
            // gate.
            Await.containing("@", () -> members.askRedis(1, "CONFIG", "GET", "masteruser"));
            String login = members.askRedis(1, "CONFIG", "GET", "masteruser").split("\n")[1];
            Await.containing(login, () -> Members.read(members.home(0).resolve("run/redisha/state/redis.user-sent")));
            Await.containing(login, () -> Members.read(members.home(1).resolve("run/redisha/state/redis.link-sent")));
            String users = members.askRedis(0, "ACL", "USERS");
            List<String> settings = List.of(
                    "proc-title-template", "masteruser", "masterauth", "replica-announce-ip", "replica-announce-port");
            List<String> before = settings(members, settings);

            members.askRedis(1, "CONFIG", "SET", "hz", "20");
            settings.forEach(name -> members.askRedis(1, "CONFIG", "SET", name, "7"));
            users.lines()
                    .filter(name -> !name.equals("default"))
                    .forEach(name -> members.askRedis(0, "ACL", "DELUSER", name));

            Await.seen(users, () -> members.askRedis(0, "ACL", "USERS"));
            Await.seen("OK", () -> members.askRedis(0, "SET", "key", "value"));
            Await.seen(before.toString(), () -> settings(members, settings).toString());
            assertThat(members.askRedis(1, "CONFIG", "GET", "hz")).endsWith("\n20");
            assertThat(members.said("guard", 0)).contains("acl setuser default@");
            assertThat(members.said("guard", 1)).contains("masterauth").doesNotContain("secret");
            assertThat(members.said("guard", 2)).doesNotContain("masterauth", "default@");

            members.askRedis(0, "ACL", "SETUSER", login, "off", "-psync");
            Await.containing("+psync", () -> members.askRedis(0, "ACL", "GETUSER", login));
        }
    }

    private static List<String> settings(Members members, List<String> names) {
        return names.stream()
                .map(name -> members.askRedis(1, "CONFIG", "GET", name))
                .toList();
    }

    /** Starts a plain Redis with an address of its own, and returns its port. */
    private int outsider(String arguments) throws IOException {
        int port = FreePorts.next();
        Path home = Files.createDirectory(folder.resolve("outsider" + port));
        String all = "--port %d --bind %2$s --bind-source-addr %2$s --protected-mode no %3$s"
                .formatted(port, OUTSIDE, arguments);
        List<String> command = Stream.concat(
                        Stream.of(Programs.path("redis-server").toString()), Stream.of(all.split(" ")))
                .toList();
        outsiders.add(new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("redis.log").toFile())
                .start());
        return port;
    }
}
