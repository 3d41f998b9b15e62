package redisha.move;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import redisha.redis.RedisClient;
import redisha.redis.RedisWords;

/** The modules of a running server. */
final class Modules {
    /** What {@code redis.bundledModules} loads. */
    static final List<String> BUNDLED = List.of("ReJSON", "bf", "search", "timeseries");

    /** Parts of Valkey 9.1 and Redis 8 that call themselves modules. */
    private static final List<String> BUILT_IN = List.of("lua", "vectorset");

    private static final Pattern NAME = Pattern.compile("(?m)^module:name=([^,]+)");

    private Modules() {}

    /** From INFO, since many servers disable the command MODULE. */
    static List<String> of(RedisClient server) {
        return names(server.ask("INFO", "modules").get(0));
    }

    static List<String> names(String info) {
        return NAME.matcher(info)
                .results()
                .map(name -> name.group(1))
                .filter(name -> !BUILT_IN.contains(name))
                .sorted()
                .toList();
    }

    static List<String> missing(RedisClient master, RedisClient replica) {
        List<String> loaded = of(replica);
        return of(master).stream().filter(name -> !loaded.contains(name)).toList();
    }

    /** By name, the arguments of {@code loadmodule}. Empty before Redis 7, and where MODULE is disabled. */
    static Map<String, String> files(OldServer old) {
        Map<String, String> files = new TreeMap<>();
        // Each is: name NAME ver VERSION path FILE args ARGUMENT...
        String reply = old.askIfAllowed("MODULE", "LIST").orElse(List.of()).stream()
                .map(RedisWords::quoted)
                .collect(Collectors.joining(" "));
        Pattern.compile("name (\\S+) ver \\d+ path (/\\S+) args(.*?)(?= name \\S+ ver |$)")
                .matcher(reply)
                .results()
                .forEach(module -> files.put(module.group(1), module.group(2) + module.group(3)));
        return files;
    }
}
