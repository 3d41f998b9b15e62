package redisha.command;

import java.io.IOException;
import redisha.finding.UserError;
import redisha.manifest.LoadedManifests;
import redisha.manifest.ManifestReader;
import redisha.report.Style;
import redisha.report.ValidationFormat;
import redisha.validate.ValidationReport;

/** {@code redisha postrender}: validates what Helm is about to install, and passes it on unchanged. */
final class PostrenderCommand extends Command {

    private final TargetOptions target = new TargetOptions();
    private final OutputCheck check = OutputCheck.ofOtherTools();

    PostrenderCommand(Environment environment) {
        super(
                environment,
                "",
                "  helm install cache dandydev/redis-ha --post-renderer redisha --post-renderer-args postrender",
                "",
                "Reads manifests from standard input and prints them on standard output, findings on standard error."
                        + " Helm 4 needs a plugin: run 'helm plugin install' with this checkout, then use"
                        + " --post-renderer redisha.");
        target.addVersionTo(this);
        check.addTo(this);
    }

    @Override
    public Integer call() {
        byte[] manifests = manifests();
        LoadedManifests loaded = ManifestReader.read("<stdin>", manifests);
        ValidationReport report = check.validation(target.version().minor(), false)
                .checkFinished(loaded.manifests(), loaded.findings())
                .took(environment.millis().getAsLong())
                .only(check::reports);
        if (!report.findings().isEmpty()) {
            err().print(ValidationFormat.text.write(report, report, Style.PLAIN));
        }
        if (check.refuses(report.findings())) {
            err().println("redisha: the manifests were not passed on.");
            return ExitCode.FINDINGS;
        }
        environment.out().write(manifests, 0, manifests.length);
        return ExitCode.FINE;
    }

    private byte[] manifests() {
        try {
            return environment.in().readAllBytes();
        } catch (IOException e) {
            throw new UserError("cannot read standard input: " + e.getMessage(), "Give manifests, as Helm does.");
        }
    }
}
