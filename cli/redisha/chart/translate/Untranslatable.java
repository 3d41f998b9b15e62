package redisha.chart.translate;

import redisha.render.Syntax;

/** A template uses something outside the subset. That is a bug of the template, whatever the values are. */
final class Untranslatable extends IllegalStateException {
    private static final long serialVersionUID = 1;

    Untranslatable(Syntax node, String what) {
        super(node.place() + ": " + what + " cannot be translated for Helm. docs/internals/recipes.md lists what can.");
    }
}
