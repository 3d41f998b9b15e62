package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.NameFormat;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Rule;
import redisha.yaml.Placeholder;

/** What ConfigMaps and Secrets hold. */
final class DataRules {
    static final List<Rule> RULES = List.of(
            Rule.eachObject("api/bad-base64", DataRules::badBase64, "Secret", "ConfigMap"),
            Rule.eachObject("api/bad-data-key", DataRules::badDataKey, "Secret", "ConfigMap"),
            Rule.eachObject("api/data-too-large", DataRules::dataTooLarge, "Secret", "ConfigMap"),
            Rule.eachObject("api/key-in-data-and-binary-data", DataRules::keyInDataAndBinaryData, "ConfigMap"),
            Rule.eachObject("api/key-in-data-and-string-data", DataRules::keyInDataAndStringData, "Secret"),
            Rule.eachObject("api/secret-misses-keys", DataRules::secretMissesKeys, "Secret"));

    private static final long MOST = 1_048_576;

    private static final String ACCOUNT = "kubernetes.io/service-account.name";

    private static void badBase64(Manifest object, Findings findings) {
        String part = object.kind().equals("Secret") ? "data" : "binaryData";
        object.at(part).entries().forEach((key, value) -> {
            if (value.text().isPresent() && Payload.decoded(value.textOrEmpty()).isEmpty()) {
                // The value may be a password: it is not repeated.
                findings.add(value, "the value of " + shown(key) + " is not base64");
            }
        });
    }

    static boolean isName(String key) {
        return NameFormat.DATA_KEY.fault(key).isEmpty();
    }

    private static String shown(String key) {
        return isName(key) ? quoted(key) : "this key";
    }

    private static void badDataKey(Manifest object, Findings findings) {
        for (String part : List.of("data", "binaryData", "stringData")) {
            object.at(part)
                    .entries()
                    .forEach((key, value) -> NameFormat.DATA_KEY.fault(key).ifPresent(fault -> {
                        if (object.kind().equals("Secret") && !Placeholder.isIn(key)) {
                            // The key may be a password that has lost its own key.
                            findings.add(
                                    new Field(object, part + ".*", null, value.where()),
                                    fault.replace(quoted(key), "this key"));
                        } else {
                            findings.add(value, fault);
                        }
                    }));
        }
    }

    private static void dataTooLarge(Manifest object, Findings findings) {
        long bytes = Payload.of(object).size();
        if (bytes > MOST) {
            findings.add(
                    object.at(object.at("data").exists() ? "data" : "stringData"),
                    "the values have " + bytes + " bytes, " + (bytes - MOST) + " too many");
        }
    }

    private static void keyInDataAndBinaryData(Manifest map, Findings findings) {
        Set<String> texts = map.at("data").entries().keySet();
        map.at("binaryData").entries().forEach((key, value) -> {
            if (texts.contains(key)) {
                findings.add(value, quoted(key) + " is also in data");
            }
        });
    }

    private static void keyInDataAndStringData(Manifest secret, Findings findings) {
        Map<String, String> texts = secret.at("stringData").texts();
        secret.at("data").entries().forEach((key, value) -> {
            byte[] data = Payload.bytes(value, true);
            if (texts.containsKey(key) && !Arrays.equals(data, texts.get(key).getBytes(StandardCharsets.UTF_8))) {
                findings.add(value, shown(key) + " is also in stringData, which is used");
            }
        });
    }

    private static void secretMissesKeys(Manifest secret, Findings findings) {
        Map<String, byte[]> values = Payload.of(secret).values();
        Field type = secret.at("type");
        List<String> wanted =
                switch (type.textOrEmpty()) {
                    case "kubernetes.io/tls" -> List.of("tls.crt", "tls.key");
                    case "kubernetes.io/ssh-auth" -> List.of("ssh-privatekey");
                    case "kubernetes.io/dockercfg" -> List.of(".dockercfg");
                    case "kubernetes.io/dockerconfigjson" -> List.of(".dockerconfigjson");
                    case "kubernetes.io/basic-auth" ->
                        List.of(values.containsKey("username") ? "username" : "password");
                    default -> List.of();
                };
        for (String key : wanted) {
            byte[] value = values.get(key);
            if (value == null) {
                String missing = key.equals("password") ? "username or password" : key;
                findings.add(type, "a Secret of type " + type.textOrEmpty() + " without " + missing);
            } else if (key.startsWith(".docker")
                    && !new String(value, StandardCharsets.UTF_8).strip().matches("(?s)\\{.*}")) {
                findings.add(
                        secret.at(secret.at("stringData", key).exists() ? "stringData" : "data", key),
                        key + " is not a JSON object",
                        "Write what 'kubectl create secret docker-registry --dry-run=client -o yaml' makes.");
            }
        }
        Field account = secret.at("metadata", "annotations", ACCOUNT);
        if (type.textOrEmpty().equals("kubernetes.io/service-account-token") && account.isEmptyOrAbsent()) {
            findings.add(
                    account,
                    "the annotation " + ACCOUNT + " is not given",
                    "Write the name of the ServiceAccount that the token is for.");
        }
    }

    /**
     * What a ConfigMap or Secret holds once the API server has read it.
     *
     * @param values by key, in the order of the input; stringData of a Secret wins over its data
     */
    record Payload(Map<String, byte[]> values) {

        static Payload of(Manifest object) {
            Map<String, byte[]> values = new LinkedHashMap<>();
            boolean secret = object.kind().equals("Secret");
            object.at("data").entries().forEach((key, field) -> values.put(key, bytes(field, secret)));
            object.at("binaryData").entries().forEach((key, field) -> values.put(key, bytes(field, true)));
            object.at("stringData").entries().forEach((key, field) -> values.put(key, bytes(field, false)));
            return new Payload(values);
        }

        /** @param encoded whether the text should be base64; if it is not, its own bytes count */
        static byte[] bytes(Field field, boolean encoded) {
            String text = field.textOrEmpty();
            return (encoded ? decoded(text) : Optional.<byte[]>empty())
                    .orElseGet(() -> text.getBytes(StandardCharsets.UTF_8));
        }

        /** How many bytes all values have together. */
        long size() {
            return values.values().stream().mapToLong(value -> value.length).sum();
        }

        /** Decodes base64 as Kubernetes does, which allows line breaks anywhere; empty if the text is not base64. */
        static Optional<byte[]> decoded(String text) {
            String joined = text.replace("\n", "").replace("\r", "");
            // The decoder of Java forgives missing padding, that of Kubernetes does not.
            if (joined.length() % 4 != 0) {
                return Optional.empty();
            }
            try {
                return Optional.of(Base64.getDecoder().decode(joined));
            } catch (IllegalArgumentException e) {
                return Optional.empty();
            }
        }

        /** The keys whose bytes differ between two objects, and the keys that only one of them has, sorted. */
        Set<String> changes(Payload other) {
            Set<String> keys = new TreeSet<>(values.keySet());
            keys.addAll(other.values.keySet());
            keys.removeIf(key -> Arrays.equals(values.get(key), other.values.get(key)));
            return keys;
        }
    }
}
