package redisha.yaml;

import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The entries of a small map, in their order and immutable. Most maps of a manifest have few keys, and as hash tables they
 * would take more memory than all their texts.
 */
final class Entries extends AbstractMap<String, Tree.Entry> {
    /** Among more keys, a hash table finds one faster. */
    private static final int MOST = 12;

    private final String[] keys;
    private final Tree.Entry[] all;

    private Entries(Map<String, Tree.Entry> entries) {
        this.keys = entries.keySet().toArray(new String[entries.size()]);
        this.all = entries.values().toArray(new Tree.Entry[entries.size()]);
    }

    static Map<String, Tree.Entry> copyOf(Map<String, Tree.Entry> entries) {
        return entries.size() > MOST ? Collections.unmodifiableMap(new LinkedHashMap<>(entries)) : new Entries(entries);
    }

    @Override
    public Tree.Entry get(Object key) {
        for (int index = 0; index < keys.length; index++) {
            if (keys[index].equals(key)) {
                return all[index];
            }
        }
        return null;
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public int size() {
        return keys.length;
    }

    @Override
    public Collection<Tree.Entry> values() {
        return Collections.unmodifiableList(Arrays.asList(all));
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super Tree.Entry> action) {
        for (int index = 0; index < keys.length; index++) {
            action.accept(keys[index], all[index]);
        }
    }

    @Override
    public Set<String> keySet() {
        return asHashMap().keySet();
    }

    @Override
    public Set<Map.Entry<String, Tree.Entry>> entrySet() {
        return asHashMap().entrySet();
    }

    private Map<String, Tree.Entry> asHashMap() {
        Map<String, Tree.Entry> map = new LinkedHashMap<>();
        forEach(map::put);
        return Collections.unmodifiableMap(map);
    }
}
