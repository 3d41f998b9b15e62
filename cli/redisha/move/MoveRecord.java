package redisha.move;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.yaml.JsonWriter;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/**
 * The recorded state of a move: the ConfigMap {@code redisha-move-SERVICE}. A state is saved before the changes that it stands
 * for, with the version that was read, so of two commands at the same time only one reaches the next state.
 */
final class MoveRecord {
    /** What it holds beside source, release and state, as JSON. */
    enum Key {
        /** Of the clients' Service before the move. */
        SELECTOR,
        PORTS,
        /** What the move changes on the old server, as it was before. */
        SETTINGS,
        /** The options for values with which the release was installed. */
        VALUES,
        /** The pods of the old server, its master first, for the time in which it has no master. */
        PODS,
        /** The run id of the old master that copied the data back. */
        RUN,
        /** How often the copy back has begun. A new number stops a command that is still busy with an earlier copy. */
        COPIES,
        /** What {@code --finish} stops. */
        WORKLOADS;

        private String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final NamespaceClient client;
    private final String name;
    private final Map<String, String> data = new TreeMap<>();
    private Optional<Manifest> stored;

    MoveRecord(NamespaceClient client, Source source) {
        this.client = client;
        name = "redisha-move-" + source.name().toLowerCase(Locale.ROOT) + (source.outside() ? "." + source.port() : "");
        stored = client.get(Kind.CONFIG_MAP, name);
        stored.ifPresent(map -> data.putAll(map.at("data").texts()));
        boolean known =
                Stream.of(MoveState.values()).anyMatch(state -> state.name().equals(data.get("state")));
        if (exists() && !(known && data.containsKey("to") && data.containsKey("source"))) {
            throw new UserError(
                    "the ConfigMap " + name + " holds no state of a move that this version of redisha knows",
                    "Use the version that began the move. If the ConfigMap is something else, give it another name.");
        }
    }

    boolean exists() {
        return stored.isPresent();
    }

    String source() {
        return data.get("source");
    }

    String to() {
        return data.get("to");
    }

    MoveState state() {
        return MoveState.valueOf(data.get("state"));
    }

    /** Forgets an earlier move. Like all changes, this is stored by the next {@link #save}. */
    void begin(Source source, String to) {
        data.clear();
        data.put("source", source.toString());
        data.put("to", to);
        assume(MoveState.NEW);
    }

    void assume(MoveState state) {
        data.put("state", state.name());
    }

    Field get(Key key) {
        return json("ConfigMap/" + name, data.getOrDefault(key.text(), ""));
    }

    /** For a command line; an example where they are not known. */
    String valuesOptions() {
        return get(Key.VALUES).text().orElse(" -f values.yaml");
    }

    void put(Key key, Object value) {
        data.put(key.text(), JsonWriter.compact(value));
    }

    void save(MoveState state) {
        assume(state);
        if (stored.isEmpty()) {
            stored = Optional.of(client.create(new ConfigMapBuilder()
                    .withNewMetadata()
                    .withName(name)
                    .endMetadata()
                    .withData(data)
                    .build()));
        } else {
            // Also without a change: another command may have gone further meanwhile.
            stored = Optional.of(client.change(stored.get(), ConfigMap.class, map -> map.setData(data)));
        }
    }

    /** JSON that an object holds as text. The field does not exist if the text is empty. */
    static Field json(String place, String text) {
        Map<String, Tree> root = new TreeMap<>();
        YamlReader.read(place, text).forEach(tree -> root.put("value", tree));
        return new Manifest(place, (Tree.Mapping) Tree.of(root, Position.of(place))).at("value");
    }
}
