package redisha.render;

import static redisha.render.Functions.sha256;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.model.Password;
import redisha.model.Release;
import redisha.redis.LiveSetting;

/**
 * The annotation that makes pods restart when something changes that they read only at their start. A password counts
 * only for a haproxy.customConfig; since everybody who may read pods sees the annotation, it goes through a slow function first.
 */
public final class Checksum {
    /** How often the first hash is repeated in the text of the second. A Helm chart does the same, with SHA-256 alone. */
    public static final int REPEATS = 40_000;

    /** The files of the main ConfigMap that each kind of pod reads. A change of the others restarts none of them. */
    public static final List<String> OF_MEMBERS =
            List.of("redis.conf", "sentinel.conf", "settings.sh", "secret_settings.sh", "live_list.sh");

    public static final List<String> OF_PROXIES = List.of("haproxy.cfg", "settings.sh");

    private Checksum() {}

    static String ofRedisPods(Release release, ConfigFiles files) {
        Map<String, String> configuration = new TreeMap<>(files.main());
        if (ScriptSet.LIVE_SETTINGS.isUsedBy(release)) {
            String group = Pattern.quote(release.redis().masterGroup());
            for (String server : List.of("redis", "sentinel")) {
                Pattern live = Pattern.compile(LiveSetting.pattern(server, group), Pattern.UNIX_LINES);
                configuration.compute(server + ".conf", (name, text) -> live.matcher("\n" + text)
                        .replaceAll(""));
            }
        }
        List<String> parts = texts(configuration, OF_MEMBERS, files, ScriptSet.OF_MEMBERS);
        parts.addAll(new TreeMap<>(files.health()).values());
        if (release.hasExporter()) {
            parts.add(release.exporter().script());
        }
        return sha256(String.join("\n", parts));
    }

    static String ofProxyPods(Release release, ConfigFiles files) {
        List<String> parts = texts(files.main(), OF_PROXIES, files, ScriptSet.OF_PROXIES);
        return release.hasHaproxy() && release.haproxy().hasCustomConfig()
                ? withPasswords(parts, release)
                : sha256(String.join("\n", parts));
    }

    /** In the order in which Helm lists them. */
    private static List<String> texts(
            Map<String, String> configuration, List<String> names, ConfigFiles files, List<ScriptSet> sets) {
        List<String> texts = new ArrayList<>();
        for (String name : names) {
            texts.add(configuration.getOrDefault(name, ""));
        }
        for (ScriptSet set : files.present(sets)) {
            texts.addAll(new TreeMap<>(files.scripts().get(set)).values());
        }
        return texts;
    }

    private static String withPasswords(List<String> parts, Release release) {
        String visible = String.join("\n", parts);
        List<String> secrets = Stream.of(
                        release.redis().password(), release.sentinel().password())
                .filter(Objects::nonNull)
                .map(Password::literal)
                .filter(Objects::nonNull)
                .toList();
        return secrets.isEmpty() ? sha256(visible) : slow(visible, secrets);
    }

    private static String slow(String visible, List<String> secrets) {
        return sha256(
                sha256(sha256(visible) + "\n" + String.join("\n", secrets)).repeat(REPEATS));
    }
}
