package redisha.finding;

/**
 * A place in something the user wrote: a file (or {@code --set replicas=5}, or {@code profile home-lab}) with line
 * and column, both from 1; 0 stands for "the whole of it".
 */
public record Position(String source, int line, int column) implements Comparable<Position> {
    /** The source of a value that a short key has set begins with this, and ends with that key. */
    public static final String FOLLOWS_FROM = "follows from ";

    /** The whole of a source that has no lines, such as an option. */
    public static Position of(String source) {
        return new Position(source, 0, 0);
    }

    /** Whether it is in the defaults or a profile, not in something the user wrote. */
    public boolean isBuiltIn() {
        return source.equals("default") || source.startsWith("profile ") || source.startsWith(FOLLOWS_FROM);
    }

    @Override
    public int compareTo(Position other) {
        int bySource = source.compareTo(other.source);
        int byLine = bySource != 0 ? bySource : Integer.compare(line, other.line);
        return byLine != 0 ? byLine : Integer.compare(column, other.column);
    }

    /** {@code values.yaml:12:3}, as editors and terminals open it. */
    @Override
    public String toString() {
        return line == 0 ? source : source + ":" + line + ":" + column;
    }
}
