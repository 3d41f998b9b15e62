package redisha.redis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** The fields that a Redis or a Sentinel answers to INFO. */
public record RedisInfo(Map<String, String> fields) {

    public static RedisInfo ask(Jedis jedis, String section) {
        return parse(jedis.info(section));
    }

    public static RedisInfo parse(String answer) {
        Map<String, String> fields = new LinkedHashMap<>();
        answer.lines()
                .map(line -> line.split(":", 2))
                .filter(field -> field.length == 2)
                .forEach(field -> fields.put(field[0], field[1]));
        return new RedisInfo(fields);
    }

    /** Identifies the server behind a proxy, since each start of a Redis has another one; empty when the command is refused. */
    public static String runId(Jedis jedis) {
        try {
            return ask(jedis, "server").field("run_id");
        } catch (JedisDataException e) {
            return "";
        }
    }

    public String field(String name) {
        return fields.getOrDefault(name, "");
    }

    /** A counter or a size; 0 when this version of Redis does not have the field. */
    public long number(String name) {
        return Long.parseLong(fields.getOrDefault(name, "0"));
    }

    /** The numbers of those that have keys. */
    public List<Integer> databases() {
        return fields.keySet().stream()
                .filter(name -> name.matches("db\\d+"))
                .map(name -> Integer.valueOf(name.substring("db".length())))
                .toList();
    }

    public boolean isMaster() {
        return field("role").equals("master");
    }

    /** A replica that has a copy of the data and gets every write. */
    public boolean isLinked() {
        return field("master_link_status").equals("up");
    }

    /** Of a master, how many replicas have a copy of the data and get every write. */
    public long onlineReplicas() {
        return fields.entrySet().stream()
                .filter(field -> field.getKey().matches("slave\\d+"))
                .filter(field -> field.getValue().contains("state=online"))
                .count();
    }
}
