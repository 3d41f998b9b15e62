package redisha.drill.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import redisha.drill.timeline.Timeline.Span;

/**
 * Times without an acknowledged attempt. A gap reaches from the end of one acknowledged attempt to the end of the next, whoever
 * sent them; the first one begins with the last acknowledgement before the first fault (with the first attempt when
 * there is none), the last one ends with the last attempt, whatever became of it.
 *
 * @param longest the first of the longest ones; of no length when there were no attempts
 * @param notable those that are longer than the usual time between two writes, in order of time
 * @param resumed false when the timeline ends in a notable gap
 * @param ofOneClient the longest that any single client had, in milliseconds, counted in the same way
 */
public record Gaps(Span longest, List<Span> notable, boolean resumed, double ofOneClient) {

    /**
     * @param attempts of one route and kind, in the order in which they ended
     * @param since the first fault; what is over before it does not count
     * @param pause milliseconds that are too short to be notable
     */
    static Gaps of(List<Attempt> attempts, double since, double pause) {
        List<Span> all = all(attempts, since);
        Span longest = all.stream().reduce(new Span(since, since), (a, b) -> b.length() > a.length() ? b : a);
        double ofOneClient = attempts.stream().collect(Collectors.groupingBy(Attempt::client)).values().stream()
                .flatMap(one -> all(one, since).stream())
                .mapToDouble(Span::length)
                .max()
                .orElse(0);
        List<Span> notable = all.stream().filter(gap -> gap.length() > pause).toList();
        return new Gaps(longest, notable, notable.isEmpty() || !isLast(notable, attempts), ofOneClient);
    }

    private static boolean isLast(List<Span> gaps, List<Attempt> attempts) {
        Attempt last = attempts.getLast();
        return !last.acknowledged() && gaps.getLast().to() == last.end();
    }

    private static List<Span> all(List<Attempt> attempts, double since) {
        if (attempts.isEmpty()) {
            return List.of();
        }
        List<Span> gaps = new ArrayList<>();
        double begin = attempts.stream().mapToDouble(Attempt::start).min().orElseThrow();
        for (Attempt attempt : attempts) {
            if (attempt.acknowledged()) {
                if (attempt.end() > since) {
                    gaps.add(new Span(begin, attempt.end()));
                }
                begin = attempt.end();
            }
        }
        double end = attempts.getLast().end();
        if (end > since) {
            gaps.add(new Span(begin, end));
        }
        return gaps;
    }
}
