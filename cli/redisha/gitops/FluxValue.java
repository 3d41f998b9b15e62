package redisha.gitops;

import java.util.List;
import redisha.finding.Finding;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.values.SetExpression;
import redisha.values.SetOption;
import redisha.values.ValuesSchema;
import redisha.yaml.Tree;

/**
 * An entry of valuesFrom with a targetPath. Flux joins path and value, and reads them as {@code --set} does; see chartutil in
 * github.com/fluxcd/pkg.
 */
record FluxValue(Field path, Field value, boolean isLiteral) {
    void addTo(ValueLayers values) {
        String text = value.written();
        boolean isQuoted = !isLiteral && text.matches("(?s)'.*'|\".*\"");
        String meant = isQuoted ? text.replaceAll("^['\"]+|['\"]+$", "") : text;
        try {
            SetExpression set = SetExpression.unescaped(
                    isLiteral || isQuoted ? SetOption.STRING : SetOption.TYPED,
                    path.written(),
                    path.where(),
                    isLiteral ? meant.replaceAll("[\\\\,\\[\\]{}]", "\\\\$0") : meant,
                    value.where());
            if (ValuesSchema.load().secret(path.written()) && !textsIn(set).equals(List.of(meant))) {
                refuse(
                        values,
                        "Flux takes a comma, a backslash or a brace in this value for syntax, so Redis gets another password");
            } else {
                values.add(set, value.where());
            }
        } catch (UserError _) {
            refuse(
                    values,
                    "Flux cannot read this value, since it takes a comma or a brace in it for the syntax of --set");
        }
    }

    private List<String> textsIn(SetExpression set) {
        return Trees.scalars(set.changeOf(Tree.Mapping.empty(value.where())))
                .map(Tree.Scalar::source)
                .toList();
    }

    private void refuse(ValueLayers values, String problem) {
        values.findings()
                .add(Finding.error(
                        "values/shape", path.where(), path.written(), problem, "Add 'literal: true' to this entry."));
        values.addUnseenValue(path.written(), path, "Flux cannot read one of its values");
    }
}
