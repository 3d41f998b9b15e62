package redisha.command;

import static redisha.command.Options.arguments;
import static redisha.command.Options.repeated;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import redisha.compare.ManifestReleases;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.gitops.CheckedReleases;
import redisha.gitops.GivenDeclaration;
import redisha.gitops.Judge;
import redisha.gitops.ReleaseSearch;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.report.Scope;
import redisha.report.ValidationFormat;
import redisha.repository.WorkTree;
import redisha.validate.ReleaseReferences;
import redisha.validate.Validation;
import redisha.validate.ValidationReport;
import redisha.validate.ValidationReport.Releases;
import redisha.validate.input.Repository;
import redisha.validate.rule.ha.BackupRules;
import redisha.values.GivenValues;
import redisha.values.ReleaseFiles;

/** {@code redisha validate}: finds what Kubernetes would reject and what would prevent a failover. */
final class ValidateCommand extends Command {

    private List<String> paths = new ArrayList<>();
    private List<String> excluded = new ArrayList<>();
    private final ReportOptions<ValidationFormat> reporting = new ReportOptions<>(ValidationFormat.class);
    private final ValidationOptions validating = new ValidationOptions();
    private final InstalledManifests from = new InstalledManifests();
    private final BaseOption base = new BaseOption();
    private final ReleaseOptions release = new ReleaseOptions();
    private final ManyReleases many = new ManyReleases();

    /** Why values could not be rendered. Several threads add to it. */
    private final Set<Finding> refused = Collections.synchronizedSet(new TreeSet<>());

    ValidateCommand(Environment environment) {
        super(
                environment,
                "",
                "  redisha validate manifests.yaml more/",
                "  redisha validate -f values.yaml",
                "  redisha validate . --base origin/main",
                "  redisha validate -f common.yaml --release-from releases/",
                "  helm template cache dandydev/redis-ha | redisha validate - -o github",
                "  redisha validate manifests/ -o sarif=redisha.sarif -o text --fail-on warning",
                "",
                "Releases of redisha's chart in the files are checked with their values.",
                "With values, redisha renders them first, and names the value that causes each finding.");
        add(arguments(String.class, given -> paths = given)
                .paramLabel("PATH")
                .description("Files, folders, or '-' for standard input. With values: the name of the release."));
        add(repeated(String.class, given -> excluded = given, "--exclude")
                .paramLabel("PATTERN")
                .description("Leave out this file or folder, such as tests or '**/testdata'; may be repeated."));
        reporting.addTo(this);
        validating.addTo(this);
        from.addTo(this, "to find changes that Kubernetes does not allow");
        base.addTo(this);
        release.addOptionsTo(this);
        many.addTo(this);
    }

    @Override
    public Integer call() {
        reporting.check();
        if (from.used() && base.used()) {
            throw new UserError("--from and --base cannot be combined", "Give one of them.");
        }
        Optional<Manifests> installed = from.read(
                environment.in(),
                release.values(),
                paths.contains("-") || release.values().readsStandardInput());
        paths = release.values().withManifests(paths, environment.in());
        boolean rendered = many.used() || release.values().used();
        Validation validation = validating.validation(
                minor(), rendered ? Optional.empty() : installed.map(ValidateCommand::besideReleases), rendered);
        if (rendered && paths.size() == 1 && !paths.get(0).equals("-") && !Files.isRegularFile(Path.of(paths.get(0)))) {
            release.target().nameArgument(paths.get(0));
            paths = List.of();
        }
        if (rendered && !paths.isEmpty()) {
            throw new UserError("manifests and values cannot be combined", "Validate PATH and -f one after the other.");
        }
        if (!rendered && from.used() && installed.isEmpty()) {
            throw new UserError(
                    "--from has values, and the input has manifests",
                    "Give the new values with -f. For the releases of a repository, use --base.");
        }
        if (many.used()) {
            return validateMany(validation);
        }
        if (rendered) {
            return release.values()
                    .onlyDeclaration()
                    .filter(declaration -> !declaration.isOneWholeRelease())
                    .map(declaration -> validateDeclared(declaration, validation))
                    .orElseGet(() -> validateValues(validation));
        }
        return print(validateFiles(validation));
    }

    private int minor() {
        return release.target().version().minor();
    }

    /** The objects of a release are compared as one, and all others each by itself. */
    private static Manifests besideReleases(Manifests installed) {
        Set<Manifest> parts = ManifestReleases.partsAmong(installed.all());
        return new Manifests(installed.all().stream()
                .filter(object -> !parts.contains(object))
                .toList());
    }

    private int validateValues(Validation validation) {
        List<ValidationReport> reports = new ArrayList<>();
        Map<String, Supplier<GivenValues>> releases = new LinkedHashMap<>();
        unlessRefused(() -> releases.putAll(release.values().givenByRelease(environment.in())));
        BackupRules folders = new BackupRules();
        releases.forEach((name, given) -> unlessRefused(() -> reports.add(
                checked(releases.size() == 1 ? "rendered" : "rendered " + name, release.render(given.get()), validation)
                        .among(folders))));
        return print(reports, releases.size() == 1 ? 0 : releases.size(), validation);
    }

    private static Checked checked(String source, RenderedRelease rendered, Validation validation) {
        return new Checked(source, rendered, validation, ReleaseOptions.validate(source, rendered, validation));
    }

    /** As for any other file of {@code -f}, refused values are the user's to change first. */
    private int validateDeclared(GivenDeclaration declaration, Validation validation) {
        CheckedReleases checked = declaration.check(judge(validation));
        ValidationReport report = validation
                .check(List.of(), checked.findings())
                .withObjects(checked.objects())
                .withReleases(checked.releases(), checked.suppressed());
        int exitCode = print(comparison().ofDeclaration(declaration, report, validation));
        boolean isRefused = report.errors().findings().stream()
                .anyMatch(error -> error.object().isEmpty());
        return isRefused ? ExitCode.USER : exitCode;
    }

    private Judge judge(Validation validation) {
        return new ReleaseJudge(release.target(), release.values().givenInSections(), validation);
    }

    private ComparisonStep comparison() {
        return new ComparisonStep(from, base, release, many, environment.in(), err());
    }

    private void unlessRefused(Runnable work) {
        try {
            work.run();
        } catch (UserError error) {
            new ErrorHandler(err()).report(error);
            refused.addAll(error.asFindings(release.values().place()));
        }
    }

    private int validateMany(Validation validation) {
        List<ReleaseFiles> releases = many.releases(release.values(), release.target());
        Function<ReleaseFiles, GivenValues> given = release.values().givenForEach();
        List<ValidationReport> reports = new ArrayList<>();
        BackupRules folders = new BackupRules();
        ManyReleases.forEach(
                releases,
                one -> {
                    try {
                        RenderedRelease rendered =
                                RenderedRelease.of(release.target().target(one.name()), given.apply(one), false);
                        return checked("rendered " + one.name(), rendered, validation);
                    } catch (UserError error) {
                        refused.addAll(error.asFindings(Position.of(one.file().toString())));
                        throw error;
                    }
                },
                checked -> {
                    reports.add(checked.among(folders));
                    return ExitCode.FINE;
                },
                err(),
                new Progress(err(), environment.terminal()));
        return print(reports, 0, validation);
    }

    /** A release that was checked by itself. */
    private record Checked(String source, RenderedRelease release, Validation validation, ValidationReport alone) {
        /** It is checked again if an earlier release has the same folder for its backups. */
        ValidationReport among(BackupRules folders) {
            List<Manifest> earlier = release.manifests().stream()
                    .flatMap(object -> folders.earlierUser(object).stream())
                    .toList();
            return earlier.isEmpty() ? alone : ReleaseOptions.validate(source, release, validation.beside(earlier));
        }
    }

    private ValidationReport validateFiles(Validation validation) {
        if (paths.isEmpty()) {
            throw new UserError(
                    "there is nothing to validate",
                    "Give manifests (files, folders or '-'), or values with -f, --set or --profile.");
        }
        WorkTree tree = validation.workTree(paths, excluded);
        tree.readInput(Stream.concat(RepositoryReleases.SIGNS.stream(), Repository.SIGNS.stream())
                .toList());
        ReleaseSearch releases = new ReleaseSearch(tree);
        Repository repository = validation.read(tree, environment.in(), excluded, releases.files());
        ValidationReport report = releases.isEmpty()
                ? validation.check(repository)
                : withReleases(tree, releases, repository, validation);
        return comparison().ofFiles(tree, releases, repository, report, validation);
    }

    private ValidationReport withReleases(
            WorkTree tree, ReleaseSearch releases, Repository repository, Validation validation) {
        CheckedReleases checked = releases.check(judge(validating.validation(minor(), Optional.empty(), true)));
        repository.findings().addAll(checked.findings());
        repository.findings().addAll(releases.unusedValuesFiles());
        repository
                .findings()
                .addAll(ReleaseReferences.check(checked.references(), checked.secrets(), repository, tree));
        return validation.check(repository).withReleases(checked.releases(), checked.suppressed());
    }

    /** Prints the reports of the releases that were rendered, and why the others were refused. */
    private int print(List<ValidationReport> rendered, int releases, Validation validation) {
        ValidationReport refusal = validation.refusal(List.copyOf(refused));
        if (rendered.isEmpty()) {
            reporting.printRefusal((format, style) -> format.write(refusal, refusal.errors(), style));
            return ExitCode.USER;
        }
        ValidationReport all = ValidationReport.joined(
                        Stream.concat(Stream.of(refusal), rendered.stream()).toList())
                .withReleases(new Releases(releases, 0), List.of());
        int exitCode = print(comparison().ofValues(all, validation));
        return refused.isEmpty() ? exitCode : ExitCode.USER;
    }

    private int print(ValidationReport result) {
        ValidationReport report = result.took(environment.millis().getAsLong());
        ValidationReport failing = validating.failing(report);
        Scope scope = paths.isEmpty() ? release.values().scope(many.paths()) : Scope.of(paths);
        reporting.print(
                (format, style) ->
                        format.write(reporting.shown(report, format), reporting.shown(failing, format), style),
                failing.findings().isEmpty() ? scope.passing(report) : scope);
        return failing.findings().isEmpty() ? ExitCode.FINE : ExitCode.FINDINGS;
    }
}
