package redisha.validate.input;

import java.util.Optional;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;

/** Why something was not checked. Each reason is a note, and many notes of one reason can be told in one line. */
public enum Unchecked {
    NO_MANIFEST("input/no-object", "this file is no manifest, so it is not checked", "files that are no manifests"),
    TEMPLATE("input/template", "this file is a template, so it is not checked", "templates"),
    PATCH("input/patch", "this file is a patch, so only its keys, types and values are checked", "patches"),
    KUSTOMIZED(
            "input/kustomized", "kustomize changes what this depends on, so it is not checked", "results of kustomize"),
    ENCRYPTED("input/encrypted", "values are encrypted here, so they are not checked", "encrypted objects and files"),
    PLACEHOLDER(
            "input/placeholder", "a placeholder stands for a value, so it is not checked", "objects with placeholders"),
    HIDDEN("input/hidden", "this folder is hidden, so its manifests are checked only if you name it", "hidden folders"),
    EXCLUDED("input/excluded", "you have excluded this path, so it is not checked", "paths that you exclude"),
    NO_SCHEMA("schema/no-schema", "", "objects without a schema");

    private final String rule;
    private final String problem;
    private final String plural;

    Unchecked(String rule, String problem, String plural) {
        this.rule = rule;
        this.problem = problem;
        this.plural = plural;
    }

    /** The reason that a finding gives; empty for all other findings. */
    public static Optional<Unchecked> of(Finding finding) {
        return Stream.of(values())
                .filter(reason -> finding.severity() == Severity.INFO && reason.rule.equals(finding.rule()))
                .findFirst();
    }

    public String rule() {
        return rule;
    }

    /** What was not checked, for a line about many notes. */
    public String plural() {
        return plural;
    }

    /** The note for a file. */
    Finding at(Position file) {
        return new Finding(rule, Severity.INFO, file, "", problem, "");
    }

    /** The note that takes the place of a finding. */
    public Finding insteadOf(Finding finding) {
        return new Finding(rule, Severity.INFO, finding.where(), finding.subject(), problem, "")
                .about(finding.object());
    }
}
