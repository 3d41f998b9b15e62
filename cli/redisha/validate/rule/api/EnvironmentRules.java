package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Secret;
import redisha.finding.SimilarWord;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.NameFormat;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Rule;

/** The environment variables of containers and where their values come from. */
final class EnvironmentRules {
    static final List<Rule> RULES = List.of(
            Rule.eachContainer("api/bad-env-name", EnvironmentRules::badEnvName),
            Rule.eachContainer("api/env-from-source", EnvironmentRules::envFromSource),
            Rule.eachContainer("api/env-hidden", EnvironmentRules::envHidden),
            Rule.eachContainer("api/env-reference-undefined", EnvironmentRules::envReferenceUndefined),
            Rule.eachContainer("api/env-source", EnvironmentRules::envSource),
            Rule.eachWorkload("api/bad-field-reference", EnvironmentRules::badFieldReference),
            Rule.eachWorkload("api/bad-resource-reference", EnvironmentRules::badResourceReference));

    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\((?<name>[A-Za-z_][A-Za-z0-9_]*)\\)");

    /** What Kubernetes itself adds for each Service of the namespace. */
    private static final Pattern OF_SERVICE = Pattern.compile("[A-Z0-9_]+_(SERVICE_HOST|SERVICE_PORT.*|PORT|PORT_.*)");

    private static final List<String> FIELDS_FOR_VARIABLES = List.of(
            "metadata.name",
            "metadata.namespace",
            "metadata.uid",
            "spec.nodeName",
            "spec.serviceAccountName",
            "status.hostIP",
            "status.hostIPs",
            "status.podIP",
            "status.podIPs");
    private static final List<String> FIELDS_FOR_FILES =
            List.of("metadata.name", "metadata.namespace", "metadata.uid", "metadata.labels", "metadata.annotations");

    /** Kubernetes still accepts this name of {@code spec.nodeName}. */
    private static final String OLD_FIELD = "spec.host";

    private static final Pattern LABEL_OR_ANNOTATION =
            Pattern.compile("metadata\\.(?:labels|annotations)\\['(?<key>.*)'\\]");

    private static final Pattern RESOURCE =
            Pattern.compile("(limits|requests)\\.(cpu|memory|ephemeral-storage|hugepages-.+)");
    private static final Pattern CPU_DIVISOR = Pattern.compile("0?|1|1m|1000m");
    private static final Pattern BYTE_DIVISOR = Pattern.compile("0?|1(k|[MGTPE]|[KMGTPE]i)?");

    private static void badEnvName(Container container, Findings findings) {
        NameFormat format = NameFormat.ofEnvironment(findings.input().minor());
        container.at("env").items().forEach(variable -> findings.checkName(variable.at("name"), format));
        container.at("envFrom").items().stream()
                .map(source -> source.at("prefix"))
                .filter(prefix -> !prefix.isEmptyOrAbsent())
                .forEach(prefix -> findings.checkName(prefix, format));
    }

    private static void envFromSource(Container container, Findings findings) {
        for (Field from : container.at("envFrom").items()) {
            List<Field> sources = Stream.of(from.at("configMapRef"), from.at("secretRef"))
                    .filter(Field::exists)
                    .toList();
            if (sources.size() != 1) {
                findings.add(from, sources.isEmpty() ? "the entry has no source" : "the entry has two sources");
            }
            sources.stream()
                    .map(source -> source.at("name"))
                    .filter(Field::isEmptyOrAbsent)
                    .forEach(name -> findings.add(name, "the name of the object is missing"));
        }
    }

    private static void envHidden(Container container, Findings findings) {
        Map<String, Field> seen = new HashMap<>();
        for (Field variable : container.at("env").items()) {
            String name = variable.at("name").textOrEmpty();
            Field earlier = seen.put(name, variable);
            boolean buildsOnIt = variable.at("value").textOrEmpty().contains("$(" + name + ")");
            if (earlier != null && !buildsOnIt) {
                findings.add(variable.at("name"), quoted(name) + " hides the one at " + earlier.path());
            }
        }
    }

    private static void envReferenceUndefined(Container container, Findings findings) {
        List<Field> variables = container.at("env").items();
        List<String> names = variables.stream()
                .map(variable -> variable.at("name").textOrEmpty())
                .toList();
        for (int index = 0; index < names.size(); index++) {
            Field value = variables.get(index).at("value");
            String owner = names.get(index);
            List<String> earlier = names.subList(0, index);
            REFERENCE.matcher(value.textOrEmpty()).results().forEach(reference -> {
                String name = reference.group(1);
                if (name == null
                        || earlier.contains(name)
                        || OF_SERVICE.matcher(name).matches()) {
                    return;
                }
                if (names.contains(name)) {
                    findings.add(value, "$(" + name + ") is used before its definition");
                } else if (container.at("envFrom").items().stream()
                        .noneMatch(source -> name.startsWith(source.at("prefix").textOrEmpty()))) {
                    String shown = Secret.isName(owner) ? "" : Secret.hiddenIn(value.textOrEmpty());
                    String variable = shown.contains(reference.group()) ? reference.group() : "a $(...) in this secret";
                    findings.add(value, variable + " is not defined in this container");
                }
            });
        }
    }

    private static void envSource(Container container, Findings findings) {
        for (Field variable : container.at("env").items()) {
            Field from = variable.at("valueFrom");
            if (from.exists()) {
                envSource(variable, from, findings);
            }
        }
    }

    private static void envSource(Field variable, Field from, Findings findings) {
        String name = quoted(variable.at("name").textOrEmpty());
        if (!variable.at("value").isEmptyOrAbsent()) {
            findings.add(from, name + " has a value and a valueFrom");
        }
        List<String> sources = from.entries().entrySet().stream()
                .filter(source -> source.getValue().exists())
                .map(Map.Entry::getKey)
                .toList();
        if (sources.isEmpty()) {
            findings.add(from, "valueFrom of " + name + " names no source");
        } else if (sources.size() > 1) {
            findings.add(from, name + " has " + sources.size() + " sources: " + String.join(", ", sources));
        }
        for (String kind : List.of("configMapKeyRef", "secretKeyRef")) {
            Field reference = from.at(kind);
            if (reference.exists() && reference.at("name").isEmptyOrAbsent()) {
                findings.add(reference.at("name"), "the name of the object is missing", "Write its name.");
            }
            findings.checkName(reference.at("key"), NameFormat.DATA_KEY, "Write a key that the object has.");
        }
    }

    private static void badFieldReference(Workload workload, Findings findings) {
        for (Container container : workload.spec().allContainers()) {
            for (Field variable : container.at("env").items()) {
                badFieldReference(variable.at("valueFrom"), FIELDS_FOR_VARIABLES, "a variable", findings);
            }
        }
        files(workload).forEach(item -> badFieldReference(item, FIELDS_FOR_FILES, "a file", findings));
    }

    /** The items of all downward API volumes. */
    private static Stream<Field> files(Workload workload) {
        return workload.spec().volumes().stream()
                .flatMap(volume -> Stream.concat(Stream.of(volume), volume.at("projected", "sources").items().stream()))
                .flatMap(source -> source.at("downwardAPI", "items").items().stream());
    }

    private static void badFieldReference(Field user, List<String> offered, String what, Findings findings) {
        Field field = user.at("fieldRef", "fieldPath");
        String path = field.textOrEmpty();
        Matcher keyed = LABEL_OR_ANNOTATION.matcher(path);
        if (keyed.matches()) {
            NameFormat.QUALIFIED_NAME
                    .fault(keyed.group("key").toLowerCase(Locale.ROOT))
                    .ifPresent(fault -> findings.add(field, fault, "Write the key of a label or annotation."));
        } else if (field.text().isPresent() && !offered.contains(path) && !path.equals(OLD_FIELD)) {
            findings.add(
                    field,
                    quoted(path) + " is not a field that " + what + " can use",
                    SimilarWord.didYouMean(path, offered)
                            .orElse("Write one of " + String.join(", ", offered) + ", metadata.labels['KEY'] and"
                                    + " metadata.annotations['KEY']."));
        }
    }

    private static void badResourceReference(Workload workload, Findings findings) {
        Stream.concat(
                        workload.spec().allContainers().stream()
                                .flatMap(container -> container.at("env").items().stream())
                                .map(variable -> variable.at("valueFrom")),
                        files(workload))
                .map(user -> user.at("resourceFieldRef"))
                .filter(reference -> reference.at("resource").text().isPresent())
                .forEach(reference -> badResourceReference(reference, findings));
    }

    private static void badResourceReference(Field reference, Findings findings) {
        Field resource = reference.at("resource");
        Field divisor = reference.at("divisor");
        String name = resource.textOrEmpty();
        if (!RESOURCE.matcher(name).matches()) {
            findings.add(resource, quoted(name) + " is not a resource of a container");
            return;
        }
        Pattern divisors = name.endsWith(".cpu") ? CPU_DIVISOR : BYTE_DIVISOR;
        if (divisor.exists() && !divisors.matcher(divisor.written()).matches()) {
            findings.add(divisor, quoted(divisor.written()) + " is not a unit of " + name);
        }
    }
}
