package redisha.render;

import static redisha.model.Release.CHART_NAME;
import static redisha.model.Release.CHART_VERSION;

import java.util.LinkedHashMap;
import java.util.Map;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.model.Target;
import redisha.values.MergedValues;
import redisha.values.expression.Expression;

/**
 * What expressions in values can ask of the chart. {@code templates/chart/_names.tpl} has the same, since parent charts call it with
 * contexts of their own, in which nothing is derived.
 */
final class ChartHelpers {
    private static final int LONGEST_NAME = 63;

    private ChartHelpers() {}

    /** The members of {@code release.names} from which all others follow. */
    static Map<String, Object> names(Target target, MergedValues values) {
        String name = text(values, "nameOverride", CHART_NAME);
        String release = target.release();
        String full = cut(text(values, "fullnameOverride", release.contains(name) ? release : release + "-" + name));
        Map<String, Object> names = new LinkedHashMap<>();
        names.put("release", release);
        names.put("namespace", target.namespace());
        names.put("app", cut(name));
        names.put("full", full);
        names.put("server", withoutLastDash(full + "-" + values.text("statefulSetSuffix")));
        names.put("dataVolume", withoutLastDash(text(values, "dataVolumeOverride", "data")));
        names.put(
                "serviceAccount",
                text(values, "serviceAccount.name", values.flag("serviceAccount.create") ? full : "default"));
        return names;
    }

    static Expression.Scope scope(Target target, MergedValues merged) {
        @SuppressWarnings("unchecked")
        Map<String, Object> values = (Map<String, Object>) merged.root().plain();
        Map<String, Object> names = names(target, merged);
        Map<String, Object> release = new LinkedHashMap<>();
        release.put("Name", target.release());
        release.put("Namespace", target.namespace());
        release.put("Service", "Helm");
        release.put("IsInstall", true);
        release.put("IsUpgrade", false);
        release.put("Revision", 1L);
        Map<String, Object> chart = new LinkedHashMap<>();
        chart.put("Name", CHART_NAME);
        chart.put("Version", CHART_VERSION);
        Map<String, String> templates = new LinkedHashMap<>();
        templates.put("redis-ha.name", (String) names.get("app"));
        templates.put("redis-ha.fullname", (String) names.get("full"));
        templates.put("redis-ha.serviceAccountName", (String) names.get("serviceAccount"));
        templates.put("redis-ha.statefulSetName", (String) names.get("server"));
        templates.put("redis-ha.dataVolumeName", (String) names.get("dataVolume"));
        templates.put("chartref", CHART_NAME + "-" + CHART_VERSION);
        templates.put(
                "labels.standard",
                "app: %s\nheritage: \"Helm\"\nrelease: \"%s\"\nchart: %s-%s"
                        .formatted(names.get("app"), target.release(), CHART_NAME, CHART_VERSION));
        Expression.Scope scope = new Expression.Scope(release, values, chart, templates);
        if (((Map<?, ?>) values.get("redis")).get("masterGroupName") instanceof String group) {
            templates.put("redis-ha.masterGroupName", evaluated(group, scope));
        }
        return new Expression.Scope(release, values, chart, templates);
    }

    /** The text itself where an expression in it is wrong, which is reported where the text is used. */
    private static String evaluated(String text, Expression.Scope scope) {
        try {
            return Expression.evaluate(text, Position.of(""), scope);
        } catch (UserError error) {
            return text;
        }
    }

    private static String text(MergedValues values, String path, String fallback) {
        String text = values.text(path);
        return text.isEmpty() ? fallback : text;
    }

    private static String cut(String name) {
        return withoutLastDash(name.length() > LONGEST_NAME ? name.substring(0, LONGEST_NAME) : name);
    }

    private static String withoutLastDash(String name) {
        return name.endsWith("-") ? name.substring(0, name.length() - 1) : name;
    }
}
