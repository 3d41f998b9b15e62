package redisha.move;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Reference;
import redisha.manifest.Workload;

/** Secrets and their keys without which the members and proxies of a release would not start. */
final class MissingSecrets {
    private MissingSecrets() {}

    static List<Finding> of(List<Manifest> release, NamespaceClient client) {
        return release.stream()
                .filter(manifest ->
                        Set.of("StatefulSet", "Deployment", "DaemonSet").contains(manifest.kind()))
                .flatMap(manifest -> Workload.of(manifest).stream())
                .flatMap(workload -> workload.references().stream())
                .filter(reference -> reference.kind().equals("Secret") && !reference.optional())
                .filter(reference -> release.stream().noneMatch(manifest -> creates(manifest, reference)))
                .flatMap(reference -> missing(reference, client))
                .toList();
    }

    private static boolean creates(Manifest manifest, Reference secret) {
        String name = secret.name().textOrEmpty();
        return manifest.kind().equals("Secret") && manifest.name().equals(name)
                || manifest.kind().equals("Certificate")
                        && manifest.at("spec", "secretName").textOrEmpty().equals(name);
    }

    private static Stream<Finding> missing(Reference reference, NamespaceClient client) {
        String name = reference.name().textOrEmpty();
        Optional<Set<String>> keys = client.get(Kind.SECRET, name).map(Reference::keysOf);
        Stream<String> problems = keys.isEmpty()
                ? Stream.of("it does not exist")
                : reference.keys().stream()
                        .map(Field::textOrEmpty)
                        .filter(key -> !keys.get().contains(key))
                        .map(key -> "it has no key " + key);
        return problems.map(problem -> Finding.error(
                "",
                Position.of("Secret/" + name),
                "",
                problem + ", so the pods of the new release would not start",
                "Create it in the namespace of the move, or change the values that name it."));
    }
}
