package redisha.values;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import redisha.finding.SimilarWord;
import redisha.values.ValuesSearch.Section;
import redisha.yaml.Tree;

/** Recognizes values of redis-ha by their keys. A key with one typo counts, so that a typo does not change what is read. */
record ValuesShape(Key root) {
    /** Keys of which one is in nearly every values file for redis-ha, and in few others. */
    private static final Set<String> TYPICAL =
            Set.of("redis", "sentinel", "haproxy", "persistentVolume", "hardAntiAffinity", "redisPassword", "exporter");

    /** Keys of ours that are as common in parent charts, so that they do not tell whose values a map has. */
    static final Set<String> OF_PARENTS_TOO = Set.of("extraObjects", "profile");

    SearchedChart chart() {
        return new SearchedChart("redis-ha", "redis-ha"::equals, this::isSection, this::isWhole);
    }

    /** Whether at least half of the keys are ours. */
    boolean fits(Tree.Mapping map) {
        return fits(map, root);
    }

    /**
     * The entries of a file without a section that are the parent chart's although we have such keys, when another file has the
     * section. Objects are the parent's unless the file has a typical key that the parent lacks, and a profile unless we have it.
     */
    List<Tree.Entry> ofParent(Tree.Mapping file, Section section) {
        boolean isTypical = TYPICAL.stream()
                .filter(key ->
                        section.beside().stream().noneMatch(entry -> entry.key().equals(key)))
                .anyMatch(file.entries()::containsKey);
        boolean namesProfile =
                !Profile.chosenIn(List.of(new Layer.Values("", file))).isEmpty();
        return file.entries().values().stream()
                .filter(entry -> section.isInParent() && !isTypical && OF_PARENTS_TOO.contains(entry.key()))
                .filter(entry -> !(entry.key().equals("profile") && namesProfile))
                .toList();
    }

    /** Whether a file without a section has values of ours, when another file has the section. */
    boolean fitsBeside(Tree.Mapping file, Section section) {
        return (known(file, root) - ofParent(file, section).size()) * 2
                >= file.entries().size();
    }

    /** Whether an entry could stand at the top of our values. */
    boolean isOurs(Tree.Entry entry) {
        return isKnown(entry, root)
                && (!(entry.value() instanceof Tree.Mapping)
                        || meant(entry, root).orElseThrow().takes("object"));
    }

    static boolean hasOnlyKeysOf(Key parent, Tree.Mapping map) {
        return map.entries().values().stream()
                .filter(entry -> !entry.key().startsWith("x-") && !entry.key().equals("global"))
                .allMatch(entry -> meant(entry, parent)
                        .filter(key -> hasShapeOf(key, entry.value()))
                        .isPresent());
    }

    private static boolean hasShapeOf(Key key, Tree value) {
        boolean hasFixedKeys = key.structured() && !key.name().equals("config");
        if (value instanceof Tree.Mapping map) {
            return hasFixedKeys ? hasOnlyKeysOf(key, map) : key.takes("object");
        }
        return !hasFixedKeys || KnownKeys.isEmpty(value);
    }

    private boolean isWhole(Tree.Mapping map) {
        return looksLikeValues(map) || known(map, root) == map.entries().size();
    }

    /** In {@code podAntiAffinity: {sentinel: soft}}, sentinel is not our map of that name. */
    private boolean isSection(Tree.Mapping map) {
        List<String> typical =
                TYPICAL.stream().filter(map.entries()::containsKey).toList();
        boolean textsForMaps = !typical.isEmpty()
                && typical.stream()
                        .allMatch(key ->
                                root.below(key).structured() && map.get(key).plain() instanceof String);
        return !textsForMaps && looksLikeValues(map);
    }

    private boolean looksLikeValues(Tree.Mapping map) {
        return isTypical(map) || map.entries().values().stream().anyMatch(this::isOwnPart);
    }

    private boolean isTypical(Tree.Mapping map) {
        return TYPICAL.stream().anyMatch(map.entries()::containsKey) && fits(map);
    }

    /** The maps of haproxy and restore share keys with the top level, but they are no sections. */
    private boolean isOwnPart(Tree.Entry entry) {
        return entry.value() instanceof Tree.Mapping map
                && isTypical(map)
                && meant(entry, root)
                        .filter(key -> known(map, key) >= known(map, root))
                        .isPresent();
    }

    private static boolean fits(Tree.Mapping map, Key key) {
        return known(map, key) * 2 >= map.entries().size();
    }

    private static long known(Tree.Mapping map, Key key) {
        return map.entries().values().stream()
                .filter(entry -> isKnown(entry, key))
                .count();
    }

    private static boolean isKnown(Tree.Entry entry, Key parent) {
        return meant(entry, parent)
                .filter(key -> !key.structured()
                        || key.name().equals("config")
                        || !(entry.value() instanceof Tree.Mapping inner)
                        || fits(inner, key))
                .isPresent();
    }

    private static Optional<Key> meant(Tree.Entry entry, Key parent) {
        String typed = entry.key();
        return Optional.ofNullable(parent.properties().get(typed)).or(() -> parent.properties().values().stream()
                // A map is no typo of a single value: 'replica' of other charts is not 'replicas'.
                .filter(key -> key.takes("object") == entry.value() instanceof Tree.Mapping)
                .filter(key -> Math.abs(typed.length() - key.name().length()) <= 1)
                .filter(key -> SimilarWord.distance(typed, key.name()) <= 1)
                .findFirst());
    }
}
