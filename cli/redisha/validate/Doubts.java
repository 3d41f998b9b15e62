package redisha.validate;

import static redisha.validate.input.Changes.isAtOrBelow;

import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.manifest.CustomResources;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.validate.input.Changes;
import redisha.validate.input.Changes.Change;
import redisha.validate.input.Part;
import redisha.validate.input.Repository;
import redisha.validate.input.Unchecked;
import redisha.validate.rule.RuleText;
import redisha.validate.rule.RuleText.Judged;
import redisha.yaml.KeyPath;
import redisha.yaml.Placeholder;

/**
 * Schemas and rules take objects as they are written, and the input as all there is. This class takes back what they
 * cannot know. A finding about a field that is certainly replaced becomes a note. An error becomes a warning if
 * something that redisha cannot see may supply the rest.
 */
final class Doubts {
    private final Repository repository;
    private final Part part;
    private final boolean isFinished;
    private final Map<String, List<Manifest>> byId;

    /** The objects that lack a field, and the fields in which a placeholder stands for something other than a text. */
    private final Set<Manifest> incomplete = new HashSet<>();

    private final Set<Field> unreadable = new HashSet<>();

    private final Map<Manifest, List<Field>> placeholders = new IdentityHashMap<>();

    /** @param isFinished the objects go to the cluster as they are */
    Doubts(Repository repository, Part part, boolean isFinished, List<Finding> findings) {
        this.repository = repository;
        this.part = part;
        this.isFinished = isFinished;
        this.byId = part.own().stream().collect(Collectors.groupingBy(Manifest::id));
        findings.forEach(finding -> field(finding).ifPresent(field -> {
            if (finding.severity() == Severity.ERROR && isAbsent(finding, field)) {
                incomplete.add(field.manifest());
            } else if (finding.rule().equals("schema/type") && isPlaceholder(field)) {
                unreadable.add(field);
            }
        }));
    }

    /** The finding as it can be upheld. */
    Finding weighed(Finding finding) {
        return field(finding)
                .filter(field -> !finding.rule().equals(Unchecked.NO_SCHEMA.rule()))
                .map(field -> unchecked(finding, field)
                        .map(reason -> reason.insteadOf(finding))
                        .orElseGet(() ->
                                doubt(finding, field).map(finding::inDoubt).orElse(finding)))
                .orElse(finding);
    }

    /** Of several objects with its id, a finding is in the last one that begins before it. */
    private Optional<Field> field(Finding finding) {
        return byId.getOrDefault(finding.object(), List.of()).stream()
                .filter(object -> object.tree().where().compareTo(finding.where()) <= 0)
                .max(Comparator.comparing(object -> object.tree().where()))
                .map(object -> object.root().closest(finding.subject()));
    }

    private static boolean isAbsent(Finding finding, Field field) {
        return !field.path().equals(finding.subject()) || !field.exists();
    }

    private Optional<Unchecked> unchecked(Finding finding, Field field) {
        RuleText rule = RuleText.of(finding.rule());
        Manifest object = field.manifest();
        if (isFinished) {
            return Optional.empty();
        }
        if (object.isEncrypted()
                && (finding.subject().equals("sops")
                        || rule.judges() != Judged.KEY && field.textOrEmpty().startsWith("ENC["))) {
            return Optional.of(Unchecked.ENCRYPTED);
        }
        if (hasPlaceholder(finding, field, rule)) {
            return Optional.of(Unchecked.PLACEHOLDER);
        }
        if (finding.severity() == Severity.ERROR && isAbsent(finding, field) && isMergedByArgo(object)) {
            return Optional.of(Unchecked.PATCH);
        }
        return isReplaced(finding, field, rule) ? Optional.of(Unchecked.KUSTOMIZED) : Optional.empty();
    }

    /** Whether kustomize always sets the field, or brings all names that it asks for. */
    private boolean isReplaced(Finding finding, Field field, RuleText rule) {
        List<String> names = values(field).toList();
        Predicate<Change> supplies = change -> isRead(change.path(), rule)
                && !names.isEmpty()
                && names.stream().allMatch(name -> mentions(change, name));
        Predicate<Change> sets = change -> isAtOrBelow(finding.subject(), change.path())
                || isAbsent(finding, field) && isAtOrBelow(change.path(), finding.subject());
        return repository.changes(field.manifest()).always(sets.or(supplies))
                || others(field, rule).map(repository::changes).anyMatch(other -> other.always(supplies))
                || finding.missesObject() && repository.generates(field.textOrEmpty(), field.manifest());
    }

    private boolean mayBeChanged(Finding finding, Field field, RuleText rule) {
        Predicate<Change> supplies =
                change -> isRead(change.path(), rule) && values(field).anyMatch(name -> mentions(change, name));
        Predicate<Change> touches = change -> isAtOrBelow(finding.subject(), change.path())
                || rule.judges() != Judged.KEY && isAtOrBelow(change.path(), finding.subject())
                || isRead(change.path(), rule) && !change.path().contains(Changes.NEW_ITEM);
        return repository.changes(field.manifest()).some(touches.or(supplies))
                || others(field, rule).map(repository::changes).anyMatch(other -> other.some(supplies));
    }

    private boolean hasPlaceholder(Finding finding, Field field, RuleText rule) {
        if (rule.judges() == Judged.VARIABLE) {
            return false;
        }
        if (rule.judges() == Judged.KEY) {
            return Placeholder.isIn(finding.subject().replace("\\", ""));
        }
        if (finding.rule().startsWith("ha/")) {
            // These rules read scripts and commands, which have variables of their own.
            return !field.textOrEmpty().contains(" ")
                    && !finding.subject().matches(".*(data|command|args)\\b.*")
                    && isPlaceholder(field);
        }
        // To a rule about a field, a placeholder for a number, switch, list or map in that field looks like no value.
        return isPlaceholder(field)
                || !isAbsent(finding, field)
                        && !finding.rule().startsWith("schema/")
                        && (field.children().anyMatch(unreadable::contains)
                                || !rule.reads().isEmpty()
                                        && field.placeholders().findAny().isPresent());
    }

    private static List<Field> placeholdersIn(Manifest object) {
        return object.root().placeholders().filter(Doubts::isPlaceholder).toList();
    }

    /** Chainsaw evaluates a value in parentheses. */
    private static boolean isPlaceholder(Field field) {
        String value = field.textOrEmpty().strip();
        return !value.contains("\n") && (Placeholder.isIn(value) || value.matches("\\(.*(\\$\\w|\\w\\().*\\)"));
    }

    /** With these two options, Argo CD applies a part of an object to the one in the cluster. */
    private static boolean isMergedByArgo(Manifest object) {
        String options = object.at("metadata", "annotations", "argocd.argoproj.io/sync-options")
                .textOrEmpty();
        return options.contains("ServerSideApply=true") && options.contains("Validate=false");
    }

    /** Why an error may be none. */
    private Optional<String> doubt(Finding finding, Field field) {
        RuleText rule = RuleText.of(finding.rule());
        Manifest object = field.manifest();
        if (finding.severity() != Severity.ERROR) {
            return Optional.empty();
        }
        if (mayBeChanged(finding, field, rule)) {
            return Optional.of("kustomize may change that");
        }
        if (!isFinished
                && Stream.concat(Stream.of(object), others(field, rule))
                        .filter(each -> !rule.reads().isEmpty())
                        .flatMap(each -> placeholders.computeIfAbsent(each, Doubts::placeholdersIn).stream())
                        .anyMatch(text -> isRead(text.path(), rule))) {
            return Optional.of("a placeholder may stand for it");
        }
        if (incomplete.contains(object)
                && !object.name().isEmpty()
                && mayBeCompleted(finding, field, rule)
                && repository.isUnused(object)) {
            return Optional.of("nothing is known to apply this file, so it may be a part of an object");
        }
        if (!finding.missesObject()) {
            return Optional.empty();
        }
        return part.isAll()
                ? part.all().stream()
                        .filter(other -> CustomResources.mayMakeObjects(other, object.namespace()))
                        .map(other -> other.id() + " may make more objects")
                        .findFirst()
                : Optional.of("another folder, a chart or a remote base may bring it");
    }

    /** Whether the rest of an object could mend this. A wrong key or value is wrong in a part too. */
    private static boolean mayBeCompleted(Finding finding, Field field, RuleText rule) {
        return rule.judges() != Judged.KEY
                && (isAbsent(finding, field)
                        || rule.judges() != Judged.VALUE
                                && (field.written().isEmpty() || !rule.reads().isEmpty()));
    }

    /** The objects with which a rule may have compared a field. */
    private Stream<Manifest> others(Field field, RuleText rule) {
        return rule.reads().isEmpty()
                ? Stream.empty()
                : part.all().stream()
                        .filter(other -> !other.kind().equals(field.manifest().kind()));
    }

    private static boolean isRead(String path, RuleText rule) {
        return !rule.reads().isEmpty()
                && KeyPath.keys(path.replaceAll("\\[\\d+]", "")).stream().anyMatch(rule.reads()::contains);
    }

    private static Stream<String> values(Field field) {
        return field.written().isEmpty() ? field.children().flatMap(Doubts::values) : Stream.of(field.written());
    }

    /** Whether a change may bring this name. */
    private static boolean mentions(Change change, String name) {
        return change.value().tree() == null
                || KeyPath.keys(change.path()).contains(name)
                || change.value().entries().containsKey(name)
                || values(change.value()).anyMatch(name::equals);
    }
}
