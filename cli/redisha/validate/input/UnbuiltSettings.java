package redisha.validate.input;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.manifest.Manifest;
import redisha.validate.rule.FixedMembers;

/** Names the settings of a kustomization whose result only a build shows. A patch in a file has a note of its own. */
final class UnbuiltSettings {
    private static final List<String> OF_ANY_OBJECT = List.of("replicas", "replacements", "transformers");

    /** Most kustomizations have one of these, and they can break only the configuration of a release of Redis. */
    private static final List<String> OF_RELEASES =
            List.of("images", "namespace", "targetNamespace", "namePrefix", "nameSuffix");

    private UnbuiltSettings() {}

    /** @param objects those that the kustomization includes */
    static Optional<Finding> note(Kustomization kustomization, Stream<Manifest> objects) {
        boolean hasRelease = objects.anyMatch(object -> FixedMembers.count(object) > 0);
        Map<Position, String> settings = new TreeMap<>();
        kustomization
                .patchSettings()
                .filter(KustomizationCheck::isInline)
                .forEach(patch -> settings.put(patch.where(), "patches"));
        kustomization
                .items("resources", "bases", "components")
                .filter(KustomizationCheck::isRemote)
                .forEach(entry -> settings.put(entry.where(), "remote resources"));
        Stream.concat(OF_ANY_OBJECT.stream(), hasRelease ? OF_RELEASES.stream() : Stream.empty())
                .filter(key -> !kustomization.at(key).isEmptyOrAbsent())
                .forEach(key -> settings.put(kustomization.at(key).where(), key));
        String keys = settings.values().stream().distinct().collect(Collectors.joining(", "));
        return settings.keySet().stream()
                .findFirst()
                .map(where -> new Finding(
                        Unchecked.KUSTOMIZED.rule(),
                        Severity.INFO,
                        where,
                        "",
                        "redisha does not build this kustomization, so the result of these settings is not checked: "
                                + keys,
                        "To check it, run 'kustomize build FOLDER | redisha validate -'."));
    }
}
