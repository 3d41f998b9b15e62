package redisha.drill.fault;

import static redisha.drill.timeline.Promise.Kind.RECOVERY;
import static redisha.drill.timeline.Promise.Kind.WRITE_PAUSE;
import static redisha.drill.timeline.Promise.Kind.ZOMBIES;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import redisha.drill.release.DrillRelease;
import redisha.drill.release.DrillService;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.Promise;
import redisha.drill.timeline.RunSettings.LoadPlan;
import redisha.drill.timeline.RunSettings.Timers;
import redisha.drill.timeline.Timeline;

/** One way in which a release is broken. A fault keeps nothing between two runs. */
public abstract class Fault {

    /** How often each probe is called after a run, to see whether it leaves processes behind. */
    public static final int PROBE_CALLS = 5;

    /** The containers of a member, as redisha and the chart whose values it takes name them. */
    static final String REDIS = "redis";

    static final String SENTINEL = "sentinel";

    static final String GUARD = "split-brain-fix";

    /** Promises follow from timers, and in a cluster every step takes the time of a network, too. */
    private static final double NETWORK_MILLIS = 250;

    /** A cluster schedules pods, pulls images and attaches volumes. */
    private static final int SLOWER_START = 3;

    private final String name;
    private final String description;
    private final BiFunction<Timers, LoadPlan, List<Promise>> promises;
    private final Function<Timers, Duration> recoveryLimit;
    private final List<Need> needs;

    /**
     * @param name as on the command line: {@code quorum-loss}
     * @param description one sentence: what is broken, and what must not happen then
     * @param promises of this fault beside those that all faults have in common
     * @param recoveryLimit from the first fault until all is healthy again, {@link #hold} included; a longer run has failed
     * @param needs what a release must have for this fault to break something
     */
    Fault(
            String name,
            String description,
            BiFunction<Timers, LoadPlan, List<Promise>> promises,
            Function<Timers, Duration> recoveryLimit,
            Need... needs) {
        this.name = name;
        this.description = description;
        this.promises = promises;
        this.recoveryLimit = recoveryLimit;
        this.needs = List.of(needs);
    }

    public final String name() {
        return name;
    }

    public final String description() {
        return description;
    }

    /** What is done to a release in a cluster, a sentence; empty when the fault is possible on this machine only. */
    public String live() {
        return "";
    }

    /** What is special about this run, a few words, for a fault that differs from run to run; else empty. */
    public String variant(int run) {
        return "";
    }

    /** The same of a recorded run, which may be older than some variants. */
    public String variant(Timeline timeline) {
        return variant(timeline.settings().run());
    }

    /** {@code fast-restart, without data}: runs of one title can be compared. */
    public final String title(String variant) {
        return variant.isEmpty() ? name : name + ", " + variant;
    }

    /** Everything that a run promises unless the user sets other limits. */
    public final List<Promise> allPromises(String variant, Timers timers, LoadPlan load) {
        return Stream.concat(
                        promises(variant, timers, load).stream(),
                        Stream.of(
                                ZOMBIES.atMost(PROBE_CALLS - 1),
                                RECOVERY.atMost(recoveryLimit(timers).toMillis())))
                .toList();
    }

    /** The same for a cluster, with a network between nodes and volumes that move; nobody counts processes there. */
    public static List<Promise> inCluster(List<Promise> promises) {
        return promises.stream()
                .filter(promise -> promise.kind() != ZOMBIES)
                .map(promise -> switch (promise.kind()) {
                    case WRITE_PAUSE -> WRITE_PAUSE.atMost(promise.limit() + NETWORK_MILLIS);
                    case RECOVERY -> RECOVERY.atMost(promise.limit() * SLOWER_START);
                    default -> promise;
                })
                .toList();
    }

    /** The promises of this fault beside those that all faults have in common. */
    public List<Promise> promises(String variant, Timers timers, LoadPlan load) {
        return promises.apply(timers, load);
    }

    public final Duration recoveryLimit(Timers timers) {
        return recoveryLimit.apply(timers);
    }

    /** From the first fault until all is healthy again; a longer run has failed. */
    public final Duration recoveryLimit(Timers timers, boolean live) {
        return recoveryLimit(timers).multipliedBy(live ? SLOWER_START : 1);
    }

    /** What a release lacks for this fault to break something. */
    final Optional<Need> unmet(DrillRelease release) {
        return needs.stream().filter(need -> !need.met.test(release)).findFirst();
    }

    /** Whether writes also count as kept when they are in a copy that a member has set aside. */
    public boolean maySetAside(FaultTarget release) {
        return false;
    }

    /** Addresses that announce Services must have, by ordinal; the others have any. */
    public Map<Integer, String> announceAddresses() {
        return Map.of();
    }

    /** Whether it begins with a release that copies another server ({@code join.host}), and so can happen only once to it. */
    public boolean joins() {
        return false;
    }

    /** Whether the seed decides what happens, so that a report has to list the steps. */
    public boolean hasRandomSteps() {
        return false;
    }

    /** The name that goes with the seed into all that is left to chance. */
    public String seededAs() {
        return name;
    }

    /** Brings the release into the state in which this fault hurts most, before there is any load. */
    public void prepare(FaultTarget release) {}

    /** The members and proxies that a partition separates from all others; clients of their own write on that side. */
    public Set<StagePod> minority(FaultTarget release) {
        return Set.of();
    }

    /** Breaks the release, and registers a repair for everything that does not heal by itself. */
    public abstract void inject(FaultTarget release);

    /** Whether writes may be refused until the repair, as nobody can know who the master is. */
    public boolean refusesWrites(int run) {
        return false;
    }

    /** From the moment in which writes flow again, or are refused, to the repair; part of the recovery. */
    public Duration hold(Timers timers) {
        return Duration.ofSeconds(1);
    }

    /** What a release must have, so that a fault has something to break. */
    enum Need {
        PROXIES("HAProxy", "Enable haproxy", release -> release.proxies().isPresent()),
        ANNOUNCE_SERVICES(
                "a Service for each member",
                "Give the manifests of those Services",
                release -> release.services().stream()
                                .filter(DrillService::announces)
                                .count()
                        >= release.members().replicas());

        final String what;

        /** What a user can do, without a full stop. */
        final String remedy;

        private final Predicate<DrillRelease> met;

        Need(String what, String remedy, Predicate<DrillRelease> met) {
            this.what = what;
            this.remedy = remedy;
            this.met = met;
        }
    }
}
