package redisha.command;

import static redisha.command.Options.single;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import redisha.command.ValidationOptions.FailOn;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.validate.Validation;

/** Validates manifests before a command prints them. The command prints nothing when a finding is refused. */
final class OutputCheck {
    private final ValidationOptions validating = new ValidationOptions();
    private final Set<String> alsoRefused;
    private final String byDefault;
    private FailOn failOn;

    /** For manifests from values. The checks of values have stopped a Redis that cannot start. */
    OutputCheck() {
        this(Set.of(), "the cluster would reject the manifests");
    }

    private OutputCheck(Set<String> alsoRefused, String byDefault) {
        this.alsoRefused = alsoRefused;
        this.byDefault = byDefault;
    }

    /** For manifests whose values redisha has not seen. */
    static OutputCheck ofOtherTools() {
        return new OutputCheck(
                Set.of(
                        "ha/directive-refused",
                        "ha/hostnames-not-resolved",
                        "ha/sentinel-cannot-save",
                        "ha/tls-incomplete"),
                "the cluster would reject the manifests, or Redis or Sentinel could not start");
    }

    void addTo(Command command) {
        validating.addRulesTo(command);
        command.add(single(FailOn.class, given -> failOn = given, "--fail-on")
                .paramLabel("SEVERITY")
                .description("Print nothing and exit with 1 if there is a finding of this severity or above:"
                        + " ${COMPLETION-CANDIDATES}. Default: only if " + byDefault + "."));
    }

    /**
     * @param minor the minor version of Kubernetes
     * @param rendered whether the manifests come from values
     */
    Validation validation(int minor, boolean rendered) {
        return validating.validation(minor, Optional.empty(), rendered);
    }

    /** The findings to report, each with the place of the value that causes it. */
    List<Finding> findings(Validation validation, RenderedRelease release) {
        List<Finding> findings =
                release.withoutIgnored(validation.check(release.manifests(), List.of())).findings().stream()
                        .filter(this::reports)
                        .toList();
        return validation.withCauses(findings, release);
    }

    /** Notes are reported only if they are refused. */
    boolean reports(Finding finding) {
        return finding.severity() != Severity.INFO || refuses(finding);
    }

    boolean refuses(Finding finding) {
        return failOn == null
                ? finding.severity() == Severity.ERROR
                        && (!finding.rule().startsWith("ha/") || alsoRefused.contains(finding.rule()))
                : failOn.fails(finding);
    }

    /** @param ofValues what the checks of values have let through; it counts only for --fail-on */
    boolean refuses(List<Finding> findings, List<Finding> ofValues) {
        return refuses(findings) || failOn != null && refuses(ofValues);
    }

    boolean refuses(List<Finding> findings) {
        return findings.stream().anyMatch(this::refuses);
    }
}
