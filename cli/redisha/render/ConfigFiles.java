package redisha.render;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import redisha.model.Release;
import redisha.redis.LiveSetting;

/** The files that the pods of a release mount: configurations and scripts, by the key that each has in its ConfigMap. */
public final class ConfigFiles {
    /** What Redis, the guard and HAProxy's init container mount; paths below {@code templates/}, without {@code .ftl}. */
    public static final List<String> MAIN = List.of(
            "conf/redis.conf",
            "conf/sentinel.conf",
            "conf/settings.sh",
            "scripts/lib/connect.sh",
            "scripts/lib/members.sh",
            "scripts/lib/redisha.sh",
            "scripts/lib/server_config.sh",
            "scripts/lib/own_copy.sh",
            "scripts/hooks/ground.sh",
            "scripts/secrets/access.sh",
            "scripts/secrets/access.awk",
            "scripts/hooks/init.sh",
            "scripts/hooks/redis_start.sh",
            "scripts/guard/fix-split-brain.sh",
            "scripts/guard/observe.sh",
            "scripts/guard/sentinel_reply.awk",
            "scripts/guard/redis_reply.awk",
            "scripts/decide/observation.awk",
            "scripts/decide/copies.awk",
            "scripts/decide/start.awk",
            "scripts/decide/repair.awk",
            "scripts/decide/election.awk",
            "scripts/decide/stop.awk",
            "scripts/decide/position.awk",
            "scripts/decide/record.awk",
            "scripts/decide/follow.awk",
            "scripts/decide/room.awk",
            "scripts/guard/rounds.sh",
            "scripts/guard/start.sh",
            "scripts/guard/act.sh",
            "scripts/guard/step_down.sh",
            "scripts/guard/hand_over.sh",
            "scripts/guard/volume.sh",
            "scripts/guard/data_files.sh",
            "scripts/guard/set_aside.sh",
            "scripts/guard/gate.sh",
            "scripts/guard/samples.awk",
            "scripts/guard/upkeep.sh",
            "scripts/guard/catch_up.sh",
            "scripts/hooks/trigger-failover-if-master.sh",
            "scripts/guard/join.sh",
            "scripts/backup/replace.sh",
            "scripts/backup/replace_request.sh",
            "scripts/backup/backup.sh",
            "scripts/backup/store.sh",
            "conf/haproxy.cfg",
            "scripts/haproxy/haproxy_closing.lua",
            "scripts/haproxy/haproxy_main.lua",
            "scripts/haproxy/haproxy_state.lua",
            "scripts/haproxy/haproxy_clock.lua",
            "scripts/haproxy/haproxy_wire.lua",
            "scripts/haproxy/haproxy_listen.lua",
            "scripts/haproxy/haproxy_decide.lua",
            "scripts/haproxy/haproxy_act.lua",
            "scripts/haproxy/released/haproxy_hold.lua",
            "scripts/haproxy/released/haproxy_routing.lua",
            "scripts/haproxy/haproxy_init.sh");

    /** More of the same ConfigMap, in a release with a password or TLS. */
    public static final List<String> SECRETS = List.of(
            "conf/secret_settings.sh",
            "scripts/secrets/secrets.sh",
            "scripts/secrets/passwords.sh",
            "scripts/secrets/accounts.sh",
            "scripts/secrets/logins.sh",
            "scripts/secrets/certificates.sh",
            "scripts/haproxy/haproxy_secrets.lua");

    /** More of the same ConfigMap, with {@code liveSettings}. */
    public static final List<String> LIVE = List.of("conf/live_list.sh", "scripts/settings/live_settings.sh");

    /** What probes and hooks run. Sentinel's container mounts only this ConfigMap, and the guard's only the other. */
    public static final List<String> HEALTH = List.of(
            "conf/settings.sh",
            "scripts/lib/connect.sh",
            "scripts/lib/members.sh",
            "scripts/lib/redisha.sh",
            "scripts/lib/server_config.sh",
            "scripts/hooks/redis_liveness.sh",
            "scripts/hooks/redis_readiness.sh",
            "scripts/hooks/sentinel_liveness.sh",
            "scripts/hooks/sentinel_readiness.sh",
            "scripts/hooks/sentinel_remember.sh",
            "scripts/hooks/sentinel_prestop.sh",
            "scripts/hooks/sentinel_start.sh");

    /** The test pod mounts no ConfigMap, so it runs these as one script. */
    public static final List<String> TEST = List.of(
            "conf/settings.sh", "conf/test_settings.sh", "scripts/lib/connect.sh", "scripts/hooks/service_test.sh");

    /** The same for the init container of a restore. */
    public static final List<String> RESTORE =
            List.of("conf/restore_settings.sh", "scripts/backup/store.sh", "scripts/backup/restore.sh");

    /** All that the scripts know about a release; they are the same for every one. */
    static final String SETTINGS = "settings.sh";

    private static final String RELEASED_LUA = "scripts/haproxy/released/haproxy_";

    private ConfigFiles() {}

    /** Whether a path is that of a plain file, not of a template. */
    public static boolean isScript(String path) {
        return path.startsWith("scripts/");
    }

    public static Map<String, String> mainConfigMap(Release release) {
        Map<String, String> files = files(MAIN, release, Map.of());
        if (release.hasSecrets()) {
            files.putAll(files(SECRETS, release, Map.of()));
        }
        if (hasLiveSettings(release)) {
            files.putAll(files(LIVE, release, Map.of()));
        }
        return files;
    }

    static boolean hasLiveSettings(Release release) {
        return Boolean.TRUE.equals(release.values().get("liveSettings"));
    }

    /** @param main what the other ConfigMap holds */
    public static Map<String, String> healthConfigMap(Release release, Map<String, String> main) {
        return files(HEALTH, release, main);
    }

    public static String serviceTest(Release release) {
        return joined(TEST, release, Map.of());
    }

    public static String restore(Release release, String source) {
        return joined(RESTORE, release, Map.of("source", source));
    }

    private static Map<String, String> files(List<String> paths, Release release, Map<String, String> known) {
        Map<String, String> files = new LinkedHashMap<>();
        for (String path : paths) {
            String name = path.substring(path.lastIndexOf('/') + 1);
            if (isNeeded(path, release)) {
                files.put(name, known.containsKey(name) ? known.get(name) : mounted(path, release));
            }
        }
        return files;
    }

    /** The Lua of released versions is only for a {@code haproxy.customConfig} that names it. */
    private static boolean isNeeded(String path, Release release) {
        if (path.startsWith(RELEASED_LUA)) {
            return release.hasHaproxy()
                    && release.haproxy().customConfig().contains(path.substring(RELEASED_LUA.length()));
        }
        return release.hasHaproxy() || !path.equals("conf/haproxy.cfg");
    }

    /** A ConfigMap has little room, so scripts lose their comments, their empty lines and their indentation. */
    private static String mounted(String path, Release release) {
        String text = text(path, release, LIVE.contains(path) ? Map.of("liveList", LiveSetting.list()) : Map.of());
        if (!isScript(path)) {
            return text;
        }
        return text.lines()
                .map(String::stripLeading)
                .filter(line -> !line.isEmpty() && !isComment(line))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static boolean isComment(String line) {
        return line.equals("#") || line.startsWith("# ") || line.startsWith("-- ");
    }

    private static String joined(List<String> paths, Release release, Map<String, Object> more) {
        return paths.stream().map(path -> text(path, release, more)).collect(Collectors.joining());
    }

    private static String text(String path, Release release, Map<String, Object> more) {
        return isScript(path) ? Templates.source(path) : Templates.render(path, release, more);
    }
}
