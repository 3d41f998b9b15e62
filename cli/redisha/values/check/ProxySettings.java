package redisha.values.check;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Values with which HAProxy refuses its configuration. */
record ProxySettings(CheckedValues values) {
    private static final List<String> INTERVALS = List.of("checkInterval", "checkFastInterval", "voteInterval");
    private static final List<String> TIMEOUTS = List.of(
            "timeout.connect", "timeout.server", "timeout.client", "timeout.check", "timeout.tunnel", "hardStopAfter");
    private static final Pattern TIME = Pattern.compile("(\\d+)([a-z]*)");
    private static final Map<String, Double> MILLIS = Map.of("us", 0.001, "s", 1e3, "m", 6e4, "h", 36e5, "d", 864e5);
    private static final Pattern CLOSED_QUOTES =
            Pattern.compile("(?:[^\"'\\\\#]++|\\\\.?|\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+')*+(?:#.*)?", Pattern.DOTALL);
    private static final Pattern OWN_SECTION = Pattern.compile(
            "\\s*((?:frontend|listen)\\s+(?:ft_redis_master|health_check_http_url)|resolvers\\s+kubernetes"
                    + "|(?:backend|listen)\\s+(?:bk_redis_master|check_if_redis_is_master_0))(?:\\s.*)?");
    private static final Pattern STATS = Pattern.compile("\\s*(?:frontend|listen)\\s+stats(?:\\s.*)?");
    private static final Pattern READ_ONLY =
            Pattern.compile("\\s*(?:frontend\\s+ft|backend\\s+bk)_redis_slave(?:\\s.*)?");

    void check() {
        if (!values.isOn("haproxy.enabled")) {
            return;
        }
        boolean custom = values.isOn("haproxy.customConfig");
        String path = custom ? "haproxy.customConfig" : "haproxy.extraConfig";
        List<String> lines = values.text(path).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (!line.contains("{{") && !CLOSED_QUOTES.matcher(line).matches()) {
                values.error(
                        path,
                        "has an unclosed quote in its line " + (i + 1),
                        "Close it, or write a backslash before it.");
            } else if (!custom && isOwnSection(line)) {
                values.error(
                        path,
                        "repeats a section that redisha writes, in its line " + (i + 1),
                        "Give yours another name.");
            }
        }
        if (!custom) {
            INTERVALS.forEach(key -> time("haproxy." + key, false));
            TIMEOUTS.forEach(key -> time("haproxy." + key, true));
        }
    }

    private boolean isOwnSection(String line) {
        return OWN_SECTION.matcher(line).matches()
                || values.isOn("haproxy.metrics.enabled") && STATS.matcher(line).matches()
                || values.isOn("haproxy.readOnly.enabled")
                        && READ_ONLY.matcher(line).matches();
    }

    private void time(String path, boolean mayBeZero) {
        Matcher time = TIME.matcher(values.text(path));
        if (time.matches()) {
            double millis = Double.parseDouble(time.group(1)) * MILLIS.getOrDefault(time.group(2), 1.0);
            if (millis > Integer.MAX_VALUE) {
                values.error(path, "is longer than HAProxy allows", "Give at most 24d.");
            } else if (millis == 0 && !mayBeZero) {
                values.error(path, "is 0, which HAProxy refuses", "Give a time such as 1s.");
            }
        }
    }
}
