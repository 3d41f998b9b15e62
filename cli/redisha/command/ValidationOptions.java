package redisha.command;

import static redisha.command.Options.flag;
import static redisha.command.Options.repeated;
import static redisha.command.Options.single;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import redisha.finding.Finding;
import redisha.manifest.Manifests;
import redisha.validate.Validation;
import redisha.validate.ValidationReport;
import redisha.validate.ValidationRequest;

/** How objects are validated, and which findings fail the run. */
final class ValidationOptions {
    private FailOn failOn;

    private List<String> skipped = new ArrayList<>();
    private List<String> only = new ArrayList<>();
    private Path ignoreFile;
    private List<String> schemaLocations = new ArrayList<>();
    private boolean strict;

    /** The severity from which on a finding fails the run. */
    enum FailOn {
        error,
        warning,
        note,
        info,
        never;

        boolean fails(Finding finding) {
            return this != never
                    && !finding.rule().equals(ValidationReport.SAFE)
                    && finding.severity().ordinal() <= ordinal();
        }
    }

    void addTo(Command command) {
        command.add(single(FailOn.class, given -> failOn = given, "--fail-on")
                .paramLabel("SEVERITY")
                .defaultValue("error")
                .description(
                        "Exit with 1 from this severity on: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}."));
        addRulesTo(command);
    }

    /** Adds everything except {@code --fail-on}. */
    void addRulesTo(Command command) {
        command.add(repeated(String.class, given -> skipped = given, "--skip")
                .paramLabel("RULE")
                .splitRegex(",")
                .description("Leave out this rule, or a group of rules such as ha; may be repeated."));
        command.add(repeated(String.class, given -> only = given, "--only")
                .paramLabel("RULE")
                .splitRegex(",")
                .description("Use only this rule or group; may be repeated."));
        command.add(single(Path.class, given -> ignoreFile = given, "--config")
                .paramLabel("FILE")
                .description(
                        "File with findings to ignore. Default: .redisha.yaml in the current folder, if it exists."));
        command.add(repeated(String.class, given -> schemaLocations = given, "--schema-location")
                .paramLabel("PATH")
                .description(
                        "Schemas of other kinds: CustomResourceDefinitions, or schemas in kubeconform's layout (a folder, a"
                                + " file or a path template); may be repeated. The first match is used."));
        command.add(flag(given -> strict = given, "--strict").description("A kind without a schema is an error."));
    }

    /** The same report with the findings that fail the run. */
    ValidationReport failing(ValidationReport report) {
        return report.only(failOn::fails);
    }

    /**
     * @param minor the minor version of Kubernetes
     * @param installed what is installed there now, if that is known
     * @param rendered whether the objects come from values, where the settings of Redis are checked
     */
    Validation validation(int minor, Optional<Manifests> installed, boolean rendered) {
        List<String> skipped = new ArrayList<>(this.skipped);
        if (rendered) {
            skipped.add("ha/directive-refused");
        }
        return new Validation(new ValidationRequest(
                minor, skipped, only, Optional.ofNullable(ignoreFile), schemaLocations, strict, installed));
    }
}
