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
import redisha.validate.repository.Repository;

/** Tells the user how to leave out a folder that has most of the findings, as one with the fixtures of tests does. */
final class Exclusions {
    /** Fewer findings are read one by one. */
    private static final int MANY = 10;

    private Exclusions() {}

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
