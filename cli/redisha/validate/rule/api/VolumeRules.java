package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.NameFormat;
import redisha.manifest.Quantity;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;

/** The volumes of pods, and claims for storage. */
final class VolumeRules {
    static final List<Rule> RULES = List.of(
            Rule.eachWorkload("api/volume-name-twice", VolumeRules::volumeNameTwice),
            Rule.each("api/volume-source", VolumeRules::volumes, VolumeRules::volumeSource),
            Rule.each("api/incomplete-volume", VolumeRules::volumes, VolumeRules::incompleteVolume),
            Rule.each("api/bad-volume-item", VolumeRules::volumes, VolumeRules::badVolumeItem),
            Rule.each("api/decimal-mode", VolumeRules::volumes, VolumeRules::decimalMode),
            Rule.each("api/unknown-medium", VolumeRules::volumes, VolumeRules::unknownMedium),
            Rule.eachWorkload("api/unused-volume", VolumeRules::unusedVolume),
            Rule.each("api/claim-access-modes", VolumeRules::claims, VolumeRules::claimAccessModes),
            Rule.each("api/claim-storage", VolumeRules::claims, VolumeRules::claimStorage),
            Rule.eachWorkload("api/claim-template-name", VolumeRules::claimTemplateName),
            Rule.eachWorkload("api/claim-hides-volume", VolumeRules::claimHidesVolume));

    private static final List<String> SOURCES = List.of("configMap", "secret", "downwardAPI");

    /** Modes that people write, and that are in range when they are read as decimal numbers. */
    private static final Set<String> LOOK_OCTAL = Set.of("400", "440", "444", "500");

    static Stream<Field> volumes(Input input) {
        return input.workloads().stream().flatMap(workload -> workload.spec().volumes().stream());
    }

    /** The claims and the templates from which claims are made, each with {@code metadata} and {@code spec}. */
    static Stream<Field> claims(Input input) {
        return Stream.of(
                        input.manifests().ofKind("PersistentVolumeClaim").map(Manifest::root),
                        input.workloads().stream().flatMap(workload -> workload.claimTemplates().stream()),
                        volumes(input)
                                .map(volume -> volume.at("ephemeral", "volumeClaimTemplate"))
                                .filter(Field::exists))
                .flatMap(Function.identity());
    }

    /** Reports a path that leaves the volume. */
    static void checkPath(Field field, Findings findings) {
        String path = field.textOrEmpty();
        if (path.startsWith("/")) {
            findings.add(field, quoted(path) + " begins with '/'");
        } else if (goesUp(path)) {
            findings.add(field, quoted(path) + " has '..'");
        }
    }

    static boolean goesUp(String path) {
        return List.of(path.split("[/\\\\]")).contains("..");
    }

    private static void volumeNameTwice(Workload workload, Findings findings) {
        findings.checkUnique(
                workload.spec().volumes(),
                "name",
                (name, earlier) -> earlier.path() + " is called " + quoted(name) + " too");
    }

    private static void volumeSource(Field volume, Findings findings) {
        List<String> given = new ArrayList<>();
        List<String> empty = new ArrayList<>();
        volume.entries().forEach((key, source) -> (source.exists() ? given : empty).add(key));
        given.remove("name");
        empty.remove("name");
        String name = "volume " + quoted(volume.at("name").textOrEmpty());
        String sources = name + " has " + given.size() + " sources: " + String.join(", ", given);
        if (given.size() == 2 && given.containsAll(List.of("configMap", "projected"))) {
            findings.add(
                    volume,
                    sources,
                    "If a patch adds configMap, write projected in it instead, such as 'projected: {defaultMode: 493}'.");
        } else if (given.size() > 1) {
            findings.add(volume, sources);
        } else if (given.isEmpty() && !empty.contains("emptyDir")) {
            findings.add(
                    Severity.WARNING,
                    volume,
                    name + (empty.isEmpty() ? " has no source" : " has only a null " + empty.get(0))
                            + " and becomes an empty directory",
                    "Write its source, 'emptyDir: {}' when an empty directory is meant.");
        }
    }

    private static void incompleteVolume(Field volume, Findings findings) {
        // Beside another source, a name would not mend it.
        if (!volume.at("projected").exists()) {
            checkGiven(volume.at("configMap"), "name", findings);
        }
        checkGiven(volume.at("secret"), "secretName", findings);
        checkGiven(volume.at("persistentVolumeClaim"), "claimName", findings);
        checkGiven(volume.at("hostPath"), "path", findings);
        for (Field source : volume.at("projected", "sources").items()) {
            checkGiven(source.at("configMap"), "name", findings);
            checkGiven(source.at("secret"), "name", findings);
        }
        Field path = volume.at("hostPath", "path");
        if (goesUp(path.textOrEmpty())) {
            findings.add(path, quoted(path.textOrEmpty()) + " has '..'", "Write the path without going up.");
        }
    }

    private static void checkGiven(Field source, String key, Findings findings) {
        if (source.exists() && source.at(key).isEmptyOrAbsent()) {
            findings.add(source.at(key), "the " + key + " is missing");
        }
    }

    /** The sources of a volume that have files: those of the volume itself, then those of a projected one. */
    private static Stream<Field> fileSources(Field volume) {
        return Stream.concat(Stream.of(volume), volume.at("projected", "sources").items().stream())
                .flatMap(holder -> SOURCES.stream().map(holder::at));
    }

    private static void badVolumeItem(Field volume, Findings findings) {
        fileSources(volume)
                .flatMap(source -> source.at("items").items().stream())
                .forEach(item -> {
                    Field key = item.at("key");
                    Field path = item.at("path");
                    if (key.text().filter(String::isEmpty).isPresent()) {
                        findings.add(key, "the key is empty", "Write the key.");
                    }
                    if (path.text().filter(String::isEmpty).isPresent()) {
                        findings.add(path, "the path is empty");
                    }
                    checkPath(path, findings);
                    if (path.textOrEmpty().matches("\\.\\.[^/].*")) {
                        findings.add(path, quoted(path.textOrEmpty()) + " begins with '..'");
                    }
                });
        Map<String, Field> seen = new HashMap<>();
        for (Field source : volume.at("projected", "sources").items()) {
            Stream.concat(
                            SOURCES.stream().flatMap(kind -> source.at(kind, "items").items().stream()),
                            Stream.of(source.at("serviceAccountToken")))
                    .map(item -> item.at("path"))
                    .filter(path -> !path.isEmptyOrAbsent())
                    .forEach(path -> {
                        Field earlier = seen.putIfAbsent(path.textOrEmpty(), path);
                        if (earlier != null) {
                            // The server does not look at the paths of tokens.
                            boolean token = (earlier.path() + path.path()).contains("serviceAccountToken");
                            findings.add(
                                    token ? Severity.WARNING : Severity.ERROR,
                                    path,
                                    earlier.path() + " is " + quoted(path.textOrEmpty()) + " too",
                                    "Give each file a path of its own.");
                        }
                    });
        }
    }

    private static void decimalMode(Field volume, Findings findings) {
        Stream.concat(
                        Stream.of(volume.at("projected", "defaultMode")),
                        fileSources(volume)
                                .flatMap(source -> Stream.concat(
                                        Stream.of(source.at("defaultMode")),
                                        source.at("items").items().stream().map(item -> item.at("mode")))))
                .filter(mode -> LOOK_OCTAL.contains(mode.written()))
                .forEach(mode -> findings.add(
                        mode,
                        mode.written() + " is the mode "
                                + String.format("0%o", mode.integer().orElse(0)),
                        "Write 0" + mode.written() + " when that is meant."));
    }

    private static void unknownMedium(Field volume, Findings findings) {
        Field medium = volume.at("emptyDir", "medium");
        String name = medium.textOrEmpty();
        if (!name.matches("(Memory|HugePages(-.*)?)?")) {
            findings.add(medium, quoted(name) + " is not a medium");
        }
    }

    private static void unusedVolume(Workload workload, Findings findings) {
        Set<String> used = workload.spec().allContainers().stream()
                .flatMap(container -> Stream.concat(
                        container.at("volumeMounts").items().stream(), container.at("volumeDevices").items().stream()))
                .map(mount -> mount.at("name").textOrEmpty())
                .collect(Collectors.toSet());
        Stream.concat(
                        workload.spec().volumes().stream().map(volume -> volume.at("name")),
                        workload.claimTemplates().stream().map(claim -> claim.at("metadata", "name")))
                .filter(name -> !name.isEmptyOrAbsent() && !used.contains(name.textOrEmpty()))
                .forEach(name -> findings.add(name, "no container mounts " + quoted(name.textOrEmpty())));
    }

    private static void claimAccessModes(Field claim, Findings findings) {
        Field modes = claim.at("spec", "accessModes");
        List<String> given = modes.words();
        if (given.isEmpty()) {
            findings.add(modes, "the claim has no access mode");
        } else if (given.contains("ReadWriteOncePod") && given.size() > 1) {
            findings.add(modes, "ReadWriteOncePod is combined with other modes", "Keep only ReadWriteOncePod.");
        }
    }

    private static void claimStorage(Field claim, Findings findings) {
        Field storage = claim.at("spec", "resources", "requests", "storage");
        if (!storage.exists()) {
            findings.add(storage, "the claim requests no storage");
        } else if (Quantity.at(storage).filter(Quantity::isZero).isPresent()) {
            findings.add(storage, "the claim requests " + storage.written());
        }
    }

    private static void claimTemplateName(Workload workload, Findings findings) {
        Set<String> seen = new HashSet<>();
        for (Field claim : workload.claimTemplates()) {
            Field name = claim.at("metadata", "name");
            if (name.isEmptyOrAbsent()) {
                findings.add(name, "the claim template has no name");
            } else if (!seen.add(name.textOrEmpty())) {
                findings.add(name, "two claim templates are named " + quoted(name.textOrEmpty()));
            } else {
                findings.checkName(name, NameFormat.DNS_LABEL);
            }
        }
    }

    private static void claimHidesVolume(Workload workload, Findings findings) {
        Set<String> claims = workload.claimTemplates().stream()
                .map(claim -> claim.at("metadata", "name").textOrEmpty())
                .collect(Collectors.toSet());
        workload.spec().volumes().stream()
                .map(volume -> volume.at("name"))
                .filter(name -> !name.isEmptyOrAbsent() && claims.contains(name.textOrEmpty()))
                .forEach(name -> findings.add(
                        name, "the claim template " + quoted(name.textOrEmpty()) + " takes the place of this volume"));
    }
}
