package redisha.model;

import java.util.List;
import java.util.Map;

/**
 * The metrics exporter beside each Redis server.
 *
 * @param ssl whether it speaks TLS to Redis
 * @param address of Redis, as a URL
 * @param hasAccount whether it logs in as a user of its own
 * @param args complete arguments
 * @param script a Lua script, else empty
 */
public record Exporter(
        boolean ssl,
        String address,
        boolean hasAccount,
        List<String> args,
        String script,
        Map<String, Object> livenessProbe,
        Map<String, Object> readinessProbe,
        boolean hasServiceMonitor) {}
