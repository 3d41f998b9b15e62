package redisha.manifest;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A ConfigMap or Secret that a pod uses.
 *
 * @param kind {@code ConfigMap} or {@code Secret}
 * @param name the field with its name
 * @param keys the fields with the keys that it must have; empty when the pod uses all keys
 * @param optional whether the pod starts without it
 */
public record Reference(String kind, Field name, List<Field> keys, boolean optional) {

    /** The references of a pod's spec: those of its volumes, then those of its containers, then its pull secrets. */
    static List<Reference> of(PodSpec pod) {
        List<Reference> references = new ArrayList<>();
        pod.volumes().forEach(volume -> ofVolume(volume, references));
        pod.allContainers().forEach(container -> ofContainer(container, references));
        for (Field secret : pod.at("imagePullSecrets").items()) {
            references.add(new Reference("Secret", secret.at("name"), List.of(), true));
        }
        return List.copyOf(references);
    }

    /** The keys that a ConfigMap or Secret holds. */
    public static Set<String> keysOf(Manifest object) {
        Set<String> keys = new LinkedHashSet<>();
        for (String part : List.of("data", "binaryData", "stringData")) {
            keys.addAll(object.at(part).entries().keySet());
        }
        return keys;
    }

    /** What a volume shows: its ConfigMap or Secret, or each of those that it projects. Later ones hide files of earlier ones. */
    public static List<Reference> ofVolume(Field volume) {
        List<Reference> references = new ArrayList<>();
        ofVolume(volume, references);
        return references;
    }

    /** The names of the ConfigMaps that a volume shows. */
    public static List<String> configMapsOf(Field volume) {
        List<String> names = new ArrayList<>();
        for (Reference reference : ofVolume(volume)) {
            if (reference.kind().equals("ConfigMap")
                    && !reference.name().textOrEmpty().isEmpty()) {
                names.add(reference.name().textOrEmpty());
            }
        }
        return names;
    }

    private static void ofVolume(Field volume, List<Reference> references) {
        add(volume.at("configMap"), "ConfigMap", "name", references);
        add(volume.at("secret"), "Secret", "secretName", references);
        for (Field source : volume.at("projected", "sources").items()) {
            add(source.at("configMap"), "ConfigMap", "name", references);
            add(source.at("secret"), "Secret", "name", references);
        }
    }

    private static void ofContainer(Field container, List<Reference> references) {
        for (Field from : container.at("envFrom").items()) {
            add(from.at("configMapRef"), "ConfigMap", "name", references);
            add(from.at("secretRef"), "Secret", "name", references);
        }
        for (Field variable : container.at("env").items()) {
            addKey(variable.at("valueFrom", "configMapKeyRef"), "ConfigMap", references);
            addKey(variable.at("valueFrom", "secretKeyRef"), "Secret", references);
        }
    }

    private static void add(Field source, String kind, String name, List<Reference> references) {
        if (source.exists()) {
            List<Field> keys = source.at("items").items().stream()
                    .map(item -> item.at("key"))
                    .toList();
            references.add(new Reference(
                    kind, source.at(name), keys, source.at("optional").isTrue()));
        }
    }

    private static void addKey(Field source, String kind, List<Reference> references) {
        if (source.exists()) {
            references.add(new Reference(
                    kind,
                    source.at("name"),
                    List.of(source.at("key")),
                    source.at("optional").isTrue()));
        }
    }
}
