package redisha.pod;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import redisha.support.Await;
import redisha.support.Programs;

/** The master of another release and its Sentinel: plain servers with the same ports and group, no password, and a later failover. */
final class Neighbour implements AutoCloseable {
    static final String ADDRESS = "127.0.0.77";

    private static final long EPOCH = 4_000_000_000L;

    private final Path home;
    private final Members members;
    private final int redisPort;
    private final int sentinelPort;
    private final List<Process> servers = new ArrayList<>();

    Neighbour(Path folder, Members members) throws IOException {
        this.home = Files.createDirectory(folder.resolve("neighbour"));
        this.members = members;
        this.redisPort = members.release().redis().ports().plain();
        this.sentinelPort = members.release().sentinel().ports().plain();
    }

    /** It knows the Sentinels of the members, as after an earlier contact, and it also answers at these addresses. */
    void start(String... alsoAt) throws IOException {
        close();
        String common = "protected-mode no\nbind-source-addr %1$s\nbind %1$s %2$s\n"
                .formatted(ADDRESS, String.join(" ", alsoAt));
        StringBuilder sentinel = new StringBuilder(common
                + """
                port %1$d
                sentinel monitor mymaster %2$s %3$d 2
                sentinel config-epoch mymaster %4$d
                sentinel current-epoch %4$d
                """
                        .formatted(sentinelPort, ADDRESS, redisPort, EPOCH));
        for (int index : members.release().indexes()) {
            sentinel.append("sentinel known-sentinel mymaster %s %d %s\n"
                    .formatted(
                            members.address(index),
                            sentinelPort,
                            members.release().sentinel().ids().get(index)));
        }
        // The Sentinels of the tests would give it an order within a second, and not after eight.
        String redis = "port %d\nreplica-announce-ip %s\nsave \"\"\nrename-command REPLICAOF \"\"\n";
        run("redis", common + redis.formatted(redisPort, ADDRESS));
        Await.seen("OK", () -> askRedis("SET", "key", "of the neighbour"));
        run("sentinel", sentinel.toString(), "--sentinel");
        Await.seen("OK", () -> askSentinel("SENTINEL", "DEBUG", "publish-period", "200"));
    }

    /** From now on its Sentinel tells the members nothing. */
    void forgetMembers() {
        askSentinel("SENTINEL", "REMOVE", "mymaster");
    }

    String askRedis(String... command) {
        return Wire.ask(ADDRESS, redisPort, null, command);
    }

    String askSentinel(String... command) {
        return Wire.ask(ADDRESS, sentinelPort, null, command);
    }

    private void run(String name, String configuration, String... options) throws IOException {
        Path file = Files.writeString(home.resolve(name + ".conf"), configuration);
        ProcessBuilder server = new ProcessBuilder(Programs.path("redis-server").toString(), file.toString());
        server.command().addAll(List.of(options));
        servers.add(server.directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        home.resolve(name + ".log").toFile()))
                .start());
    }

    @Override
    public void close() {
        servers.forEach(server -> Await.exitCode("a server of the neighbour", server.destroyForcibly()));
        servers.clear();
    }
}
