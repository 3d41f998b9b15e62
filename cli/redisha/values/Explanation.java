package redisha.values;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import redisha.finding.UserError;
import redisha.yaml.JsonWriter;
import redisha.yaml.KeyPath;

/** What keys mean, in words for a terminal. */
public final class Explanation {
    private static final String INDENT = "  ";

    private final ValuesSchema schema;

    public Explanation(ValuesSchema schema) {
        this.schema = schema;
    }

    /**
     * What a path leads to.
     *
     * @param path as {@link KeyPath} writes it, without list items
     * @param key its type, limits and children
     * @param described the key itself, or the nearest one above that has a description
     */
    private record Found(String path, Key key, Key described) {}

    /** The top-level keys, a line for each. */
    public String overview() {
        return list(schema.root(), "");
    }

    /**
     * All about one key.
     *
     * @param path dotted; indexes of list items do not matter
     * @throws UserError when there is no such key
     */
    public String of(String path) {
        Found found = find(path);
        Key key = found.key();
        String meaning =
                (key.description().isEmpty() ? "Part of " + found.described().path() + ". " : "")
                        + found.described().description();
        StringBuilder text = new StringBuilder(found.path()).append("\n\n");
        for (String line : TextLayout.lines(meaning, TextLayout.WIDTH - INDENT.length())) {
            text.append(INDENT).append(line).append('\n');
        }
        text.append('\n').append(TextLayout.table(INDENT, facts(key, found.path())));
        for (ShortKey shortKey : ShortKey.all()) {
            if (shortKey.path().equals(found.path())) {
                List<List<String>> rows = new ArrayList<>();
                shortKey.describeAll().forEach((other, value) -> rows.add(List.of(other, value)));
                text.append("\n  Sets these keys, unless you write them\n")
                        .append(TextLayout.table(INDENT + INDENT, rows));
            }
        }
        if (key.structured()) {
            text.append("\n  Keys\n").append(list(key, INDENT + INDENT));
        }
        if (key.items() != null && key.items().structured()) {
            text.append("\n  Keys of each item\n").append(list(key.items(), INDENT + INDENT));
        }
        return text.toString();
    }

    private List<List<String>> facts(Key key, String path) {
        List<List<String>> facts = new ArrayList<>();
        facts.add(List.of("Type", key.typeNames()));
        if (!key.structured()) {
            facts.add(List.of("Default", key.defaultValue() == null ? "none" : JsonWriter.compact(key.defaultValue())));
            profileValues(path)
                    .forEach((value, profiles) ->
                            facts.add(List.of("Profiles", value + " in " + String.join(", ", profiles))));
            for (ShortKey shortKey : ShortKey.all()) {
                shortKey.describe(path)
                        .ifPresent(value -> facts.add(List.of("Follows", value + " with " + shortKey.path())));
            }
        }
        if (!key.allowed().isEmpty()) {
            facts.add(List.of("Allowed", key.allowed()));
        }
        note(facts, !key.dead().isEmpty(), "Without effect: " + key.dead() + ".");
        note(facts, key.exact(), "A number, true or false needs quotes here.");
        note(facts, key.template(), "Helm expressions in it are evaluated.");
        note(facts, key.secret(), "A secret: redisha values shows it only with --show-secrets.");
        note(facts, key.ours(), "A key of redisha; DandyDeveloper's chart does not have it.");
        return facts;
    }

    private static void note(List<List<String>> facts, boolean applies, String note) {
        if (applies) {
            facts.add(List.of("Note", note));
        }
    }

    /** Each value that is not the built-in default, with the names of the profiles that have it. */
    private Map<String, List<String>> profileValues(String path) {
        Object standard = MergedValues.of(schema, List.of()).plain(path);
        Map<String, List<String>> values = new LinkedHashMap<>();
        for (Profile profile : Profile.all()) {
            Object value = MergedValues.of(schema, Profile.layers(List.of(profile.name())))
                    .plain(path);
            if (!Objects.equals(value, standard)) {
                values.computeIfAbsent(JsonWriter.compact(value), any -> new ArrayList<>())
                        .add(profile.name());
            }
        }
        return values;
    }

    private static String list(Key section, String indentation) {
        List<List<String>> rows = new ArrayList<>();
        for (Key key : section.properties().values()) {
            rows.add(List.of(key.name(), TextLayout.firstSentence(key.description())));
        }
        if (section.anyProperty() != null) {
            rows.add(List.of("(any other)", "Its type: " + section.anyProperty().typeNames() + "."));
        }
        return TextLayout.table(indentation, rows);
    }

    private Found find(String typed) {
        List<String> names = KeyPath.keys(typed.replaceAll("\\[\\d*]", ""));
        Found found = new Found("", schema.root(), schema.root());
        for (int i = 0; i < names.size(); i++) {
            Optional<Found> next = below(found, names.get(i));
            if (next.isEmpty()) {
                throw unknown(typed, found, names.subList(i, names.size()));
            }
            found = next.get();
        }
        return found;
    }

    private static Optional<Found> below(Found above, String name) {
        String path = KeyPath.child(above.path(), name);
        return Optional.ofNullable(name.isEmpty() ? null : below(above.key(), name))
                .map(key -> new Found(path, key, key.description().isEmpty() ? above.described() : key));
    }

    /** Where any type is allowed, any key below it is allowed as well. */
    private static Key below(Key key, String name) {
        if (key.below(name) != null) {
            return key.below(name);
        }
        if (key.items() != null) {
            return below(key.items(), name);
        }
        return key.types().isEmpty() ? key : null;
    }

    private UserError unknown(String typed, Found known, List<String> rest) {
        KnownKeys.KnownKey other = KnownKeys.all().get(typed);
        if (other != null) {
            return new UserError(
                    "there is no key '" + typed + "'" + (other.hadAMeaning() ? ": it " + other.says() : ""),
                    other.now().isEmpty() ? other.advice() : "Use " + other.now() + ".");
        }
        String hint = schema.nearest(KeyPath.child(known.path(), rest.get(0)))
                .map(near -> "Did you mean '" + withRest(near, rest.subList(1, rest.size())) + "'? ")
                .orElse("");
        Key items = known.key().items();
        boolean keys = known.key().structured() || items != null && items.structured();
        String command = known.path().isEmpty() ? "'redisha explain'" : "'redisha explain " + known.path() + "'";
        return new UserError(
                "there is no key '" + typed + "'",
                hint
                        + (keys
                                ? command + " lists the keys."
                                : known.path() + " has no keys; its type is "
                                        + known.key().typeNames() + "."));
    }

    /** The nearest key goes on with what was typed after it, as far as that exists. */
    private String withRest(String nearest, List<String> rest) {
        Optional<Found> found = Optional.of(find(nearest));
        for (String name : rest) {
            found = found.flatMap(above -> below(above, name));
        }
        return found.map(Found::path).orElse(nearest);
    }
}
