package redisha.drill.timeline;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import redisha.drill.timeline.Attempt.Route;
import redisha.drill.timeline.AttemptCounts.Loss;
import redisha.drill.timeline.Event.Kind;
import redisha.drill.timeline.Event.ProcessCount;
import redisha.drill.timeline.Timeline.Span;

/**
 * What one run amounts to, from its timeline and nothing else. Times are milliseconds; moments count from its origin.
 *
 * @param fault the moment of the first fault; without one that of the first attempt, and without that the origin
 * @param writeGaps between acknowledged writes through the proxy; the longest one is the outage
 * @param writes through the proxy
 * @param minorityWrites on the minority's side of a partition
 * @param twoMasters when two servers acknowledged writes, of any route
 * @param proxyToTwoMasters when the proxy sent writes to two servers that called themselves masters, which may have refused
 *     them because replicas were missing
 */
public record Outcome(
        Timeline timeline,
        double fault,
        Gaps writeGaps,
        Gaps readGaps,
        AttemptCounts writes,
        AttemptCounts minorityWrites,
        AttemptCounts reads,
        Overlap twoMasters,
        Overlap proxyToTwoMasters) {
    /** Well above the time between two writes, well below a failover. */
    private static final double SHORT_PAUSE = 250;

    /** A server that acknowledges nothing for so long no longer counts as one that takes writes. */
    private static final double LONG_PAUSE = 1000;

    public static Outcome of(Timeline timeline) {
        double fewWrites = 3 * (1000.0 / timeline.settings().load().rate());
        double shortPause = Math.max(SHORT_PAUSE, fewWrites);
        double longPause = Math.max(LONG_PAUSE, fewWrites);
        double fault = timeline.times(Kind.FAULT).min().orElseGet(() -> timeline.attempts().stream()
                .mapToDouble(Attempt::start)
                .min()
                .orElse(0));
        List<Attempt> proxy = timeline.attempts(Attempt::isWriteThroughProxy);
        List<Attempt> minority = timeline.attempts(attempt -> attempt.write() && attempt.route() == Route.MINORITY);
        List<Attempt> reading = timeline.attempts(attempt -> !attempt.write());
        List<Attempt> written = timeline.attempts(attempt -> attempt.write() && attempt.acknowledged());
        return new Outcome(
                timeline,
                fault,
                Gaps.of(proxy, fault, shortPause),
                Gaps.of(reading, fault, shortPause),
                AttemptCounts.of(proxy, timeline.kept()),
                AttemptCounts.of(minority, timeline.kept()),
                AttemptCounts.of(reading, Map.of()),
                Overlap.of(written, longPause),
                Overlap.of(proxy.stream().filter(Attempt::answeredByMaster).toList(), longPause));
    }

    /** Whether a write through the proxy was acknowledged before the fault, or there was no fault. */
    public boolean served() {
        return timeline.times(Kind.FAULT).findAny().isEmpty() || acknowledged().anyMatch(end -> end <= fault);
    }

    /** When writes through the proxy were acknowledged. */
    private DoubleStream acknowledged() {
        return timeline.attempts().stream()
                .filter(attempt -> attempt.isWriteThroughProxy() && attempt.acknowledged())
                .mapToDouble(Attempt::end);
    }

    public double outage() {
        return writeGaps.longest().length();
    }

    /** For how much of the outage this machine was too busy to keep time. */
    public double busy() {
        Span pause = writeGaps.longest();
        return timeline.events(Kind.BUSY).stream()
                .filter(event -> event.at() > pause.from() && event.at() <= pause.to())
                .mapToDouble(event -> Double.parseDouble(event.text()))
                .sum();
    }

    public List<Loss> losses() {
        return Stream.concat(writes.losses().stream(), minorityWrites.losses().stream())
                .toList();
    }

    /** Lost writes of any route, without those that a master had not replicated when it crashed or was cut off. */
    public List<Attempt> avoidableLoss() {
        return new AvoidableLoss(timeline).writes();
    }

    /** Whether the lists of all writers were read after recovery; without them nobody knows what was lost. */
    public boolean keptRead() {
        return timeline.attempts(Attempt::write).stream().map(Attempt::client).allMatch(timeline.kept()::containsKey);
    }

    /** From the first fault until the release was healthy for good; empty when it was not after the last fault. */
    public OptionalDouble recovery() {
        return since(fault, healthyAfter(timeline.times(Kind.FAULT).max()));
    }

    /** From the last repair until the release was healthy for good; empty when there was no repair, or it was not healthy then. */
    public OptionalDouble restart() {
        OptionalDouble repair = timeline.times(Kind.MENDED).max();
        return since(repair.orElse(0), healthyAfter(repair));
    }

    /** From the last fault to the last acknowledged write through the proxy before a repair; empty when there was none. */
    public OptionalDouble lastWrite() {
        OptionalDouble last = timeline.times(Kind.FAULT).max();
        if (last.isEmpty()) {
            return last;
        }
        double repair = timeline.times(Kind.MENDED)
                .filter(at -> at >= last.getAsDouble())
                .min()
                .orElse(Double.MAX_VALUE);
        return since(
                last.getAsDouble(),
                acknowledged()
                        .filter(end -> end > last.getAsDouble() && end <= repair)
                        .max());
    }

    /** The last moment in which the release was healthy, unless it was broken or repaired after it. */
    private OptionalDouble healthyAfter(OptionalDouble change) {
        OptionalDouble healthy = timeline.times(Kind.HEALTHY).max();
        boolean after = change.isPresent() && healthy.isPresent() && healthy.getAsDouble() >= change.getAsDouble();
        return after ? healthy : OptionalDouble.empty();
    }

    private static OptionalDouble since(double begin, OptionalDouble end) {
        return end.isPresent() ? OptionalDouble.of(end.getAsDouble() - begin) : end;
    }

    /** The longest time from the return of a member to the next acknowledged write, when writes paused at its return. */
    public double pauseAfterReturn() {
        return writeGaps.notable().stream()
                .mapToDouble(gap -> timeline.times(Kind.MENDED)
                        .filter(at -> at <= gap.to())
                        .map(at -> gap.to() - Math.max(at, gap.from()))
                        .min()
                        .orElse(0))
                .max()
                .orElse(0);
    }

    /** How many failovers Sentinels began. */
    public long failovers() {
        return timeline.events(Kind.SENTINEL).stream()
                .filter(event -> event.text().startsWith("+try-failover "))
                .count();
    }

    /** Of each container at the end of the run; none when they were not counted. */
    public List<ProcessCount> processes() {
        return timeline.events(Kind.PROCESSES).stream()
                .flatMap(event -> ProcessCount.of(event).stream())
                .toList();
    }

    /** Which members said that they were masters, over time. */
    public List<Masters> masters() {
        List<Event> changes = timeline.events(Kind.MASTERS);
        double end = Stream.concat(
                        timeline.attempts().stream().map(Attempt::end),
                        timeline.events().stream().map(Event::at))
                .reduce(0.0, Math::max);
        List<Masters> masters = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            Event change = changes.get(i);
            List<String> names = Arrays.stream(change.text().split(" "))
                    .filter(name -> !name.isEmpty())
                    .toList();
            double until = i + 1 < changes.size() ? changes.get(i + 1).at() : end;
            masters.add(new Masters(new Span(change.at(), until), names));
        }
        return masters;
    }

    /** When each member said that it was a master, by its name. */
    public Map<String, List<Span>> timesAsMaster() {
        Map<String, List<Span>> times = new TreeMap<>();
        for (Masters masters : masters()) {
            for (String member : masters.names()) {
                List<Span> spans = times.computeIfAbsent(member, each -> new ArrayList<>());
                int last = spans.size() - 1;
                if (last >= 0 && spans.get(last).to() == masters.time().from()) {
                    spans.set(
                            last,
                            new Span(spans.get(last).from(), masters.time().to()));
                } else {
                    spans.add(masters.time());
                }
            }
        }
        return times;
    }

    /** A time in which the same members said that they were masters: none, one, or several. */
    public record Masters(Span time, List<String> names) {}
}
