package redisha.manifest;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The pod template of a workload, in a form that is equal for a manifest and for what the API server made of it.
 * {@code templates/chart/_update.tpl} does the same for Helm.
 *
 * @param fields each single value by its path
 */
public record PodTemplate(Map<String, String> fields) {
    /** What the API server fills in. */
    private static final Set<String> DEFAULTS = Set.of(
            "apiVersion=v1",
            "defaultMode=420",
            "dnsPolicy=ClusterFirst",
            "failureThreshold=3",
            "imagePullPolicy=IfNotPresent",
            "path=/",
            "periodSeconds=10",
            "protocol=TCP",
            "restartPolicy=Always",
            "schedulerName=default-scheduler",
            "scheme=HTTP",
            "successThreshold=1",
            "terminationGracePeriodSeconds=30",
            "terminationMessagePath=/dev/termination-log",
            "terminationMessagePolicy=File",
            "timeoutSeconds=1");

    /** An old name of serviceAccountName, and the mark of 'kubectl rollout restart', which an update keeps. */
    private static final Set<String> IGNORED = Set.of("serviceAccount", "kubectl.kubernetes.io/restartedAt");

    /** The API server leaves these out. */
    private static final Set<String> EMPTY = Set.of("", "0", "false");

    public static PodTemplate of(Manifest workload) {
        Map<String, String> fields = new TreeMap<>();
        collect("", workload.at("spec", "template"), fields);
        return new PodTemplate(fields);
    }

    private static void collect(String key, Field field, Map<String, String> fields) {
        field.entries().forEach((name, entry) -> collect(name, entry, fields));
        field.items().forEach(item -> collect(key, item, fields));
        Object value = field.plain();
        if (!(value instanceof String || value instanceof Number || value instanceof Boolean)) {
            return;
        }
        String text = value.toString();
        if (field.path().contains(".resources.") || key.equals("sizeLimit")) {
            // The API server writes 0.5 as 500m, and 1024Mi as 1Gi.
            text = Quantity.parse(text)
                    .map(amount -> amount.number().stripTrailingZeros().toPlainString())
                    .orElse(text);
        }
        if (!EMPTY.contains(text) && !IGNORED.contains(key) && !DEFAULTS.contains(key + "=" + text)) {
            fields.put(field.path(), text);
        }
    }
}
