package redisha.drill.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;
import redisha.drill.stage.StagePod;
import redisha.redis.Connections;
import redisha.redis.RedisClient;
import redisha.redis.RedisInfo;

/** Reads all keys and values of a member, as a client can. DUMP would not do, since equal values may have different encodings. */
public final class Contents {
    /** Milliseconds for an answer, which no measurement waits for. */
    private static final int TIMEOUT = 10_000;

    private static final int KEYS_AT_ONCE = 1000;
    private static final int ITEMS_AT_ONCE = 200;

    private final Jedis jedis;
    private final Map<String, String> digests = new TreeMap<>();

    private Contents(Jedis jedis) {
        this.jedis = jedis;
    }

    /**
     * A digest of the type and value of each key, by names such as {@code writer-0 in database 0}.
     *
     * @throws redisha.redis.RedisFailure when the member refuses a command or does not answer
     */
    public static Map<String, String> of(Connections connections, StagePod member) {
        try (RedisClient redis =
                RedisClient.ofRedis(connections.withTimeout(TIMEOUT), member.address(), member.redisPort())) {
            return redis.call("to show its keys", jedis -> new Contents(jedis).read());
        }
    }

    private Map<String, String> read() {
        // Database 0 is always read, since a member that is loading lists none but refuses SCAN.
        readDatabase(0);
        for (int database : RedisInfo.ask(jedis, "keyspace").databases()) {
            if (database > 0) {
                jedis.select(database);
                readDatabase(database);
            }
        }
        return digests;
    }

    private void readDatabase(int database) {
        byte[] cursor = ScanParams.SCAN_POINTER_START_BINARY;
        ScanResult<byte[]> page;
        do {
            page = jedis.scan(cursor, new ScanParams().count(KEYS_AT_ONCE));
            readKeys(database, page.getResult());
            cursor = page.getCursorAsBytes();
        } while (!page.isCompleteIteration());
    }

    private void readKeys(int database, List<byte[]> keys) {
        List<Response<String>> types = new ArrayList<>();
        List<Response<byte[]>> strings = new ArrayList<>();
        try (Pipeline pipeline = jedis.pipelined()) {
            for (byte[] key : keys) {
                types.add(pipeline.type(key));
                // Most keys are strings. For the others, nobody looks at the error.
                strings.add(pipeline.get(key));
            }
        }
        for (int i = 0; i < keys.size(); i++) {
            String type = types.get(i).get();
            Stream<String> value = type.equals("string") ? flat(strings.get(i).get()) : value(type, keys.get(i));
            if (!type.equals("none")) {
                digests.put(text(keys.get(i)) + " in database " + database, type + " " + digest(value));
            }
        }
    }

    private Stream<String> value(String type, byte[] key) {
        return switch (type) {
            case "list" -> items(key);
            case "set" -> jedis.smembers(key).stream().map(Contents::text).sorted();
            case "hash" ->
                jedis.hgetAll(key).entrySet().stream()
                        .map(field -> withLength(text(field.getKey())) + text(field.getValue()))
                        .sorted();
            case "zset" ->
                jedis.zrangeWithScores(key, 0, -1).stream()
                        .map(entry -> entry.getScore() + " " + text(entry.getBinaryElement()));
            case "stream" -> flat(jedis.sendCommand(Protocol.Command.XRANGE, key, new byte[] {'-'}, new byte[] {'+'}));
            // Of a module's value, only the type is compared.
            default -> Stream.empty();
        };
    }

    /** In pages, since the lists of the writers may be larger than the memory of the drill. */
    private Stream<String> items(byte[] key) {
        long length = jedis.llen(key);
        Function<Long, Stream<String>> page = from -> flat(jedis.lrange(key, from, from + ITEMS_AT_ONCE - 1));
        return Stream.iterate(0L, from -> from < length, from -> from + ITEMS_AT_ONCE)
                .flatMap(page);
    }

    private static Stream<String> flat(Object reply) {
        return reply instanceof List<?> list
                ? list.stream().flatMap(Contents::flat)
                : Stream.ofNullable((byte[]) reply).map(Contents::text);
    }

    /** One character for each byte, so that none is lost. */
    private static String text(byte[] bytes) {
        return new String(bytes, ISO_8859_1);
    }

    private static String withLength(String part) {
        return part.length() + ":" + part;
    }

    private static String digest(Stream<String> parts) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            parts.forEachOrdered(part -> digest.update(withLength(part).getBytes(ISO_8859_1)));
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
