package redisha.chart;

import java.util.stream.Collectors;
import redisha.values.Key;
import redisha.values.KnownKeys;

/** What a user has to write for a key, in words that follow "value must be". */
final class ExpectedValue {
    private ExpectedValue() {}

    static String of(Key key) {
        return kinds(key) + otherCharts(key);
    }

    private static String kinds(Key key) {
        if (!key.choices().isEmpty()) {
            return key.choices();
        }
        if (key.takes("string") && key.schema().get("pattern") != null) {
            return key.form().isEmpty() ? key.allowed() : key.form();
        }
        return key.types().stream()
                .map(type -> kind(key, type))
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining(" or "));
    }

    private static String kind(Key key, String type) {
        return switch (type) {
            case "boolean" -> key.schema().get("not") == null ? "true or false" : "false";
            case "integer" -> "a whole number" + remark(key.range());
            case "number" -> "a number" + remark(key.range());
            case "string" -> text(key);
            case "array" -> "a list" + remark(key.count());
            case "object" -> key.structured() ? "a map with keys such as " + someKeys(key) : "a map";
            default -> "";
        };
    }

    private static String someKeys(Key key) {
        return key.properties().keySet().stream().limit(3).collect(Collectors.joining(", "));
    }

    private static String text(Key key) {
        if (key.length().equals("text must be empty")) {
            return "";
        }
        String quotes = key.secret() || key.exact() || key.template() ? " in quotes" : "";
        return "text" + quotes + remark(key.length());
    }

    private static String remark(String words) {
        return words.isEmpty() ? "" : " (" + words + ")";
    }

    /** Other charts have a map where ours has a single value, as for auth. */
    private static String otherCharts(Key key) {
        if (key.takes("object") || key.takes("array")) {
            return "";
        }
        return KnownKeys.all().entrySet().stream()
                .filter(known -> known.getKey().startsWith(key.path() + ".")
                        && !known.getValue().hadAMeaning())
                .map(known ->
                        "; for " + known.getKey() + ", use " + known.getValue().now())
                .collect(Collectors.joining());
    }
}
