package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import redisha.finding.Position;
import redisha.manifest.Field;
import redisha.yaml.LiteralBlock;

/**
 * A file inside a ConfigMap.
 *
 * @param key its name
 * @param field its text
 */
record ConfigText(String key, Field field, TextKind kind) {
    private static final Pattern SENTINEL_LINE = Pattern.compile(
            "(?m)^[ \\t]*sentinel[ \\t]+(monitor|down-after-milliseconds|failover-timeout|parallel-syncs)[ \\t]");
    private static final Pattern PROXY_SECTION =
            Pattern.compile("(?m)^[ \\t]*(frontend|backend|listen)[ \\t]+\\S+[ \\t]*$");

    /** All releases of one chart have the same programs in awk and Lua, which are searched once. */
    private static final Map<String, TextKind> BY_LINES = Collections.synchronizedMap(new WeakHashMap<>());

    /** What a file is for. */
    enum TextKind {
        SCRIPT,
        REDIS_CONF,
        SENTINEL_CONF,
        HAPROXY_CFG,
        OTHER
    }

    /** A line without its line end. */
    record Line(String text, Field field) {}

    static ConfigText of(String key, Field field) {
        return new ConfigText(key, field, kind(key, field.textOrEmpty()));
    }

    /**
     * What a pod uses of the files of one volume. In a projected volume, a file hides an earlier one of the same name. A script
     * that only hidden ones call is left out with them.
     */
    static List<ConfigText> visible(List<ConfigText> files) {
        Map<String, ConfigText> byKey = new LinkedHashMap<>();
        List<ConfigText> hidden = new ArrayList<>();
        for (ConfigText file : files) {
            ConfigText earlier = byKey.put(file.key, file);
            if (earlier != null && earlier.kind == TextKind.SCRIPT) {
                hidden.add(earlier);
            }
        }
        List<ConfigText> visible = new ArrayList<>();
        for (ConfigText file : byKey.values()) {
            if (file.kind != TextKind.SCRIPT || !file.isCalledBy(hidden) || file.isCalledBy(byKey.values())) {
                visible.add(file);
            }
        }
        return visible;
    }

    private boolean isCalledBy(Collection<ConfigText> others) {
        for (ConfigText other : others) {
            if (other != this && other.text().contains("/" + key)) {
                return true;
            }
        }
        return false;
    }

    static List<ConfigText> ofKind(TextKind kind, List<ConfigText> texts) {
        return texts.stream().filter(text -> text.kind == kind).toList();
    }

    /** The name of a file says what it is for, or else its lines do. */
    static TextKind kind(String key, String text) {
        if (key.endsWith(".sh") || text.startsWith("#!")) {
            return TextKind.SCRIPT;
        }
        TextKind kind = key.endsWith("sentinel.conf")
                ? TextKind.SENTINEL_CONF
                : BY_LINES.computeIfAbsent(text, ConfigText::byLines);
        if (kind != TextKind.OTHER) {
            return kind;
        }
        if (key.endsWith(".cfg")) {
            return TextKind.HAPROXY_CFG;
        }
        return key.endsWith(".conf") ? TextKind.REDIS_CONF : TextKind.OTHER;
    }

    private static TextKind byLines(String text) {
        if (text.contains("sentinel") && SENTINEL_LINE.matcher(text).find()) {
            return TextKind.SENTINEL_CONF;
        }
        return PROXY_SECTION.matcher(text).find() ? TextKind.HAPROXY_CFG : TextKind.OTHER;
    }

    String text() {
        return field.textOrEmpty();
    }

    List<Line> lines() {
        List<Line> lines = new ArrayList<>();
        IntFunction<Field> places = places();
        text().lines().forEach(line -> lines.add(new Line(line.stripTrailing(), places.apply(lines.size()))));
        return lines;
    }

    /** The place of a line, the first is 0. */
    Field line(int index) {
        return places().apply(index);
    }

    /** In a literal block a line has a place of its own, otherwise its place is that of the whole text. */
    IntFunction<Field> places() {
        if (!LiteralBlock.is(field.tree(), field.manifest().tree())) {
            return index -> field;
        }
        Position where = field.where();
        String path = field.path();
        return index -> new Field(field.manifest(), path, null, LiteralBlock.line(where, index));
    }
}
