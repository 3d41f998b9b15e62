package redisha.yaml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import redisha.finding.Position;
import redisha.finding.Shown;

/** Builds trees from SnakeYAML's events. The value of an alias is shared, not copied, but counted as if it were copied. */
final class TreeBuilder {

    private static final int MAX_DEPTH = 100;
    private static final int MAX_VALUES = 2_000_000;

    /** A long text counts for more, since aliases can repeat it. */
    private static final int CHARACTERS_PER_VALUE = 100;

    private final SourceText text;
    private final Parser parser;
    private final Problems problems = new Problems();
    private final ScalarReader scalars = new ScalarReader(problems);
    private final Map<String, Anchored> anchors = new HashMap<>();
    private long values;
    private int deepest;

    TreeBuilder(SourceText text) {
        this.text = text;
        this.parser = new ParserImpl(new LenientScanner(text));
    }

    /** @param tree null while it is still being read */
    private record Anchored(Tree tree, long weight, int height) {}

    List<Tree> documents() {
        List<RepeatedKey> repeated = new ArrayList<>();
        List<Tree> documents = documents(repeated);
        if (!repeated.isEmpty()) {
            throw RepeatedKey.refusal(repeated);
        }
        return documents;
    }

    /** Reads everything, so that one run reports all problems. Repeated keys alone are added to the list instead. */
    List<Tree> documents(List<RepeatedKey> repeated) {
        List<Tree> documents = new ArrayList<>();
        next();
        while (!nextIs(Event.ID.StreamEnd)) {
            next();
            anchors.clear();
            documents.add(node(0));
            next();
        }
        repeated.addAll(problems.onlyRepeatedKeys());
        return documents;
    }

    private Event next() {
        peek();
        return parser.getEvent();
    }

    private boolean nextIs(Event.ID kind) {
        return peek().is(kind);
    }

    private Event peek() {
        try {
            return parser.peekEvent();
        } catch (RuntimeException e) {
            throw problems.fatal(SyntaxErrors.finding(e, text));
        }
    }

    private Tree node(int depth) {
        Event event = next();
        Position where = text.position(event.getStartMark());
        if (event instanceof AliasEvent alias) {
            return aliased(alias, where, depth);
        }
        String anchor = ((NodeEvent) event).getAnchor();
        if (anchor == null) {
            return content(event, where, depth);
        }
        anchors.put(anchor, new Anchored(null, 0, 0));
        long valuesBefore = values;
        int deepestBefore = deepest;
        deepest = depth;
        Tree tree = content(event, where, depth);
        anchors.put(anchor, new Anchored(tree, values - valuesBefore, deepest - depth));
        deepest = Math.max(deepest, deepestBefore);
        return tree;
    }

    private Tree aliased(AliasEvent alias, Position where, int depth) {
        Anchored anchored = anchors.get(alias.getAnchor());
        if (anchored == null) {
            // The name is not quoted, since it may be a password that begins with '*'.
            throw problems.fatal(
                    where,
                    "there is no anchor of this name before this alias",
                    "Define the anchor above, or put the value in quotes when it is meant as text.");
        }
        if (anchored.tree() == null) {
            throw problems.fatal(
                    where,
                    "the value of anchor '&" + Problems.quote(alias.getAnchor()) + "' contains itself",
                    "Remove the alias from the value that it names.");
        }
        count(anchored.weight(), where);
        descend(depth + anchored.height(), where);
        return anchored.tree();
    }

    private Tree content(Event event, Position where, int depth) {
        if (event instanceof ScalarEvent scalar) {
            count(1 + scalar.getValue().length() / CHARACTERS_PER_VALUE, where);
            return scalars.read(scalar, where);
        }
        count(1, where);
        descend(depth + 1, where);
        return event instanceof SequenceStartEvent ? sequence(where, depth + 1) : mapping(where, depth + 1);
    }

    private Tree sequence(Position where, int depth) {
        List<Tree> items = new ArrayList<>();
        while (!nextIs(Event.ID.SequenceEnd)) {
            items.add(node(depth));
        }
        next();
        return new Tree.Sequence(items, where);
    }

    private Tree mapping(Position where, int depth) {
        Map<String, Tree.Entry> entries = new LinkedHashMap<>();
        Set<String> merged = new HashSet<>();
        while (!nextIs(Event.ID.MappingEnd)) {
            boolean merge = ScalarReader.isMergeKey(peek());
            Tree key = node(depth);
            Tree value = node(depth);
            if (merge) {
                merge(key.where(), value, entries, merged);
            } else {
                put(key, value, entries, merged);
            }
        }
        next();
        return new Tree.Mapping(entries, where);
    }

    private void put(Tree key, Tree value, Map<String, Tree.Entry> entries, Set<String> merged) {
        String name = scalars.key(key);
        Tree.Entry earlier = entries.get(name);
        if (earlier != null && !merged.remove(name)) {
            String source = ((Tree.Scalar) key).source();
            String written = source.equals(name) ? "" : " (written '" + Problems.quote(Shown.name(source)) + "')";
            problems.addRepeated(
                    name,
                    key.where(),
                    "key '" + Problems.quote(Shown.name(name)) + "'" + written + " is already given at "
                            + earlier.where(),
                    "Keep one of the two.");
        }
        if (name != null) {
            entries.put(name, new Tree.Entry(name, key.where(), value));
        }
    }

    /**
     * Takes over the entries of a map, or of each map of a list. The first map of the list wins over the others, keys of the
     * map itself win over all of them.
     */
    private void merge(Position where, Tree value, Map<String, Tree.Entry> entries, Set<String> merged) {
        if (value instanceof Tree.Mapping mapping) {
            mapping.entries().values().forEach(entry -> mergeEntry(where, entry, entries, merged));
        } else if (value instanceof Tree.Sequence sequence
                && sequence.items().stream().allMatch(Tree.Mapping.class::isInstance)) {
            for (int i = sequence.items().size() - 1; i >= 0; i--) {
                merge(where, sequence.items().get(i), entries, merged);
            }
        } else {
            problems.add(where, "'<<' needs a map to merge", "Give an alias of a map: <<: *name.");
        }
    }

    private void mergeEntry(Position where, Tree.Entry entry, Map<String, Tree.Entry> entries, Set<String> merged) {
        if (entries.containsKey(entry.key()) && !merged.contains(entry.key())) {
            // go-yaml 2 lets the merged value win here, YAML the written one: no reading is safe.
            problems.addRepeated(
                    entry.key(),
                    entries.get(entry.key()).where(),
                    "key '" + Problems.quote(Shown.name(entry.key())) + "' is also in the map that '<<' merges at "
                            + where,
                    "Write '<<' first; then the keys below it win.");
            return;
        }
        entries.put(entry.key(), entry);
        merged.add(entry.key());
    }

    private void descend(int depth, Position where) {
        deepest = Math.max(deepest, depth);
        if (depth > MAX_DEPTH) {
            throw problems.fatal(where, "nested more than " + MAX_DEPTH + " levels deep", "Use fewer nested levels.");
        }
    }

    private void count(long weight, Position where) {
        values += weight;
        if (values <= MAX_VALUES) {
            return;
        }
        if (weight > 1 && !anchors.isEmpty()) {
            throw problems.fatal(
                    where,
                    "the aliases of this text stand for more than " + MAX_VALUES + " values",
                    "Write the values without aliases that repeat other aliases.");
        }
        throw problems.fatal(where, "more than " + MAX_VALUES + " values", "Split the text into smaller files.");
    }
}
