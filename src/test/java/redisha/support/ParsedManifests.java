package redisha.support;

import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** RenderResult objects, as a strict YAML parser that is not of redisha reads them. */
public record ParsedManifests(List<Map<String, Object>> objects) {

    public static ParsedManifests parse(String text) {
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        options.setCodePointLimit(Integer.MAX_VALUE);
        List<Map<String, Object>> objects = new ArrayList<>();
        new Yaml(new SafeConstructor(options)).loadAll(text).forEach(object -> objects.add(DottedPath.cast(object)));
        return new ParsedManifests(objects);
    }

    public List<Map<String, Object>> all(String kind) {
        return objects.stream()
                .filter(object -> kind.equals(object.get("kind")))
                .toList();
    }

    Map<String, Object> object(String kind, String name) {
        return all(kind).stream()
                .filter(object -> name.equals(DottedPath.get(object, "metadata.name")))
                .findFirst()
                .orElseThrow(() -> new AssertionError("there is no " + kind + " " + name));
    }

    List<String> names(String kind) {
        return all(kind).stream()
                .map(object -> (String) DottedPath.get(object, "metadata.name"))
                .toList();
    }

    /** The files of all ConfigMaps; as in the pods, a script hides one that is there for earlier pods. */
    public Map<String, String> files() {
        Map<String, String> files = new LinkedHashMap<>();
        for (Map<String, Object> map : all("ConfigMap")) {
            boolean hides = DottedPath.get(map, "metadata.name").toString().contains("-scripts-");
            Map<String, Object> data = DottedPath.cast(map.get("data"));
            data.forEach((name, text) -> files.merge(name, (String) text, (old, other) -> hides ? other : old));
        }
        return files;
    }

    /** The containers of the Redis pods, init containers first. */
    List<Map<String, Object>> containers() {
        List<Map<String, Object>> containers = new ArrayList<>();
        for (String list : List.of("initContainers", "containers")) {
            ((List<?>) DottedPath.get(all("StatefulSet").get(0), "spec.template.spec." + list))
                    .forEach(container -> containers.add(DottedPath.cast(container)));
        }
        return containers;
    }

    /** The variables of the init container that decides; where an existing Secret has a password, it is a nasty one. */
    public Map<String, String> environment() {
        Map<String, Object> init = containers().stream()
                .filter(container -> container.get("name").equals("config-init"))
                .findFirst()
                .orElseThrow();
        Map<String, String> environment = new LinkedHashMap<>();
        for (Object variable : (List<?>) init.get("env")) {
            Map<String, Object> map = DottedPath.cast(variable);
            // Without the fields of their pod, the scripts use what was rendered.
            if (!(map.get("valueFrom") instanceof Map<?, ?> source && source.containsKey("fieldRef"))) {
                environment.put(
                        (String) map.get("name"),
                        map.containsKey("value") ? (String) map.get("value") : secret(DottedPath.cast(map)));
            }
        }
        return environment;
    }

    private String secret(Map<String, Object> variable) {
        String name = (String) DottedPath.get(variable, "valueFrom.secretKeyRef.name");
        String key = (String) DottedPath.get(variable, "valueFrom.secretKeyRef.key");
        return all("Secret").stream()
                .filter(secret -> name.equals(DottedPath.get(secret, "metadata.name")))
                .map(secret -> DottedPath.cast(secret.get("data")).get(key))
                .map(data ->
                        new String(Base64.getDecoder().decode((String) data), java.nio.charset.StandardCharsets.UTF_8))
                .findFirst()
                .orElse("a \"b' \\c #d $e &f");
    }
}
