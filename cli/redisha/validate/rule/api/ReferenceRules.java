package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.finding.SimilarWord;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Reference;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;

/** ConfigMaps, Secrets, files and accounts that pods ask for. */
public final class ReferenceRules {
    static final List<Rule> RULES = List.of(
            Rule.eachWorkload("api/missing-data-key", ReferenceRules::missingDataKey),
            Rule.eachWorkload("api/missing-file", ReferenceRules::missingFile),
            Rule.eachWorkload("api/missing-sub-path-key", ReferenceRules::missingSubPathKey),
            new Rule("api/misspelt-reference", ReferenceRules::misspeltReference),
            Rule.eachWorkload("api/missing-service-account", ReferenceRules::missingServiceAccount));

    private static final String CLAIM = "PersistentVolumeClaim";

    /** A word of a command that is a path, or the value of a flag that is one. */
    private static final Pattern PATH = Pattern.compile("(?:-[-\\w]+=)?(?<path>/[-\\w./]+)");

    private static void missingDataKey(Workload workload, Findings findings) {
        for (Reference reference : workload.references()) {
            String name = reference.name().textOrEmpty();
            findings.input()
                    .manifests()
                    .find(reference.kind(), workload.manifest().namespace(), name)
                    // The cluster fills in a token.
                    .filter(object -> !object.at("type").textOrEmpty().equals("kubernetes.io/service-account-token"))
                    .filter(object -> !reference.optional())
                    .ifPresent(object -> reference.keys().forEach(key -> missingDataKey(key, object, findings)));
        }
    }

    private static void missingDataKey(Field key, Manifest object, Findings findings) {
        Set<String> keys = Reference.keysOf(object);
        String name = key.textOrEmpty();
        if (!name.isEmpty() && !keys.contains(name)) {
            // An object without any key is probably filled by something else.
            findings.add(
                    keys.isEmpty() ? Severity.WARNING : Severity.ERROR,
                    key,
                    object.id() + " has no key " + quoted(name),
                    keys.isEmpty() ? "Add the key to the object, or check that something fills it." : hint(name, keys));
        }
    }

    /** What to write instead of a key or a file that is not among the known ones. */
    public static String hint(String name, Set<String> known) {
        // A key that is no valid name may be a password.
        List<String> names =
                known.stream().filter(key -> key.matches("[\\w./-]+")).toList();
        return SimilarWord.didYouMean(name, names)
                .orElse(names.isEmpty() ? "It has no valid key." : "It has " + String.join(", ", names) + ".");
    }

    private static void missingFile(Workload workload, Findings findings) {
        for (Container container : workload.spec().allContainers()) {
            Stream.concat(
                            Stream.of(container.at("command"), container.at("args")),
                            container.handlers().values().stream().map(handler -> handler.at("exec", "command")))
                    .flatMap(words -> words.items().stream())
                    .forEach(word -> missingFile(word, container, workload, findings));
        }
    }

    private static void missingFile(Field word, Container container, Workload workload, Findings findings) {
        Matcher matcher = PATH.matcher(word.textOrEmpty());
        if (!matcher.matches()) {
            return;
        }
        String path = matcher.group("path") + "/";
        // The mount that the path is in, when it shows the files of its volume as they are.
        container.at("volumeMounts").items().stream()
                .filter(mount -> path.startsWith(folder(mount)))
                .reduce((one, other) -> folder(one).length() >= folder(other).length() ? one : other)
                .filter(mount -> mount.at("subPath").isEmptyOrAbsent()
                        && mount.at("subPathExpr").isEmptyOrAbsent())
                .ifPresent(mount -> {
                    String file = path.substring(folder(mount).length()).split("/", 2)[0];
                    if (!file.isEmpty() && !file.startsWith(".")) {
                        checkFile(word, file, mount, workload, findings);
                    }
                });
    }

    private static String folder(Field mount) {
        String path = mount.at("mountPath").textOrEmpty();
        return path.endsWith("/") ? path : path + "/";
    }

    private static void missingSubPathKey(Workload workload, Findings findings) {
        for (Container container : workload.spec().allContainers()) {
            for (Field mount : container.at("volumeMounts").items()) {
                Field path = mount.at("subPath");
                if (!path.isEmptyOrAbsent()) {
                    checkFile(path, path.textOrEmpty().split("/", 2)[0], mount, workload, findings);
                }
            }
        }
    }

    /** Reports a file or folder that is not at the top of the mounted volume, as far as its files are known. */
    private static void checkFile(Field place, String file, Field mount, Workload workload, Findings findings) {
        String name = mount.at("name").textOrEmpty();
        workload.spec().volumes().stream()
                .filter(volume -> volume.at("name").textOrEmpty().equals(name))
                .flatMap(volume -> files(volume, workload, findings.input()).stream())
                .filter(files -> !files.contains(file))
                .forEach(files -> findings.add(
                        place, "volume " + quoted(name) + " has no file " + quoted(file), hint(file, files)));
    }

    /** The files and folders at the top of a volume; empty when they cannot be known. */
    private static Optional<Set<String>> files(Field volume, Workload workload, Input input) {
        List<Field> sources = volume.at("projected").exists()
                ? volume.at("projected", "sources").items()
                : List.of(volume);
        Set<String> all = new LinkedHashSet<>();
        for (Field source : sources) {
            Optional<Set<String>> files = filesOfSource(source, workload, input);
            if (files.isEmpty()) {
                return files;
            }
            all.addAll(files.get());
        }
        return Optional.of(all).filter(files -> !files.isEmpty());
    }

    /** @param volume or a source of a projected volume, where {@code secretName} is called {@code name} */
    private static Optional<Set<String>> filesOfSource(Field volume, Workload workload, Input input) {
        boolean secret = volume.at("secret").exists();
        Field source = volume.at(secret ? "secret" : "configMap");
        if (!source.at("items").isEmptyOrAbsent()) {
            return Optional.of(source.at("items").items().stream()
                    .map(item -> item.at("path").textOrEmpty().split("/", 2)[0])
                    .collect(Collectors.toCollection(LinkedHashSet::new)));
        }
        return input.manifests()
                .find(
                        secret ? "Secret" : "ConfigMap",
                        workload.manifest().namespace(),
                        source.at(source.at("secretName").exists() ? "secretName" : "name")
                                .textOrEmpty())
                .map(Reference::keysOf)
                .filter(keys -> !keys.isEmpty());
    }

    private static void misspeltReference(Input input, Findings findings) {
        SimilarObject similar = new SimilarObject(input);
        for (Workload workload : input.workloads()) {
            String namespace = workload.manifest().namespace();
            for (Reference reference : references(workload)) {
                String name = reference.name().textOrEmpty();
                if (!name.isEmpty()
                        && !reference.optional()
                        && input.manifests()
                                .find(reference.kind(), namespace, name)
                                .isEmpty()) {
                    similar.hint(reference, workload).ifPresent(hint -> findings.ofMissingObject()
                            .add(reference.name(), "this input has no " + reference.kind() + " " + quoted(name), hint));
                }
            }
        }
    }

    private static void missingServiceAccount(Workload workload, Findings findings) {
        Field name = workload.spec().at("serviceAccountName");
        String remedy = "Write the name of a ServiceAccount of the input, unless this one exists in the cluster.";
        if (!name.textOrEmpty().equals("default")) {
            MissingObject.find(
                            findings.input(),
                            "ServiceAccount",
                            workload.manifest().namespace(),
                            name)
                    .ifPresent(missing -> missing.report(name, remedy, findings));
        }
    }

    /** The ConfigMaps, Secrets and claims that pods ask for. */
    public static List<Reference> references(Workload workload) {
        Stream<Reference> claims = workload.spec().volumes().stream()
                .map(volume -> volume.at("persistentVolumeClaim", "claimName"))
                .filter(name -> !name.isEmptyOrAbsent())
                .map(name -> new Reference(CLAIM, name, List.of(), false));
        return Stream.concat(workload.references().stream(), claims).toList();
    }

    /** A name without numbers and words of one or two letters, which tell variants apart: team-a and team-b. */
    public static String stem(String name) {
        return name.replaceAll("\\d|\\b\\w{1,2}\\b|-", "");
    }

    /** Finds a similar object when pods ask for a ConfigMap, Secret or claim that the input does not have. */
    private static final class SimilarObject {
        /** Among more names nearly every one is similar to another. */
        private static final int MOST_OBJECTS = 100;

        private final Map<ObjectName, Set<String>> namespacesThatAsk = new HashMap<>();
        private final List<Manifest> few;
        private final List<Manifest> notAskedFor;

        private record ObjectName(String kind, String name) {
            static ObjectName of(Reference reference) {
                return new ObjectName(reference.kind(), reference.name().textOrEmpty());
            }

            static ObjectName of(Manifest object) {
                return new ObjectName(object.kind(), object.name());
            }
        }

        SimilarObject(Input input) {
            for (Workload workload : input.workloads()) {
                references(workload).forEach(reference -> namespacesThatAsk
                        .computeIfAbsent(ObjectName.of(reference), key -> new HashSet<>())
                        .add(workload.manifest().namespace()));
            }
            List<Manifest> all = objects(input).limit(MOST_OBJECTS + 1L).toList();
            this.few = all.size() > MOST_OBJECTS ? List.of() : all;
            this.notAskedFor =
                    objects(input).filter(object -> !isAskedFor(object)).toList();
        }

        /** What to write instead of the name of a missing object: a sentence, empty when the cluster may have the object. */
        Optional<String> hint(Reference missing, Workload workload) {
            return elsewhere(missing).or(() -> near(missing, workload, notAskedFor.stream())
                    .or(() -> near(missing, workload, few.stream().filter(isOneLetterOff(missing, workload)))));
        }

        private boolean isAskedFor(Manifest object) {
            return namespacesThatAsk.getOrDefault(ObjectName.of(object), Set.of()).stream()
                    .anyMatch(namespace -> Manifests.sameNamespace(namespace, object.namespace()));
        }

        /** The object is in another namespace, where no pod asks for it. */
        private Optional<String> elsewhere(Reference missing) {
            return few.stream()
                    .filter(object -> ObjectName.of(object).equals(ObjectName.of(missing)) && !isAskedFor(object))
                    .findFirst()
                    .map(object -> "An object of this name is in the namespace " + quoted(object.namespace())
                            + "; write the same namespace in both.");
        }

        private static Optional<String> near(Reference missing, Workload workload, Stream<Manifest> objects) {
            String name = missing.name().textOrEmpty();
            List<String> known = objects.filter(object -> object.kind().equals(missing.kind()))
                    .filter(object -> Manifests.sameNamespace(
                            object.namespace(), workload.manifest().namespace()))
                    .map(Manifest::name)
                    .filter(other -> !stem(other).equals(stem(name)))
                    .toList();
            return SimilarWord.didYouMean(name, known);
        }

        /** An object that other pods use is suggested only when one letter differs, and never one that this pod uses already. */
        private static Predicate<Manifest> isOneLetterOff(Reference missing, Workload workload) {
            return object -> SimilarWord.distance(missing.name().textOrEmpty(), object.name()) <= 1
                    && !asksFor(workload, object);
        }

        private static boolean asksFor(Workload workload, Manifest object) {
            return references(workload).stream()
                    .anyMatch(reference -> ObjectName.of(reference).equals(ObjectName.of(object)));
        }

        private static Stream<Manifest> objects(Input input) {
            return input.manifests().ofKind("ConfigMap", "Secret", CLAIM);
        }
    }
}
