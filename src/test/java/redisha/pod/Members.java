package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redisha.model.Ports;
import redisha.model.Release;
import redisha.render.ConfigFiles;
import redisha.support.Await;
import redisha.support.FreePorts;
import redisha.support.Programs;

/**
 * The members of a release on this machine: real servers, each with a loopback address and folders of its own, started by
 * the rendered scripts. Each container has a pid namespace, in which the first process is the one that a pod has. In the
 * rendered texts only places are replaced (folders, localhost, the host name's file) and time limits, since the machine may be
 * busy; and instead of the cluster's DNS a table answers.
 */
final class Members implements AutoCloseable {
    /** The second one is the beginning of the others, and the first member does not have the lowest one. */
    private static final List<String> ADDRESSES = List.of("127.0.0.10", "127.0.0.1", "127.0.0.12");

    private static final Pattern PLACE = Pattern.compile(
            "(?<![\\w.])/(readonly-config|readonly|health|data|tls-certs)\\b"
                    + "|/run/redisha|/run/haproxy|/usr/local/etc/haproxy|/proc/sys/kernel/hostname|/etc/resolv\\.conf|/sys/fs/cgroup|/dev/shm|\\blocalhost\\b");

    private static final Map<String, String> WITH_TEST_TIMES = new ConcurrentHashMap<>();

    private final Map<Map.Entry<Integer, String>, String> localTexts = new ConcurrentHashMap<>();
    private final Path folder;
    private final Release release;
    private final Shell shell;
    private final String password;
    private final Map<Integer, Pod> pods = new ConcurrentHashMap<>();
    private final Map<String, String> names = new LinkedHashMap<>();
    private final Containers containers = new Containers();

    Members(Path folder, TestValues values, Shell shell) throws IOException {
        this(folder, values, shell, null, null);
    }

    Members(Path folder, TestValues values, Shell shell, String password, String sentinelPassword) throws IOException {
        if (password != null) {
            values.withRedisPassword();
        }
        if (sentinelPassword != null) {
            values.withSentinelPassword();
        }
        Release given = values.release();
        values.with("redis: " + fresh(given.redis().ports()));
        values.with("sentinel: " + fresh(given.sentinel().ports()));
        int port = FreePorts.next();
        values.with("haproxy: {servicePort: " + port + ", containerPort: " + port + ", readOnly: {port: "
                + FreePorts.next() + "}}");
        this.folder = folder.toRealPath();
        this.release = values.release();
        this.shell = shell;
        this.password = password;
        for (int i = 0; i < release.replicas(); i++) {
            names.put(release.names().announce().get(i), address(i));
        }
        names.put(release.names().full(), address(0));
        names.put(release.names().haproxy(), "127.0.0.1");
        for (int i = 0; i < release.replicas(); i++) {
            configure(i, release);
            write(i, "tests", Map.of("service_test.sh", ConfigFiles.of(release).test()));
            Files.createDirectories(home(i).resolve("data/conf"));
            Files.createDirectories(home(i).resolve("dev/shm"));
            Files.createSymbolicLink(
                    home(i).resolve("tls-certs"),
                    Path.of("src/test/resources/tls").toRealPath());
            Files.writeString(
                    home(i).resolve("hostname"), release.names().member().get(i) + "\n");
            Files.writeString(home(i).resolve("resolv.conf"), "search prod.svc.test svc.test test\n");
            tools(i);
            pods.put(i, new Pod(release, password, sentinelPassword));
            newState(i);
            givePasswords(i, Map.of("redis", String.valueOf(password), "sentinel", String.valueOf(sentinelPassword)));
        }
        publish();
    }

    /** Gives a member the files of other values; it reads them at its next start. */
    void configure(int index, Release other) throws IOException {
        ConfigFiles files = ConfigFiles.of(other);
        write(index, "readonly-config", files.mounted());
        write(index, "health", files.health());
    }

    /** A member sees these files and no others, as after a change of the ConfigMaps that it mounts. */
    void mount(int index, Map<String, String> config, Map<String, String> health) throws IOException {
        write(index, "readonly-config", config);
        write(index, "health", health);
        try (Stream<Path> files = Files.list(home(index).resolve("readonly-config"))) {
            files.filter(file -> !config.containsKey(file.getFileName().toString()))
                    .forEach(Members::delete);
        }
    }

    /** What the template of a pod decides: its volumes, and the passwords in its variables, or null. */
    private record Pod(Release release, String password, String sentinelPassword) {}

    /** The next pod of a member is made from other values; {@code secret} is each password that they ask for. */
    void makePod(int index, Release other, String secret) throws IOException {
        pods.put(
                index,
                new Pod(
                        other,
                        other.redis().hasPassword() ? secret : null,
                        other.sentinel().hasPassword() ? secret : null));
        givePasswords(index, Map.of("redis", secret, "sentinel", secret));
    }

    /** Changes files of the volume with the passwords, as the kubelet does. */
    void givePasswords(int index, Map<String, String> files) throws IOException {
        Path volume = Files.createDirectories(home(index).resolve("run/redisha/passwords"));
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.move(
                    Files.writeString(volume.resolve(".next"), file.getValue()),
                    volume.resolve(file.getKey()),
                    StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Replaces all files of the TLS Secret at once. */
    void giveCertificates(int index, Map<String, String> files) throws IOException {
        Path volume = Files.createTempDirectory(home(index), "certificates");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(volume.resolve(file.getKey()), file.getValue());
        }
        Files.move(
                Files.createSymbolicLink(home(index).resolve("next"), volume),
                home(index).resolve("tls-certs"),
                StandardCopyOption.ATOMIC_MOVE);
        system("touch", volume.toString());
    }

    /** What a pod does not inherit from the one before. */
    void emptyPodVolumes(int index) {
        delete(data(index).resolve("conf"));
        data(index).resolve("conf").toFile().mkdir();
        newState(index);
    }

    private void newState(int index) {
        Path state = home(index).resolve("run/redisha/state");
        delete(state);
        if (pods.get(index).release().membersHaveSecrets()) {
            state.toFile().mkdirs();
        }
    }

    private static String fresh(Ports ports) {
        return "{port: " + (ports.hasPlain() ? FreePorts.next() : 0) + ", tlsPort: "
                + (ports.hasTls() ? FreePorts.next() : 0) + "}";
    }

    String address(int index) {
        return index < ADDRESSES.size() ? ADDRESSES.get(index) : "127.0.0.1" + index;
    }

    Release release() {
        return release;
    }

    Path data(int index) {
        return home(index).resolve("data");
    }

    /** Servers listen here too, for a Service that gets a new address. */
    String secondAddress(int index) {
        return "127.0.1." + (10 + index);
    }

    void resolveToSecondAddresses() throws IOException {
        release.indexes().forEach(index -> names.put(release.names().announce().get(index), secondAddress(index)));
        publish();
    }

    boolean runs(String kind, int index) {
        return containers.runs(kind + index);
    }

    /** Adds lines to a member's redis.conf; it reads them at its next start. */
    void addConfig(int index, String lines) throws IOException {
        Path file = home(index).resolve("readonly-config/redis.conf");
        Files.writeString(file, Files.readString(file) + lines + "\n");
    }

    /** Has a member run this shell text before each call of redis-cli. */
    void beforeCli(int index, String text) throws IOException {
        Path program = home(index).resolve("bin/redis-cli");
        executable(program, "#!/bin/sh\n" + text + "\n" + Files.readString(program));
    }

    /** The Sentinels cannot use the hello messages of this member's guard that go on with the pattern. */
    void spoilHellos(int index, String pattern) throws IOException {
        beforeCli(
                index,
                """
                case $* in *'-p %d -h '*[0-9]) if [ -z "${FILTERED-}" ]; then
                    sed '/__sentinel__:hello%s/s/hello .*/hello x/' | FILTERED=yes "$0" "$@"; exit
                fi ;; esac"""
                        .formatted(release.sentinel().ports().plain(), pattern));
    }

    /** Sets {@code key} on the master and waits until these members have it, also in the files to which they append. */
    void set(int master, String value, int... replicas) {
        assertThat(askRedis(master, "SET", "key", value)).isEqualTo("OK");
        for (int replica : replicas) {
            Await.seen(value, () -> askRedis(replica, "GET", "key"));
            awaitAppended(replica);
        }
        awaitAppended(master);
    }

    /** While an fsync runs, Redis answers a write before it appends it. */
    void awaitAppended(int index) {
        Await.until("member " + index + " has appended its writes", () -> askRedis(index, "INFO", "persistence")
                .lines()
                .noneMatch(line -> line.matches("aof_buffer_length:[1-9].*")));
    }

    /** Runs a shell text in which places are those of a pod. */
    Outcome runText(int index, String text) throws IOException {
        Files.writeString(home(index).resolve("text.sh"), local(index, text));
        return run(index, "text.sh");
    }

    /** A name stops to resolve, for everyone. */
    void forget(int index) throws IOException {
        names.remove(release.names().announce().get(index));
        publish();
    }

    /** Starts all members at the same time and waits until each is ready. */
    void startAll() {
        int[] all = release.indexes().stream().mapToInt(i -> i).toArray();
        start(all);
        awaitReady(all);
    }

    /** Also waits until their copies count as equal, for tests in which copies are compared. */
    void startLevel() {
        startAll();
        int[] all = release.indexes().stream().mapToInt(i -> i).toArray();
        if (all.length > 1 && Files.exists(data(0).resolve("conf/history"))) {
            Records.awaitLevel(this, all);
        }
    }

    /** Starts pods on new {@code conf} folders, all at the same time: the init container, then the others. */
    void start(int... indexes) {
        Map<Integer, Process> inits = new LinkedHashMap<>();
        for (int index : indexes) {
            Stream.of("init", "guard", "redis", "sentinel").forEach(kind -> setAside(log(kind, index)));
            emptyPodVolumes(index);
            inits.put(index, launch(index, script(index, "readonly-config/init.sh"), log("init", index)));
        }
        inits.forEach((index, init) -> {
            if (Await.exitCode("the init container of member " + index, init) != 0) {
                throw new AssertionError(said("init", index));
            }
            guard(index);
            sentinel(index);
            redis(index);
        });
        for (int index : indexes) {
            Await.until("Sentinel " + index + " answers", () -> hurry(index));
        }
    }

    /** Ready is a master, or a replica in sync. */
    void awaitReady(int... indexes) {
        for (int index : indexes) {
            Await.seen(
                    "ready",
                    () -> Files.exists(data(index).resolve("conf/ready"))
                            ? "ready"
                            : "member " + index + ": " + said("guard", index));
        }
    }

    void guard(int index) {
        startContainer("guard", index, script(index, "readonly-config/fix-split-brain.sh"));
    }

    /** Starts the container of Redis; Redis itself starts when the guard has decided its role. */
    void redis(int index) {
        startContainer("redis", index, script(index, "readonly-config/redis_start.sh"));
    }

    /** As the kubelet, for tests in which a guard may end its Redis. */
    void restartEndedRedis() {
        release.indexes().stream().filter(index -> !runs("redis", index)).forEach(this::redis);
    }

    /** Starts a Redis that no guard looks after, as a master. */
    void redisAlone(int index) {
        startContainer("redis", index, List.of("redis-server", home(index) + "/readonly-config/redis.conf"));
        Await.seen("PONG", () -> askRedis(index, "PING"));
    }

    /** The same with another configuration, which may refuse the logins of this class. */
    void redisAlone(int index, Path conf) {
        startContainer("redis", index, List.of("redis-server", conf.toString()));
        Await.until("Redis answers", () -> askRedis(index, "PING").matches("PONG|NOAUTH.*"));
    }

    /** The guard may end Sentinel at any time, to give it another configuration. It then starts again, as under a kubelet. */
    void sentinel(int index) {
        ProcessBuilder sentinel = container(
                "sentinel",
                index,
                pods.get(index).release().mendsSentinelConfig()
                        ? script(index, "health/sentinel_start.sh")
                        : List.of("redis-sentinel", home(index) + "/data/conf/sentinel.conf"));
        Path next = data(index).resolve("conf/sentinel.conf.next");
        containers.start(
                "sentinel" + index, sentinel, new Containers.Restart(() -> !Files.exists(next), () -> hurry(index)));
    }

    /** How often the container of this Sentinel has ended by itself and was started again. */
    int sentinelRestarts(int index) {
        return containers.restarts("sentinel" + index);
    }

    /**
     * Has a Sentinel look more often. False if it does not answer yet. The other Sentinels undo a promotion after four
     * publish periods, so those must last well beyond the fixed second in which the leader of a failover notices it.
     */
    private boolean hurry(int index) {
        String timers = "info-period 300 publish-period 500 ask-period 100 ping-period 200 slave-reconf-timeout 1000";
        return askSentinel(index, ("SENTINEL DEBUG " + timers).split(" ")).equals("OK");
    }

    /** Ends a container by SIGKILL, with all its processes. */
    void kill(String kind, int index) {
        containers.kill(List.of(kind + index));
    }

    /** Sends a signal by its name to the first process of a container. STOP and CONT also reach the loop of a guard. */
    void signal(String signal, String kind, int index) {
        ProcessHandle first = containers.first(kind + index);
        system("sh", "-c", "kill -" + signal + " " + first.pid());
        if (kind.equals("guard") && List.of("STOP", "CONT").contains(signal)) {
            // Its other children may end at any time.
            String children = first.children().map(child -> " " + child.pid()).collect(Collectors.joining());
            system("sh", "-c", "kill -" + signal + children + " 2>/dev/null || true");
        }
    }

    /** Sends a signal to all processes of a container. */
    void signalAll(String signal, String kind, int index) {
        ProcessHandle first = containers.first(kind + index);
        String others = first.descendants().map(each -> " " + each.pid()).collect(Collectors.joining());
        system("sh", "-c", "kill -" + signal + " " + first.pid() + others + " 2>/dev/null || true");
    }

    /** Kills what the first process of a container has started, such as the child of Redis that saves. */
    void killChildren(String kind, int index) {
        containers.first(kind + index).children().forEach(ProcessHandle::destroyForcibly);
    }

    /** Waits for the end of a container. */
    int exitCode(String kind, int index) {
        return containers.exitCode(kind + index);
    }

    /** The node loses power: nobody has time to react. */
    void crash(int... indexes) {
        containers.kill(Stream.of("guard", "sentinel", "redis")
                .flatMap(kind -> IntStream.of(indexes).mapToObj(index -> kind + index))
                .toList());
    }

    /** Stops a pod as the kubelet does: the hooks run while the guard has its signal, then the servers get theirs. */
    void stop(int index) {
        Process ofRedis =
                launch(index, script(index, "readonly-config/trigger-failover-if-master.sh"), log("hook", index));
        Process ofSentinel = launch(index, script(index, "health/sentinel_prestop.sh"), log("hook", index));
        terminate("guard", index);
        assertThat(Await.exitCode("the hook of Redis", ofRedis)).isZero();
        assertThat(Await.exitCode("the hook of Sentinel", ofSentinel)).isZero();
        terminate("redis", index);
        terminate("sentinel", index);
    }

    /** Sends SIGTERM to the first process of a container and waits for its end. */
    void terminate(String kind, int index) {
        containers.terminate(kind + index);
    }

    /** Gives a member an empty volume; {@code conf} is another one. */
    void emptyDisk(int index) {
        for (File file : data(index).toFile().listFiles(file -> !file.getName().equals("conf"))) {
            delete(file.toPath());
        }
    }

    /** Deletes a file or a folder, if there is one. */
    static void delete(Path path) {
        system("rm", "-rf", path.toString());
    }

    /** Copies a folder with the times of its files. */
    static void copy(Path from, Path to) {
        delete(to);
        system("cp", "-a", from.toString(), to.toString());
    }

    private static void system(String... command) {
        try {
            Process process = new ProcessBuilder(command).inheritIO().start();
            assertThat(Await.exitCode(command[0], process))
                    .as(String.join(" ", command))
                    .isZero();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** What a container has written so far: {@code init}, {@code guard}, {@code redis}, {@code sentinel}, {@code hook}. */
    String said(String kind, int index) {
        return read(log(kind, index));
    }

    /** The text of a file, without the last line end; the empty text where there is no file. */
    static String read(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file).stripTrailing() : "";
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    void awaitSaid(String kind, int index, String text) {
        Await.containing(text, () -> said(kind, index));
    }

    /** A new pod begins with empty logs; those of earlier pods stay for whoever examines a failure. */
    private static void setAside(Path log) {
        Path earlier = log.resolveSibling("earlier-" + log.getFileName());
        try {
            if (Files.exists(log)) {
                Files.write(earlier, Files.readAllBytes(log), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                Files.delete(log);
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private Path log(String kind, int index) {
        return home(index).resolve(kind + ".log");
    }

    /** Runs a command in a container, as its probes are run. */
    Outcome exec(String kind, int index, String... command) {
        List<String> line = new ArrayList<>(List.of("nsenter", "--preserve-credentials", "--user", "--pid", "--mount"));
        line.addAll(List.of("--target", "" + containers.first(kind + index).pid(), "--"));
        Stream.of(command).map(word -> local(index, word)).forEach(line::add);
        return outcome(index, line);
    }

    /** Processes in a container that have ended and that nobody has waited for. */
    long zombies(String kind, int index) {
        String states = exec(kind, index, "sh", "-c", "cat /proc/[0-9]*/stat 2>/dev/null || true")
                .output();
        return states.lines().filter(line -> line.matches("\\d+ \\(.*\\) Z .*")).count();
    }

    String askRedis(int index, String... command) {
        return ask(index, release.redis().ports(), pods.get(index).password(), command);
    }

    String askSentinel(int index, String... command) {
        Pod pod = pods.get(index);
        Ports ports = release.sentinel().ports();
        if (pod.password() == null || pod.sentinelPassword() != null) {
            return ask(index, ports, pod.sentinelPassword(), command);
        } else if (!ports.hasPlain()) {
            Stream<String> words = Stream.concat(Stream.of("--user", "redisha-admin"), Stream.of(command));
            return askWithTls(index, ports.tls(), pod.password(), words.toArray(String[]::new));
        }
        try (Wire wire = new Wire(address(index), ports.plain())) {
            wire.send("AUTH", "redisha-admin", pod.password());
            return wire.send(command);
        } catch (IOException e) {
            return "";
        }
    }

    /** As whom Sentinels without a password log in to each other. */
    String sentinelUser(int index) {
        return askSentinel(index, "SENTINEL", "CONFIG", "GET", "sentinel-user").split("\n")[1];
    }

    /** Sends a hello message as the Sentinel of another member does. */
    void tellSentinel(int index, String hello) throws IOException {
        try (Wire peer = new Wire(address(index), release.sentinel().ports().plain())) {
            peer.send("AUTH", sentinelUser(index), Objects.requireNonNullElse(password, "none"));
            assertThat(peer.send("PUBLISH", "__sentinel__:hello", hello)).isEqualTo("1");
        }
    }

    private String ask(int index, Ports ports, String secret, String... command) {
        return ports.hasPlain()
                ? Wire.ask(address(index), ports.plain(), secret, command)
                : askWithTls(index, ports.tls(), secret, command);
    }

    String askWithTls(int index, int port, String secret, String... command) {
        String certs = home(index) + "/tls-certs/";
        // From 8.12 on, redis-cli wants the address in the certificate. Other versions refuse the option that ends
        // that.
        String anyName =
                "redis-cli --no-verify-hostname --version >&2 && set -- --no-verify-hostname \"$@\"; exec redis-cli \"$@\"";
        List<String> line =
                new ArrayList<>(List.of("sh", "-c", anyName, "sh", "-h", address(index), "-p", "" + port, "--tls"));
        line.addAll(List.of(
                "--cacert",
                certs + "ca.crt",
                "--cert",
                local(index, release.tls().cert()),
                "--key",
                local(index, release.tls().key())));
        line.addAll(List.of(command));
        ProcessBuilder client = new ProcessBuilder(line).redirectError(ProcessBuilder.Redirect.DISCARD);
        client.environment().put("REDISCLI_AUTH", secret == null ? "" : secret);
        try {
            return new String(client.start().getInputStream().readAllBytes(), UTF_8).strip();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** {@code master}, or {@code slave of ADDRESS}. */
    String role(int index) {
        String[] lines = askRedis(index, "ROLE").split("\n");
        return lines[0].equals("slave") ? "slave of " + lines[1] : lines[0];
    }

    /** The address that a Sentinel names. */
    String named(int index) {
        return askSentinel(index, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster")
                .split("\n")[0];
    }

    /** The answers of all Sentinels that run, each once. */
    String named() {
        return release.indexes().stream()
                .map(this::named)
                .filter(answer -> !answer.isEmpty())
                .distinct()
                .collect(Collectors.joining(" "));
    }

    int masterIndex() {
        return ADDRESSES.indexOf(named());
    }

    /** Has a replica take over, by the command that operators give. */
    void failOver() {
        String before = named();
        // The leader of an earlier failover would undo the promotion, and a failover that was accepted can still be
        // given up.
        Await.seen("another master", () -> {
            boolean calm = release.indexes().stream()
                    .noneMatch(index ->
                            askSentinel(index, "SENTINEL", "MASTER", "mymaster").contains("failover_in_progress"));
            if (!named().equals(before)) {
                return "another master";
            }
            return calm ? askSentinel(2, "SENTINEL", "FAILOVER", "mymaster") : said("sentinel", 2);
        });
        awaitMasterOtherThan(ADDRESSES.indexOf(before));
    }

    /** Waits until all Sentinels that run name another member, and it is master. */
    void awaitMasterOtherThan(int index) {
        Await.seen("another master", () -> {
            int master = masterIndex();
            return master >= 0 && master != index && role(master).equals("master") ? "another master" : named();
        });
    }

    /** Runs a script of a member to its end. */
    Outcome run(int index, String script) {
        return outcome(index, script(index, script));
    }

    private Outcome outcome(int index, List<String> command) {
        try {
            Path output = Files.createTempFile(folder, "output", ".log");
            int code = Await.exitCode(String.join(" ", command), launch(index, command, output));
            return new Outcome(code, Files.readString(output));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<String> script(int index, String path) {
        return List.of("sh", home(index) + "/" + path);
    }

    record Outcome(int code, String output) {
        boolean succeeded() {
            return code == 0;
        }
    }

    Path home(int index) {
        return folder.resolve("member" + index);
    }

    /** A rendered text with the places of this machine. */
    String local(int index, String text) {
        return localTexts.computeIfAbsent(Map.entry(index, text), key -> PLACE.matcher(
                        WITH_TEST_TIMES.computeIfAbsent(text, ScriptTimes::forTests))
                .replaceAll(place -> Matcher.quoteReplacement(replacement(index, place.group()))));
    }

    private String replacement(int index, String place) {
        return switch (place) {
            case "localhost" -> address(index);
            case "/proc/sys/kernel/hostname" -> home(index) + "/hostname";
            case "/etc/resolv.conf" -> home(index) + "/resolv.conf";
            case "/usr/local/etc/haproxy" -> home(index) + "/data";
            case "/run/haproxy" -> home(index).toString();
            case "/readonly" -> home(index) + "/readonly-config";
            default -> home(index) + place;
        };
    }

    /** Starts HAProxy as its pod does, from the folders of the first member. */
    Proxy proxy() throws IOException {
        Outcome outcome = run(0, "readonly-config/haproxy_init.sh");
        if (!outcome.succeeded()) {
            throw new AssertionError(outcome);
        }
        int health = FreePorts.next();
        String conf = Files.readString(data(0).resolve("haproxy.cfg")).replaceAll("(?<=:|-port )8888\\b", "" + health);
        for (int i = 0; i < release.replicas(); i++) {
            conf = conf.replace(release.names().announceHost().get(i) + ".test:", address(i) + ":");
        }
        Path file = Files.writeString(data(0).resolve("haproxy-here.cfg"), conf);
        startContainer("haproxy", 0, List.of(Programs.path("haproxy").toString(), "-f", file.toString()));
        return new Proxy(release.haproxy().port(), release.haproxy().readOnlyPort(), health, password);
    }

    private void startContainer(String kind, int index, List<String> command) {
        containers.start(kind + index, container(kind, index, command));
    }

    /** The first process of a pid namespace gets no signal that it does not handle, and inherits what others leave behind. */
    private ProcessBuilder container(String kind, int index, List<String> command) {
        List<String> line = new ArrayList<>(List.of("unshare", "--user", "--map-root-user", "--pid", "--mount-proc"));
        line.addAll(List.of("--fork", "--kill-child", "--"));
        line.addAll(command);
        return inPod(index, line, log(kind, index));
    }

    private Process launch(int index, List<String> command, Path output) {
        return Containers.launch(inPod(index, command, output));
    }

    private ProcessBuilder inPod(int index, List<String> command, Path output) {
        Path bin = home(index).resolve("bin");
        ProcessBuilder builder = new ProcessBuilder("/usr/bin/env", "--", command.get(0));
        builder.command().addAll(command.subList(1, command.size()));
        Map<String, String> environment = builder.environment();
        environment.put("PATH", bin + File.pathSeparator + System.getenv("PATH"));
        environment.put("POD_NAMESPACE", release.names().namespace());
        environment.put("REQUESTED_MEBIBYTES", "64");
        environment.remove("AUTH");
        environment.remove("SENTINELAUTH");
        Pod pod = pods.get(index);
        if (!pod.release().hasDefaultUser()) {
            environment.put("AUTH_USER", "redisha");
        }
        if (pod.password() != null) {
            environment.put("AUTH", pod.password());
        }
        if (pod.sentinelPassword() != null) {
            environment.put("SENTINELAUTH", pod.sentinelPassword());
        }
        for (int i = 0; i < release.replicas(); i++) {
            environment.put("SENTINEL_ID_" + i, release.sentinel().ids().get(i));
        }
        return builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    }

    private void write(int index, String folder, Map<String, String> files) throws IOException {
        Path target = Files.createDirectories(home(index).resolve(folder));
        for (Map.Entry<String, String> file : files.entrySet()) {
            executable(target.resolve(file.getKey()), local(index, file.getValue()));
        }
    }

    private void tools(int index) throws IOException {
        Path bin = Files.createDirectories(home(index).resolve("bin"));
        shell.furnish(bin);
        String real = "exec " + Programs.path("redis-server") + " \"$@\" --bind " + address(index) + " "
                + secondAddress(index);
        program(bin, "redis-server", real);
        program(bin, "redis-sentinel", real + " --sentinel");
        String table = folder.resolve("names").toString();
        program(bin, "getent", "sed -n \"s/^${2%%.*} \\(.*\\)/\\1 $2/p\" " + table);
        // A static shell starts in half the time of /bin/sh.
        executable(
                bin.resolve("redis-cli"),
                """
                #!%s sh
                program=%s
                for word; do
                    shift
                    case $before:$word in -h:*[!0-9.]*)
                        while read -r name address; do [ "$name" != "$word" ] || word=$address; done <%s
                    esac
                    set -- "$@" "$word"
                    before=$word
                    case $word in --tls | --no-verify-hostname) program=%s ;; esac
                done
                exec $program -h %s "$@"
                """
                        .formatted(
                                Programs.muslBusybox(),
                                shell.redisCli(),
                                table,
                                Programs.path("redis-cli"),
                                address(index)));
    }

    private static void program(Path bin, String name, String text) throws IOException {
        executable(bin.resolve(name), "#!/bin/sh\n" + text + "\n");
    }

    /** Replaces the file at once, since a script may be reading it. */
    static void executable(Path file, String text) throws IOException {
        Path next = Files.writeString(file.resolveSibling(".next"), text);
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private void publish() throws IOException {
        StringBuilder table = new StringBuilder();
        names.forEach((name, address) ->
                table.append(name).append(' ').append(address).append('\n'));
        Files.move(
                Files.writeString(folder.resolve("names.next"), table),
                folder.resolve("names"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() {
        containers.close();
        // JUnit warns of each link that leads out of its folder.
        release.indexes().forEach(index -> {
            delete(home(index).resolve("bin"));
            delete(home(index).resolve("tls-certs"));
        });
    }
}
