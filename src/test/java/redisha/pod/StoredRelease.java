package redisha.pod;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import redisha.compatibility.StoredFormat.Archive;
import redisha.support.Await;

/**
 * What the release that has written stored volumes and the one that opens them have in common. An archive has these files:
 *
 * <ul>
 *   <li>{@code east/N}, the volume of member N, and for a pair also {@code west/N};
 *   <li>{@code keys.txt}, the data that the master had last;
 *   <li>{@code copies/N/NAME}, the data in a copy that member N has kept;
 *   <li>{@code backups}, the store of scheduled backups, and {@code backup.txt}, the data in the newest one.
 * </ul>
 */
final class StoredRelease {
    static final List<Integer> ALL = List.of(0, 1, 2);
    static final String BACKUPS = "backup: {enabled: true, existingClaim: backups}";

    private static final String PASSWORD = "stored-password";

    /** A line for each key of each database, with its expiry, its type and its value. */
    private static final String KEYS =
            """
            local function text(value)
                if type(value) ~= 'table' then
                    return (tostring(value):gsub('[^%w.:-]', function(byte) return ('%%%02x'):format(byte:byte()) end))
                end
                local items = {}
                for i, item in ipairs(value) do items[i] = text(item) end
                return '[' .. table.concat(items, ' ') .. ']'
            end
            local function sorted(items) table.sort(items) return items end
            local read = {
                string = function(key) return redis.call('GET', key) end,
                list = function(key) return redis.call('LRANGE', key, 0, -1) end,
                set = function(key) return sorted(redis.call('SMEMBERS', key)) end,
                zset = function(key) return redis.call('ZRANGE', key, 0, -1, 'WITHSCORES') end,
                stream = function(key) return {redis.call('XRANGE', key, '-', '+'), redis.call('XPENDING', key, 'group')} end,
                hash = function(key)
                    local fields = sorted(redis.call('HKEYS', key))
                    return {fields, redis.call('HMGET', key, unpack(fields))}
                end}
            local lines = {}
            for db in redis.call('INFO', 'keyspace'):gmatch('db(%d+):') do
                redis.call('SELECT', db)
                for _, key in ipairs(sorted(redis.call('KEYS', '*'))) do
                    local kind = redis.call('TYPE', key).ok
                    table.insert(lines, text({db, key, redis.call('PEXPIRETIME', key), kind, read[kind](key)}))
                end
            end
            return lines""";

    private StoredRelease() {}

    /** The command that answers with all keys and values. */
    static String[] allKeys() {
        return new String[] {"EVAL", KEYS, "0"};
    }

    static String password(Archive archive) {
        return archive.has("password") ? PASSWORD : null;
    }

    static String logins(Archive archive) {
        return archive.has("password")
                ? "{auth: true, existingSecret: cache, sentinel: {auth: true, existingSecret: cache-sentinel}}"
                : "{auth: false, sentinel: {auth: false}}";
    }

    /** Three members that have no data and do not run. */
    static Members members(Path folder, Archive archive, TestValues values) throws IOException {
        return new Members(
                Files.createDirectories(folder),
                values.with(logins(archive)),
                Shell.BUSYBOX,
                password(archive),
                password(archive));
    }

    /** The values of one side of a pair. */
    static String standby(String startAs, Members other, int takeOver) {
        return "standby: {enabled: true, startAs: %s, host: 127.0.0.1, port: %d, takeOver: %d}"
                .formatted(startAs, other.release().haproxy().port(), takeOver);
    }

    /** The index of the first member that is a master, or -1. */
    static int master(Members members) {
        return ALL.stream().map(members::role).toList().indexOf("master");
    }

    /** Waits until so many of these members are masters and the others are linked. Redis restarts as under a kubelet. */
    static void awaitLinks(Members members, int masters, List<Integer> running) {
        Await.seen("linked", () -> {
            running.stream().filter(index -> !members.runs("redis", index)).forEach(members::redis);
            List<String> answers = running.stream()
                    .map(index -> members.askRedis(index, "INFO", "replication"))
                    .toList();
            return count(answers, "role:master") == masters
                            && count(answers, "master_link_status:up") == running.size() - masters
                    ? "linked"
                    : running.stream()
                            .map(index -> members.said("guard", index))
                            .toList();
        });
    }

    private static long count(List<String> answers, String part) {
        return answers.stream().filter(answer -> answer.contains(part)).count();
    }

    /** The names of the copies that are set aside on a volume or kept from before a restore, as users give them. */
    static List<String> copies(Path volume) throws IOException {
        try (var files = Files.walk(volume, 2)) {
            return files.map(file -> volume.relativize(file).toString())
                    .filter(name -> name.matches("set-aside/.*Z-.*|restore/before-.*\\.rdb|damaged/.*Z"))
                    .map(name -> name.replaceFirst("^damaged/.*", "$0-damaged").replaceFirst(".*/", ""))
                    .sorted()
                    .toList();
        }
    }
}
