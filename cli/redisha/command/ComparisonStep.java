package redisha.command;

import java.io.InputStream;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;
import redisha.compare.Comparer;
import redisha.compare.Comparison;
import redisha.compare.ManifestReleases;
import redisha.compare.Revision;
import redisha.gitops.GivenDeclaration;
import redisha.gitops.ReleaseSearch;
import redisha.manifest.Manifest;
import redisha.repository.WorkTree;
import redisha.validate.Validation;
import redisha.validate.ValidationReport;
import redisha.validate.input.Repository;

/** Adds what {@code --base} or {@code --from} finds to the report of {@code validate}, for each kind of input. */
record ComparisonStep(
        InstalledManifests from,
        BaseOption base,
        ReleaseOptions release,
        ManyReleases many,
        InputStream in,
        PrintWriter err) {
    ValidationReport ofValues(ValidationReport report, Validation validation) {
        if (!from.used() && !base.used()) {
            return report;
        }
        List<String> files = Stream.concat(many.paths().stream(), release.values().files().stream())
                .toList();
        if (base.used() && release.values().onlyDeclaration().isPresent()) {
            return added(inRepository(files, validation), report, validation, List.of());
        }
        ValuesReleases releases = new ValuesReleases(release, many, revisions());
        List<Comparison> results = base.used()
                ? base.compare(releases, files, comparer(validation))
                : withInstalled(releases.now(), validation);
        return added(results, report, validation, List.of());
    }

    ValidationReport ofDeclaration(GivenDeclaration declaration, ValidationReport report, Validation validation) {
        if (!from.used()) {
            return ofValues(report, validation);
        }
        List<Revision> declared =
                declaration.instances().stream().map(revisions()::of).toList();
        return added(withInstalled(declared, validation), report, validation, List.of());
    }

    ValidationReport ofFiles(
            WorkTree tree,
            ReleaseSearch search,
            Repository repository,
            ValidationReport report,
            Validation validation) {
        if (base.used()) {
            return added(inRepository(tree, search, validation), report, validation, repository.manifests());
        } else if (!from.used()) {
            return report;
        }
        Stream<Revision> declared = search.instances().stream()
                .filter(each ->
                        !each.isOfAnotherChart() && each.files().stream().anyMatch(tree::isInput))
                .map(revisions()::of);
        List<Revision> all = Stream.of(
                        declared,
                        search.unreadPlaces().map(Revisions::unread),
                        ManifestReleases.among(repository.objects()))
                .flatMap(each -> each)
                .toList();
        return added(withInstalled(all, validation), report, validation, repository.manifests());
    }

    /** A release that one file declares may have come from any other. */
    private List<Comparison> inRepository(List<String> files, Validation validation) {
        WorkTree tree = new WorkTree(files, _ -> false);
        tree.readInput(RepositoryReleases.SIGNS);
        return inRepository(tree, new ReleaseSearch(tree), validation);
    }

    private List<Comparison> inRepository(WorkTree tree, ReleaseSearch search, Validation validation) {
        tree.addSurroundings();
        List<Comparison> results =
                base.compare(RepositoryReleases.of(tree, search, revisions()), tree.paths(), comparer(validation));
        if (results.isEmpty()) {
            err.println("redisha: note: the input has no release, and had none in " + base.revision() + ".");
        }
        return results;
    }

    private List<Comparison> withInstalled(List<Revision> releases, Validation validation) {
        return from.compare(releases, revisions(), release.target().target(), comparer(validation));
    }

    private Revisions revisions() {
        return new Revisions(release.target(), in);
    }

    private Comparer comparer(Validation validation) {
        return new Comparer(
                validation, release.target().version().minor(), base.used() ? base.revision() : from.source());
    }

    private static ValidationReport added(
            List<Comparison> results, ValidationReport report, Validation validation, List<Manifest> objects) {
        ValidationReport all = validation.withComparisons(
                report,
                results.stream()
                        .flatMap(result -> result.findings().stream())
                        .distinct()
                        .toList(),
                objects);
        return all.withReleases(
                all.releases(),
                results.stream()
                        .flatMap(result -> result.accepted().stream())
                        .distinct()
                        .toList());
    }
}
