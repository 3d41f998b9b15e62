package redisha.validate;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.validate.input.Repository;

/**
 * Files that describe the same object are a mistake only if they are applied together. Where nothing says so, their
 * folder gets one warning, and its other places are notes.
 */
final class Variants {
    private static final String RULE = "api/same-object-twice";

    private Variants() {}

    static List<Finding> folded(List<Finding> findings, Repository repository) {
        Map<List<String>, Long> inFile = repository.objects().stream()
                .collect(Collectors.groupingBy(object -> List.of(object.source(), object.id()), Collectors.counting()));
        List<Finding> all = new ArrayList<>();
        Map<Path, List<Finding>> byFolder = new LinkedHashMap<>();
        for (Finding finding : findings) {
            String file = finding.where().source();
            boolean mayBeVariant = finding.rule().equals(RULE)
                    && inFile.getOrDefault(List.of(file, finding.object()), 0L) == 1
                    && repository.isLoose(file);
            (mayBeVariant ? byFolder.computeIfAbsent(Path.of(file).getParent(), key -> new ArrayList<>()) : all)
                    .add(finding);
        }
        for (List<Finding> places : byFolder.values()) {
            Finding first = places.get(0);
            String more = places.size() == 1 ? "" : ", and this folder repeats " + (places.size() - 1) + " more";
            all.add(with(first, Severity.WARNING, more).inDoubt("nothing is known to apply these files together"));
            places.stream().skip(1).forEach(other -> all.add(with(other, Severity.INFO, "")));
        }
        return all;
    }

    private static Finding with(Finding finding, Severity severity, String more) {
        String hint = "Remove or rename one, unless the files are alternatives.";
        return new Finding(RULE, severity, finding.where(), finding.subject(), finding.problem() + more, hint)
                .about(finding.object());
    }
}
