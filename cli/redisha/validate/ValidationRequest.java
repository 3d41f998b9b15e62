package redisha.validate;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import redisha.finding.SimilarWord;
import redisha.finding.UserError;
import redisha.manifest.Manifests;

/**
 * How objects are checked. A rule can be named with its layer ({@code ha/even-members}) or without, and a layer stands for
 * all of its rules.
 *
 * @param minor the minor version of Kubernetes: 28 stands for 1.28
 * @param skipped rules and layers to leave out
 * @param only the only rules and layers to use; empty for all
 * @param ignoreFile the file with the rules that the user ignores; without it {@code .redisha.yaml} if there is one
 * @param schemaLocations where schemas of other kinds are
 * @param strict a kind without a schema is an error
 * @param installed what is installed now, if that is known
 */
public record ValidationRequest(
        int minor,
        List<String> skipped,
        List<String> only,
        Optional<Path> ignoreFile,
        List<String> schemaLocations,
        boolean strict,
        Optional<Manifests> installed) {

    /** The layers of findings that no rule makes: they are about the input and about ignored rules. */
    private static final List<String> OTHER_LAYERS = List.of("input", "values", "ignore");

    /** A misspelled name would leave out nothing and say nothing, so it is an error. */
    void checkRules(List<String> rules) {
        Set<String> known = new LinkedHashSet<>(OTHER_LAYERS);
        rules.forEach(rule -> known.addAll(List.of(rule, layer(rule), name(rule))));
        Stream.concat(skipped.stream(), only.stream())
                .filter(name -> !known.contains(name))
                .findFirst()
                .ifPresent(name -> {
                    String near = SimilarWord.of(name, known)
                            .map(word -> "Did you mean '" + word + "'? ")
                            .orElse("");
                    throw new UserError(
                            "there is no rule or layer '" + name + "'", near + "'redisha rules' lists the rules.");
                });
    }

    ValidationRequest skipping(String rule) {
        List<String> all = Stream.concat(skipped.stream(), Stream.of(rule)).toList();
        return new ValidationRequest(minor, all, only, ignoreFile, schemaLocations, strict, installed);
    }

    ValidationRequest after(Manifests earlier) {
        return new ValidationRequest(minor, skipped, only, ignoreFile, schemaLocations, strict, Optional.of(earlier));
    }

    /** {@code --only} leaves the findings about the input and about a comparison that was not made: those are not checked. */
    boolean includes(String rule) {
        return !names(skipped, rule)
                && (only.isEmpty()
                        || names(only, rule)
                        || layer(rule).equals("input")
                        || rule.equals(ValidationReport.NOT_COMPARED));
    }

    /** Whether the user has named this very rule, and not only its layer. */
    boolean asksFor(String rule) {
        return only.contains(rule) || only.contains(name(rule));
    }

    private static boolean names(List<String> names, String rule) {
        return names.contains(rule) || names.contains(layer(rule)) || names.contains(name(rule));
    }

    private static String layer(String rule) {
        return rule.substring(0, rule.indexOf('/'));
    }

    private static String name(String rule) {
        return rule.substring(rule.indexOf('/') + 1);
    }
}
