package redisha.validate;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.validate.input.Repository;
import redisha.validate.input.Unchecked;
import redisha.validate.suppress.IgnoreFile;

/** Tells the user how to leave out a folder that has most of the findings, and which patterns leave out nothing. */
final class Exclusions {
    /** Fewer findings are read one by one. */
    private static final int MANY = 10;

    private Exclusions() {}

    /** Only for the patterns of the command line, since those of a file are also meant for other inputs. */
    static List<Finding> unused(List<String> patterns, Repository repository) {
        List<Path> excluded = repository.findings().stream()
                .filter(finding -> finding.rule().equals(Unchecked.EXCLUDED.rule()))
                .map(finding -> Path.of(finding.where().source()))
                .toList();
        return patterns.stream()
                .filter(pattern -> excluded.stream()
                        .noneMatch(
                                IgnoreFile.paths(List.of(pattern), Path.of("").toAbsolutePath())))
                .map(pattern -> new Finding(
                        "input/unused-pattern",
                        Severity.INFO,
                        Position.of("--exclude " + pattern),
                        "",
                        "this pattern leaves out nothing",
                        "Patterns begin in the current folder; write **/NAME for any depth."))
                .toList();
    }

    /** A note for the deepest folder with more than half of the errors, or else of the warnings, unless all objects are in it. */
    static Optional<Finding> suggestion(List<Finding> findings, Repository repository) {
        return suggestion(findings, Severity.ERROR, "errors", repository)
                .or(() -> suggestion(findings, Severity.WARNING, "warnings", repository));
    }

    private static Optional<Finding> suggestion(
            List<Finding> findings, Severity severity, String plural, Repository repository) {
        List<Path> files = findings.stream()
                .filter(finding -> finding.severity() == severity)
                .flatMap(finding -> repository.foundFile(finding.where().source()).stream())
                .toList();
        Map<Path, Integer> counts = new HashMap<>();
        for (Path file : files) {
            for (Path folder = file.getParent(); folder != null; folder = folder.getParent()) {
                counts.merge(folder, 1, Integer::sum);
            }
        }
        return counts.keySet().stream()
                .filter(folder -> counts.get(folder) >= MANY && 2 * counts.get(folder) > files.size())
                .max(Comparator.comparingInt(Path::getNameCount))
                .filter(folder -> repository.manifests().stream()
                        .flatMap(object -> repository.foundFile(object.source()).stream())
                        .anyMatch(file -> !file.startsWith(folder)))
                .map(folder -> new Finding(
                        ValidationReport.ONE_FOLDER,
                        Severity.INFO,
                        Position.of(folder.toString()),
                        "",
                        counts.get(folder) + " of the " + files.size() + " " + plural + " are in this folder",
                        "If its files are never applied as they are, use --exclude " + folder
                                + ", or list it under 'exclude' in .redisha.yaml."));
    }
}
