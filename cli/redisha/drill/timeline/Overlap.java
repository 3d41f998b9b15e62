package redisha.drill.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import redisha.drill.timeline.Timeline.Span;

/**
 * The time in which two servers took writes: each of them one that was sent after the other had already answered another.
 *
 * @param spans in order of time, none touching the next
 * @param servers all that took part, by name
 */
public record Overlap(List<Span> spans, List<String> servers) {

    /**
     * A time in which one server took writes without a long pause.
     *
     * @param first the end of its first attempt: from then on it certainly had taken one
     * @param last the start of its last: up to then it certainly was about to take one; before {@code first} when there was
     *     one attempt only
     * @param end of its last attempt
     */
    private record Period(String server, double start, double first, double last, double end) {

        Period with(Attempt write) {
            return new Period(
                    server, Math.min(start, write.start()), first, Math.max(last, write.start()), write.end());
        }

        boolean overlaps(Period other) {
            return !server.equals(other.server) && last >= other.first && other.last >= first;
        }

        /** The shortest time in which both were certainly taking writes. */
        Span overlap(Period other) {
            double from = Math.max(first, other.first);
            double to = Math.min(last, other.last);
            return new Span(Math.min(from, to), Math.max(from, to));
        }
    }

    /**
     * @param writes that count; of those whose server is not known nothing can be said
     * @param pause milliseconds between two answers of one server after which it no longer counts as taking writes
     */
    static Overlap of(List<Attempt> writes, double pause) {
        List<Period> periods = periods(writes, pause);
        List<Span> spans = new ArrayList<>();
        TreeSet<String> servers = new TreeSet<>();
        for (int i = 0; i < periods.size(); i++) {
            Period one = periods.get(i);
            for (Period other : periods.subList(i + 1, periods.size())) {
                if (one.overlaps(other)) {
                    spans.add(one.overlap(other));
                    servers.addAll(List.of(one.server, other.server));
                }
            }
        }
        return new Overlap(joined(spans), List.copyOf(servers));
    }

    private static List<Period> periods(List<Attempt> writes, double pause) {
        Map<String, Period> current = new LinkedHashMap<>();
        List<Period> all = new ArrayList<>();
        for (Attempt write : writes) {
            if (write.server().isEmpty()) {
                continue;
            }
            Period before = current.get(write.server());
            if (before != null && write.end() - before.end <= pause) {
                current.put(write.server(), before.with(write));
            } else {
                if (before != null) {
                    all.add(before);
                }
                current.put(
                        write.server(),
                        new Period(write.server(), write.start(), write.end(), write.start(), write.end()));
            }
        }
        all.addAll(current.values());
        return all;
    }

    private static List<Span> joined(List<Span> spans) {
        List<Span> joined = new ArrayList<>();
        for (Span span :
                spans.stream().sorted(Comparator.comparingDouble(Span::from)).toList()) {
            Span last = joined.isEmpty() ? null : joined.getLast();
            if (last == null || span.from() > last.to()) {
                joined.add(span);
            } else {
                joined.set(joined.size() - 1, new Span(last.from(), Math.max(last.to(), span.to())));
            }
        }
        return joined;
    }

    /** It may be of no length, when only one write went to the other server. */
    public boolean happened() {
        return !spans.isEmpty();
    }

    /** In milliseconds, all spans together. */
    public double length() {
        return spans.stream().mapToDouble(Span::length).sum();
    }
}
