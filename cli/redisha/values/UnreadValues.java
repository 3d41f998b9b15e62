package redisha.values;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.finding.Shown;
import redisha.finding.SimilarWord;
import redisha.values.ValuesSearch.Section;
import redisha.yaml.Tree;

/** Reports what looks like values of redis-ha in the parts of a file that are not read. */
final class UnreadValues {
    private static final Set<String> DISTINCTIVE = Set.of("haproxy", "sentinel", "hardAntiAffinity");
    private static final String ALIAS_SUFFIX = "(-?\\d+|-[a-z])$";

    private final ValuesShape shape;
    private final MergedValues merged;
    private final List<Finding> findings = new ArrayList<>();

    UnreadValues(ValuesShape shape, MergedValues merged) {
        this.shape = shape;
        this.merged = merged;
    }

    /** @param chosen whether the user chose the section with {@code --under} */
    List<Finding> in(List<ValuesFile> files, boolean chosen) {
        List<Section> sections =
                files.stream().flatMap(file -> file.section().stream()).toList();
        for (ValuesFile file : files) {
            file.section().ifPresent(section -> section.unread().forEach(more -> elsewhere(section, more)));
            if (!chosen) {
                file.section().ifPresent(this::beside);
                file.section().filter(section -> section.owner() == null).ifPresent(section -> section.beside()
                        .forEach(entry -> misnamed(entry, name(section))));
                otherDocuments(file);
            }
            if (!sections.isEmpty() && file.section().isEmpty()) {
                if (shape.fitsBeside(file.whole(), sections.get(0))) {
                    plainFile(file.whole(), sections.get(0));
                } else if (!chosen) {
                    skippedFile(file.whole(), sections.get(0));
                }
            }
        }
        return findings;
    }

    /** A key beside the section belongs to the parent chart, or has lost its indentation. */
    private void beside(Section section) {
        boolean noParent = section.owner() != null
                || section.beside().stream()
                        .allMatch(entry -> shape.isOurs(entry) && !ValuesShape.OF_PARENTS_TOO.contains(entry.key()));
        for (Tree.Entry entry : section.beside()) {
            if (!isLost(entry) || section.values().get(entry.key()) instanceof Tree.Scalar) {
                continue;
            }
            boolean vital = VitalKeys.asksFor(entry.key(), entry.value());
            if (vital || DISTINCTIVE.contains(entry.key()) || noParent && section.owner() == null) {
                add(
                        vital && (noParent || entry.key().equals("auth")),
                        entry,
                        "stands outside the values of redis-ha (" + section.path() + "), so it has no effect",
                        "Move it there. If it belongs to another chart, give --under " + section.path() + ".");
            }
        }
    }

    private void otherDocuments(ValuesFile file) {
        int line = file.section().map(section -> section.tree().where().line()).orElse(0);
        long read = Math.max(
                0,
                file.documents().stream()
                                .filter(each -> each.where().line() <= line)
                                .count()
                        - 1);
        for (int i = 0; i < file.documents().size(); i++) {
            if (i != read && file.documents().get(i) instanceof Tree.Mapping map && !ValuesFile.isObject(map)) {
                map.entries().values().stream().filter(this::isLost).forEach(entry -> {
                    boolean vital = VitalKeys.asksFor(entry.key(), entry.value());
                    // A file without a section has a warning about its second document already.
                    if (vital || file.section().isPresent()) {
                        add(
                                vital,
                                entry,
                                "is in a document that is not read",
                                "Give each document as a file of its own.");
                    }
                });
            }
        }
    }

    /** A file without the section is read as our values, although it may be meant for the parent chart. */
    private void plainFile(Tree.Mapping file, Section section) {
        List<Tree.Entry> ofParent = shape.ofParent(file, section);
        for (Tree.Entry entry : file.entries().values()) {
            boolean shared = entry.key().equals("image")
                    || section.isInParent() && ValuesShape.OF_PARENTS_TOO.contains(entry.key())
                    || section.beside().stream().anyMatch(other -> other.key().equals(entry.key()));
            if (ofParent.contains(entry)) {
                add(
                        false,
                        entry,
                        "is not read, because Helm would give it to the parent chart",
                        "If it is meant for redis-ha, move it below " + section.path() + ".");
            } else if (shared && section.owner() == null && shape.isOurs(entry)) {
                add(
                        false,
                        entry,
                        "is taken for a value of redis-ha, but Helm would give it to the parent chart",
                        "Move it below " + section.path() + ", or leave this file out.");
            }
        }
    }

    /** The name of the section with a typo, or as part of a dotted key. */
    private void misnamed(Tree.Entry entry, String name) {
        String key = entry.key();
        // Aliases such as cache-a and cache-b, or redis-ha and redis-ha2, are releases of their own.
        boolean sibling = key.replaceFirst(ALIAS_SUFFIX, "").equals(name.replaceFirst(ALIAS_SUFFIX, ""));
        if (key.startsWith(name + ".")) {
            add(
                    VitalKeys.asksFor(key, entry.value()),
                    entry,
                    "is one key with dots, so it has no effect",
                    "Write it as nested keys below '" + name + "'.");
        } else if (!sibling
                && SimilarWord.distance(key, name) <= 1
                && entry.value() instanceof Tree.Mapping map
                && shape.fits(map)) {
            add(
                    true,
                    entry,
                    "unknown key",
                    "Did you mean '" + name + "'? If it belongs to another chart, name the section with --under.");
        }
    }

    private static String name(Section section) {
        return section.path().substring(section.path().lastIndexOf('.') + 1);
    }

    /** A file that is taken for more values of the parent chart. */
    private void skippedFile(Tree.Mapping file, Section section) {
        for (Tree.Entry entry : file.entries().values()) {
            misnamed(entry, section.owner() == null ? name(section) : "redis-ha");
            if (!entry.key().equals("global") && isLost(entry) && VitalKeys.asksFor(entry.key(), entry.value())) {
                add(
                        true,
                        entry,
                        "is not read, because this file has no section for redis-ha",
                        "Move it into one. If it belongs to another chart, name the section with --under.");
            }
        }
    }

    /** Single values that a HelmRelease or an Application sets outside its values. */
    private void elsewhere(Section section, Tree.Entry more) {
        String prefix = section.owner() != null ? "" : name(section) + ".";
        if (more.value() instanceof Tree.Mapping map) {
            map.entries().values().forEach(entry -> setElsewhere(entry, prefix, more.key()));
        } else if (more.value() instanceof Tree.Sequence list) {
            String field = more.key().startsWith("values") ? "targetPath" : "name";
            for (Tree item : list.items()) {
                if (item instanceof Tree.Mapping map && map.get(field) instanceof Tree.Scalar name) {
                    setElsewhere(new Tree.Entry(name.source(), name.where(), name), prefix, more.key());
                }
            }
        }
    }

    private void setElsewhere(Tree.Entry entry, String prefix, String place) {
        if (!entry.key().startsWith(prefix)) {
            return;
        }
        String path = entry.key().substring(prefix.length());
        boolean given = merged.at(path) != null && !merged.where(path).isBuiltIn();
        if (!given && VitalKeys.asksFor(path, entry.value())) {
            add(
                    true,
                    entry,
                    "is set in " + place + ", which is not read",
                    "Give " + Shown.name(path) + " with -f or --set as well.");
        }
    }

    private boolean isLost(Tree.Entry entry) {
        return !entry.key().equals("enabled")
                && shape.isOurs(entry)
                && !VitalKeys.isInEffect(entry.value(), merged.root().get(entry.key()));
    }

    private void add(boolean error, Tree.Entry entry, String problem, String hint) {
        findings.add(new Finding(
                ValuesFile.RULE, error ? Severity.ERROR : Severity.WARNING, entry.where(), entry.key(), problem, hint));
    }
}
