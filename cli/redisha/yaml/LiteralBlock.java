package redisha.yaml;

import redisha.finding.Position;

/** A text after {@code |}, whose lines have places of their own. */
public final class LiteralBlock {
    private LiteralBlock() {}

    /**
     * A text of one line, or one in quotes with escaped line ends, leaves no room for its lines before what follows it.
     *
     * @param document in which the value stands
     */
    public static boolean is(Tree value, Tree document) {
        if (!(value instanceof Tree.Scalar scalar)
                || !scalar.quoted()
                || !(scalar.value() instanceof String text)
                || !text.contains("\n")) {
            return false;
        }
        Position next = next(document, value.where(), null);
        return next == null || next.line() > value.where().line() + text.lines().count();
    }

    /** The place of a line; the first is 0. */
    public static Position line(Position block, int index) {
        return new Position(block.source(), block.line() + 1 + index, 1);
    }

    /** The first key after a place in its file, or {@code best} if that comes earlier. */
    private static Position next(Tree tree, Position place, Position best) {
        Position found = best;
        if (tree instanceof Tree.Mapping map) {
            for (Tree.Entry entry : map.entries().values()) {
                Position key = entry.where();
                if (key.source().equals(place.source())
                        && key.compareTo(place) > 0
                        && (found == null || key.compareTo(found) < 0)) {
                    found = key;
                }
                found = next(entry.value(), place, found);
            }
        }
        return found;
    }
}
