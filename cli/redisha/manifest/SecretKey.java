package redisha.manifest;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The key of a Secret from which a container gets a password.
 *
 * @param name the field with the name of the Secret
 */
public record SecretKey(Field name, String key) {

    /**
     * Empty when the variable has nothing to do with a Secret.
     *
     * @param variable an entry of the container's {@code env}; if its name ends with {@code _FILE}, its value is a path
     */
    public static Optional<SecretKey> of(PodSpec pod, Container container, Field variable) {
        Field reference = variable.at("valueFrom", "secretKeyRef");
        if (reference.exists()) {
            return Optional.of(
                    new SecretKey(reference.at("name"), reference.at("key").textOrEmpty()));
        }
        return Container.namesFile(variable)
                ? ofFile(pod, container, variable.at("value").textOrEmpty())
                : Optional.empty();
    }

    public String secret() {
        return name.textOrEmpty();
    }

    private static Optional<SecretKey> ofFile(PodSpec pod, Container container, String path) {
        String folder = path.replaceFirst("/[^/]*$", "");
        String file = path.substring(path.lastIndexOf('/') + 1);
        return container.at("volumeMounts").items().stream()
                .filter(mount -> mount.at("mountPath")
                        .textOrEmpty()
                        .replaceFirst("/$", "")
                        .equals(folder))
                .map(mount -> mount.at("name").textOrEmpty())
                .flatMap(name -> pod.volumes().stream()
                        .filter(volume -> volume.at("name").textOrEmpty().equals(name)))
                .flatMap(volume -> Stream.concat(Stream.of(volume), volume.at("projected", "sources").items().stream()))
                .map(source -> source.at("secret"))
                .filter(Field::exists)
                .flatMap(secret -> keysFor(file, secret))
                .findFirst();
    }

    /** @param secret of a volume, or of a source of a projected volume, where {@code secretName} is called {@code name} */
    private static Stream<SecretKey> keysFor(String file, Field secret) {
        Field name = secret.at("secretName").exists() ? secret.at("secretName") : secret.at("name");
        return secret.at("items").items().isEmpty()
                ? Stream.of(new SecretKey(name, file))
                : secret.at("items").items().stream()
                        .filter(item -> item.at("path").textOrEmpty().equals(file))
                        .map(item -> new SecretKey(name, item.at("key").textOrEmpty()));
    }
}
