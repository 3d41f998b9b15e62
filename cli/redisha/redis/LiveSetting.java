package redisha.redis;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A setting that can change in a running server: a line of {@code schemas/live-settings.txt}.
 *
 * @param server {@code redis} or {@code sentinel}
 * @param name that of a limit of output buffers ends with the class of clients
 * @param unset its value when the configuration does not have it
 */
public record LiveSetting(String server, String name, String unset) {
    private static final List<String> LINES = RedisCommands.lines("live-settings.txt");

    public static final List<LiveSetting> ALL = LINES.stream()
            .map(line -> line.split("\\|", -1))
            .map(fields -> new LiveSetting(fields[0], fields[1], fields[2]))
            .toList();

    /** All of them, as the script in the pods reads them. */
    public static String list() {
        return String.join(",", LINES);
    }

    /**
     * Matches the live lines of a configuration, each with the line break before it, in Java and in Go.
     *
     * @param group a pattern for the name that Sentinel has for the master
     */
    public static String pattern(String server, String group) {
        return ALL.stream()
                .filter(each -> each.server.equals(server))
                .map(each -> (each.isOfRedis() ? each.name : "sentinel " + each.name + " " + group)
                        + " [!-~]+".repeat(each.words()))
                .collect(Collectors.joining("|", "(?m)\\n(?:", ")$"));
    }

    public boolean isOfRedis() {
        return server.equals("redis");
    }

    /** The value that a server would start with. */
    public String valueIn(RedisConf conf, String group) {
        String[] parts = isOfRedis() ? name.split(" ") : new String[] {"sentinel " + name, group};
        if (parts.length == 1) {
            return conf.last(name).map(RedisConf.Line::value).orElse(unset);
        }
        List<String> arguments =
                conf.named(parts[0]).flatMap(line -> line.arguments().stream()).toList();
        String value = unset;
        for (int i = 0; i + words() < arguments.size(); i += words() + 1) {
            if (arguments.get(i).equalsIgnoreCase(parts[1])) {
                value = String.join(" ", arguments.subList(i + 1, i + 1 + words()));
            }
        }
        return value;
    }

    private int words() {
        return unset.split(" ").length;
    }
}
