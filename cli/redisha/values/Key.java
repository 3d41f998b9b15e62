package redisha.values;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.yaml.Tree;

/**
 * One key of the values as the schema documents it.
 *
 * @param path dotted, empty for the root; {@code *} stands for any key of a free map, {@code []} for any item
 * @param types JSON Schema type names ({@code integer}, {@code string}, {@code null} ...); empty means any
 * @param defaultValue the value when nobody sets the key; null when the key has no default
 * @param schema what the schema says of the key
 * @param properties the keys below it that have a name of their own
 * @param anyProperty what every other key below it looks like; null when the schema does not say
 * @param items what the items of the list look like; null when the schema does not say
 */
public record Key(
        String path,
        List<String> types,
        Tree defaultValue,
        Tree.Mapping schema,
        Map<String, Key> properties,
        Key anyProperty,
        Key items) {

    public Key {
        types = List.copyOf(types);
        properties = Collections.unmodifiableMap(properties);
    }

    /** The last name of the path. */
    public String name() {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    public String description() {
        return text("description");
    }

    /** The texts that its pattern allows, in words: {@code a size such as 10Gi}; empty when the schema does not say. */
    public String form() {
        return text("x-form");
    }

    /** Why setting it has no effect; empty for a key that works. */
    public String dead() {
        return text("x-dead");
    }

    /** What its text is, or each text of its list: {@code name}, {@code url}, {@code free}; empty when the schema does not say. */
    public String kind() {
        return text("x-kind");
    }

    /** The keys of which one must be on for this one to have an effect. */
    public List<String> needs() {
        return texts("x-needs");
    }

    /** The ids of the findings about its kind and its switch that are errors. */
    public List<String> refused() {
        return texts("x-refused");
    }

    /** A placeholder may stand for a text of its pattern, since the text is only copied into a field of an object. */
    public boolean takesPlaceholder() {
        return flag("x-placeholder");
    }

    /** Its value must not be printed. */
    public boolean secret() {
        return flag("x-secret");
    }

    /** A name that must arrive letter by letter, so a bare number or boolean is refused. */
    public boolean exact() {
        return flag("x-exact");
    }

    /** Helm expressions in its value are evaluated. */
    public boolean template() {
        return flag("x-template");
    }

    /** Redisha's own, not a key of the chart. */
    public boolean ours() {
        return flag("x-redisha");
    }

    /** An unknown key that resembles it is not refused, because parent charts have keys of such names. */
    public boolean lenient() {
        return flag("x-lenient");
    }

    /** Any type goes, or this one among others. */
    public boolean takes(String type) {
        return types.isEmpty() || types.contains(type) || type.equals("integer") && types.contains("number");
    }

    /** A map with keys of its own, such as {@code redis}, as opposed to a free map or a single value. */
    public boolean structured() {
        return !properties.isEmpty();
    }

    /** A bare number or boolean is not what the user meant, or may have lost digits already. */
    boolean refusesGuessing() {
        return secret() || exact() || template();
    }

    /** What a key below this one looks like; null when nothing is known about it. */
    public Key below(String name) {
        return properties.getOrDefault(name, anyProperty);
    }

    /**
     * Removing the key with {@code null} leaves something that makes sense: an empty text, an empty list, "off". A port
     * or {@code redis} itself cannot be removed.
     */
    public boolean removable() {
        return takes("null")
                || takes("boolean")
                || takes("array")
                || takes("object") && !structured()
                || takes("string") && emptyAllowed() && plain("x-null-is-default") == null;
    }

    private boolean emptyAllowed() {
        Object shortest = plain("minLength");
        boolean listed = plain("enum") == null || closedValues().contains("");
        return (shortest == null || shortest.equals(0L))
                && listed
                && Pattern.compile(text("pattern")).matcher("").find();
    }

    /** The only values allowed; empty means open. */
    public List<Object> closedValues() {
        List<Object> values = new ArrayList<>();
        if (plain("enum") instanceof List<?> list) {
            values.addAll(list);
        }
        return values;
    }

    /** The types in words: {@code integer or null}, {@code list of strings}. */
    String typeNames() {
        if (types.isEmpty()) {
            return "anything";
        }
        List<String> names = types.stream().map(this::typeName).distinct().toList();
        int last = names.size() - 1;
        return last == 0 ? names.get(0) : String.join(", ", names.subList(0, last)) + " or " + names.get(last);
    }

    private String typeName(String type) {
        return switch (type) {
            case "array" -> "list" + ofMany(items);
            case "object" -> "map" + (structured() ? "" : ofMany(anyProperty));
            default -> type;
        };
    }

    private static String ofMany(Key each) {
        if (each == null || each.types.size() != 1) {
            return "";
        }
        return switch (each.types.get(0)) {
            case "string" -> " of strings";
            case "object" -> " of maps";
            default -> "";
        };
    }

    /** What the schema allows beyond the type, in words: {@code 0 to 65535}, {@code one of Always, Never}. */
    public String allowed() {
        String pattern = text("pattern");
        String form = pattern.isEmpty() || !form().isEmpty() ? form() : "a string of the form " + pattern;
        return Stream.of(choices(), range(), length(), count(), form)
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** Without null, which is one of the types, and without true and false where yes and no mean the same. */
    public String choices() {
        List<Object> values = closedValues();
        List<String> choices = values.stream()
                .filter(value -> value != null && !(value instanceof Boolean && values.contains("yes")))
                .map(value -> value.equals("") ? "\"\"" : value.toString())
                .toList();
        return values.isEmpty() ? "" : "one of " + String.join(", ", choices);
    }

    public String range() {
        Object least = plain("minimum");
        Object most = plain("maximum");
        if (least != null && most != null) {
            return least.equals(most) ? "only " + least : least + " to " + most;
        }
        return least != null ? least + " or more" : most != null ? "at most " + most : "";
    }

    public String length() {
        Object longest = plain("maxLength");
        if (Long.valueOf(0).equals(longest)) {
            return "text must be empty";
        }
        return both(plain("minLength") == null ? "" : "not empty", longest, " characters");
    }

    public String count() {
        Object fewest = plain("minItems");
        String least = fewest == null ? "" : "at least " + fewest + (fewest.equals(1L) ? " item" : " items");
        return both(least, plain("maxItems"), " items");
    }

    private static String both(String least, Object most, String unit) {
        String limit = most == null ? "" : "at most " + most + unit;
        return least + (least.isEmpty() || limit.isEmpty() ? "" : "; ") + limit;
    }

    private String text(String keyword) {
        return plain(keyword) instanceof String text ? text : "";
    }

    private List<String> texts(String keyword) {
        return plain(keyword) instanceof List<?> list ? List.of(list.toArray(new String[0])) : List.of();
    }

    private boolean flag(String keyword) {
        return Boolean.TRUE.equals(plain(keyword));
    }

    private Object plain(String keyword) {
        Tree value = schema.get(keyword);
        return value == null ? null : value.plain();
    }
}
