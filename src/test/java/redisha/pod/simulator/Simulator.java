package redisha.pod.simulator;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import redisha.compatibility.ReleasedVersion;

/**
 * Runs many releases side by side, so that one start of awk makes the decisions of a second for all of them.
 *
 * @param rules of the pods of each version
 */
record Simulator(Map<Version, Rules> rules, MemberTable table) {
    private static final int SIDE_BY_SIDE = 1000;

    record Run(Plan plan, int seconds, Set<String> violations, List<String> reports, List<String> log) {}

    record Question(Version version, String observation, Consumer<String> then) {}

    static Simulator of(Rules tested) throws IOException {
        Rules released = Rules.released(ReleasedVersion.newest(), tested.scratch());
        return new Simulator(
                Map.of(Version.UNRECORDED, tested, Version.RELEASED, released, Version.TESTED, tested),
                new MemberTable(tested));
    }

    /** Seeds from the first one on, for at least so many steps. */
    static List<Plan> plans(long firstSeed, int steps) {
        return LongStream.rangeClosed(firstSeed, firstSeed + steps / Event.SECONDS_OF_FAULTS)
                .mapToObj(Plan::of)
                .toList();
    }

    /** The run that shows each violation earliest. */
    static Map<String, Run> violations(List<Run> runs) {
        Map<String, Run> kinds = new TreeMap<>();
        runs.stream()
                .sorted(Comparator.comparingInt(Run::seconds))
                .forEach(run -> run.violations.forEach(kind -> kinds.putIfAbsent(kind, run)));
        return kinds;
    }

    /** Its seed, and the shortest steps that show the same violation. */
    String report(Run run) {
        Run shown = Boolean.getBoolean("whole") ? run : shortest(run);
        return shown.log.stream().collect(Collectors.joining("\n", run.plan + "\n", "\n"));
    }

    List<Run> play(List<Plan> plans) {
        List<Run> runs = new ArrayList<>();
        for (int first = 0; first < plans.size(); first += SIDE_BY_SIDE) {
            List<World> all = plans.stream()
                    .skip(first)
                    .limit(SIDE_BY_SIDE)
                    .map(plan -> new World(plan, table))
                    .toList();
            while (all.stream().anyMatch(World::goesOn)) {
                all.stream()
                        .filter(World::goesOn)
                        .flatMap(world -> world.tick().stream())
                        .collect(Collectors.groupingBy(Question::version, TreeMap::new, Collectors.toList()))
                        .forEach((version, questions) -> answer(rules.get(version), questions));
            }
            all.forEach(world -> runs.add(world.result()));
        }
        return runs;
    }

    private static void answer(Rules by, List<Question> questions) {
        List<String> actions =
                by.decide(questions.stream().map(Question::observation).toList());
        for (int i = 0; i < actions.size(); i++) {
            questions.get(i).then.accept(actions.get(i));
        }
    }

    /** Leaves out as many events in a row as it can, for as long as the violation stays. */
    private Run shortest(Run run) {
        List<Event> events = run.plan.events().stream()
                .filter(event -> event.second() <= run.seconds)
                .toList();
        List<Plan> shorter = new ArrayList<>();
        for (int length = events.size() / 2; length > 0; length /= 2) {
            for (int first = 0; first + length <= events.size(); first += length) {
                List<Event> left = new ArrayList<>(events);
                left.subList(first, first + length).clear();
                shorter.add(run.plan.with(left));
            }
        }
        return play(shorter).stream()
                .filter(each -> run.violations.equals(each.violations))
                .findFirst()
                .map(this::shortest)
                .orElse(run);
    }
}
