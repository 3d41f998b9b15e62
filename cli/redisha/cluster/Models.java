package redisha.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.yaml.JsonWriter;
import tools.jackson.databind.node.ObjectNode;

/** Converts between manifests, which redisha reads, and the model classes of the Kubernetes client, which it writes. */
public final class Models {
    static final KubernetesSerialization JSON = new KubernetesSerialization();

    private Models() {}

    /** A copy that may be changed. Fields that the class does not know are kept. */
    public static <T> T typed(Manifest object, Class<T> type) {
        return typed(object.root(), type);
    }

    /** The same for a part of an object. */
    public static <T> T typed(Field part, Class<T> type) {
        return JSON.unmarshal(JsonWriter.compact(part.tree()), type);
    }

    public static Manifest manifest(HasMetadata object) {
        return read(
                        object.getKind() + "/" + object.getMetadata().getName(),
                        JSON.asJson(object).getBytes(StandardCharsets.UTF_8))
                .get(0);
    }

    /** The objects of an answer; a list comes after its items. */
    static List<Manifest> read(String source, byte[] body) {
        List<Manifest> objects = new ArrayList<>();
        try {
            new ObjectReader(source, objects::add, Set.of("managedFields")).read(new ByteArrayInputStream(body));
        } catch (IOException e) {
            throw new UserError(source + ": the answer cannot be unpacked: " + e.getMessage(), "Try again.");
        }
        return objects;
    }

    /** The JSON merge patch (RFC 7386) that makes one object of the other. */
    static String patch(HasMetadata before, HasMetadata after) {
        return difference(JSON.convertValue(before, ObjectNode.class), JSON.convertValue(after, ObjectNode.class))
                .toString();
    }

    private static ObjectNode difference(ObjectNode before, ObjectNode after) {
        ObjectNode patch = after.objectNode();
        before.propertyNames().forEach(patch::putNull);
        after.forEachEntry((name, value) -> {
            if (value.equals(before.get(name))) {
                patch.remove(name);
            } else if (value instanceof ObjectNode changed && before.get(name) instanceof ObjectNode old) {
                patch.set(name, difference(old, changed));
            } else {
                patch.set(name, value);
            }
        });
        return patch;
    }
}
