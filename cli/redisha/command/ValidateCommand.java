package redisha.command;

import static redisha.command.Options.arguments;
import static redisha.command.Options.repeated;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import redisha.finding.UserError;
import redisha.manifest.Manifests;
import redisha.report.ValidationFormat;
import redisha.update.Update.Purpose;
import redisha.validate.Validation;
import redisha.validate.ValidationReport;
import redisha.values.GivenValues;
import redisha.values.ReleaseFiles;

/** {@code redisha validate}: finds what Kubernetes would reject and what would prevent a failover. */
final class ValidateCommand extends Command {

    private List<String> paths = new ArrayList<>();
    private List<String> excluded = new ArrayList<>();
    private final ReportOptions<ValidationFormat> reporting = new ReportOptions<>(ValidationFormat.class);
    private final ValidationOptions validating = new ValidationOptions();
    private final InstalledManifests from = new InstalledManifests();
    private final ReleaseOptions release = new ReleaseOptions();
    private final ManyReleases many = new ManyReleases();

    ValidateCommand(Environment environment) {
        super(
                environment,
                "",
                "  redisha validate manifests.yaml more/",
                "  redisha validate -f values.yaml",
                "  redisha validate -f common.yaml --release-from releases/",
                "  helm template cache dandydev/redis-ha | redisha validate - -o github",
                "  redisha validate manifests/ -o sarif=redisha.sarif -o text --fail-on warning",
                "",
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
        release.addOptionsTo(this);
        many.addTo(this);
    }

    @Override
    public Integer call() {
        reporting.check();
        Optional<Manifests> installed = from.read(
                environment.in(), paths.contains("-") || release.values().readsStandardInput());
        paths = release.values().withManifests(paths, environment.in());
        boolean rendered = many.used() || release.values().used();
        Validation validation = validating.validation(release.target().version().minor(), installed, rendered);
        if (rendered && paths.size() == 1 && !paths.get(0).equals("-") && !Files.isRegularFile(Path.of(paths.get(0)))) {
            release.target().nameArgument(paths.get(0));
            paths = List.of();
        }
        if (rendered && !paths.isEmpty()) {
            throw new UserError("manifests and values cannot be combined", "Validate PATH and -f one after the other.");
        }
        if (many.used()) {
            return validateMany(validation);
        }
        if (rendered) {
            GivenValues given = release.values().given(environment.in());
            return print(ReleaseOptions.validate(
                    "rendered", from.judged(release.render(given), Purpose.VALIDATE), validation));
        }
        return print(validateFiles(validation));
    }

    private int validateMany(Validation validation) {
        List<ReleaseFiles> releases = many.releases(release.values(), release.target());
        Function<ReleaseFiles, GivenValues> given = release.values().givenForEach();
        List<ValidationReport> reports = new ArrayList<>();
        int exitCode = ManyReleases.forEach(
                releases,
                one -> ReleaseOptions.validate(
                        "rendered " + one.name(),
                        from.judged(
                                RenderedRelease.of(release.target().target(one.name()), given.apply(one), false),
                                Purpose.VALIDATE),
                        validation),
                report -> {
                    reports.add(report);
                    return ExitCode.FINE;
                },
                err(),
                new Progress(err(), environment.terminal()));
        return Math.max(
                exitCode,
                print(reports.isEmpty() ? validation.check(List.of(), List.of()) : ValidationReport.joined(reports)));
    }

    private ValidationReport validateFiles(Validation validation) {
        if (paths.isEmpty()) {
            throw new UserError(
                    "there is nothing to validate",
                    "Give manifests (files, folders or '-'), or values with -f, --set or --profile.");
        }
        return validation.check(validation.read(paths, environment.in(), excluded));
    }

    private int print(ValidationReport result) {
        ValidationReport report = result.took(environment.millis().getAsLong());
        ValidationReport failing = validating.failing(report);
        reporting.print((format, style) -> format.write(report, failing, style));
        return failing.findings().isEmpty() ? ExitCode.FINE : ExitCode.FINDINGS;
    }
}
