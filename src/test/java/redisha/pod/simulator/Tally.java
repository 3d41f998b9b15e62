package redisha.pod.simulator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import redisha.compatibility.ReleasedVersion;
import redisha.pod.simulator.Simulator.Run;

/** What the judge has found in some runs. As a program it compares rules, and fails for nothing; see docs/internals/copies.md. */
record Tally(List<Run> runs) {

    /** The arguments are a released version or a folder with rules, the first seed, and the number of steps. */
    public static void main(String[] arguments) throws IOException {
        Path scratch = Files.createDirectories(
                Path.of("target/tally-" + ProcessHandle.current().pid()));
        Path folder = Path.of(arguments[0]);
        Rules rules = Files.isDirectory(folder)
                ? Rules.in(folder, "awk", scratch)
                : Rules.released(new ReleasedVersion(arguments[0]), scratch);
        List<Plan> plans = Simulator.plans(Long.parseLong(arguments[1]), Integer.parseInt(arguments[2]));
        System.out.print(new Tally(Simulator.of(rules).play(plans)));
    }

    int steps() {
        return runs.stream().mapToInt(Run::seconds).sum();
    }

    int reports(String kind) {
        return runs.stream()
                .mapToInt(run -> Collections.frequency(run.reports(), kind))
                .sum();
    }

    long runsWithFalseReport() {
        return runs.stream()
                .filter(run -> run.reports().contains(Judge.FALSE_REPORT))
                .count();
    }

    /** The seeds that show each violation. */
    Map<String, List<Long>> seeds() {
        return runs.stream()
                .flatMap(run -> run.violations().stream()
                        .map(kind -> Map.entry(kind, run.plan().seed())))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, TreeMap::new, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    private List<Run> ordinaryRuns() {
        return runs.stream().filter(run -> run.plan().ordinary()).toList();
    }

    private int violations(String kind) {
        return seeds().getOrDefault(kind, List.of()).size();
    }

    @Override
    public String toString() {
        return """
                runs: %d, of them with ordinary events only: %d
                steps: %d
                runs with an erased copy: %d
                runs with an older winner: %d
                true reports: %d
                false reports that fail no run: %d, in %d runs
                of these runs, with ordinary events but dumps only and a power cut after full copies: %d
                other runs with a false report after ordinary events: %d
                """
                        .formatted(
                                runs.size(),
                                ordinaryRuns().size(),
                                steps(),
                                violations(Judge.ERASED),
                                violations(Judge.OLDER_WINS) + violations(Judge.UNDELETED),
                                reports(Judge.TRUE_REPORT),
                                reports(Judge.FALSE_REPORT),
                                runsWithFalseReport(),
                                new Tally(ordinaryRuns()).runsWithFalseReport(),
                                violations(Judge.ORDINARY_REPORT))
                + seeds().entrySet().stream()
                        .map(each -> each.getKey() + ": seeds " + each.getValue() + "\n")
                        .collect(Collectors.joining());
    }
}
