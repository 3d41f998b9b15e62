package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.util.List;
import java.util.Optional;
import redisha.finding.Severity;
import redisha.finding.SimilarWord;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;

/**
 * An object that another one names and the input does not have.
 *
 * @param severity an error when the name is probably misspelt; otherwise less, since the cluster may have the object
 * @param problem what is missing, and what there is instead
 */
record MissingObject(Severity severity, String problem) {
    /** Among more names nearly every one is similar to another. */
    private static final int MOST_NAMES = 100;

    /** Empty when no name is given, the object exists, or the input has no object of its kind to compare it with. */
    static Optional<MissingObject> find(Input input, String kind, String namespace, Field field) {
        String name = field.textOrEmpty();
        Manifests all = input.manifests();
        List<Manifest> others = all.ofKind(kind).toList();
        if (name.isEmpty()
                || others.isEmpty()
                || all.find(kind, namespace, name).isPresent()) {
            return Optional.empty();
        }
        Optional<Manifest> elsewhere =
                others.stream().filter(other -> other.name().equals(name)).findFirst();
        if (elsewhere.isPresent()) {
            return Optional.of(new MissingObject(
                    Severity.WARNING,
                    "the " + kind + " " + quoted(name) + " of this input is in the namespace "
                            + quoted(elsewhere.get().namespace()) + ", not in " + quoted(namespace)));
        }
        List<String> names = others.stream()
                .filter(other -> Manifests.sameNamespace(other.namespace(), namespace))
                .map(Manifest::name)
                .filter(other -> !withoutDigits(other).equals(withoutDigits(name)))
                .toList();
        Optional<String> near = others.size() > MOST_NAMES ? Optional.empty() : SimilarWord.of(name, names);
        return Optional.of(new MissingObject(
                near.isPresent() ? Severity.ERROR : Severity.INFO,
                "no " + kind + " of this input is named " + quoted(name)
                        + near.map(other -> ", but one is named " + quoted(other))
                                .orElse("")));
    }

    void report(Field name, String remedy, Findings findings) {
        findings.ofMissingObject().add(severity, name, problem, remedy);
    }

    /** The same for cache-1, cache-2 and so on, which are similar on purpose. */
    private static String withoutDigits(String name) {
        return name.replaceAll("\\d", "");
    }
}
