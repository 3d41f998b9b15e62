package redisha.validate.repository;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Workload;
import redisha.yaml.KeyPath;

/** The fields of one object that kustomize sets or removes. A field is the list of its keys, without places in lists. */
public final class Changes {
    /** A step of a replacement's field path: in brackets, where it may have dots, or up to the next dot. */
    private static final Pattern STEP = Pattern.compile("\\[[^]]*]|[^.\\[]+");

    /** A step that picks items of a list. */
    private static final Pattern ITEM = Pattern.compile("\\d+|[-*]|.*=.*");

    private final Manifest object;
    private final Set<List<String>> fields = new HashSet<>();

    Changes(Manifest object, List<Kustomization> kustomizations) {
        this.object = object;
        for (Kustomization kustomization : kustomizations) {
            addPatches(kustomization);
            addReplacements(kustomization);
            addLabels(kustomization);
            addNamespace(kustomization);
            addImages(kustomization);
            addGenerated(kustomization);
        }
    }

    /** Whether the field at this path changes, or one above or below it. */
    public boolean reach(String path) {
        List<String> keys = keys(path);
        return fields.stream().anyMatch(field -> {
            int shared = Math.min(field.size(), keys.size());
            return field.subList(0, shared).equals(keys.subList(0, shared));
        });
    }

    /** Whether something changes at or below one of these keys, wherever they stand. */
    public boolean reachAny(List<String> keys) {
        return fields.stream().anyMatch(field -> !Collections.disjoint(field, keys));
    }

    private void addPatches(Kustomization kustomization) {
        kustomization.items("patchesStrategicMerge").forEach(patch -> kustomization
                .content(patch)
                .forEach(content -> addPatch(content, patch.at("target"))));
        kustomization.patches().forEach(patch -> Stream.of(patch, patch.at("path"), patch.at("patch"))
                .flatMap(setting -> kustomization.content(setting).stream())
                .forEach(content -> addPatch(content, patch.at("target"))));
    }

    private void addPatch(Field patch, Field target) {
        boolean applies = target.exists()
                ? isTarget(target.at("kind"), target.at("name"))
                : isTarget(patch.at("kind"), patch.at("metadata", "name"));
        if (!applies) {
            return;
        }
        for (Field operation : patch.items()) {
            List<String> keys = Stream.of(operation.at("path").textOrEmpty().split("/"))
                    .filter(step -> !step.isEmpty() && !ITEM.matcher(step).matches())
                    .map(step -> step.replace("~1", "/").replace("~0", "~"))
                    .toList();
            addValue(keys, operation.at("value"));
        }
        patch.entries().forEach((key, value) -> {
            if (key.equals("metadata")) {
                // Name and namespace only say which object is meant.
                Stream.of("labels", "annotations")
                        .filter(part -> value.at(part).exists())
                        .forEach(part -> addValue(List.of(key, part), value.at(part)));
            } else if (!key.equals("apiVersion") && !key.equals("kind")) {
                addValue(List.of(key), value);
            }
        });
    }

    private void addValue(List<String> keys, Field value) {
        if (value.entries().isEmpty() && value.items().isEmpty()
                || value.at("$patch").exists()) {
            fields.add(keys);
        }
        value.items().forEach(item -> addValue(keys, item));
        value.entries().forEach((key, below) -> {
            List<String> longer = new ArrayList<>(keys);
            longer.add(key);
            addValue(longer, below);
        });
    }

    private void addReplacements(Kustomization kustomization) {
        kustomization
                .items("replacements")
                .flatMap(each -> Stream.concat(Stream.of(each), kustomization.content(each.at("path")).stream()))
                .flatMap(each -> Stream.concat(Stream.of(each), each.items().stream()))
                .flatMap(replacement -> replacement.at("targets").items().stream())
                .filter(target -> isTarget(target.at("select", "kind"), target.at("select", "name")))
                .flatMap(target -> target.at("fieldPaths").exists()
                        ? target.at("fieldPaths").words().stream()
                        : Stream.of("metadata.name"))
                .forEach(path -> fields.add(STEP.matcher(path)
                        .results()
                        .map(step -> step.group().replaceAll("[\\[\\]]", ""))
                        .filter(step -> !ITEM.matcher(step).matches())
                        .toList()));
    }

    /** A label that both a selector and its pods get changes the result only if it replaces one, or is the only one. */
    private void addLabels(Kustomization kustomization) {
        Set<String> labels = new HashSet<>(
                kustomization.settings().at("commonLabels").entries().keySet());
        kustomization
                .items("labels")
                .filter(each -> each.at("includeSelectors").isTrue()
                        || each.at("includeTemplates").isTrue()
                        || each.at("fields").exists())
                .forEach(each -> labels.addAll(each.at("pairs").entries().keySet()));
        for (Field selector : List.of(object.at("spec", "selector"), object.at("spec", "podSelector"))) {
            Field written = selector.at("matchLabels").tree() == null ? selector : selector.at("matchLabels");
            boolean isSet = written.isEmptyOrAbsent()
                    ? !labels.isEmpty()
                    : !Collections.disjoint(written.entries().keySet(), labels);
            if (isSet || hasTransformers(kustomization)) {
                fields.add(keys(selector.path()));
            }
        }
    }

    private void addNamespace(Kustomization kustomization) {
        Field settings = kustomization.settings();
        if (settings.at("namespace").exists()
                || settings.at("targetNamespace").exists()
                || kustomization.isComponent()
                || hasTransformers(kustomization)) {
            fields.add(List.of("metadata", "namespace"));
            fields.add(List.of("subjects", "namespace"));
            fields.add(List.of("spec", "service", "namespace"));
            fields.add(List.of("webhooks", "clientConfig", "service", "namespace"));
            if (object.kind().equals("Namespace")) {
                fields.add(List.of("metadata", "name"));
            }
        }
    }

    /** Transformers are plugins. Those that come with kustomize are mostly used for labels and namespaces. */
    private static boolean hasTransformers(Kustomization kustomization) {
        return !kustomization.settings().at("transformers").isEmptyOrAbsent();
    }

    private void addImages(Kustomization kustomization) {
        // Argo CD writes an image as old=new.
        List<String> names = kustomization
                .items("images")
                .map(image -> image.at("name").textOr(image.textOrEmpty().replaceFirst("=.*", "")))
                .toList();
        Workload.of(object).stream()
                .flatMap(workload -> workload.spec().allContainers().stream())
                .map(container -> container.at("image"))
                .filter(image -> names.stream().anyMatch(image.textOrEmpty()::startsWith))
                .forEach(image -> fields.add(keys(image.path())));
    }

    private void addGenerated(Kustomization kustomization) {
        if (kustomization
                .generators()
                .anyMatch(generator -> generator.at("behavior").exists()
                        && generator.at("name").textOrEmpty().equals(object.name()))) {
            fields.add(List.of("data"));
        }
    }

    /** A target is a regular expression, and may have the prefix that a kustomization gives to names. */
    private boolean isTarget(Field kind, Field name) {
        return matches(kind, object.kind())
                && (matches(name, object.name()) || name.textOrEmpty().contains(object.name()));
    }

    private static boolean matches(Field pattern, String text) {
        try {
            return text.matches(pattern.textOr(".*"));
        } catch (PatternSyntaxException noPattern) {
            return text.equals(pattern.textOrEmpty());
        }
    }

    private static List<String> keys(String path) {
        return KeyPath.keys(path.replaceAll("\\[\\d+]", ""));
    }
}
