package redisha.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The metrics exporter beside each Redis server.
 *
 * @param ssl whether it speaks TLS to Redis
 * @param address of Redis, as a URL
 * @param hasAccount whether it logs in as a user of its own, which only the Redis in its pod knows
 * @param args complete arguments
 * @param script a Lua script, else empty
 * @param hasServiceMonitor whether a ServiceMonitor is rendered
 */
public record Exporter(
        boolean ssl,
        String address,
        boolean hasAccount,
        List<String> args,
        String script,
        Map<String, Object> livenessProbe,
        Map<String, Object> readinessProbe,
        boolean hasServiceMonitor) {
    private static final String OPERATOR = "monitoring.coreos.com/v1";

    /** The exporter, null when it is switched off. */
    static Exporter read(ReleaseInput input, Redis redis) {
        if (!input.flag("exporter.enabled")) {
            return null;
        }
        boolean ssl = input.flag("exporter.sslEnabled") || redis.ports().dialledWithTls();
        List<String> args = new ArrayList<>();
        new TreeMap<>(input.texts("exporter.extraArgs")).forEach((key, value) -> args.add("--" + key + "=" + value));
        String host = input.text("exporter.address").isEmpty() ? "localhost" : input.text("exporter.address");
        return new Exporter(
                ssl,
                ssl
                        ? "rediss://" + host + ":" + redis.ports().tls()
                        : "redis://" + host + ":" + redis.ports().plain(),
                redis.hasPassword()
                        && List.of("localhost", "127.0.0.1").contains(host)
                        && input.list("redis.customArgs").isEmpty()
                        && args.stream().noneMatch(arg -> arg.startsWith("--redis.")),
                args,
                input.text("exporter.script"),
                probe(input, "exporter.livenessProbe"),
                probe(input, "exporter.readinessProbe"),
                hasServiceMonitor(input, "exporter.serviceMonitor"));
    }

    /** Whether a ServiceMonitor is wanted and the cluster knows the kind. */
    static boolean hasServiceMonitor(ReleaseInput input, String path) {
        return input.flag(path + ".enabled")
                && (input.flag(path + ".disableAPICheck") || input.target().offers(OPERATOR));
    }

    /** A probe whose port and path follow the exporter's own unless the user gave them. */
    private static Map<String, Object> probe(ReleaseInput input, String path) {
        Map<String, Object> probe = input.map(path);
        if (probe.get("httpGet") instanceof Map<?, ?>) {
            Map<String, Object> httpGet = input.map(path + ".httpGet");
            if (httpGet.get("port") != null && input.isBuiltIn(path + ".httpGet.port")) {
                httpGet.put("port", input.number("exporter.port"));
            }
            if (httpGet.get("path") != null && input.isBuiltIn(path + ".httpGet.path")) {
                httpGet.put("path", input.text("exporter.scrapePath"));
            }
            probe.put("httpGet", httpGet);
        }
        return probe;
    }
}
