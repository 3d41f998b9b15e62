package redisha.chart;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import redisha.check.Facts;
import redisha.model.Logins;
import redisha.values.Key;
import redisha.values.MergedValues;
import redisha.values.Profile;
import redisha.values.ValuesSchema;
import redisha.values.ValuesText;
import redisha.values.expression.Expression;
import redisha.yaml.JsonWriter;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;

/**
 * The defaults of a chart: {@code values.yaml}, and {@code files/keys.json} for what that cannot say. {@code
 * templates/chart/_values.tpl} describes the second.
 */
record ChartValues(ValuesSchema schema, MergedValues values) {
    private static final String TITLE =
            "The defaults of this chart. A key in a comment has no default, or the one shown,"
                    + " which counts only while you do not set the key.";

    /** Built-in defaults that count only while the user says nothing; Helm would hide that by merging. */
    private static final Pattern LATE =
            Pattern.compile(".*\\.resources|.*\\.lifecycle\\.preStop|exporter\\.\\w+Probe\\.httpGet\\.(port|path)");

    /** The chart has to tell whether the user has decided one of these, or a key "enabled" that is off, or has forgotten it. */
    private static final Set<String> SWITCHES = Set.of(
            "auth",
            "sentinel.auth",
            "acl.defaultUser",
            "redis.tlsPort",
            "backup.s3.destination",
            "sentinel.tlsPort",
            "restore.s3.source",
            "restore.ssh.source",
            "redis.config.appendonly",
            "persistentVolume.enabled",
            "persistentVolume.size",
            "persistentVolume.storageClass");

    /** An upgrade keeps these as they are installed, unless the user has written them: {@code _installed.tpl}. */
    private static final Set<String> KEPT = Set.of(
            "podManagementPolicy",
            "persistentVolume.accessModes",
            "sentinel.namespacedIds",
            "haproxy.enabled",
            "haproxy.componentInSelector");

    /** A profile lies between these defaults and the user's values, which Helm would merge before the chart sees them. */
    private static final Set<String> OF_PROFILES = ofProfiles();

    private static Set<String> ofProfiles() {
        Set<String> paths = new HashSet<>();
        Tree defaults = ValuesSchema.load().defaults();
        Profile.all().forEach(profile -> addReplaced("", profile.values(), defaults, paths));
        return paths;
    }

    /** Adds the paths of the defaults that a value replaces. A map that it removes comes back in parts if the user gives a part. */
    private static void addReplaced(String path, Tree value, Tree standard, Set<String> paths) {
        if (standard == null || LATE.matcher(path).matches() && Expression.isTrue(standard.plain())) {
            return;
        }
        if (!(value instanceof Tree.Mapping && standard instanceof Tree.Mapping)) {
            paths.add(path);
        }
        if (standard instanceof Tree.Mapping defaults) {
            Tree.Mapping parts = value instanceof Tree.Mapping given ? given : defaults;
            parts.entries()
                    .forEach((name, entry) ->
                            addReplaced(KeyPath.child(path, name), entry.value(), defaults.get(name), paths));
        }
    }

    String valuesYaml() {
        return ValuesText.described(TITLE, root(), values.root(), this::isLate);
    }

    String keysJson(Set<String> frozen) {
        Map<String, Object> fixed = new TreeMap<>();
        frozen.forEach(path -> freeze(path, fixed));
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("frozen", fixed);
        all.put("keys", rule(root(), values.root().plain()).get("keys"));
        Map<String, Object> profiles = new TreeMap<>();
        for (Profile profile : Profile.all()) {
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("standsForDefaults", profile.standsForDefaults());
            entry.put("values", profile.values().plain());
            entry.put(
                    "besideDefaults",
                    profile.valuesBeside(List.of(Profile.STANDARD)).plain());
            profiles.put(profile.name(), entry);
        }
        all.put("profiles", profiles);
        return JsonWriter.write(all);
    }

    /** What the checks know, and what tells them which values the user wrote: {@code templates/chart/_checks.tpl}. */
    String factsJson() {
        Map<String, Map<String, Boolean>> switches = new TreeMap<>();
        for (Key key : schema.keys()) {
            if (isSwitch(key.path())) {
                String parent =
                        key.path().substring(0, key.path().length() - key.name().length());
                switches.computeIfAbsent(parent, path -> new TreeMap<>())
                        .put(key.name(), key.removable() && !key.types().equals(List.of("boolean")));
                // The maps around it are searched as well.
                for (int dot = parent.indexOf('.'); dot >= 0; dot = parent.indexOf('.', dot + 1)) {
                    switches.putIfAbsent(parent.substring(0, dot + 1), new TreeMap<>());
                }
            }
        }
        Map<String, Object> all = new Facts(schema).plain();
        all.put("defaults", withoutUser(values.root(), schema.defaults()));
        all.put("switches", switches);
        all.remove("directives");
        return JsonWriter.write(all);
    }

    /** The largest part of the facts, which the chart reads only if the user has written a line for Redis or Sentinel. */
    String directivesJson() {
        return JsonWriter.write(new Facts(schema).plain().get("directives"));
    }

    /** The defaults of this chart without what its maker wrote, which the checks treat like the values of an install. */
    private static Object withoutUser(Tree value, Tree standard) {
        if (value.where().isBuiltIn() || !(value instanceof Tree.Mapping map)) {
            return plain(value.where().isBuiltIn() ? value : standard);
        }
        Map<String, Object> entries = new LinkedHashMap<>();
        map.entries()
                .forEach((name, entry) -> entries.put(
                        name, withoutUser(entry.value(), standard instanceof Tree.Mapping all ? all.get(name) : null)));
        return entries;
    }

    /** A password stays open when the section around it is frozen. */
    private void freeze(String path, Map<String, Object> fixed) {
        if (schema.keys().stream().noneMatch(key -> key.secret() && (key.path() + ".").startsWith(path + "."))) {
            fixed.put(path, values.plain(path));
        } else {
            schema.key(path).orElseThrow().properties().values().forEach(below -> freeze(below.path(), fixed));
        }
    }

    private Key root() {
        return schema.key("").orElseThrow();
    }

    private boolean isSwitch(String path) {
        return SWITCHES.contains(path)
                || path.endsWith(".enabled")
                        && schema.key(path)
                                .map(Key::defaultValue)
                                .map(Tree::plain)
                                .equals(Optional.of(false))
                        && schema.key(path.replaceFirst("\\.enabled$", ""))
                                        .orElseThrow()
                                        .properties()
                                        .size()
                                > 1;
    }

    private boolean isLate(String path) {
        return (isSwitch(path)
                        || KEPT.contains(path)
                        || OF_PROFILES.contains(path)
                        || LATE.matcher(path).matches() && values.truthy(path))
                && (values.where(path).source().equals("default") || isEmptyLogin(path));
    }

    /** In values.yaml it would count as written out. */
    private boolean isEmptyLogin(String path) {
        return path.endsWith("auth") && Logins.isLeftEmpty(values, path);
    }

    /** @param value the default of the key in this chart, or null */
    private Map<String, Object> rule(Key key, Object value) {
        Map<String, Object> rule = new LinkedHashMap<>();
        if (key.types().isEmpty()) {
            return rule;
        }
        rule.put("types", String.join(" ", key.types()));
        rule.put("kind", kind(key));
        for (String limit : List.of("minimum", "maximum")) {
            rule.put(limit, plain(key.schema().get(limit)));
        }
        rule.put("required", !key.removable());
        rule.put("late", isLate(key.path()));
        rule.put("yesNo", key.path().contains(".config.") || key.closedValues().contains("yes"));
        rule.values().removeIf(Boolean.FALSE::equals);
        rule.put("default", value);
        rule.put("items", key.items() == null ? null : rule(key.items(), null));
        rule.put("any", key.anyProperty() == null ? null : rule(key.anyProperty(), null));
        if (key.takes("object")) {
            addKeys(rule, key, value);
        }
        rule.values().removeIf(each -> each == null);
        return rule;
    }

    private static String kind(Key key) {
        if (key.takes("string") || key.takes("boolean")) {
            return key.takes("string") ? "string" : "bool";
        }
        return key.takes("integer") ? "float64" : key.takes("array") ? "slice" : "map";
    }

    private void addKeys(Map<String, Object> rule, Key key, Object value) {
        boolean completed = value == null && key.structured() && key.defaultValue() != null;
        Map<Object, Object> others = new LinkedHashMap<>();
        if ((completed ? builtIn(key) : value) instanceof Map<?, ?> map) {
            others.putAll(map);
            rule.put(completed ? "completed" : "default", completed ? true : others);
        }
        Map<Object, Object> keys = new LinkedHashMap<>();
        key.properties().forEach((name, below) -> keys.put(name, rule(below, others.remove(name))));
        for (Object name : List.copyOf(others.keySet())) {
            if (isLate(key.path() + "." + name)) {
                keys.put(
                        name,
                        new TreeMap<>(Map.of(
                                "types",
                                "number string boolean array object null",
                                "kind",
                                "map",
                                "late",
                                true,
                                "default",
                                others.remove(name))));
            }
        }
        rule.put("keys", keys.isEmpty() ? null : keys);
    }

    private static Object builtIn(Key key) {
        Map<String, Object> parts = new LinkedHashMap<>();
        key.properties().forEach((name, below) -> parts.put(name, builtIn(below)));
        return key.structured() ? parts : plain(key.defaultValue());
    }

    private static Object plain(Tree tree) {
        return tree == null ? null : tree.plain();
    }
}
