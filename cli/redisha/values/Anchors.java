package redisha.values;

import java.util.HashSet;
import java.util.Set;
import redisha.finding.Position;
import redisha.yaml.Tree;

/** Recognizes unknown keys that only hold YAML anchors. The value of an alias has the position of its anchor. */
final class Anchors {
    private final Set<Position> used = new HashSet<>();

    Anchors(Tree.Mapping values, Key root) {
        collect(values, root);
    }

    /** Whether known keys refer to all that is written after the key at this position. */
    boolean areAllUsed(Position key, Tree value) {
        if (value instanceof Tree.Mapping map) {
            return map.entries().values().stream().allMatch(entry -> areAllUsed(key, entry.value()));
        }
        return value != null && value.where().compareTo(key) > 0 && used.contains(value.where());
    }

    /** @param key null where the schema says nothing */
    private void collect(Tree value, Key key) {
        used.add(value.where());
        if (value instanceof Tree.Sequence list) {
            list.items().forEach(item -> collect(item, null));
        } else if (value instanceof Tree.Mapping map) {
            map.entries().forEach((name, entry) -> {
                Key below = key == null ? null : key.below(name);
                if (below != null || key == null || !key.structured()) {
                    collect(entry.value(), below);
                }
            });
        }
    }
}
