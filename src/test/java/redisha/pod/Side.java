package redisha.pod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redisha.compatibility.ReleasedVersion;
import redisha.render.ConfigFiles;
import redisha.render.FileTable;
import redisha.support.Await;

/** One release of a pair of source and standby. Both have the same names, as they may in two clusters. */
final class Side implements AutoCloseable {
    private final TestValues values = new TestValues();
    private final Members members;
    private Proxy proxy;
    private Link link;
    private Map<String, String> releasedFiles;

    Side(Path folder, String yaml, Shell shell, String password) throws IOException {
        members = new Members(Files.createDirectories(folder), values.with(yaml), shell, password, null);
    }

    Members members() {
        return members;
    }

    Proxy proxy() {
        return proxy;
    }

    void start() throws IOException {
        members.startAll();
        proxy = members.proxy();
    }

    /** The ConfigMaps of all members change; no pod restarts. */
    void update(String yaml) throws IOException {
        update(yaml, 0, 1, 2);
    }

    /** The values change, and only these members see that so far. */
    void update(String yaml, int... indexes) throws IOException {
        ConfigFiles files = ConfigFiles.of(values.with(yaml).release());
        for (int index : indexes) {
            if (releasedFiles == null) {
                members.mount(index, files.mounted(), files.health());
            } else {
                Map<String, String> all = withReleasedScripts(files);
                members.mount(index, all, all);
            }
        }
    }

    /** From the next update on, the members get the scripts of that version. Its recording has none for a password. */
    void useScriptsOf(ReleasedVersion version) throws IOException {
        releasedFiles = version.files("standby");
    }

    /** The configuration has the ports of this test, and the scripts of the proxy must fit it. */
    private Map<String, String> withReleasedScripts(ConfigFiles files) {
        List<String> main = FileTable.load().main();
        Map<String, String> all = new HashMap<>(releasedFiles);
        files.mounted().forEach((name, text) -> {
            if (main.contains("conf/" + name) || name.startsWith("haproxy")) {
                all.put(name, text);
            }
        });
        return all;
    }

    /** As {@link #name}, through a link that is closed with this side. Call it once, before the start. */
    Link linkTo(Side other) throws IOException {
        link = new Link(other.members.release().haproxy().port());
        update("standby: {enabled: true, host: 127.0.0.1, port: " + link.port() + "}");
        return link;
    }

    void name(Side other) throws IOException {
        update("standby: {enabled: true, host: 127.0.0.1, port: "
                + other.members.release().haproxy().port() + "}");
    }

    void crash() {
        IntStream.range(0, 3).forEach(members::awaitAppended);
        members.crash(0, 1, 2);
    }

    void restart() {
        crash();
        members.startAll();
    }

    /** Waits until the proxy has acknowledged the write. */
    void set(String value) {
        Await.seen("OK", () -> proxy.ask("SET", "key", value));
    }

    List<String> keys() {
        return askAll("GET", "key");
    }

    List<String> askAll(String... command) {
        return IntStream.range(0, 3)
                .mapToObj(index -> members.askRedis(index, command))
                .toList();
    }

    long masters() {
        return askAll("ROLE").stream().filter(role -> role.startsWith("master")).count();
    }

    /** Waits until all members have this value as a standby, also on their disks. */
    void awaitCopy(String value) {
        Await.seen(List.of(value, value, value), () -> {
            members.restartEndedRedis();
            return keys();
        });
        awaitLine("conf/side-note", "copy=current");
        awaitLine("side", "synced=");
        members.awaitReady(0, 1, 2);
    }

    /** Waits until this file of each member has the text in its first line. */
    void awaitLine(String file, String text) {
        for (int index = 0; index < 3; index++) {
            Path path = members.data(index).resolve(file);
            Await.containing(text, () -> Members.read(path).lines().findFirst().orElse(""));
        }
    }

    void awaitSource() {
        awaitLine("side", "side=source");
        // A member that may have more than the successor ends its Redis, to be compared at its start.
        Await.until("each member is the master or copies it", () -> {
            members.restartEndedRedis();
            return askAll("INFO", "replication").stream()
                    .allMatch(info -> info.contains("role:master") || info.contains("master_link_status:up"));
        });
        Await.containing("is master", () -> proxy.page("/readyz"));
        awaitLine("in-sync", "whole=yes");
        members.awaitReady(0, 1, 2);
    }

    /** The text of all files that a member has set aside. */
    String setAside(int index) {
        Path folder = members.data(index).resolve("set-aside");
        try (Stream<Path> files = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
            StringBuilder text = new StringBuilder();
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                text.append(Files.readString(file, ISO_8859_1));
            }
            return text.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        members.close();
        if (link != null) {
            link.close();
        }
    }
}
