package redisha.move;

import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;
import redisha.finding.UserError;
import redisha.redis.Await;
import redisha.redis.RedisInfo;

/**
 * Brings what was written since the switch to the old server, which follows the new master until it takes over. An old server
 * that cannot read the data of the new one must not do so: it deletes its own first.
 *
 * @param master opens a connection to the new master
 */
record CopyBack(OldServer old, Supplier<Jedis> master, Await await, Consumer<String> progress) {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Duration STALL = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private static final String ADDRESS = "replica-announce-ip";

    /** The Sentinels of the release read this as a port that cannot be, and leave the old server alone. */
    private static final String HIDDEN = "port=99999 ";

    /** No write is lost if the old server does not take over within it. */
    private static final int CLIENTS_WAIT_MILLIS = 15_000;

    /** Begins the copy, and waits until the old server has all data and gets every write. */
    void follow() {
        try (Jedis jedis = master.get()) {
            Map<String, String> config = jedis.configGet("*");
            boolean tls = config.getOrDefault("port", "0").equals("0");
            old.ask("CONFIG", "SET", "tls-replication", tls ? "yes" : "no");
            old.ask("CONFIG", "SET", "masterauth", config.get("requirepass"));
            old.ask("CONFIG", "SET", "masteruser", config.getOrDefault("masteruser", ""));
            String address = old.ask("CONFIG", "GET", ADDRESS).get(1);
            old.ask("CONFIG", "SET", ADDRESS, HIDDEN + address.replace(HIDDEN, ""));
            old.ask("REPLICAOF", config.get("replica-announce-ip"), config.get(tls ? "tls-port" : "port"));
        }
        String state = copying();
        while (!state.isEmpty()) {
            String before = state;
            progress.accept(state);
            await(STALL, () -> {
                await.sleep(PAUSE);
                return copying().equals(before) ? before : "";
            });
            state = copying();
        }
    }

    private String copying() {
        Map<String, String> info = old.info();
        return "up".equals(info.get("master_link_status"))
                ? ""
                : "the old server copies the data, " + info.getOrDefault("master_sync_read_bytes", "0") + " of "
                        + info.getOrDefault("master_sync_total_bytes", "0") + " bytes";
    }

    private void await(Duration limit, Supplier<String> missing) {
        try {
            await.until("the old server has all data", limit, missing);
        } catch (Await.TimedOut late) {
            throw new UserError(
                    late.getMessage(), "Clients still use the new release. The log of the old server says more.");
        }
    }

    /** Writes wait, the last of them arrive, and the old server is a master again. Clients of the new master go on waiting. */
    void takeOver() {
        progress.accept("writes pause");
        try (Jedis jedis = master.get()) {
            jedis.clientPause(CLIENTS_WAIT_MILLIS, ClientPauseMode.WRITE);
            Map<String, String> paused =
                    RedisInfo.parse(jedis.info("replication")).fields();
            long goal = paused.get("role").equals("master")
                    ? Long.parseLong(paused.get("master_repl_offset"))
                    : Long.MAX_VALUE;
            try {
                await(LIMIT, () -> {
                    Map<String, String> info = old.info();
                    return "up".equals(info.get("master_link_status"))
                                    && Long.parseLong(info.get("slave_repl_offset")) >= goal
                            ? ""
                            : "the last writes did not arrive";
                });
            } catch (UserError late) {
                jedis.clientUnpause();
                throw late;
            }
            // From now on, only one of both can take writes.
            jedis.configSet(OldServer.REPLICAS, OldServer.NEVER);
        }
        old.ask("REPLICAOF", "NO", "ONE");
        old.ask(
                "CONFIG",
                "SET",
                ADDRESS,
                old.ask("CONFIG", "GET", ADDRESS).get(1).replace(HIDDEN, ""));
    }
}
