package redisha.move;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import redisha.cluster.Models;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.yaml.JsonWriter;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** The Service by which applications know their Redis, and which leads them elsewhere at the switch. */
record ClientService(NamespaceClient client, String name) {

    Manifest get() {
        return client.get(Kind.SERVICE, name)
                .orElseThrow(() -> new UserError(
                        client.cluster() + ", namespace " + client.namespace() + ": there is no Service " + name,
                        "Name the Service by which the applications know their Redis, and its namespace with -n."));
    }

    /** Whether it leads where another Service leads. */
    boolean leadsTo(Manifest endpoint) {
        return get().at("spec", "selector")
                .texts()
                .equals(endpoint.at("spec", "selector").texts());
    }

    /**
     * Leads clients to the proxies of the new release, from where they get to the old server until that release takes over.
     *
     * @param endpoint the Service of the proxies
     * @param force also when Helm manages this Service
     */
    void lead(Manifest endpoint, String newAddress, boolean force) {
        Field target = endpoint.at("spec", "ports").items().get(0).at("targetPort");
        if (!leadsTo(endpoint)) {
            Manifest now = get();
            // Helm does so only when somebody calls it.
            boolean helm = managers(now).filter("Helm"::equals).isPresent();
            managers(now).filter(manager -> !force || !helm).ifPresent(manager -> {
                throw new UserError(
                        manager + " manages the Service " + name + ", and would lead clients back to the old server",
                        "Change the Service there: selector "
                                + JsonWriter.compact(
                                        endpoint.at("spec", "selector").tree())
                                + ", targetPort " + target.plain() + ". Clients still get to the old server then."
                                + " When the cluster has the change, run the same command again."
                                + (helm
                                        ? " Or give --force, and change the address of applications to " + newAddress
                                                + " before anybody upgrades or uninstalls the old release."
                                        : ""));
            });
            List<Object> ports = new ArrayList<>();
            for (Field port : now.at("spec", "ports").items()) {
                Map<String, Object> fields = new LinkedHashMap<>();
                port.entries().forEach((key, value) -> fields.put(key, value.tree()));
                fields.put("targetPort", target.tree());
                ports.add(fields);
            }
            select(endpoint.at("spec", "selector"), ports);
        }
    }

    /**
     * Says so if clients would not stay with the old server.
     *
     * @param before the selector for that server
     */
    void checkBack(Field before, boolean force) {
        Manifest now = get();
        managers(now)
                .filter(manager -> !force && !manager.equals("Helm"))
                .filter(manager -> !now.at("spec", "selector").texts().equals(before.texts()))
                .ifPresent(manager -> {
                    throw new UserError(
                            manager + " manages the Service " + name
                                    + ", and would lead clients to the new release again",
                            "Stop its sync for this Service, and run the same command with --force. Before the next sync, change"
                                    + " the selector there to " + JsonWriter.compact(before.tree()) + ".");
                });
    }

    /** What changes the Service back to what is written elsewhere. */
    private static Optional<String> managers(Manifest service) {
        Map<String, String> marks =
                new LinkedHashMap<>(service.at("metadata", "labels").texts());
        marks.putAll(service.at("metadata", "annotations").texts());
        return Map.of(
                        "argocd.argoproj.io/", "Argo CD",
                        "kustomize.toolkit.fluxcd.io/", "Flux",
                        "helm.toolkit.fluxcd.io/", "Flux",
                        "meta.helm.sh/", "Helm")
                .entrySet()
                .stream()
                .sorted(Map.Entry.comparingByKey())
                .filter(mark -> marks.keySet().stream().anyMatch(key -> key.startsWith(mark.getKey())))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    void select(Field selector, Object ports) {
        Tree tree = YamlReader.read("ports", JsonWriter.compact(ports)).get(0);
        client.change(get(), Service.class, service -> {
            service.getSpec().setSelector(selector.texts());
            service.getSpec()
                    .setPorts(List.of(Models.typed(new Field(null, "", tree, tree.where()), ServicePort[].class)));
        });
    }
}
