package redisha.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import redisha.finding.Position;
import redisha.finding.Secret;
import redisha.values.MergedValues;
import redisha.values.VitalKeys;
import redisha.values.expression.Expression;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;

/**
 * What the checks read about the values besides the values themselves. {@code _checks.tpl} finds the same for the chart.
 *
 * @param written the paths of the values that the user wrote or removed, and of the maps around them
 * @param changed those of them that are neither empty nor the default
 * @param switchedOff the changed maps whose key {@code enabled} is false
 * @param emptied the paths of the protective switches that the user wrote without a value
 * @param masked the paths of the passwords that are the stars which redisha prints in place of a secret
 * @param starred the paths of the other texts and keys that have such stars
 */
public record Input(
        List<String> written,
        List<String> changed,
        List<String> switchedOff,
        List<String> emptied,
        List<String> masked,
        List<String> starred,
        ServerFile redis,
        ServerFile sentinel) {
    /**
     * A mask ends its line or the login of an address, or follows what introduces a password. Stars in a comment or in a
     * longer row are decoration.
     */
    static final Pattern MASK = Pattern.compile("(?m)^[ \\t]*(?:(?:[^# \\t\\n*]|[^# \\t\\n].*[^*\\n])?\\*{8}(?:@|\\r?$)"
            + "|(?:[^# \\t\\n].*)?" + Secret.MASK_WITHIN_LINE + ")");

    /** Finds, in a path with a space and its value after it, a password that is nothing but the stars. */
    static final Pattern MASKED_PASSWORD = Pattern.compile(String.join(
            "|",
            "^(?:redisPassword|sentinel\\.password|restore\\.(?:s3\\.\\w+_key|ssh\\.key|redis\\.source)) \\*{8}\\s*$",
            "^(?:restore\\.redis\\.source|exporter\\.address) \\w+://(?:[^:@/]*:)?\\*{8}@",
            "^(?:(?:redis|sentinel)\\.(?:config\\.|customConfig (?s:.*\\n)?)|acl\\.)[ \\t]*(?i:(?:sentinel[ \\t]+)?"
                    + "(?:(?:requirepass|masterauth|primaryauth|user|[\\w-]+-pass|auth-pass[ \\t]+\\S+)[ \\t]+[\"']?"
                    + "|user[^\\n]*[ \\t\"'][>#]))\\*{8}[\"']?(?:\\s|$)"));

    /** @param places receives the positions that the lines name */
    static Input of(MergedValues values, Tree.Mapping defaults, Map<String, Position> places) {
        Input input = new Input(
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                VitalKeys.SWITCHES.stream()
                        .filter(path -> isEmptied(values, path))
                        .toList(),
                new ArrayList<>(),
                new ArrayList<>(),
                ServerFile.of(values, "redis", places),
                ServerFile.of(values, "sentinel", places));
        values.warnings().stream()
                .filter(warning -> input.emptied().contains(warning.subject()))
                .forEach(warning -> places.put(warning.subject(), warning.where()));
        input.add("", values.root(), defaults);
        input.addMasked("", values.root(), places);
        return input;
    }

    /** An empty boolean has become false by now, and only its warning remains. */
    private static boolean isEmptied(MergedValues values, String path) {
        MergedValues given = new MergedValues(values.withRemovals(), values.withRemovals(), List.of());
        Tree value = given.at(path);
        return values.isLeftEmpty(path)
                || value != null
                        && !value.where().isBuiltIn()
                        && !given.truthy(path)
                        && !(value.plain() instanceof Boolean);
    }

    public List<ServerFile> servers() {
        return List.of(redis, sentinel);
    }

    /** The names of all lines; empty when the user wrote none. */
    public String lineNames() {
        return redis.names().strip() + sentinel.names().strip();
    }

    /** Helm passes on the global values of all charts, and none of them is a secret of this one. Keys with "x-" are notes. */
    private void addMasked(String path, Tree tree, Map<String, Position> places) {
        if (tree instanceof Tree.Mapping map && !path.equals("global")) {
            map.entries().forEach((name, entry) -> {
                if (!name.startsWith("x-")) {
                    addMasked(KeyPath.child(path, name), entry.value(), places);
                }
            });
        } else if (tree instanceof Tree.Sequence list) {
            list.items().forEach(item -> addMasked(path, item, places));
        } else if (tree instanceof Tree.Scalar text && text.value() != null && (path + text.source()).contains("*")) {
            if (MASKED_PASSWORD.matcher(path + " " + text.source()).find()) {
                masked.add(path);
            } else if (MASK.matcher(path + "\n" + text.source()).find()) {
                starred.add(path);
            } else {
                return;
            }
            places.putIfAbsent(path, text.where());
        }
    }

    private void add(String parent, Tree.Mapping map, Tree defaults) {
        Tree.Mapping standard = defaults instanceof Tree.Mapping given ? given : Tree.Mapping.empty(map.where());
        TreeSet<String> names = new TreeSet<>(map.entries().keySet());
        names.addAll(standard.entries().keySet());
        for (String name : names) {
            Tree value = map.get(name);
            if (value == null) {
                if (!map.where().isBuiltIn()) {
                    written.add(KeyPath.child(parent, name));
                }
            } else if (!value.where().isBuiltIn()) {
                addValue(KeyPath.child(parent, name), value, standard.get(name));
            }
        }
    }

    private void addValue(String path, Tree value, Tree standard) {
        boolean differs;
        if (value instanceof Tree.Mapping map && !map.entries().isEmpty()) {
            int before = changed.size();
            add(path, map, standard);
            differs = changed.size() > before;
            if (differs
                    && map.get("enabled") != null
                    && Boolean.FALSE.equals(map.get("enabled").plain())) {
                switchedOff.add(path);
            }
        } else {
            differs = Expression.isTrue(value.plain())
                    && !String.valueOf(value.plain())
                            .equals(String.valueOf(standard == null ? null : standard.plain()));
        }
        written.add(path);
        if (differs) {
            changed.add(path);
        }
    }
}
