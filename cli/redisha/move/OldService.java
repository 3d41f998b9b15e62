package redisha.move;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.Optional;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.move.MoveRecord.Key;
import redisha.yaml.JsonWriter;

/**
 * The Service {@code NAME-old}, by which the release reaches the old master. Its annotations hold what is needed to go back
 * without a {@link MoveRecord}. A server outside of the cluster has none.
 */
final class OldService {
    private static final String PORTS = "redisha/ports";
    private static final String SETTINGS = "redisha/settings";

    /** How versions without a record noted {@link MoveState#SWITCHING_BACK}. */
    private static final String BACK = "redisha/back";

    private final NamespaceClient client;
    private final Source source;
    private Optional<Manifest> service;

    OldService(NamespaceClient client, Source source) {
        this.client = client;
        this.source = source;
        service = source.outside() ? Optional.empty() : client.get(Kind.SERVICE, source.oldService());
        if (exists() && !annotation(PORTS).exists()) {
            throw new UserError(
                    "there is a Service " + source.oldService() + " that was not made by redisha move",
                    "redisha needs this name for the old server. Delete that Service or give it another name.");
        }
    }

    boolean exists() {
        return service.isPresent();
    }

    boolean isMarkedBack() {
        return exists() && annotation(BACK).exists();
    }

    private Field annotation(String key) {
        return MoveRecord.json(
                "Service/" + source.oldService(),
                service.orElseThrow().at("metadata", "annotations", key).textOrEmpty());
    }

    void copyTo(MoveRecord record) {
        if (exists()) {
            record.put(Key.SELECTOR, service.get().at("spec", "selector").texts());
            record.put(Key.PORTS, annotation(PORTS).tree());
            record.put(Key.SETTINGS, annotation(SETTINGS).texts());
        }
    }

    /** Creates it, or routes it to the present master, which may be another one since a failover. */
    void routeTo(OldServer old, MoveRecord record) {
        if (source.outside()) {
            return;
        }
        if (!exists()) {
            service = Optional.of(client.create(new ServiceBuilder()
                    .withNewMetadata()
                    .withName(source.oldService())
                    .addToAnnotations(
                            PORTS, JsonWriter.compact(record.get(Key.PORTS).tree()))
                    .addToAnnotations(
                            SETTINGS,
                            JsonWriter.compact(record.get(Key.SETTINGS).tree()))
                    .endMetadata()
                    .withNewSpec()
                    .withSelector(old.front().selector())
                    .addNewPort()
                    .withPort(Source.REDIS_PORT)
                    .withTargetPort(new IntOrString(old.front().port()))
                    .endPort()
                    .endSpec()
                    .build()));
        } else if (!service.get()
                .at("spec", "selector")
                .texts()
                .equals(old.front().selector())) {
            service = Optional.of(client.change(service.get(), Service.class, each -> each.getSpec()
                    .setSelector(old.front().selector())));
        }
    }

    void delete() {
        service.ifPresent(client::delete);
        service = Optional.empty();
    }
}
