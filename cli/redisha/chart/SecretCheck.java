package redisha.chart;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Secret;
import redisha.finding.UserError;
import redisha.values.Key;
import redisha.values.MergedValues;
import redisha.values.Secrets;
import redisha.values.ValuesSchema;
import redisha.yaml.Tree;

/** Keeps secrets out of a chart: keys for passwords are emptied, one in a configuration is refused, and what only looks like one is reported. */
final class SecretCheck {
    private static final String RULE = "values/secret";
    private static final List<String> CERTAIN = List.of("redis.config.", "sentinel.config.", "restore.redis.source");

    private SecretCheck() {}

    /**
     * Looks for secrets.
     *
     * @param warnings receives what looks like a secret
     * @return null for each key that has to be given at the install
     * @throws UserError for what is one
     */
    static Map<String, Tree> removals(MergedValues values, ValuesSchema schema, List<Finding> warnings) {
        Map<String, Tree> removals = new LinkedHashMap<>();
        for (Key key : schema.keys()) {
            if (key.secret() && !CERTAIN.contains(key.path()) && values.truthy(key.path())) {
                removals.put(key.path(), Tree.of(null, values.where(key.path())));
            }
        }
        List<Finding> errors = new ArrayList<>();
        for (Map.Entry<String, Position> secret :
                Secrets.in(values.with(removals), schema).entrySet()) {
            String path = secret.getKey();
            if (CERTAIN.stream().anyMatch(path::startsWith)
                    || path.endsWith("Config")
                            && values.plain(path) instanceof String text
                            && text.lines().anyMatch(Secret::isSetBy)) {
                errors.add(Finding.error(
                        RULE,
                        secret.getValue(),
                        "",
                        path + " contains a secret, and a chart holds none",
                        "Set this key when you install the chart, or name a Secret in existingSecret (for a"
                                + " restore, with restore.existingSecret)."));
            } else {
                warnings.add(Finding.warning(
                        RULE,
                        secret.getValue(),
                        "",
                        path + " looks like a secret, which everybody who gets the chart can read",
                        "Take it from a Secret that exists."));
            }
        }
        if (!errors.isEmpty()) {
            throw new UserError(errors);
        }
        return removals;
    }
}
