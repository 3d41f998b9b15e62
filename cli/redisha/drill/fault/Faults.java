package redisha.drill.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.drill.release.DrillRelease;
import redisha.finding.SimilarWord;
import redisha.finding.UserError;

/** The list of all faults, which are the scenarios of a drill, and the choice of a user among them. */
public final class Faults {
    public static final List<Fault> ALL = List.of(
            new Crash(),
            new Planned(),
            new Freeze(),
            new Rolling(),
            new NetworkPartition(),
            new QuorumLoss(),
            new TwoMasters(),
            new RoleFlip(),
            new FastRestart(),
            new ColdStart(),
            new PowerCut(),
            new OldCopy(),
            new ProxyCrash(),
            new ProxyRestart(),
            new SlowSync(),
            new ScaleDown(),
            new PrefixIp());

    /** Pipelines rely on what {@code all} runs, so new scenarios go here, beside long ones and those for another release. */
    public static final List<Fault> BY_NAME_ONLY = List.of(
            new Hiccups(),
            new Drain(),
            new TakeOver(),
            new CrashAfterMove(),
            new Stall(),
            new SecondCrash(),
            new SplitVote(),
            RandomFaults.withPeople(),
            RandomFaults.withoutPeople(),
            new RandomSlowDisk());

    private Faults() {}

    public static Stream<Fault> every() {
        return Stream.concat(ALL.stream(), BY_NAME_ONLY.stream());
    }

    public static Optional<Fault> find(String name) {
        return every().filter(fault -> fault.name().equals(name)).findFirst();
    }

    /** @throws UserError when there is no fault of that name */
    public static Fault named(String name) {
        return find(name).orElseThrow(() -> {
            String near = SimilarWord.of(name, every().map(Fault::name).toList())
                    .map(word -> "Did you mean '" + word + "'? ")
                    .orElse("");
            return new UserError(
                    "there is no scenario '" + name + "'", near + "'redisha drill --list' describes them all.");
        });
    }

    /**
     * @param names one of them may be {@code all}
     * @throws UserError when there is no such scenario
     */
    public static Selection select(List<String> names) {
        return names.contains("all")
                ? new Selection(ALL, true)
                : new Selection(names.stream().map(Faults::named).distinct().toList(), false);
    }

    /**
     * The same for a release in a cluster.
     *
     * @throws UserError when there is no such scenario, or it is for this machine only
     */
    public static List<Fault> selectLive(List<String> names) {
        List<Fault> live = every().filter(fault -> !fault.live().isEmpty()).toList();
        if (names.contains("all")) {
            return live;
        }
        List<Fault> selected = names.stream().map(Faults::named).distinct().toList();
        selected.stream().filter(fault -> !live.contains(fault)).findFirst().ifPresent(fault -> {
            throw new UserError(
                    "scenario " + fault.name() + " is not possible in a cluster",
                    "These are: " + live.stream().map(Fault::name).collect(Collectors.joining(", ")) + ".");
        });
        return selected;
    }

    /**
     * The scenarios that a user asked for.
     *
     * @param all with the word {@code all} instead of names
     */
    public record Selection(List<Fault> faults, boolean all) {

        /**
         * Those for which a release has everything they need.
         *
         * @param notes gets a sentence for each scenario of {@code all} that is left out
         * @throws UserError when a scenario that was named cannot be run, or none can
         */
        public List<Fault> on(DrillRelease release, Consumer<String> notes) {
            if (release.members().replicas() < 2) {
                throw new UserError(
                        release.members().name() + " has a single member, so there is no failover",
                        "Drill a release of three or more.");
            }
            boolean joins = release.old().isPresent();
            faults.stream().filter(fault -> fault.joins() != joins).findFirst().ifPresent(fault -> {
                throw joins
                        ? new UserError(
                                "scenario " + fault.name() + " needs a release that has taken over, without join.host",
                                "Run "
                                        + faults.stream()
                                                .filter(Fault::joins)
                                                .map(Fault::name)
                                                .collect(Collectors.joining(" and "))
                                        + " in a command of its own.")
                        : new UserError(
                                "scenario " + fault.name() + " needs a release with join.host=" + DrillRelease.OLD,
                                "Give values instead of manifests, or render them with it.");
            });
            List<Fault> possible = new ArrayList<>();
            for (Fault fault : faults) {
                Optional<Fault.Need> unmet = fault.unmet(release);
                if (unmet.isEmpty()) {
                    possible.add(fault);
                } else if (all) {
                    notes.accept("Scenario " + fault.name() + " is left out: it needs " + unmet.get().what + ".");
                } else {
                    throw new UserError(
                            "scenario " + fault.name() + " needs " + unmet.get().what + ", and the release has none",
                            unmet.get().remedy + ", or leave that scenario out.");
                }
            }
            return possible;
        }
    }
}
