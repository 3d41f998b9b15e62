package redisha.manifest;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** A container of a pod. */
public final class Container extends Field {

    Container(Field entry) {
        super(entry);
    }

    /** Empty when it has none. */
    public String name() {
        return at("name").textOrEmpty();
    }

    /** Empty when it has none. */
    public String image() {
        return at("image").textOrEmpty();
    }

    /** The words that replace the entrypoint of its image; a number without quotes counts as its text. */
    public List<String> command() {
        return at("command").words();
    }

    public List<String> args() {
        return at("args").words();
    }

    /** An init container that goes on running beside the ordinary ones. */
    public boolean isSidecar() {
        return at("restartPolicy").textOrEmpty().equals("Always");
    }

    /** The command with its arguments. */
    public List<String> words() {
        return Stream.concat(command().stream(), args().stream()).toList();
    }

    /** The entry of {@code env} with this name, or the entry {@code NAME_FILE} with the path of a file that has its value. */
    public Optional<Field> variableOrFile(String name) {
        return at("env").items().stream()
                .filter(variable -> List.of(name, name + "_FILE")
                        .contains(variable.at("name").textOrEmpty()))
                .findFirst();
    }

    /** Whether an entry of {@code env} has the path of a file in the place of a value. */
    public static boolean namesFile(Field variable) {
        return variable.at("name").textOrEmpty().endsWith("_FILE");
    }

    /** The probes and hooks that it has, by their keys: {@code livenessProbe}, {@code preStop}. */
    public Map<String, Field> handlers() {
        Map<String, Field> handlers = new LinkedHashMap<>();
        List.of("livenessProbe", "readinessProbe", "startupProbe").forEach(key -> handlers.put(key, at(key)));
        List.of("postStart", "preStop").forEach(key -> handlers.put(key, at("lifecycle", key)));
        handlers.values().removeIf(handler -> !handler.exists());
        return handlers;
    }

    /** The ports that it declares. */
    public List<Port> ports() {
        return at("ports").items().stream().map(port -> new Port(this, port)).toList();
    }

    /**
     * A port that a container declares.
     *
     * @param field the entry of the container's {@code ports}
     */
    public record Port(Container container, Field field) {

        /** Empty when the port has none. */
        public String name() {
            return field.at("name").textOrEmpty();
        }

        public OptionalLong number() {
            return field.at("containerPort").integer();
        }

        /** {@code TCP} when none is given. */
        public String protocol() {
            return field.at("protocol").textOr("TCP");
        }
    }
}
