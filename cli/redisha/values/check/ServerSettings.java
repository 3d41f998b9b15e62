package redisha.values.check;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.redis.RedisConf;
import redisha.values.MergedValues;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;

/** The lines that the user adds to redis.conf or sentinel.conf: those of {@code config}, or those of {@code customConfig}. */
final class ServerSettings {
    private final CheckedValues values;
    private final String server;
    private final List<Setting> all = new ArrayList<>();

    /** One line, with the key and place that it comes from. */
    record Setting(RedisConf.Line line, String path, Position where) {

        /** Without the word {@code sentinel}. */
        String name() {
            return line.name().replace("sentinel ", "");
        }

        /** The last argument; in a line of Sentinel it follows the group. */
        String value() {
            return line.argument(Math.max(0, line.arguments().size() - 1));
        }
    }

    /** @param server {@code redis} or {@code sentinel} */
    ServerSettings(CheckedValues values, String server) {
        this.values = values;
        this.server = server;
        if (isCustom()) {
            String path = key("customConfig");
            RedisConf.parse(values.text(path))
                    .lines()
                    .forEach(line ->
                            all.add(new Setting(line, path, values.merged().where(path))));
            return;
        }
        values.merged().entries(key("config")).forEach((name, value) -> {
            for (Tree item : value instanceof Tree.Sequence list ? list.items() : List.of(value)) {
                if (item instanceof Tree.Scalar text
                        && text.value() != null
                        && !item.where().isBuiltIn()) {
                    RedisConf.Line.read(0, name + " " + MergedValues.written(text))
                            .ifPresent(line ->
                                    all.add(new Setting(line, KeyPath.child(key("config"), name), item.where())));
                }
            }
        });
    }

    /** The path of one of this server's keys. */
    String key(String name) {
        return server + "." + name;
    }

    boolean isSentinel() {
        return server.equals("sentinel");
    }

    boolean isCustom() {
        return values.isOn(key("customConfig"));
    }

    /** The lines that are certain: not those that a Helm expression changes, or may leave out. */
    List<Setting> certain() {
        boolean conditional = Pattern.compile("\\{\\{-?\\s*(if|with|range|/\\*)")
                .matcher(values.text(key("customConfig")))
                .find();
        return all.stream()
                .filter(setting -> !isCustom()
                        || !conditional && !(setting.name() + setting.line().written()).contains("{{"))
                .toList();
    }

    Stream<Setting> named(String name) {
        return all.stream().filter(setting -> setting.name().equals(name));
    }

    /** Whether the server certainly has none of these directives, also not from another file or its command line. */
    boolean lacks(String... names) {
        return !values.isOn(key("customArgs"))
                && !values.isOn(key("customCommand"))
                && all.stream()
                        .map(Setting::name)
                        .noneMatch(name -> name.equals("include")
                                || name.contains("{{")
                                || List.of(names).contains(name));
    }

    void error(Setting setting, String problem, String hint) {
        add(Severity.ERROR, setting, problem, hint);
    }

    void add(Severity severity, Setting setting, String problem, String hint) {
        String line = isCustom() ? "its line " + (setting.line().index() + 1) + " " : "";
        values.add(severity, setting.where(), setting.path(), line + problem, hint);
    }
}
