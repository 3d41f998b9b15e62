package redisha.manifest;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import redisha.yaml.Tree;

/**
 * The amounts that the API server gives to containers that have none.
 *
 * @param requests by resource; a container with a limit of its own requests that instead
 */
public record ContainerDefaults(Map<String, String> requests, Map<String, String> limits) {

    /** The object with the containers of its pods as they are created. What is added has the place of its container. */
    public Manifest addedTo(Manifest object) {
        Map<Tree, Tree> changed = new IdentityHashMap<>();
        for (Container container :
                Workload.of(object).map(each -> each.spec().allContainers()).orElse(List.of())) {
            if (container.tree() instanceof Tree.Mapping map) {
                changed.put(map, with(map, "resources", resources(container)));
            }
        }
        return changed.isEmpty()
                ? object
                : new Manifest(object.source(), (Tree.Mapping) replaced(object.tree(), changed));
    }

    private Tree resources(Container container) {
        Field given = container.at("resources");
        Tree.Mapping resources = map(given);
        for (Map.Entry<String, String> request : requests.entrySet()) {
            if (!given.at("limits", request.getKey()).exists()) {
                resources = withAmount(resources, given.at("requests"), "requests", request);
            }
        }
        for (Map.Entry<String, String> limit : limits.entrySet()) {
            resources = withAmount(resources, given.at("limits"), "limits", limit);
        }
        return resources;
    }

    private static Tree.Mapping withAmount(
            Tree.Mapping resources, Field given, String key, Map.Entry<String, String> amount) {
        if (given.at(amount.getKey()).exists()) {
            return resources;
        }
        Tree.Mapping amounts = resources.get(key) instanceof Tree.Mapping map ? map : Tree.Mapping.empty(given.where());
        return with(resources, key, with(amounts, amount.getKey(), Tree.of(amount.getValue(), given.where())));
    }

    private static Tree.Mapping map(Field field) {
        return field.tree() instanceof Tree.Mapping map ? map : Tree.Mapping.empty(field.where());
    }

    private static Tree.Mapping with(Tree.Mapping map, String key, Tree value) {
        Map<String, Tree.Entry> entries = new LinkedHashMap<>(map.entries());
        entries.compute(key, (name, old) -> new Tree.Entry(key, old == null ? value.where() : old.where(), value));
        return new Tree.Mapping(entries, map.where());
    }

    private static Tree replaced(Tree tree, Map<Tree, Tree> changed) {
        if (changed.containsKey(tree)) {
            return changed.get(tree);
        }
        if (tree instanceof Tree.Sequence list) {
            return new Tree.Sequence(
                    list.items().stream().map(item -> replaced(item, changed)).toList(), list.where());
        }
        if (tree instanceof Tree.Mapping map) {
            Map<String, Tree.Entry> entries = new LinkedHashMap<>(map.entries());
            entries.replaceAll((key, entry) -> new Tree.Entry(key, entry.where(), replaced(entry.value(), changed)));
            return new Tree.Mapping(entries, map.where());
        }
        return tree;
    }
}
