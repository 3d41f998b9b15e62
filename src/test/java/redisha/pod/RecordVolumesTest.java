package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.pod.StoredRelease.ALL;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.compatibility.StoredFormat;
import redisha.compatibility.StoredFormat.Archive;
import redisha.model.Release;
import redisha.support.Await;

/** Runs the scripts and the configuration of {@code -Dprogram}, and keeps what they store for {@link StoredVolumesTest}. */
@Tag("servers")
@Tag("on-demand")
class RecordVolumesTest {
    private static final String WRITE =
            """
            local mark = ARGV[1]
            redis.call('SET', 'last', mark)
            redis.call('SET', 'binary:' .. mark, '\\0\\255\\r\\n' .. mark)
            redis.call('SET', 'expiring:' .. mark, mark, 'PXAT', '9999999999000')
            redis.call('INCRBY', 'counter', 7)
            redis.call('RPUSH', 'list', mark, 'item')
            redis.call('SADD', 'set', mark, 'member')
            redis.call('HSET', 'hash', mark, 'value', 'field', mark)
            redis.call('ZADD', 'sorted', #mark + 0.5, mark)
            redis.call('XADD', 'stream', '*', 'field', mark)
            redis.pcall('XGROUP', 'CREATE', 'stream', 'group', '0')
            redis.call('XREADGROUP', 'GROUP', 'group', 'reader', 'STREAMS', 'stream', '>')
            redis.call('SELECT', ARGV[2])
            for i = 1, 20 do redis.call('SET', mark .. ':' .. i, string.rep(mark, i)) end
            return 'written'""";

    @TempDir
    Path folder;

    private Archive archive;
    private Path content;

    static Stream<Archive> archives() throws IOException {
        StoredFormat format = StoredFormat.toRecord();
        return Stream.of(System.getProperty("archives", "password+restore+aside+diverged,pair")
                        .split(","))
                .map(name -> new Archive(format, name));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("archives")
    void the_program_writes_volumes(Archive wanted) throws IOException {
        archive = wanted;
        content = Files.createDirectories(folder.resolve("content"));
        try (Members east = StoredRelease.members(folder.resolve("east"), archive, new TestValues())) {
            if (archive.has("pair")) {
                recordPair(east);
            } else {
                recordRelease(east);
            }
            keepVolumes(east, "east");
        }
        archive.pack(content);
    }

    /** Member 0, which is the first choice of a start, ends up without the last writes. */
    private void recordRelease(Members members) throws IOException {
        install(members, archive.has("restore") ? StoredRelease.BACKUPS : "");
        String other = archive.has("aside") ? writeOtherDataSet(members) : "";
        members.start(0, 1, 2);
        write(members, "first", 1, ALL);
        if (archive.has("restore")) {
            backUpAndRestore(members);
        }
        if (archive.has("aside")) {
            members.crash(2);
            Members.copy(folder.resolve("other"), members.data(2));
            expectCopy(2, awaitNewCopy(members, 2), other);
        }
        if (archive.has("damaged")) {
            members.crash(1);
            try (var files = Files.newDirectoryStream(members.data(1).resolve("appendonlydir"), "*.incr.aof")) {
                Files.writeString(files.iterator().next(), "spoiled\r\n", StandardOpenOption.APPEND);
            }
            awaitNewCopy(members, 1);
        }
        cutPower(members, 0);
        settle(members, 1, List.of(1, 2));
        if (archive.has("diverged")) {
            members.addConfig(0, "databases 2");
            members.start(0);
            settle(members, 1, ALL);
        }
        Files.writeString(content.resolve("keys.txt"), write(members, "last", 9, List.of(1, 2)));
        if (archive.has("diverged")) {
            Path mark = members.data(0).resolve("diverged");
            Await.until("member 0 has the mark", () -> Files.exists(mark));
            members.crash(0);
            assertThat(mark).as("the guard has not yet set the files aside").exists();
        }
        cutPower(members, 1, 2);
    }

    /** West takes over, so only the volumes know the roles. East ends up without the last writes. */
    private void recordPair(Members east) throws IOException {
        try (Members west = StoredRelease.members(folder.resolve("west"), archive, new TestValues())) {
            install(east, StoredRelease.standby("source", west, 0));
            install(west, StoredRelease.standby("standby", east, 0));
            east.start(0, 1, 2);
            String keys = write(east, "first", 1, ALL);
            east.proxy();
            west.start(0, 1, 2);
            settle(west, 0, ALL);
            awaitKeys(west, keys, ALL);
            west.proxy();
            install(west, StoredRelease.standby("standby", east, 1));
            settle(west, 1, ALL);
            settle(east, 0, ALL);
            awaitKeys(east, write(west, "second", 1, ALL), ALL);
            cutPower(east, 0, 1, 2);
            Files.writeString(content.resolve("keys.txt"), write(west, "last", 9, ALL));
            cutPower(west, 0, 1, 2);
            keepVolumes(west, "west");
        }
    }

    private void install(Members members, String more) throws IOException {
        Release release = members.release();
        Path values = Files.writeString(
                folder.resolve("values.yaml"),
                """
                fullnameOverride: cache
                auth: %1$s
                existingSecret: cache
                redis: {port: %2$d, config: {repl-diskless-sync-delay: 0}}
                sentinel: {port: %3$d, auth: %1$s, existingSecret: cache-sentinel}
                haproxy: {enabled: true, servicePort: %4$d, containerPort: %4$d, IPv6: {enabled: false}, maxconn: 1000}
                """
                                .formatted(
                                        archive.has("password"),
                                        release.redis().ports().plain(),
                                        release.sentinel().ports().plain(),
                                        release.haproxy().port())
                        + more);
        Map<String, String> files = new HashMap<>(StoredFormat.filesOfProgram(values));
        files.computeIfPresent("backup.sh", (name, text) -> text.replace("/scratch", folder.toString()));
        for (int index : ALL) {
            members.mount(index, files, files);
        }
    }

    /** Leaves a volume of an earlier install in the folder {@code other}, and returns its data. */
    private String writeOtherDataSet(Members members) {
        members.start(0, 1, 2);
        String keys = write(members, "other", 1, ALL);
        cutPower(members, 0, 1, 2);
        Members.copy(members.data(2), folder.resolve("other"));
        ALL.forEach(members::emptyDisk);
        return keys;
    }

    private void backUpAndRestore(Members members) throws IOException {
        int master = StoredRelease.master(members);
        String saved = members.askRedis(master, StoredRelease.allKeys());
        Files.writeString(content.resolve("backup.txt"), saved);
        Members.Outcome job = members.runText(
                2,
                "sh /readonly-config/backup.sh dump && OWNER=prod_cache CLUSTER_CA=east KEEP=1 STORE=%s sh /readonly-config/backup.sh store"
                        .formatted(content.resolve("backups")));
        assertThat(job.code()).as(job.output()).isZero();

        String kept = "before-"
                + Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "") + ".rdb";
        expectCopy(master, kept, write(members, "replaced", 1, ALL));
        Path dump = folder.resolve("dump.rdb");
        Members.Outcome request = members.exec(
                "guard",
                master,
                "sh",
                "-c",
                "sh /readonly-config/replace_request.sh submit %s %d <%s".formatted(kept, Files.size(dump), dump));
        assertThat(request.code()).as(request.output()).isZero();
        Await.containing(" done", () -> {
            members.restartEndedRedis();
            return Members.read(members.data(master).resolve("conf/restore"));
        });
        awaitKeys(members, saved, ALL);
        settle(members, 1, ALL);
    }

    /** Starts a member, and returns the name of the copy that it sets aside. */
    private static String awaitNewCopy(Members members, int index) throws IOException {
        List<String> before = StoredRelease.copies(members.data(index));
        members.start(index);
        settle(members, 1, ALL);
        List<String> copies = new ArrayList<>(StoredRelease.copies(members.data(index)));
        copies.removeAll(before);
        assertThat(copies).as(members.said("guard", index)).hasSize(1);
        return copies.get(0);
    }

    private void expectCopy(int index, String name, String keys) throws IOException {
        Files.writeString(
                Files.createDirectories(content.resolve("copies/" + index)).resolve(name), keys);
    }

    /** Returns all the data, once these members have it. */
    private static String write(Members members, String mark, int database, List<Integer> running) {
        settle(members, 1, running);
        int master = StoredRelease.master(members);
        Await.seen("written", () -> members.askRedis(master, "EVAL", WRITE, "0", mark, "" + database));
        String keys = members.askRedis(master, StoredRelease.allKeys());
        assertThat(keys).contains("[0 last -1 string " + mark + "]", "[" + database + " " + mark + ":20 ");
        awaitKeys(members, keys, running);
        return keys;
    }

    private static void awaitKeys(Members members, String keys, List<Integer> running) {
        running.forEach(index -> Await.seen(keys, () -> members.askRedis(index, StoredRelease.allKeys())));
    }

    private static void settle(Members members, int masters, List<Integer> running) {
        StoredRelease.awaitLinks(members, masters, running);
        for (int index : running) {
            Await.until("member " + index + " is ready", () -> members.run(index, "health/redis_readiness.sh")
                    .succeeded());
        }
    }

    /** The last writes are on the disk by then, and so old that no start may lose them. */
    private static void cutPower(Members members, int... indexes) {
        Instant end = Instant.now().plusSeconds(6);
        Await.until("the last writes are old", () -> Instant.now().isAfter(end));
        for (int index : indexes) {
            if (members.askRedis(index, "INFO", "persistence").contains("aof_enabled:0")) {
                Await.seen("OK", () -> members.askRedis(index, "SAVE"));
            }
        }
        members.crash(indexes);
    }

    /** The folder {@code conf} ends with its pod, and the files of the proxy are on no member's volume in a cluster. */
    private void keepVolumes(Members members, String side) throws IOException {
        Path volumes = Files.createDirectories(content.resolve(side));
        for (int index : ALL) {
            Path volume = volumes.resolve("" + index);
            Members.copy(members.data(index), volume);
            Members.delete(volume.resolve("conf"));
            try (var ofProxy = Files.newDirectoryStream(volume, "haproxy*")) {
                ofProxy.forEach(Members::delete);
            }
        }
    }
}
