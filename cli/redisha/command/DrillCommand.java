package redisha.command;

import static redisha.command.Options.flag;
import static redisha.command.Options.repeated;
import static redisha.command.Options.single;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.drill.DrillFiles;
import redisha.drill.DrillLauncher;
import redisha.drill.DrillPlan;
import redisha.drill.Jitter;
import redisha.drill.TimersReader;
import redisha.drill.fault.Fault;
import redisha.drill.fault.Faults;
import redisha.drill.stage.Programs;
import redisha.drill.timeline.TimelineJson;
import redisha.finding.UserError;
import redisha.manifest.Manifests;
import redisha.report.drill.DrillReport;
import redisha.report.drill.ScenarioList;

/** {@code redisha drill}: tests the failovers of a release on this machine. */
final class DrillCommand extends Command {
    private static final String SCENARIOS = "crash,planned,freeze";
    private static final String LIVE_SCENARIOS = "planned,crash";

    private List<String> scenarios = new ArrayList<>();
    private boolean list;
    private int runs;
    private Long seed;
    private final DrillOptions options = new DrillOptions();
    private final ReportOptions<DrillReport.Format> reporting = new ReportOptions<>(DrillReport.Format.class);
    private List<Path> savedTimelines = new ArrayList<>();
    private Optional<Path> timelines = Optional.empty();
    private Path folder;
    private List<Path> places = new ArrayList<>();
    private final DrilledReleases releases = new DrilledReleases();
    private final LiveDrillOptions live = new LiveDrillOptions();

    DrillCommand(Environment environment) {
        super(
                environment,
                "",
                "  redisha drill -f values.yaml",
                "  redisha drill --scenario all --runs 5 -o text -o json=drill.json -o html=drill.html",
                "  helm template cache dandydev/redis-ha --set haproxy.enabled=true | redisha drill --manifests -",
                "  redisha drill --compare old.yaml new.yaml --scenario planned,crash --runs 5",
                "  redisha drill --live -n redis --scenario planned,rolling --runs 3",
                "  redisha drill --judge redisha-drill/crash-recommended-run-1/timeline.json",
                "",
                "Starts redis-server, redis-sentinel and haproxy on this machine with the configuration of the manifests."
                        + " They run in Linux namespaces, which need neither root nor a cluster and leave nothing behind."
                        + " Exit code 1 means that a scenario broke one of its promises, such as the longest allowed"
                        + " outage; 2 means that a run was not possible.",
                "",
                "The programs of this machine replace the images. User ids, securityContext and resources (requests,"
                        + " limits) have no effect. --list shows what each scenario promises.");
        add(repeated(String.class, given -> scenarios = given, "--scenario")
                .paramLabel("NAME")
                .splitRegex(",")
                .description("Scenarios, or 'all'; may be repeated. Default: " + SCENARIOS + "; with --live: "
                        + LIVE_SCENARIOS + "."));
        add(flag(given -> list = given, "--list")
                .description("Only list the scenarios, and what each promises for this release."));
        add(single(Integer.class, given -> runs = given, "--runs")
                .paramLabel("NUMBER")
                .defaultValue("1")
                .description("Number of runs of each scenario. Default: ${DEFAULT-VALUE}."));
        add(single(Long.class, given -> seed = given, "--seed")
                .paramLabel("NUMBER")
                .description(
                        "Determines the exact time of each fault and the steps of the scenario random, to repeat a run."
                                + " Default: random; see the report."));
        options.addTo(this);
        reporting.addTo(this);
        add(repeated(Path.class, given -> savedTimelines = given, "--judge")
                .paramLabel("FILE")
                .arity("1..*")
                .description("Evaluate saved timelines again instead of running scenarios; may be repeated."));
        add(single(Path.class, given -> timelines = Optional.of(given), "--timelines")
                .paramLabel("FOLDER")
                .description(
                        "Save the timeline of every run in this folder. Runs that already have one are not repeated."));
        add(single(Path.class, given -> folder = given, "--keep")
                .paramLabel("FOLDER")
                .defaultValue("redisha-drill")
                .description("Save logs and timelines of failed runs in this folder. Default: ${DEFAULT-VALUE}."));
        add(repeated(Path.class, given -> places = given, "--programs")
                .paramLabel("PATH")
                .description(
                        "A program, or a folder with programs, to use instead of those on PATH; may be repeated."));
        releases.addTo(this);
        live.addTo(this);
    }

    @Override
    public Integer call() {
        reporting.check();
        releases.check(environment.in());
        options.check();
        Faults.Selection selection = Faults.select(scenarios(SCENARIOS));
        if (list) {
            releases.read(environment.in(), false).forEach(each -> out().print(ScenarioList.write(
                    each.title(), TimersReader.read(new Manifests(each.manifests())), options.load())));
            return ExitCode.FINE;
        }
        if (!savedTimelines.isEmpty()) {
            return evaluate();
        }
        return live.used() ? drillLive() : drill(selection);
    }

    private int evaluate() {
        return print(new DrillReport(
                savedTimelines.stream()
                        .map(TimelineJson::read)
                        .map(options::result)
                        .toList(),
                List.of()));
    }

    private List<String> scenarios(String otherwise) {
        return scenarios.isEmpty() ? List.of(otherwise.split(",")) : scenarios;
    }

    private void checkRuns() {
        if (runs < 1) {
            throw new UserError("--runs must be at least 1", "Give the number of runs per scenario.");
        }
    }

    private int drillLive() {
        checkRuns();
        List<DrillPlan.Run> planned = DrillRuns.runs(Faults.selectLive(scenarios(LIVE_SCENARIOS)), runs);
        Progress progress = new Progress(err(), environment.terminal());
        String release = releases.liveName();
        boolean inNamespace = spec.commandLine().getParseResult().hasMatchedOption("--namespace");
        String namespace = inNamespace ? releases.namespace() : "";
        return live.drill(this, release, namespace, planned, progress::show, launcher -> {
            DrillRuns drills = new DrillRuns(launcher::run, options, new DrillFiles(folder, timelines), progress::show);
            String subject = release.isEmpty() ? "live" : release + ", live";
            return report(
                    drills, progress, drills.run(new DrillPlan(subject, List.of(), planned, seed(), options.load())));
        });
    }

    private int drill(Faults.Selection selection) {
        checkRuns();
        Progress progress = new Progress(err(), environment.terminal());
        progress.show("reading the manifests and looking for programs");
        Programs programs = Programs.find(places, environment.searchPath());
        DrillRuns drills = new DrillRuns(
                new DrillLauncher(programs, Main.class.getName(), inside(), line -> print(line, progress))::run,
                options,
                new DrillFiles(folder, timelines),
                progress::show);
        return report(
                drills,
                progress,
                drills.run(
                        releases.read(
                                environment.in(), selection.faults().stream().anyMatch(Fault::joins)),
                        programs,
                        selection,
                        runs,
                        seed(),
                        options.load()));
    }

    private int report(DrillRuns drills, Progress progress, int exitCode) {
        progress.clear();
        if (drills.reports().isEmpty()) {
            drills.notes().forEach(err()::println);
            return exitCode;
        }
        return Math.max(exitCode, print(new DrillReport(drills.reports(), drills.notes())));
    }

    private int print(DrillReport report) {
        reporting.print((format, style) -> format.write(report, style));
        return report.kept() ? ExitCode.FINE : ExitCode.FINDINGS;
    }

    private void print(String line, Progress progress) {
        if (environment.terminal() && line.startsWith(DrillInsideCommand.PROGRESS)) {
            progress.show(line.substring(DrillInsideCommand.PROGRESS.length()));
            return;
        }
        progress.clear();
        err().println(line);
    }

    private List<String> inside() {
        return Stream.concat(
                        Stream.of(DrillInsideCommand.NAME),
                        places.stream().flatMap(place -> Stream.of("--programs", place.toString())))
                .toList();
    }

    private long seed() {
        return seed == null ? Jitter.from(environment.nanos().getAsLong()).seed() : seed;
    }
}
