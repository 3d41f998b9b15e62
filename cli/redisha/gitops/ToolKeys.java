package redisha.gitops;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import redisha.finding.Shown;
import redisha.finding.SimilarWord;
import redisha.gitops.Unseen.Reach;
import redisha.manifest.Field;
import redisha.manifest.NameFormat;
import redisha.values.ValuesSchema;
import redisha.yaml.Tree;

/** Finds the keys of a declaration that its tool does not have, or not in this place. */
final class ToolKeys {
    /** The keys under which some tool has values. */
    private static final Pattern OF_VALUES =
            Pattern.compile("(?i)(additional)?values?(object|content|from|files?|inline|secrets)?|helm");

    /** The keys whose maps have values, or are checked by themselves. */
    private static final Pattern HAS_VALUES =
            Pattern.compile(OF_VALUES + "|chart|labels|set|source|spec|status|template");

    private static final String MISPLACED = "Check its indentation.";

    private ToolKeys() {}

    /** As {@link #check}, for the map in which a value that has lost its indentation ends up. */
    static void checkBesideValues(ValueLayers values, Field settings, String known) {
        values.beside().addAll(unknown(settings, known));
        check(values, settings, known);
    }

    /**
     * A key that redisha does not know may bring values, so the release is not checked.
     *
     * @param known all keys of the tool in this map, with spaces between them
     */
    static void check(ValueLayers values, Field settings, String known) {
        for (Tree.Entry entry : unknown(settings, known)) {
            Optional<String> typo = SimilarWord.didYouMean(entry.key(), List.of(known.split(" ")));
            if (typo.isPresent()
                    || OF_VALUES.matcher(entry.key()).matches()
                    || ValuesSchema.load().key(entry.key()).isPresent()) {
                addMisplaced(values, entry, typo.orElse(MISPLACED));
            } else {
                String reason = "redisha does not know the key " + NameFormat.quoted(Shown.name(entry.key()));
                values.addUnseen(entry.where(), reason, Reach.VALUES);
            }
        }
        settings.entries().forEach((key, below) -> {
            if (!HAS_VALUES.matcher(key).matches() && List.of(known.split(" ")).contains(key)) {
                checkPlaceOfValues(values, below);
            }
        });
    }

    /** For a map that has no values of its own. */
    static void checkPlaceOfValues(ValueLayers values, Field settings) {
        unknown(settings, "helm").stream()
                .filter(entry -> OF_VALUES.matcher(entry.key()).matches())
                .forEach(entry -> addMisplaced(values, entry, MISPLACED));
    }

    private static List<Tree.Entry> unknown(Field settings, String known) {
        List<String> keys = List.of(known.split(" "));
        return settings.tree() instanceof Tree.Mapping map
                ? map.entries().values().stream()
                        .filter(entry -> !keys.contains(entry.key())
                                && !Trees.field(entry.value()).isEmptyOrAbsent())
                        .toList()
                : List.of();
    }

    static void addMisplaced(ValueLayers values, Tree.Entry entry, String hint) {
        values.warn(entry.where(), entry.key(), "is not read here, so it has no effect", hint);
        values.addUnseen(entry.where(), "a key is misspelt or in the wrong place", Reach.NOTHING);
    }
}
