package redisha.render;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import redisha.model.Release;
import redisha.redis.LiveSetting;

/** What each kind of pod mounts, and when it restarts. {@code templates/release/restarts.ftl} decides that. */
public record Mounts(OfPods members, OfPods proxies) {
    /**
     * @param scripts the purposes whose ConfigMaps the pods mount
     * @param checksum the annotation that restarts them when something changes that they read only at their start
     * @param files the configuration that their template carries, as words {@code NAME:BASE64}; empty if it carries none
     */
    public record OfPods(List<String> scripts, String checksum, String files) {}

    static Mounts of(Release release, ConfigFiles files) {
        // Go knows only the line feed as the end of a line.
        String group = Pattern.quote(release.redis().masterGroup());
        Map<String, String> liveLines = Map.of(
                "redis.conf", "(?d)" + LiveSetting.pattern("redis", group),
                "sentinel.conf", "(?d)" + LiveSetting.pattern("sentinel", group));
        Map<String, Object> mounts = new HashMap<>();
        Templates.render(
                "release/restarts",
                release,
                Map.of("mounts", mounts, "files", files, "fileTable", FileTable.PLAIN, "liveLines", liveLines));
        return Records.of(Mounts.class, mounts);
    }
}
