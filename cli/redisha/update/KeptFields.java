package redisha.update;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Quantity;
import redisha.values.GivenValues;
import redisha.values.SetOption;
import redisha.yaml.JsonWriter;

/** The fields of an installed StatefulSet that Kubernetes cannot change, as the values that render them. */
final class KeptFields {
    static final String RULE = "api/stateful-set-field-changed";

    private static final String SIZE = "persistentVolume.size";

    private KeptFields() {}

    /**
     * Replaces defaults and the values of profiles with what is installed.
     *
     * @param rendered what the given values render to
     * @param notes gets a line for each replaced value
     * @throws UserError when no values can render what is installed
     */
    static GivenValues keep(Manifest installed, Manifest rendered, GivenValues given, Consumer<String> notes) {
        if (given.merged().reasonToIgnore(RULE).isEmpty()) {
            requireKnownClaims(installed);
        }
        List<String> settings = differences(installed, rendered).entrySet().stream()
                .filter(field -> place(given, field.getKey()).isEmpty())
                .map(field -> field.getKey() + "=" + field.getValue())
                .toList();
        GivenValues kept = given;
        for (String setting : settings) {
            kept = kept.with(SetOption.JSON, setting);
            notes.accept("redisha: keeping " + setting + " of StatefulSet " + installed.name()
                    + ", which Kubernetes cannot change. Add it to your values.");
        }
        return kept;
    }

    /** The installed value, as JSON, of each key that both have and that differs. */
    static Map<String, String> changed(Manifest installed, Manifest rendered) {
        Map<String, String> changed = differences(installed, rendered);
        changed.keySet().retainAll(values(rendered).keySet());
        return changed;
    }

    private static Map<String, String> differences(Manifest installed, Manifest rendered) {
        Map<String, Object> wanted = values(rendered);
        Map<String, String> differences = new LinkedHashMap<>();
        values(installed).forEach((key, value) -> {
            if (!same(key, value, wanted.get(key))) {
                differences.put(key, JsonWriter.compact(value).strip());
            }
        });
        return differences;
    }

    private static void requireKnownClaims(Manifest installed) {
        for (Field claim : installed.at("spec", "volumeClaimTemplates").items()) {
            List<String> known = List.of("accessModes", "resources", "storageClassName", "volumeMode");
            if (!claim.at("metadata", "name").textOrEmpty().equals(dataVolume(installed))
                    || !known.containsAll(claim.at("spec").entries().keySet())) {
                throw new UserError(
                        claim.where(),
                        "StatefulSet " + installed.name() + " has a volume claim template that no values can render",
                        "Leave out --from, and patch the new manifests as you patched the installed ones.");
            }
        }
    }

    /** The volume that Redis mounts at /data, or else the first claim. */
    private static String dataVolume(Manifest set) {
        return Stream.concat(
                        set.at("spec", "template", "spec", "containers").items().stream()
                                .filter(container ->
                                        container.at("name").textOrEmpty().equals("redis"))
                                .flatMap(container -> container.at("volumeMounts").items().stream())
                                .filter(mount ->
                                        mount.at("mountPath").textOrEmpty().equals("/data")),
                        set.at("spec", "volumeClaimTemplates").items().stream().map(claim -> claim.at("metadata")))
                .map(volume -> volume.at("name").textOrEmpty())
                .findFirst()
                .orElse("");
    }

    private static Map<String, Object> values(Manifest set) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("podManagementPolicy", set.at("spec", "podManagementPolicy").textOr("OrderedReady"));
        List<Field> claims = set.at("spec", "volumeClaimTemplates").items();
        values.put("persistentVolume.enabled", !claims.isEmpty());
        for (Field claim : claims) {
            values.put("dataVolumeOverride", dataVolume(set));
            values.put(
                    SIZE, claim.at("spec", "resources", "requests", "storage").written());
            values.put(
                    "persistentVolume.accessModes",
                    claim.at("spec", "accessModes").words());
            // In values, a dash stands for the empty class name.
            Field storageClass = claim.at("spec", "storageClassName");
            values.put("persistentVolume.storageClass", storageClass.exists() ? storageClass.textOr("-") : null);
            for (String key : List.of("labels", "annotations")) {
                values.put(
                        "persistentVolume." + key,
                        new TreeMap<>(claim.at("metadata", key).texts()));
            }
        }
        return values;
    }

    /** The API server writes 1024Mi as 1Gi. */
    private static boolean same(String key, Object installed, Object wanted) {
        if (key.equals(SIZE) && wanted != null) {
            return Quantity.parse(installed.toString())
                    .flatMap(size -> Quantity.parse(wanted.toString()).map(size::compareTo))
                    .equals(Optional.of(0));
        }
        return Objects.equals(installed, wanted);
    }

    /** Where the user wrote a value, or an entry of it. */
    static Optional<Position> place(GivenValues given, String key) {
        return given.place(key).or(() -> given.merged().entries(key).values().stream()
                .map(entry -> entry.where())
                .filter(given.places()::contains)
                .findFirst());
    }
}
