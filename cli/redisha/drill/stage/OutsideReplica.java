package redisha.drill.stage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import redisha.drill.release.DrillContainer;
import redisha.drill.release.DrillWorkload;
import redisha.drill.release.DrillWorkload.Volume;
import redisha.redis.RedisAccess;

/** A plain Redis with the login and the certificate of a release, as people attach it for a copy. Sentinel could promote it. */
final class OutsideReplica {
    private static final int READABLE = 0644;

    /** Takes the address and the port to follow. A release with certificates may still have ports in clear text, so it tries both. */
    private static final String START =
            """
            cp /given/* .
            answers() { timeout 2 redis-cli -h "$0" -p "$port" "$@" ping 2>/dev/null | grep -q -e PONG -e NOAUTH; }
            port=$1
            set -- --port "$port"
            until answers; do
                if [ -e ca.crt ] && answers --tls --insecure --cert tls.crt --key tls.key; then
                    set -- --port 0 --tls-port "$port" --tls-replication yes --tls-auth-clients no \\
                        --tls-ca-cert-file ca.crt --tls-cert-file tls.crt --tls-key-file tls.key
                    break
                fi
                sleep 1
            done
            exec redis-server ./redis.conf --protected-mode no --save '' --replicaof "$0" "$port" "$@"
            """;

    private OutsideReplica() {}

    /** It listens on the port that it follows, as a Redis with default settings does. */
    static DrillWorkload of(RedisAccess access, String address, int port) {
        DrillContainer redis = new DrillContainer(
                "redis",
                List.of("sh", "-c", START, address, Integer.toString(port)),
                "/data",
                List.of(),
                List.of(
                        new DrillContainer.Mount("data", "/data", "", false),
                        new DrillContainer.Mount("given", "/given", "", true)),
                Map.of("redis", port),
                new DrillContainer.Probes(Optional.empty(), Optional.empty(), Optional.empty()),
                new DrillContainer.Hooks(Optional.empty(), Optional.empty()),
                DrillContainer.StopSignal.TERM,
                false);
        Map<String, Volume> volumes =
                new TreeMap<>(Map.of("data", new Volume.Empty(), "given", new Volume.Files(files(access), READABLE)));
        return new DrillWorkload(
                "outside-replica",
                1,
                false,
                0,
                new DrillWorkload.Template(
                        Map.of(), Map.of(), "default", List.of(), List.of(redis), volumes, false, 1));
    }

    private static Map<String, byte[]> files(RedisAccess access) {
        Map<String, byte[]> files = new TreeMap<>();
        String configuration = line("requirepass", access.password())
                + line("masterauth", access.password())
                + line("masteruser", access.user());
        files.put("redis.conf", configuration.getBytes(UTF_8));
        access.tls().ifPresent(tls -> {
            files.put("ca.crt", tls.authority().getBytes(UTF_8));
            files.put("tls.crt", tls.certificate().getBytes(UTF_8));
            files.put("tls.key", tls.key().getBytes(UTF_8));
        });
        return files;
    }

    private static String line(String directive, String value) {
        return value.isEmpty() ? "" : directive + " \"" + value.replaceAll("[\\\\\"]", "\\\\$0") + "\"\n";
    }
}
