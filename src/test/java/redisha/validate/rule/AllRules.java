package redisha.validate.rule;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.validate.rule.api.ApiRules;
import redisha.validate.rule.ha.HaRules;
import redisha.validate.schema.KubernetesSchemas;

/** What {@code redisha validate} judges by, without the reading and the reporting around it. */
public final class AllRules {
    public static final List<Rule> RULES =
            Stream.of(ApiRules.ALL, HaRules.ALL).flatMap(List::stream).toList();

    private AllRules() {}

    /** What all layers find; in the two upper ones these rules speak. */
    public static List<Finding> findings(
            List<Manifest> manifests, Optional<Manifests> before, int minor, List<Rule> rules) {
        KubernetesSchemas schemas = KubernetesSchemas.of(minor);
        return Stream.concat(
                        manifests.stream().flatMap(manifest -> schemas.check(manifest).stream()
                                .map(finding -> finding.about(manifest.id()))),
                        Findings.of(new Input(new Manifests(manifests), before, minor), rules).stream())
                .toList();
    }
}
