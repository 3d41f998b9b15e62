package redisha.drill.release;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import redisha.drill.release.DrillWorkload.Volume;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifests;
import redisha.manifest.Workload;

/**
 * What ConfigMaps and Secrets give to variables and volumes. Values of missing Secrets are generated.
 *
 * @param seed decides what they are
 * @param tls has the files of missing Secrets, which can only be those that TLS needs
 * @param notes takes a sentence for each missing Secret
 */
record ConfigData(Manifests manifests, String namespace, long seed, GeneratedTls tls, Consumer<String> notes) {
    private static final int PASSWORD_LENGTH = 32;
    private static final int READABLE = 0644;

    /** All keys of an object; empty when the manifests do not have it. */
    private Optional<Map<String, byte[]>> keys(String kind, String name) {
        return manifests.find(kind, namespace, name).map(object -> {
            Map<String, byte[]> keys = new LinkedHashMap<>();
            Field encoded = object.at(kind.equals("Secret") ? "data" : "binaryData");
            encoded.texts().forEach((key, text) -> keys.put(key, decode(encoded.at(key), text)));
            object.at(kind.equals("Secret") ? "stringData" : "data")
                    .texts()
                    .forEach((key, text) -> keys.put(key, text.getBytes(StandardCharsets.UTF_8)));
            return keys;
        });
    }

    private static byte[] decode(Field field, String text) {
        try {
            return Base64.getMimeDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new UserError(field.where(), field + " is not base64", "Encode it, or write it under stringData.");
        }
    }

    /** The value that a {@code secretKeyRef} or {@code configMapKeyRef} names; empty when it is optional and missing. */
    Optional<String> value(String kind, Field reference) {
        String name = reference.at("name").textOrEmpty();
        String key = reference.at("key").textOrEmpty();
        Optional<Map<String, byte[]>> keys = keys(kind, name);
        Optional<String> value = keys.map(all -> all.get(key)).map(ConfigData::text);
        if (value.isPresent() || reference.at("optional").isTrue()) {
            return value;
        }
        if (kind.equals("Secret") && keys.isEmpty()) {
            notes.accept("Secret " + name + " is not in the manifests: its key " + key + " is generated.");
            return Optional.of(password(name + "/" + key));
        }
        throw missing(kind, reference, name, keys.isEmpty() ? "" : " with key " + key);
    }

    /** The values of the object that a {@code secretRef} or {@code configMapRef} names. */
    Map<String, String> allValues(String kind, Field reference) {
        if (!reference.exists()) {
            return Map.of();
        }
        String name = reference.at("name").textOrEmpty();
        Optional<Map<String, byte[]>> keys = keys(kind, name);
        if (keys.isEmpty() && !reference.at("optional").isTrue()) {
            if (kind.equals("ConfigMap")) {
                throw missing(kind, reference, name, "");
            }
            notes.accept("Secret " + name + " is not in the manifests: none of its variables is set.");
        }
        Map<String, String> values = new LinkedHashMap<>();
        keys.orElse(Map.of()).forEach((key, value) -> values.put(key, text(value)));
        return values;
    }

    private static String text(byte[] value) {
        return new String(value, StandardCharsets.UTF_8);
    }

    private static UserError missing(String kind, Field reference, String name, String which) {
        return new UserError(
                reference.where(),
                reference + ": the manifests have no " + kind + " " + name + which,
                "Add the manifest of that object.");
    }

    /** Looks random, and is the same for each run of a seed. */
    private String password(String key) {
        try {
            byte[] hash =
                    MessageDigest.getInstance("SHA-256").digest((seed + "/" + key).getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash).substring(0, PASSWORD_LENGTH);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** The volumes of a workload's pods, by name. */
    Map<String, Volume> volumes(Workload workload) {
        Map<String, Volume> volumes = new LinkedHashMap<>();
        for (Field volume : workload.spec().volumes()) {
            volumes.put(volume.at("name").textOrEmpty(), volume(volume));
        }
        for (Field claim : workload.claimTemplates()) {
            volumes.put(claim.at("metadata", "name").textOrEmpty(), new Volume.Claim());
        }
        return volumes;
    }

    private Volume volume(Field volume) {
        for (String source : List.of("configMap", "secret")) {
            if (volume.at(source).exists()) {
                return new Volume.Files(files(volume), mode(volume.at(source)));
            }
        }
        if (volume.at("projected").exists()) {
            Map<String, byte[]> files = new LinkedHashMap<>();
            boolean passwords = volume.at("name").textOrEmpty().equals("redisha-passwords");
            volume.at("projected", "sources")
                    .items()
                    .forEach(source -> files.putAll(passwords ? passwords(source.at("secret")) : files(source)));
            return new Volume.Files(files, mode(volume.at("projected")));
        }
        if (volume.at("hostPath").exists()) {
            notes.accept("Volume " + volume.at("name").textOrEmpty()
                    + " is a folder of the node: each pod has one of its own.");
            return new Volume.Claim();
        }
        return volume.at("persistentVolumeClaim").exists() ? new Volume.Claim() : new Volume.Empty();
    }

    /** The same passwords as variables get. */
    private Map<String, byte[]> passwords(Field secret) {
        String name = secret.at("name").textOrEmpty();
        if (keys("Secret", name).isPresent()) {
            return files("Secret", secret, secret.at("name"));
        }
        Map<String, byte[]> files = new LinkedHashMap<>();
        for (Field item : secret.at("items").items()) {
            files.put(
                    item.at("path").textOrEmpty(),
                    password(name + "/" + item.at("key").textOrEmpty()).getBytes(StandardCharsets.UTF_8));
        }
        return files;
    }

    private static int mode(Field source) {
        return source.at("defaultMode").integerOr(READABLE);
    }

    /** @param volume or a source of a projected volume, where {@code secretName} is called {@code name} */
    private Map<String, byte[]> files(Field volume) {
        if (volume.at("configMap").exists()) {
            return files("ConfigMap", volume.at("configMap"), volume.at("configMap", "name"));
        }
        Field secret = volume.at("secret");
        Field name = secret.at("secretName").exists() ? secret.at("secretName") : secret.at("name");
        return secret.exists() ? files("Secret", secret, name) : Map.of();
    }

    private Map<String, byte[]> files(String kind, Field source, Field name) {
        Optional<Map<String, byte[]>> found = keys(kind, name.textOrEmpty());
        if (found.isEmpty() && source.at("optional").isTrue()) {
            return Map.of();
        }
        if (found.isEmpty() && kind.equals("ConfigMap")) {
            throw missing(kind, source, name.textOrEmpty(), "");
        }
        Map<String, byte[]> keys = found.orElseGet(() -> tls.secret(name.textOrEmpty(), notes));
        if (!source.at("items").exists()) {
            return keys;
        }
        Map<String, byte[]> files = new LinkedHashMap<>();
        for (Field item : source.at("items").items()) {
            byte[] content = keys.get(item.at("key").textOrEmpty());
            if (content != null) {
                files.put(item.at("path").textOrEmpty(), content);
            }
        }
        return files;
    }
}
