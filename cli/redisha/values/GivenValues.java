package redisha.values;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import redisha.finding.Position;
import redisha.yaml.Tree;

/** The layers of values that were given and their merged result; can tell what would be if one of them were different. */
public final class GivenValues {
    private final ValuesSchema schema;
    private final List<String> named;
    private final List<Layer> profiles;
    private final List<Layer> layers;
    private final MergedValues merged;

    /**
     * @param named the profiles of the command line
     * @param layers what the user wrote, lowest first
     * @param merged all of it over the defaults, checked
     */
    GivenValues(ValuesSchema schema, List<String> named, List<Layer> layers, MergedValues merged) {
        this.schema = schema;
        this.named = named;
        this.profiles = Profile.layers(named, layers);
        this.layers = List.copyOf(layers);
        this.merged = merged;
    }

    public MergedValues merged() {
        return merged;
    }

    /** The merged values without what the short keys set. A chart sets that at each install. */
    public MergedValues beforeShortKeys() {
        List<Layer> all = new ArrayList<>(profiles);
        all.addAll(layers);
        MergedValues given = MergedValues.asGiven(schema, all);
        return new MergedValues(given.root(), given.withRemovals(), merged.warnings());
    }

    /** The places of the single values and lists that the user wrote and that took effect, in the order of their keys. */
    public Set<Position> places() {
        Set<Position> places = new LinkedHashSet<>();
        collect(merged.root(), places);
        return places;
    }

    /** Where the user wrote the single value or list at a path; empty when it comes from elsewhere. */
    public Optional<Position> place(String path) {
        return path.isEmpty() || merged.at(path) == null
                ? Optional.empty()
                : Optional.of(merged.at(path).where()).filter(places()::contains);
    }

    private static void collect(Tree tree, Set<Position> places) {
        if (tree instanceof Tree.Mapping map && !map.entries().isEmpty()) {
            map.entries().values().forEach(entry -> collect(entry.value(), places));
        } else if (!tree.where().isBuiltIn()) {
            places.add(tree.where());
        }
    }

    /** The values as they would be if what stands at these places had not been written; not checked. */
    public MergedValues without(Set<Position> places) {
        List<Layer> others = new ArrayList<>(profiles);
        layers.forEach(layer -> others.add(layer.without(places)));
        return MergedValues.merge(schema, others);
    }

    /** The values as they would be with one more option on the command line. That is not checked; the others keep their warnings. */
    public GivenValues with(SetOption option, String text) {
        List<Layer> others = new ArrayList<>(layers);
        others.add(placeOf(option), SetExpression.parse(option, text, schema::secret, ValuesFile::text));
        List<Layer> all = new ArrayList<>(Profile.layers(named, others));
        all.addAll(others);
        MergedValues more = MergedValues.merge(schema, all);
        return new GivenValues(
                schema, named, others, new MergedValues(more.root(), more.withRemovals(), merged.warnings()));
    }

    /** Behind the last of its kind: what comes later wins over it, as it would on the command line. */
    private int placeOf(SetOption option) {
        int place = layers.size();
        while (place > 0
                && layers.get(place - 1) instanceof SetExpression set
                && set.option().compareTo(option) > 0) {
            place--;
        }
        return place;
    }
}
