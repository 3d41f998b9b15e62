package redisha.redis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What each version of Redis and Valkey accepts in redis.conf and sentinel.conf: {@code schemas/directives.txt}. */
public final class DirectiveTable {
    /** The entries of each directive, the oldest first. */
    public static final Map<String, List<Entry>> BY_NAME;

    /** The newest version of each product. */
    public static final Map<String, String> NEWEST;

    /**
     * What a directive takes from one version on.
     *
     * @param product {@code redis} or {@code valkey}
     * @param kinds of its arguments, as the file explains them
     */
    public record Entry(String product, String version, String kinds) {}

    static {
        Map<String, List<Entry>> byName = new TreeMap<>();
        Map<String, String> newest = new TreeMap<>();
        String product = "";
        for (String line : RedisCommands.lines("directives.txt")) {
            String name = line.substring(0, line.indexOf(' ')).replace(':', ' ');
            String rest = line.substring(line.indexOf(' ') + 1);
            if (name.equals("redis") || name.equals("valkey")) {
                product = name;
                newest.put(product, rest);
            } else {
                byName.computeIfAbsent(name, key -> new ArrayList<>())
                        .add(new Entry(product, newest.get(product), rest));
            }
        }
        BY_NAME = Collections.unmodifiableMap(byName);
        NEWEST = Collections.unmodifiableMap(newest);
    }

    private DirectiveTable() {}
}
