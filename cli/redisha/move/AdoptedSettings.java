package redisha.move;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import redisha.cluster.NamespaceClient;
import redisha.manifest.Manifest;
import redisha.values.GivenValues;
import redisha.values.MergedValues;
import redisha.values.SetOption;
import redisha.values.ValuesSchema;
import redisha.yaml.JsonWriter;
import redisha.yaml.Tree;
import redisha.yaml.YamlWriter;

/**
 * What a release took over from the old server because its values chose nothing. Its StatefulSet has them in an annotation, so
 * that later renderings can notice when they would undo them.
 *
 * @param values by their dotted key
 */
public record AdoptedSettings(Map<String, Object> values) {
    private static final String ANNOTATION = "redisha/adopted";

    /** Empty unless a move installed this StatefulSet. */
    public static Optional<AdoptedSettings> of(Manifest members) {
        return members.at("metadata", "annotations", ANNOTATION).text().map(json -> {
            Map<String, Object> values = new TreeMap<>();
            MoveRecord.json("annotation " + ANNOTATION + " of " + members.name(), json)
                    .entries()
                    .forEach((key, value) -> values.put(key, value.plain()));
            values.keySet().removeIf(key -> !key.matches("redis\\.(disableCommands|bundledModules|config\\.[a-z-]+)"));
            return new AdoptedSettings(values);
        });
    }

    /** A profile, a null that removes a default, and a whole redis.conf are choices too. */
    static boolean isChosen(GivenValues given, String key) {
        MergedValues merged = given.merged();
        Tree value = new MergedValues(merged.withRemovals(), merged.withRemovals(), List.of()).at(key);
        return value != null && !value.where().source().equals(ValuesSchema.DEFAULT.source())
                || !key.equals("redis.bundledModules")
                        && !merged.text("redis.customConfig").isEmpty();
    }

    private Map<String, Object> missingIn(GivenValues given) {
        Map<String, Object> missing = new TreeMap<>(values);
        missing.keySet().removeIf(key -> isChosen(given, key));
        return missing;
    }

    /** The options with which Helm keeps them. */
    String options(GivenValues given) {
        return missingIn(given).entrySet().stream()
                .map(each -> " --set-json "
                        + NamespaceClient.quoted(each.getKey() + "="
                                + JsonWriter.compact(each.getValue()).strip()))
                .collect(Collectors.joining());
    }

    GivenValues addTo(GivenValues given) {
        Map<String, Object> added = missingIn(given);
        added.put("redis.annotations." + ANNOTATION, JsonWriter.compact(values));
        GivenValues all = given;
        for (Map.Entry<String, Object> each : added.entrySet()) {
            all = all.with(SetOption.JSON, each.getKey() + "=" + JsonWriter.compact(each.getValue()));
        }
        return all;
    }

    Optional<String> advice(String release, GivenValues given) {
        return lines(given)
                .map(lines ->
                        release + " has these settings from the old server. Add them to your values file, or the next"
                                + " rendering undoes them:\n" + lines);
    }

    /** A warning for values that would undo some of them. */
    public Optional<String> undoneBy(GivenValues given) {
        return lines(given)
                .map(lines -> "these values undo settings that 'redisha move' took over from the old server."
                        + " Redis cannot load data that needs a missing command, module or database. To keep them, add:\n"
                        + lines);
    }

    private Optional<String> lines(GivenValues given) {
        Map<String, Tree> missing = new TreeMap<>();
        missingIn(given).forEach((key, value) -> missing.put(key, Tree.of(value, ValuesSchema.DEFAULT)));
        Tree.Mapping none = Tree.Mapping.empty(ValuesSchema.DEFAULT);
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("\n"
                        + YamlWriter.write(new MergedValues(none, none, List.of())
                                .with(missing)
                                .root()));
    }
}
