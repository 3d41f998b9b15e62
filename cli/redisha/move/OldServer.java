package redisha.move;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import redisha.finding.UserError;
import redisha.live.LivePod;
import redisha.redis.Connections;
import redisha.redis.RedisAccess;
import redisha.redis.RedisClient;
import redisha.redis.RedisFailure;

/**
 * The Redis that applications use before the move: one server, or a master with its replicas, Sentinels and proxies.
 *
 * @param name for messages
 * @param pods all that belong to it, that of the master first; none outside of the cluster
 */
record OldServer(
        String name,
        RedisClient master,
        List<RedisClient> replicas,
        List<Watcher> sentinels,
        List<LivePod> pods,
        Front front) {
    private static final String QUORUM = "quorum";
    private static final List<String> CHANGED =
            List.of(WriteBlock.REPLICAS, WriteBlock.LAG, "tls-replication", "masteruser");

    /** A Sentinel, and what it calls the master. */
    record Watcher(RedisClient sentinel, String group, String quorum) {}

    /**
     * How clients reach the master: directly, or through a proxy.
     *
     * @param selector of a Service that routes there
     */
    record Front(Map<String, String> selector, int port, boolean tls, RedisAccess access) {}

    /**
     * A server outside of the cluster, to which redisha connects from where it runs.
     *
     * @param release how the new release is reached: the old server has the same password and authority
     */
    static OldServer outside(Source source, RedisAccess release, Servers servers) {
        if (source.tls() && release.tls().isEmpty()) {
            throw new UserError(
                    source + " needs TLS, and the release has no certificate of a CA to check it with",
                    "Create the Secret of tls.secretName with that certificate first.");
        }
        RedisAccess access = new RedisAccess(
                "",
                release.password(),
                "",
                source.port(),
                0,
                release.tls().filter(given -> source.tls()).map(RedisAccess.Tls::asRequired));
        RedisClient master = servers.at(new Connections(access, servers.timeout()), source.name(), source.port());
        return new OldServer(
                source.name(),
                master,
                List.of(),
                List.of(),
                List.of(),
                new Front(Map.of(), source.port(), source.tls(), access));
    }

    /** The reply to a command that servers often disable; empty when this one has. */
    Optional<List<String>> askIfAllowed(String... command) {
        try {
            return Optional.of(master.ask(command));
        } catch (RedisFailure failure) {
            if (failure.reply().matches("(ERR|NOPERM) .*")) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    /** Whether it says that it does not have a command. */
    boolean lacks(String command) {
        return askIfAllowed("COMMAND", "INFO", command)
                .filter(List.of("null")::equals)
                .isPresent();
    }

    /** Sentinels that watch the master and are not part of its release, or do not run. */
    boolean hasOtherSentinels() {
        long byChannel = Long.parseLong(
                master.ask("PUBSUB", "NUMSUB", "__sentinel__:hello").get(1));
        // The Sentinels of a release of redisha subscribe with a pattern.
        long byPattern = askIfAllowed("CLIENT", "LIST", "TYPE", "pubsub").stream()
                .flatMap(reply -> String.join("\n", reply).lines())
                .filter(client -> client.matches(".* name=sentinel-\\w+-pubsub .* psub=1 .*"))
                .count();
        return byChannel + byPattern > sentinels.size();
    }

    /** What a move changes, as it is now. */
    Map<String, String> settings() {
        Map<String, String> settings = master.config("*");
        settings.keySet().retainAll(CHANGED);
        sentinels.forEach(watcher -> settings.put(QUORUM, watcher.quorum));
        return settings;
    }

    /** As it does from the switch on. */
    boolean refusesWrites() {
        return WriteBlock.isOn(master);
    }

    /** From now on its Sentinels replace no master, and a replica that becomes one refuses writes. */
    void holdFailover() {
        setQuorum(WriteBlock.NEVER);
        replicas.forEach(WriteBlock::putOn);
    }

    /** Undoes that, with the {@link #settings} from before the move. */
    void allowFailover(Map<String, String> settings) {
        replicas.forEach(replica -> restore(replica, settings));
        setQuorum(settings.getOrDefault(QUORUM, "" + (sentinels.size() / 2 + 1)));
    }

    void allowWrites(Map<String, String> settings) {
        restore(master, settings);
    }

    private static void restore(RedisClient server, Map<String, String> settings) {
        Map<String, String> wanted = new TreeMap<>(settings);
        wanted.keySet().retainAll(CHANGED);
        wanted.putIfAbsent(WriteBlock.REPLICAS, "0");
        configure(server, wanted);
    }

    /** Sets what the server has and what differs: one that is built without TLS refuses all settings for it. */
    static void configure(RedisClient server, Map<String, String> wanted) {
        server.config("*").forEach((setting, value) -> {
            if (!wanted.getOrDefault(setting, value).equals(value)) {
                server.set(setting, wanted.get(setting));
            }
        });
    }

    private void setQuorum(String quorum) {
        sentinels.forEach(watcher -> watcher.sentinel.ask("SENTINEL", "SET", watcher.group, QUORUM, quorum));
    }
}
