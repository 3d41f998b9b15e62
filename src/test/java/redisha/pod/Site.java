package redisha.pod;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redisha.support.Await;
import redisha.support.FreePorts;

/** A {@link Side} with what its cluster adds: kubelets, volumes, a link to the other cluster, and an application. */
final class Site implements AutoCloseable {
    static final List<Integer> ALL = List.of(0, 1, 2);

    /** Without fsync, a killed Redis has appended all that it has acknowledged. Without compression, files can be searched. */
    private static final String VALUES =
            """
            redis:
              config: {min-replicas-to-write: 1, repl-backlog-size: 1mb, appendfsync: "no", rdbcompression: "no"}
            sentinel: {config: {down-after-milliseconds: 5000}}
            haproxy: {checkInterval: 1s, timeout: {check: 2s}}
            standby: {startAs: %s}
            """;

    final Side side;
    final Members members;
    final String startAs;

    Link link;
    Proxy proxy;
    PairClient client;
    int takeOver;

    private final String name;
    private final Set<Integer> pods = new TreeSet<>();
    private final Set<Integer> withoutRedis = new TreeSet<>();

    Site(Path folder, String startAs, Shell shell, String password) throws IOException {
        this.name = folder.getFileName().toString();
        this.startAs = startAs;
        side = new Side(folder, VALUES.formatted(startAs), shell, password);
        members = side.members();
    }

    /** Starts the pods that do not run, and does not wait until they are ready. */
    void start() {
        members.start(IntStream.range(0, 3).filter(pods::add).toArray());
    }

    void stop(int index) {
        pods.remove(index);
        members.stop(index);
    }

    void crash() {
        crash(running());
    }

    /** The pods stay away until the next {@link #start}. */
    void crash(List<Integer> indexes) {
        members.crash(indexes.stream().mapToInt(index -> index).toArray());
        indexes.forEach(pods::remove);
    }

    void crashPodsWithoutRedis() {
        crash(List.copyOf(withoutRedis));
    }

    List<Integer> running() {
        return List.copyOf(pods);
    }

    /** The pods that run, without that of the master. */
    List<Integer> replicas() {
        int master = master();
        return pods.stream().filter(index -> index != master).toList();
    }

    void lose() {
        crash();
        ALL.forEach(members::emptyDisk);
    }

    /** As a kubelet that backs off from containers which crash again and again. */
    void keepRedisDown(int... indexes) {
        for (int index : indexes) {
            withoutRedis.add(index);
            members.kill("redis", index);
        }
    }

    void letRedisStart() {
        withoutRedis.clear();
    }

    void restartEndedContainers() {
        pods.stream().filter(index -> !members.runs("guard", index)).forEach(members::guard);
        pods.stream()
                .filter(index -> !withoutRedis.contains(index) && !members.runs("redis", index))
                .forEach(members::redis);
    }

    /** Leaves on the empty volumes what the values {@code restore} do, with a backup of only the old key. */
    void restore() throws IOException {
        int port = FreePorts.next();
        Process redis = new ProcessBuilder("redis-server", "--bind", "127.0.0.1", "--port", "" + port)
                .directory(members.data(0).toFile())
                .start();
        try {
            Await.seen("OK", () -> Wire.ask("127.0.0.1", port, null, "SET", PairClient.OLD_KEY, "yes"));
            Await.seen("OK", () -> Wire.ask("127.0.0.1", port, null, "SAVE"));
        } finally {
            redis.destroyForcibly();
        }
        byte[] dump = Files.readAllBytes(members.data(0).resolve("dump.rdb"));
        for (int index : ALL) {
            Files.setLastModifiedTime(
                    Files.write(members.data(index).resolve("dump.rdb"), dump),
                    FileTime.from(Instant.parse("2000-01-01T00:00:00Z")));
        }
    }

    /** The index of the master, or -1. */
    int master() {
        return ALL.stream().map(members::role).toList().indexOf("master");
    }

    boolean hasMaster() {
        return master() >= 0;
    }

    /** The empty text if there is no master. */
    String askMaster(String... command) {
        int master = master();
        return master < 0 ? "" : members.askRedis(master, command);
    }

    boolean takesWrites() {
        return askMaster("SET", "probe", name).equals("OK");
    }

    boolean isReady() {
        return ALL.stream().allMatch(index -> Files.exists(members.data(index).resolve("conf/ready")));
    }

    /** How often the running servers have counted this word of an alert. */
    int alarms(String word) {
        return side.askAll("INFO", "errorstats").stream()
                .mapToInt(info -> Pair.number(info, "errorstat_" + word + ":count="))
                .sum();
    }

    List<File> foldersSetAside() {
        return ALL.stream()
                .map(index -> members.data(index).resolve("set-aside").toFile())
                .flatMap(folder -> Stream.ofNullable(folder.listFiles(File::isDirectory)))
                .flatMap(Stream::of)
                .toList();
    }

    /** For whoever reads a failure. */
    String describe() {
        StringBuilder text = new StringBuilder();
        for (int index : pods) {
            String log = members.said("guard", index);
            text.append("%n  %s-%d: %s, %s writes; its guard last said: %s"
                    .formatted(
                            name,
                            index,
                            members.role(index),
                            members.askRedis(index, "SCARD", PairClient.SET),
                            log.substring(log.lastIndexOf('\n') + 1)));
        }
        return text.toString();
    }

    @Override
    public String toString() {
        return name;
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
        pods.clear();
        side.close();
    }
}
