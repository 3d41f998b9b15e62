package redisha.render;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import redisha.finding.Finding;
import redisha.model.Project;
import redisha.model.Release;
import redisha.model.Target;
import redisha.values.MergedValues;

/** Runs {@code templates/release/}. It gives them what only redisha knows, as {@code _release.tpl} does in the chart. */
public final class Derivation {
    private Derivation() {}

    /**
     * Makes a release from merged values. They may contradict each other: the package {@code check} refuses that.
     *
     * @param errors receives the texts that cannot be evaluated
     */
    public static Release release(Target target, MergedValues values, List<Finding> errors) {
        Questions questions = new Questions(target, values, ChartHelpers.scope(target, values), errors);
        Map<String, Object> derived = new LinkedHashMap<>();
        derived.put("names", ChartHelpers.names(target, values));
        derived.put("madeBy", Project.VERSION);
        derived.put("checkedChart", Release.CHECKED_CHART);
        derived.put(
                "runbookUrl",
                Project.address()
                        .map(address -> address + "/blob/HEAD/docs/runbook.md")
                        .orElse(""));
        derived.put("kubeMinor", target.isVersionKnown() ? target.kubeVersion().minor() : 0);
        derived.put(
                "extraObjects", questions.evaluatedItems(ExtraObjects.KEY, ExtraObjects.in(values, questions.scope())));

        Map<String, Object> model = questions.model();
        model.put("release", derived);
        Templates.render("release/index", model);

        Map<String, Object> members = new HashMap<>(derived);
        members.put("values", model.get("values"));
        members.put("derived", derived);
        return Records.of(Release.class, members);
    }
}
