package redisha.values.check;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.values.MergedValues;
import redisha.values.ValuesSchema;
import redisha.yaml.Tree;

/** The merged values, their defaults, and the findings about them. */
final class CheckedValues {
    private final MergedValues values;
    private final MergedValues defaults;
    private final List<Finding> findings;
    private final Set<Position> refused = new HashSet<>();

    CheckedValues(Tree.Mapping tree, ValuesSchema schema, List<Finding> findings) {
        Tree.Mapping standard = schema.defaults();
        this.values = new MergedValues(tree, tree, List.of());
        this.defaults = new MergedValues(standard, standard, List.of());
        this.findings = findings;
        findings.stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .forEach(finding -> refused.add(finding.where()));
    }

    MergedValues merged() {
        return values;
    }

    String text(String path) {
        return values.text(path);
    }

    /** Neither absent nor false, 0 or empty. */
    boolean isOn(String path) {
        return values.truthy(path);
    }

    /** Whether the user wrote it, not the defaults or a profile. */
    boolean isWritten(String path) {
        return values.at(path) != null && !values.where(path).isBuiltIn();
    }

    /** Whether null has removed its default. */
    boolean isRemoved(String path) {
        return values.at(path) == null && defaults.at(path) != null;
    }

    /** Whether the user wrote something else than the default. Many files are a full copy of the defaults. */
    boolean isChanged(String path) {
        return isWritten(path)
                && isOn(path)
                && !String.valueOf(values.plain(path)).equals(String.valueOf(defaults.plain(path)));
    }

    void error(String path, String problem, String hint) {
        add(Severity.ERROR, path, problem, hint);
    }

    void add(Severity severity, String path, String problem, String hint) {
        add(severity, values.where(path), path, problem, hint);
    }

    /** A value that an earlier check has refused gets no second message. */
    void add(Severity severity, Position where, String subject, String problem, String hint) {
        if (!refused.contains(where)) {
            findings.add(new Finding("values/meaning", severity, where, subject, problem, hint));
        }
    }
}
