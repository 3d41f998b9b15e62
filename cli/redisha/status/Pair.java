package redisha.status;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.live.LivePod;
import redisha.live.Side;

/** A release as one side of a pair of source and standby. Its members know the role, and its values the other side. */
public record Pair(Observation seen) {
    /** Seconds, as for the alert of the guard. */
    private static final int MOST_BEHIND = 30;

    /** A member that has missed a take-over has a lower term. */
    public boolean isStandby() {
        long term = highest("term");
        return seen.members().stream().noneMatch(pod -> seen.of(pod).isMaster())
                && sides().anyMatch(
                                side -> side.isStandby() && side.number("term").orElse(0L) == term);
    }

    /** The record of a source stays on its volumes when the values end the pair. */
    public boolean isSource() {
        return !isStandby() && !lacksValues() && sides().anyMatch(Side::isSource);
    }

    /** False if the ConfigMap may not be read. */
    boolean lacksValues() {
        return !seen.release().config("redis.conf").isEmpty()
                && seen.release().config(Side.SETTINGS).isEmpty();
    }

    /** {@code HOST:PORT} of the other side, if the values are known to have it. */
    public Optional<String> address() {
        return setting("OTHER_HOST")
                .map(host -> host + ":" + setting("OTHER_PORT").orElse("6379"));
    }

    /** The lowest {@code standby.takeOver} that promotes a standby. An order for a switchover is not enough once the source has failed. */
    public long nextTakeOver() {
        return sides().anyMatch(side -> side.field("waits").matches("planned|stalled"))
                ? nextOrder()
                : highest("used") + 1;
    }

    /** The lowest number that the members take for a new order. */
    long nextOrder() {
        return Math.max(highest("used"), highest("ordered")) + 1;
    }

    boolean isToldByValues() {
        return setting("TAKE_OVER")
                .filter(text -> text.matches("\\d{1,18}") && Long.parseLong(text) >= nextTakeOver())
                .isPresent();
    }

    /** The age of {@link #secondsBehind()}: a guard rests while the writes of the source arrive. */
    public Optional<Long> secondsSinceMeasured() {
        return seen.members().stream()
                .filter(pod -> isInSync(pod) && secondsBehind(pod).equals(secondsBehind()))
                .filter(pod -> seen.of(pod).side().field("other").equals("known"))
                .flatMap(
                        pod -> seen.of(pod).side().number("heard").map(time -> Math.max(0, clock(pod) - time)).stream())
                .min(Comparator.naturalOrder());
    }

    /** Seconds since 1970 on the node of a member, whose guard has noted its times by that clock. */
    long clock(LivePod member) {
        long micros = seen.of(member).number("server_time_usec");
        return micros > 0 ? micros / 1_000_000 : seen.now();
    }

    /** Of the best copy, since that one would take over. */
    public Optional<Long> secondsBehind() {
        return seen.members().stream()
                .flatMap(pod -> secondsBehind(pod).stream())
                .min(Comparator.naturalOrder());
    }

    /** An upper bound in the guard's last round; empty if it is not known to have been in sync. The note of a guard that has stopped does not age. */
    public Optional<Long> secondsBehind(LivePod member) {
        Answers own = seen.of(member);
        return own.side().number("behind").map(noted -> Math.max(noted, own.number("master_link_down_since_seconds")));
    }

    boolean isInSync(LivePod member) {
        return seen.of(member).side().isCurrent()
                && seen.of(member).isLinked()
                && secondsBehind(member)
                        .filter(seconds -> seconds <= MOST_BEHIND)
                        .isPresent();
    }

    boolean hasMemberInSync() {
        return seen.members().stream().anyMatch(this::isInSync);
    }

    public boolean leadsToSource(LivePod proxy) {
        return isStandby() && seen.of(proxy).isMaster() || isRefusedBySource(proxy);
    }

    /** HAProxy checks no password, so the refusal has come from the source. */
    boolean isRefusedBySource(LivePod proxy) {
        return isStandby()
                && !seen.release().access().password().isEmpty()
                && seen.of(proxy).refusesPassword();
    }

    private Stream<Side> sides() {
        return seen.members().stream().map(pod -> seen.of(pod).side());
    }

    private long highest(String field) {
        return sides().mapToLong(side -> side.number(field).orElse(0L)).max().orElse(0);
    }

    private Optional<String> setting(String name) {
        return seen.release()
                .config(Side.SETTINGS)
                .lines()
                .filter(line -> line.matches(name + "=.+"))
                .map(line -> line.substring(name.length() + 1))
                .findFirst();
    }
}
