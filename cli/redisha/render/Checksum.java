package redisha.render;

import static redisha.model.Password.sha256;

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

    private Checksum() {}

    static String ofRedisPods(Release release, Map<String, String> files, Map<String, String> healthFiles) {
        Map<String, String> ofMembers = new TreeMap<>(files);
        ofMembers.keySet().removeIf(Checksum::isOfProxy);
        if (ConfigFiles.hasLiveSettings(release)) {
            String group = Pattern.quote(release.redis().masterGroup());
            for (String server : List.of("redis", "sentinel")) {
                Pattern live = Pattern.compile(LiveSetting.pattern(server, group), Pattern.UNIX_LINES);
                ofMembers.compute(server + ".conf", (name, text) -> live.matcher("\n" + text)
                        .replaceAll(""));
            }
        }
        List<String> parts = new ArrayList<>(ofMembers.values());
        parts.addAll(new TreeMap<>(healthFiles).values());
        if (release.hasExporter()) {
            parts.add(release.exporter().script());
        }
        return sha256(String.join("\n", parts));
    }

    static String ofProxyPods(Release release, Map<String, String> files) {
        List<String> parts = new ArrayList<>();
        new TreeMap<>(files).forEach((name, text) -> {
            if (isOfProxy(name)) {
                parts.add(text);
            }
        });
        // The first paragraph has all that HAProxy's init container reads.
        parts.add(files.get(ConfigFiles.SETTINGS).split("\n\n")[0]);
        return release.hasHaproxy() && release.haproxy().hasCustomConfig()
                ? withPasswords(parts, release)
                : sha256(String.join("\n", parts));
    }

    private static boolean isOfProxy(String file) {
        return file.startsWith("haproxy");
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
