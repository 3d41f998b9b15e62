package redisha.validate.input;

import static redisha.manifest.NameFormat.quoted;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Workload;
import redisha.yaml.Placeholder;

/** Finds patches that do not fit the fields of their objects. Nothing is built, so these are warnings. */
final class FitCheck {
    private final List<Kustomization> included;
    private final Kustomizations kustomizations;

    /** @param included a kustomization and those that it includes, all of whose patches were read */
    FitCheck(Kustomizations kustomizations, List<Kustomization> included) {
        this.included = included;
        this.kustomizations = kustomizations;
    }

    /** @param targets the objects that the patch may select; it is reported if it fits none */
    List<Finding> check(Patch patch, List<Manifest> targets) {
        List<Finding> findings = new ArrayList<>();
        for (Field operation : patch.content().items()) {
            Field path = operation.at("path");
            if (!Placeholder.isIn(path.textOrEmpty())
                    && targets.stream()
                            .allMatch(object -> missing(operation, object).isPresent())) {
                findings.add(Finding.warning(
                        TargetCheck.NO_TARGET,
                        path.where(),
                        path.path(),
                        targets.get(0).id() + " has no "
                                + quoted(missing(operation, targets.get(0)).orElseThrow()) + ", and no patch adds it",
                        "Correct the path, or add that field first."));
            }
        }
        patch.content().at("spec", "template", "metadata", "labels").entries().forEach((key, label) -> {
            if (targets.stream().allMatch(object -> leavesSelector(key, label, object))) {
                findings.add(Finding.warning(
                        KustomizationCheck.BAD_PATCH,
                        label.where(),
                        label.path(),
                        "with this label the pods no longer match the selector of "
                                + targets.get(0).id(),
                        "Change spec.selector too, or use another label."));
            }
        });
        return findings;
    }

    private Changes changes(Manifest object) {
        return new Changes(object, kustomizations, List.of(), included);
    }

    private boolean leavesSelector(String key, Field label, Manifest object) {
        Field wanted = object.at("spec", "selector", "matchLabels", key);
        return Workload.isWorkload(object)
                && wanted.exists()
                && !wanted.written().equals(label.written())
                && !changes(object).some(change -> Changes.isAtOrBelow(wanted.path(), change.path()));
    }

    /** The beginning of the path of an operation, up to the step that kustomize will not find. */
    private Optional<String> missing(Field operation, Manifest object) {
        List<String> steps = Patch.steps(operation);
        String verb = operation.at("op").textOrEmpty();
        List<String> suppliers = new ArrayList<>();
        Field field = object.root();
        for (int index = 0; index < steps.size(); index++) {
            String step = steps.get(index);
            List<Field> items = field.items();
            boolean isLast = index == steps.size() - 1;
            if (step.matches("-\\d+")
                    || isLast && !verb.equals("remove") && !(verb.equals("replace") && !items.isEmpty())) {
                break;
            }
            Field next = step.matches("\\d{1,9}") && Integer.parseInt(step) < items.size()
                    ? items.get(Integer.parseInt(step))
                    : field.at(items.isEmpty() ? step : Changes.NEW_ITEM);
            // A position means another item once a patch adds, removes or merges one.
            suppliers.add(field.at(Changes.NEW_ITEM).path());
            if (next.tree() == null) {
                return isSupplied(next, step, suppliers, operation, object)
                        ? Optional.empty()
                        : Optional.of("/" + String.join("/", steps.subList(0, index + 1)));
            }
            items.stream().filter(item -> !item.equals(next)).forEach(item -> suppliers.add(item.path()));
            field = next;
        }
        return Optional.empty();
    }

    private boolean isSupplied(Field absent, String key, List<String> others, Field operation, Manifest object) {
        // kustomize keeps annotations of its own in each object while it builds.
        return absent.path().equals("metadata.annotations")
                || included.stream().anyMatch(each -> writes(each, key))
                || changes(object)
                        .some(change -> !change.value().equals(operation.at("value"))
                                && (Changes.isAtOrBelow(absent.path(), change.path())
                                        || others.stream()
                                                .anyMatch(other -> other.endsWith(Changes.NEW_ITEM)
                                                        ? other.equals(change.path())
                                                        : Changes.isAtOrBelow(change.path(), other))));
    }

    /** Whether the settings for labels, annotations, replicas or the namespace may add this key. */
    private static boolean writes(Kustomization kustomization, String key) {
        Field annotations = kustomization.at("commonAnnotations");
        return Stream.concat(kustomization.labels(), Stream.of(annotations))
                        .anyMatch(pairs -> pairs.at(key).exists())
                || switch (key) {
                    case "annotations" -> annotations.exists();
                    case "labels", "matchLabels", "selector" ->
                        kustomization.labels().anyMatch(Field::exists);
                    case "replicas", "namespace" -> kustomization.at(key).exists();
                    default -> false;
                };
    }
}
