package redisha.render;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import redisha.model.Release;

/** The files that the pods of a release mount: configurations and scripts, by the key that each has in its ConfigMap. */
public final class ConfigFiles {
    /** All that the scripts know about a release; they are the same for every one. */
    static final String SETTINGS = "settings.sh";

    private static final Map<String, String> SCRIPTS = new ConcurrentHashMap<>();

    private ConfigFiles() {}

    /** What Redis, the watchdog and HAProxy's init container mount. */
    public static Map<String, String> mainConfigMap(Release release) {
        Map<String, String> files = new LinkedHashMap<>();
        addRendered(files, release, "redis.conf", "sentinel.conf", SETTINGS);
        addScripts(files, "connect.sh", "redisha.sh", "init.sh", "redis_start.sh");
        addScripts(files, "fix-split-brain.sh");
        addScripts(files, "trigger-failover-if-master.sh", "join.sh");
        if (release.hasHaproxy()) {
            addRendered(files, release, "haproxy.cfg");
        }
        addScripts(files, "haproxy_init.sh");
        return files;
    }

    /**
     * What the probes and hooks of Redis and Sentinel run.
     *
     * @param main what the other ConfigMap holds
     */
    public static Map<String, String> healthConfigMap(Release release, Map<String, String> main) {
        Map<String, String> files = new LinkedHashMap<>();
        // Sentinel's container mounts only this ConfigMap, and the guard's only the other.
        files.put(SETTINGS, main.get(SETTINGS));
        addScripts(files, "connect.sh", "redisha.sh", "redis_liveness.sh", "redis_readiness.sh");
        addScripts(files, "sentinel_liveness.sh", "sentinel_readiness.sh", "sentinel_remember.sh");
        addScripts(files, "sentinel_prestop.sh", "sentinel_start.sh");
        return files;
    }

    /** What the test pod runs; it mounts no ConfigMap, so the script needs no other file. */
    public static String serviceTest(Release release) {
        return Templates.render("conf/" + SETTINGS, release, Map.of())
                + Templates.render("conf/test_settings.sh", release, Map.of())
                + script("connect.sh")
                + script("service_test.sh");
    }

    /** What the init container of a source runs; it mounts no ConfigMap either. */
    static String restore(Release release, String source) {
        return Templates.render("conf/restore_settings.sh", release, Map.of("source", source)) + script("restore.sh");
    }

    private static void addRendered(Map<String, String> files, Release release, String... names) {
        for (String name : names) {
            files.put(name, Templates.render("conf/" + name, release, Map.of()));
        }
    }

    private static void addScripts(Map<String, String> files, String... names) {
        for (String name : names) {
            files.put(name, script(name));
        }
    }

    private static String script(String name) {
        return SCRIPTS.computeIfAbsent(name, ConfigFiles::read);
    }

    private static String read(String name) {
        try (InputStream in = ConfigFiles.class.getResourceAsStream("/templates/scripts/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
