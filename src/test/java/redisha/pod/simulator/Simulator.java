package redisha.pod.simulator;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Runs many releases side by side, so that one start of awk makes the decisions of a second for all of them. */
record Simulator(Rules rules, Settings settings) {
    private static final int MOST_PARTS = 16;

    record Run(long seed, List<Event> events, World world) {}

    private record Question(World world, Member member, Guard guard) {}

    /** Plays seeds from the first one on, until they have made at least so many steps. */
    List<Run> play(long firstSeed, int steps) {
        return play(LongStream.range(firstSeed, firstSeed + steps / Event.SECONDS_OF_FAULTS + 1)
                .mapToObj(seed -> run(seed, Event.random(seed, settings.members())))
                .toList());
    }

    /** The run that shows each violation earliest. */
    static Map<String, Run> violations(List<Run> runs) {
        Map<String, Run> kinds = new TreeMap<>();
        runs.stream()
                .sorted(Comparator.comparingInt(run -> run.world().seconds()))
                .forEach(run -> run.world().violation().ifPresent(violation -> kinds.putIfAbsent(violation, run)));
        return kinds;
    }

    /** Its seed, and the shortest steps that show the same violation. */
    String report(Run run) {
        Run shown = Boolean.getBoolean("whole") ? run : shortest(run, 2);
        return shown.world().log.stream()
                .collect(Collectors.joining("\n", "seed " + run.seed() + ", " + settings + "\n", "\n"));
    }

    private Run run(long seed, List<Event> events) {
        return new Run(seed, events, new World(settings, rules.knowsHistories(), events, seed % 3 == 0));
    }

    private List<Run> play(List<Run> runs) {
        List<World> worlds = new ArrayList<>(runs.stream().map(Run::world).toList());
        while (!worlds.isEmpty()) {
            List<Question> questions = new ArrayList<>();
            List<String> observations = new ArrayList<>();
            for (World world : worlds) {
                world.tick();
                observe(world, questions, observations);
            }
            List<String> actions = rules.decide(settings, observations);
            for (int i = 0; i < actions.size(); i++) {
                Question question = questions.get(i);
                if (question.member().guard == question.guard()
                        && question.world().goesOn()) {
                    question.guard().act(actions.get(i));
                }
            }
            worlds.removeIf(world -> !world.goesOn());
        }
        return runs;
    }

    private static void observe(World world, List<Question> questions, List<String> observations) {
        for (Member member : world.members) {
            String observation = member.isUp() ? member.guard.observe() : null;
            if (observation != null) {
                questions.add(new Question(world, member, member.guard));
                observations.add(observation);
            }
        }
    }

    /** Leaves out one of so many parts of the events, for as long as the violation stays. */
    private Run shortest(Run run, int parts) {
        List<Event> events = run.events().stream()
                .filter(event -> event.second() <= run.world().seconds())
                .toList();
        int size = events.size();
        int count = size <= MOST_PARTS ? size : Math.min(parts, size);
        List<Run> shorter = new ArrayList<>();
        for (int part = 0; part < count; part++) {
            List<Event> left = new ArrayList<>(events);
            left.subList(part * size / count, (part + 1) * size / count).clear();
            shorter.add(run(run.seed(), left));
        }
        return play(shorter).stream()
                .filter(each -> each.world().violation().equals(run.world().violation()))
                .findFirst()
                .map(each -> shortest(each, Math.max(parts - 1, 2)))
                .orElseGet(() -> count == size ? run : shortest(run, 2 * parts));
    }
}
