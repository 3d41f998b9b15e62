package redisha.move;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import redisha.finding.UserError;
import redisha.move.Waiting.Activity;
import redisha.redis.RedisClient;
import redisha.redis.RedisFailure;
import redisha.redis.RedisInfo;

/**
 * Brings what was written since the switch to the old server, which follows the new master until it takes over. An old server
 * that cannot read the data of the new one must not do so: it deletes its own first.
 */
final class CopyBack {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final String CLIENTS_WAIT_MILLIS = "15000";
    private static final String ADDRESS = "replica-announce-ip";
    private static final String REJECTED = "unexpected_error_replies";

    /** The Sentinels of the release read this as a port that cannot be, and leave the old server alone. */
    private static final String HIDDEN = "port=99999 ";

    private final OldServer old;
    private final RedisClient master;
    private final Waiting waiting;
    private long rejectedBefore;

    /** @param master of the release */
    CopyBack(OldServer old, RedisClient master, Waiting waiting) {
        this.old = old;
        this.master = master;
        this.waiting = waiting;
    }

    /** @throws UserError if the old server could fail to load the data although its version reads it */
    void check() {
        List<String> missing = new ArrayList<>();
        Modules.missing(master, old.master()).forEach(module -> missing.add("the module " + module));
        missing.addAll(Obstacles.databasesBeyond(
                Long.parseLong(old.master().config("databases").get("databases")), master.info()));
        if (!missing.isEmpty()) {
            throw new UserError(
                    "the old server lacks " + String.join(", ", missing)
                            + ", so it may not load the data of the release",
                    "Add that to the old server, and run the same command again. Clients still use the release.");
        }
    }

    /**
     * Begins the copy, and waits until the old server has all data and gets every write.
     *
     * @param password of the release, from its Secret: requirepass does not show one that was changed while Redis ran
     */
    void follow(String password) {
        RedisClient server = old.master();
        WriteBlock.putOn(server);
        rejectedBefore = server.info().number(REJECTED);
        if (rejectedBefore > 0) {
            // An earlier try may have dropped writes. A server that has been a master gets a full copy.
            detach(old);
        }
        Map<String, String> config = master.config("*");
        boolean tls = config.get("port").equals("0");
        OldServer.configure(
                server,
                Map.of(
                        "tls-replication",
                        tls ? "yes" : "no",
                        "masterauth",
                        password,
                        "masteruser",
                        // Members log in with the name of their branch, which a restart may change.
                        config.getOrDefault("masteruser", "").replaceFirst("^(?:open|(default|redisha))@.*", "$1"),
                        ADDRESS,
                        HIDDEN + address(server)));
        server.ask("REPLICAOF", config.get(ADDRESS), config.get(tls ? "tls-port" : "port"));
        waiting.whileProgressing(
                () -> Optional.of(server.info())
                        .filter(info -> !info.isLinked())
                        .map(info -> Activity.ofReplica("the old server", info, master::info)),
                () -> " (the log of " + old.name() + " says more)");
    }

    /** Writes wait, the last of them arrive, and the new master refuses further ones. Its clients go on waiting. */
    void getLastWrites() {
        Map<String, String> before = master.config("min-replicas-*");
        try {
            master.ask("CLIENT", "PAUSE", CLIENTS_WAIT_MILLIS, "WRITE");
            // Unlike the pause, this does not run out if redisha is slow.
            WriteBlock.putOn(master);
            RedisInfo paused = master.info();
            waiting.until(
                    "the old server has all data",
                    LIMIT,
                    () -> hasAll(old.master().info(), paused) ? "" : "the last writes did not arrive");
            if (old.master().info().number(REJECTED) > rejectedBefore) {
                throw new UserError(
                        "the old server rejected commands of the release, so its data differs",
                        "Its log names them. Clients still use the release. Run the same command again for a new copy.");
            }
        } catch (UserError | RedisFailure failure) {
            before.forEach(master::set);
            master.ask("CLIENT", "UNPAUSE");
            throw failure;
        }
    }

    private static boolean hasAll(RedisInfo replica, RedisInfo paused) {
        return paused.isMaster()
                && replica.isLinked()
                && replica.field("master_replid").equals(paused.field("master_replid"))
                && replica.number("slave_repl_offset") >= paused.number("master_repl_offset");
    }

    /** The old server is a master again, however far a copy has come. It still refuses writes. */
    static void detach(OldServer old) {
        if (!old.master().info().isMaster()) {
            old.master().ask("REPLICAOF", "NO", "ONE");
        }
        old.master().set(ADDRESS, address(old.master()));
    }

    private static String address(RedisClient server) {
        return server.config(ADDRESS).get(ADDRESS).replace(HIDDEN, "");
    }
}
