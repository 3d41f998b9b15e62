package redisha.values.check;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import redisha.finding.Finding;
import redisha.values.ValuesSchema;
import redisha.yaml.Tree;

/** Runs all checks of this package. They report and never change a value. */
public final class ValuesChecks {
    private ValuesChecks() {}

    /** A check that runs these after another one, once all values have the right type. */
    public static Function<Tree, List<Finding>> after(Function<Tree, List<Finding>> first, ValuesSchema schema) {
        return tree -> {
            List<Finding> findings = new ArrayList<>(first.apply(tree));
            if (findings.stream().allMatch(finding -> finding.rule().matches("values/(unknown-key|meaning)"))) {
                CheckedValues values = new CheckedValues((Tree.Mapping) tree, schema, findings);
                new IgnoredValues(values).check(schema);
                new OldestImages(values).check();
                new ProxySettings(values).check();
                new UserSettings(values).check();
                for (String server : List.of("redis", "sentinel")) {
                    ServerSettings settings = new ServerSettings(values, server);
                    new CollidingSettings(values, settings).check();
                    new AccessSettings(values, settings).check();
                }
            }
            return findings;
        };
    }
}
