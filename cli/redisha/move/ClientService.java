package redisha.move;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.cluster.Models;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.yaml.JsonWriter;

/** The Service by which applications know their Redis, as it was read. A change fails if it has changed since. */
record ClientService(NamespaceClient client, Manifest manifest) {
    private static final int SENTINEL_PORT = 26379;

    /** Argo CD 2 marks its objects with nothing else, but many other tools set it too. */
    private static final String INSTANCE = "app.kubernetes.io/instance";

    ClientService {
        // The first use of the model classes is slow, and must not happen while writes pause.
        Models.manifest(Models.typed(manifest, Service.class));
    }

    static ClientService read(NamespaceClient client, String name) {
        return new ClientService(
                client,
                client.get(Kind.SERVICE, name)
                        .orElseThrow(
                                () -> new UserError(
                                        client.cluster() + ", namespace " + client.namespace()
                                                + ": there is no Service " + name,
                                        "Name the Service by which the applications know their Redis, and its namespace with -n.")));
    }

    String name() {
        return manifest.name();
    }

    Map<String, String> selector() {
        return manifest.at("spec", "selector").texts();
    }

    Field ports() {
        return manifest.at("spec", "ports");
    }

    ClientPorts portsByUse() {
        return new ClientPorts(List.of(Models.typed(ports(), ServicePort[].class)));
    }

    /** Empty if it is known which ports to route to the release. */
    Optional<Finding> ambiguousPorts() {
        return Optional.of(portsByUse())
                .filter(ClientPorts::isAmbiguous)
                .map(ports -> Finding.error(
                        "",
                        Position.of("Service/" + name()),
                        "",
                        "its ports " + ClientPorts.numbers(ports.redis())
                                + " have different targets, and the switch would route all of them to one port of the release",
                        "Keep only the port of Redis in this Service. If clients of all of them speak to Redis, either all"
                                + " with TLS or all without, give --force."));
    }

    /** Whether its clients ask a Sentinel for the master. */
    boolean isForSentinel() {
        return ports().items().stream()
                .anyMatch(port -> port.at("port").integerOr(0) == SENTINEL_PORT
                        || port.at("name").textOrEmpty().contains("sentinel"));
    }

    boolean routesLike(Manifest other) {
        return selector().equals(other.at("spec", "selector").texts());
    }

    /** @throws UserError if the use of a port is not known, or another program would route clients back to the old server */
    void checkSwitch(NewRelease release, boolean force) {
        Manifest endpoint = release.endpoint();
        if (routesLike(endpoint)) {
            return;
        } else if (!force && ambiguousPorts().isPresent()) {
            throw new UserError(List.of(ambiguousPorts().get()));
        }
        String problem = " the Service " + name() + ", and would route clients back to the old server";
        String fix = "Change the Service there: selector "
                + JsonWriter.compact(endpoint.at("spec", "selector").tree())
                + ", targetPort " + target(endpoint).getValue() + " for port "
                + ClientPorts.numbers(portsByUse().redis()) + ". Clients still reach the old server then."
                + " When the cluster has the change, run the same command again.";
        List<Field> owners = manifest.at("metadata", "ownerReferences").items();
        if (syncedBy().isPresent()) {
            throw new UserError(syncedBy().get() + " manages" + problem, fix);
        } else if (force) {
            return;
        } else if (!owners.isEmpty()) {
            throw new UserError(
                    "the operator of " + owners.get(0).at("kind").textOrEmpty() + "/"
                            + owners.get(0).at("name").textOrEmpty() + " manages" + problem,
                    "Stop that operator and give --force. Change the address of applications to " + release.address()
                            + " before it runs again.");
        } else if (isMarked("meta.helm.sh/")) {
            throw new UserError(
                    "Helm manages" + problem,
                    fix + " Or give --force, and change the address of applications to " + release.address()
                            + " before anybody upgrades or uninstalls the old release.");
        } else if (isMarked(INSTANCE)) {
            throw new UserError(
                    "by the label " + INSTANCE + ", Argo CD may manage" + problem,
                    fix + " If nothing syncs this Service, give --force.");
        }
    }

    /** @throws UserError if another program would route clients to the release again */
    void checkBack(Map<String, String> before) {
        if (syncedBy().isPresent() && !selector().equals(before)) {
            throw new UserError(
                    syncedBy().get() + " manages the Service " + name()
                            + ", and would route clients to the new release again",
                    "Stop its sync for this Service, and run the same command with --force. Before the next sync, change"
                            + " the selector there to " + JsonWriter.compact(before) + ".");
        }
    }

    /** What undoes a change without being called. */
    private Optional<String> syncedBy() {
        if (isMarked("argocd.argoproj.io/")) {
            return Optional.of("Argo CD");
        }
        return isMarked("kustomize.toolkit.fluxcd.io/") || isMarked("helm.toolkit.fluxcd.io/")
                ? Optional.of("Flux")
                : Optional.empty();
    }

    private boolean isMarked(String prefix) {
        return Stream.of("labels", "annotations")
                .flatMap(marks -> manifest.at("metadata", marks).entries().keySet().stream())
                .anyMatch(key -> key.startsWith(prefix));
    }

    /** Routes clients to the proxies of the release, which pass them on to the old server until the release takes over. */
    void routeLike(Manifest endpoint) {
        if (!routesLike(endpoint)) {
            client.change(manifest, Service.class, service -> {
                service.getSpec().setSelector(endpoint.at("spec", "selector").texts());
                new ClientPorts(service.getSpec().getPorts())
                        .redis()
                        .forEach(port -> port.setTargetPort(target(endpoint)));
            });
        }
    }

    private static IntOrString target(Manifest endpoint) {
        return Models.typed(endpoint, Service.class).getSpec().getPorts().get(0).getTargetPort();
    }

    /** Gives it the selector and the ports that it had before the move. */
    void restore(Map<String, String> selector, Field ports) {
        if (!selector().equals(selector)) {
            client.change(manifest, Service.class, service -> {
                service.getSpec().setSelector(selector);
                service.getSpec().setPorts(List.of(Models.typed(ports, ServicePort[].class)));
            });
        }
    }
}
