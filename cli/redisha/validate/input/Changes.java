package redisha.validate.input;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Workload;

/** The fields of one object that kustomize sets or removes. */
public final class Changes {
    /** The step to an item that a patch adds to a list. */
    public static final String NEW_ITEM = "<new>";

    /** A step of a replacement's field path: in brackets, where it may have dots, or up to the next dot. */
    private static final Pattern STEP = Pattern.compile("\\[[^]]*]|[^.\\[]+");

    /** The lists into which a patch is merged, with the keys that identify an item. It replaces any other list. */
    private static final Map<String, List<String>> MERGE_KEYS = Map.of(
            "containers", List.of("name"),
            "initContainers", List.of("name"),
            "env", List.of("name"),
            "volumes", List.of("name"),
            "imagePullSecrets", List.of("name"),
            "webhooks", List.of("name"),
            "volumeMounts", List.of("mountPath"),
            "ports", List.of("containerPort", "port"));

    /**
     * @param path of the field in the object
     * @param value what it gets; absent if that is not known
     */
    public record Change(String path, Field value) {}

    private final Manifest object;
    private final Kustomizations kustomizations;
    private final List<Kustomization> first;
    private final List<Kustomization> around;

    /** What each kustomization and its components do. */
    private final Map<Kustomization, List<Change>> certain = new HashMap<>();

    private final List<Change> possible = new ArrayList<>();

    /**
     * @param first the kustomizations that get the object as it is written
     * @param around all that may change it
     */
    Changes(Manifest object, Kustomizations kustomizations, List<Kustomization> first, List<Kustomization> around) {
        this.object = object;
        this.kustomizations = kustomizations;
        this.first = first;
        this.around = around;
        for (Kustomization kustomization : around) {
            List<Change> changes = new ArrayList<>();
            kustomizations.withComponents(kustomization).forEach(each -> add(each, changes));
            certain.put(kustomization, changes);
            possible.addAll(changes);
        }
    }

    public static boolean isAtOrBelow(String path, String above) {
        return above.isEmpty() || path.equals(above) || path.startsWith(above + ".") || path.startsWith(above + "[");
    }

    /** Whether such a change may happen. */
    public boolean some(Predicate<Change> wanted) {
        return possible.stream().anyMatch(wanted);
    }

    /** Whether such a change happens on every way by which the object is applied. */
    public boolean always(Predicate<Change> wanted) {
        return some(wanted) && always(first, wanted, new HashMap<>());
    }

    private boolean always(List<Kustomization> ways, Predicate<Change> wanted, Map<Kustomization, Boolean> known) {
        for (Kustomization way : ways) {
            if (known.putIfAbsent(way, false) == null) {
                boolean isChanged = certain.get(way).stream().anyMatch(wanted);
                known.put(way, isChanged || always(kustomizations.including(way), wanted, known));
            }
        }
        return !ways.isEmpty() && ways.stream().allMatch(known::get);
    }

    private void add(Kustomization kustomization, List<Change> changes) {
        for (Patch patch : kustomization.patches()) {
            if (patch.selects(object, around)) {
                // An object may get labels and annotations on its way.
                addPatch(patch.content(), patch.selectsLabelsOf(object) ? changes : possible);
            }
        }
        addReplacements(kustomization, changes);
        addValues(kustomization, changes);
        // Transformers are plugins. Those that come with kustomize are mostly used for labels and namespaces.
        if (!kustomization.at("transformers").isEmptyOrAbsent()) {
            Stream.concat(selectors(), namespaces()).forEach(field -> possible.add(unknown(field)));
        }
    }

    /** The object may be a patch itself, which does not change its own fields. */
    private void addPatch(Field patch, List<Change> changes) {
        for (Field operation : patch.items()) {
            String verb = operation.at("op").textOrEmpty();
            if (!verb.equals("test") && !operation.where().equals(object.tree().where())) {
                fields(object.root(), Patch.steps(operation), verb.equals("add"))
                        .forEach(field -> changes.add(new Change(field.path(), operation.at("value"))));
            }
        }
        if (!patch.where().equals(object.tree().where())) {
            patch.entries().forEach((key, value) -> {
                if (key.equals("metadata")) {
                    // Name and namespace only say which object is meant.
                    Stream.of("labels", "annotations")
                            .filter(part -> value.at(part).exists())
                            .forEach(part -> merge(object.at(key, part), part, value.at(part), changes));
                } else if (!key.equals("apiVersion") && !key.equals("kind")) {
                    merge(key.equals("$patch") ? object.root() : object.at(key), key, value, changes);
                }
            });
        }
    }

    private void merge(Field field, String key, Field patch, List<Change> changes) {
        List<String> keys = object.isCustom() ? List.of() : MERGE_KEYS.getOrDefault(key, List.of());
        if (!keys.isEmpty() && !field.items().isEmpty() && !patch.items().isEmpty()) {
            for (Field item : patch.items()) {
                String id = keys.stream()
                        .filter(each -> item.at(each).exists())
                        .findFirst()
                        .orElse(keys.get(0));
                Field same = field.items().stream()
                        .filter(each -> each.at(id).written().equals(item.at(id).written()))
                        .findFirst()
                        .orElse(item.at(id).exists() ? field.at(NEW_ITEM) : field);
                merge(same, "", item, changes);
                changes.remove(new Change(same.at(id).path(), item.at(id)));
            }
        } else if (field.entries().isEmpty()
                || patch.entries().isEmpty()
                || patch.at("$patch").exists()) {
            changes.add(new Change(field.path(), patch));
        } else {
            patch.entries().forEach((below, value) -> merge(field.at(below), below, value, changes));
        }
    }

    /** The fields that some steps lead to. In a list, a step is a position, {@code *}, or {@code key=value}. */
    private static Stream<Field> fields(Field from, List<String> steps, boolean inserts) {
        if (steps.isEmpty()) {
            return Stream.of(from);
        }
        String step = steps.get(0);
        String[] pair = step.split("=", 2);
        List<Field> next = from.items().stream()
                .filter(item -> step.equals("*")
                        || item.path().endsWith("[" + step + "]") && !(inserts && steps.size() == 1)
                        || pair.length == 2 && item.at(pair[0]).written().equals(pair[1]))
                .toList();
        return (next.isEmpty() ? Stream.of(from.at(from.items().isEmpty() ? step : NEW_ITEM)) : next.stream())
                .flatMap(field -> fields(field, steps.subList(1, steps.size()), inserts));
    }

    private void addReplacements(Kustomization kustomization, List<Change> changes) {
        kustomization.replacementTargets().stream()
                .filter(target ->
                        Patch.selects(target.at("select", "kind"), target.at("select", "name"), object, around))
                .flatMap(target -> target.at("fieldPaths").exists()
                        ? target.at("fieldPaths").words().stream()
                        : Stream.of("metadata.name"))
                .map(path -> STEP.matcher(path)
                        .results()
                        .map(step -> step.group().replaceAll("[\\[\\]]", ""))
                        .toList())
                .flatMap(steps -> fields(object.root(), steps, false))
                .forEach(field -> changes.add(unknown(field)));
    }

    /** What the settings for labels, namespace, images, vars and generators write into the object. */
    private void addValues(Kustomization kustomization, List<Change> changes) {
        kustomization.labels().filter(labels -> !labels.entries().isEmpty()).forEach(labels -> {
            changes.add(new Change(object.at("metadata", "labels", NEW_ITEM).path(), labels));
            selectors().forEach(selector -> merge(selector, "", labels, changes));
        });
        if (kustomization.at("namespace").exists()
                || kustomization.at("targetNamespace").exists()) {
            namespaces().forEach(field -> changes.add(unknown(field)));
        }
        // Argo CD writes an image as old=new.
        kustomization.items("images").forEach(image -> Workload.of(object).stream()
                .flatMap(workload -> workload.spec().allContainers().stream())
                .map(container -> container.at("image"))
                .filter(own -> isImage(
                        own.textOrEmpty(),
                        image.at("name").textOr(image.textOrEmpty().split("=")[0])))
                .forEach(own -> changes.add(unknown(own))));
        kustomization.items("vars").forEach(variable -> object.root()
                .placeholders()
                .filter(text ->
                        text.textOrEmpty().contains("$(" + variable.at("name").textOrEmpty() + ")"))
                .forEach(text -> changes.add(unknown(text))));
        kustomization
                .generators()
                .filter(generator -> generator.at("name").textOrEmpty().equals(object.name()))
                .forEach(generator -> changes.add(unknown(object.at("data"))));
    }

    /** Whether an image has this name, which is a regular expression, with or without a tag or digest. */
    static boolean isImage(String image, String name) {
        return image.equals(name)
                || image.startsWith(name + ":")
                || image.startsWith(name + "@")
                || Patch.matches(name, withoutTag(image));
    }

    static String withoutTag(String image) {
        return image.replaceFirst("(:[^/@]*)?(@.*)?$", "");
    }

    private Stream<Field> selectors() {
        return Stream.of(object.at("spec", "selector"), object.at("spec", "podSelector"))
                .map(selector -> selector.at("matchLabels").exists() ? selector.at("matchLabels") : selector);
    }

    private Stream<Field> namespaces() {
        return Stream.of(
                        "metadata " + (object.kind().equals("Namespace") ? "name" : "namespace"),
                        "subjects * namespace",
                        "spec service namespace",
                        "webhooks * clientConfig service namespace")
                .flatMap(steps -> fields(object.root(), List.of(steps.split(" ")), false));
    }

    private static Change unknown(Field field) {
        return new Change(field.path(), field.at(NEW_ITEM));
    }
}
