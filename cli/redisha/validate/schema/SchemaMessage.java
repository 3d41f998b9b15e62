package redisha.validate.schema;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import redisha.finding.SimilarWord;
import tools.jackson.databind.JsonNode;

/** The text of an error, one form for each keyword of JSON Schema. */
final class SchemaMessage {
    private static final int LONGEST = 60;
    private static final int LONGEST_FORM = 40;

    /** The keyword with which the schema of the values says a pattern in words. */
    private static final String FORM = "x-form";

    /** A clause that follows the name of the key. */
    static String problem(SchemaError error) {
        JsonNode demand = error.demand();
        String found = found(error);
        return switch (error.keyword()) {
            case "additionalProperties", "unevaluatedProperties", "false" -> "unknown key";
            case "required" -> "is missing";
            case "type" -> "must be " + kinds(demand) + ", found " + found;
            case "enum" -> "must be one of " + choices(demand) + ", found " + found;
            case "const" -> "must be " + shown(demand) + ", found " + found;
            case "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum" -> range(error);
            case "multipleOf" -> "must be a multiple of " + demand.asString("") + ", found " + found;
            case "pattern", "format" -> form(error);
            case "minLength" ->
                demand.asInt(-1) == 1
                        ? "must not be empty"
                        : "must have at least " + demand.asString("") + " characters";
            case "maxLength" ->
                demand.asInt(-1) == 0
                        ? "must be empty" + otherKinds(error) + ", found " + found
                        : "must have at most " + demand.asString("") + " characters, found "
                                + error.value().asString("").length();
            case "minItems" ->
                "must have at least " + items(demand) + ", found "
                        + error.value().size();
            case "maxItems" ->
                "must have at most " + items(demand) + ", found "
                        + error.value().size();
            case "uniqueItems" -> "must not have the same item twice";
            case "minProperties" -> "must have at least " + demand.asString("") + " keys";
            case "maxProperties" -> "must have at most " + demand.asString("") + " keys";
            case "propertyNames" -> "is not a possible name for a key here";
            case "not" -> found + " is not possible here";
            default -> "does not fit what the schema demands (" + error.keyword() + ")";
        };
    }

    /** A sentence that says how to fix it; empty when the problem says enough. */
    static String hint(SchemaError error) {
        return switch (error.keyword()) {
            case "required" -> "Add it.";
            case "type" -> typeHint(error);
            case "enum" -> enumHint(error);
            case "pattern" -> error.schema().has(FORM) ? "" : description(error);
            case "format", "minLength", "not", "const" -> description(error);
            default -> "";
        };
    }

    /** The last part of the rule id. */
    static String rule(SchemaError error) {
        return switch (error.keyword()) {
            case "additionalProperties", "unevaluatedProperties", "false" -> "unknown-key";
            case "required" -> "required";
            case "type" -> "type";
            case "enum", "const" -> "closed-set";
            case "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf" -> "range";
            case "pattern", "format" -> "pattern";
            case "minLength", "maxLength", "minItems", "maxItems", "uniqueItems", "minProperties", "maxProperties" ->
                "length";
            case "propertyNames" -> "key-name";
            default -> "shape";
        };
    }

    private static String typeHint(SchemaError error) {
        List<String> keys = List.copyOf(error.schema().path("properties").propertyNames());
        if (!keys.isEmpty() && error.demand().toString().contains("object")) {
            String some = String.join(", ", keys.subList(0, Math.min(6, keys.size())));
            return keys.size() == 1
                    ? "Its key is " + some + "."
                    : "Its keys are " + some + (keys.size() > 6 ? " and others." : ".");
        }
        return switch (kinds(error.demand())) {
            case "true or false" -> "Write true or false.";
            case "a whole number" -> "Write only digits: no quotes, no unit.";
            case "text" -> error.value().isValueNode() && !error.value().isNull() ? "Put it in quotes." : "";
            default -> "";
        };
    }

    /** A long regular expression helps nobody; then the hint has the description of the key. */
    private static String form(SchemaError error) {
        if (error.schema().has(FORM)) {
            return "must be " + error.schema().get(FORM).asString("") + ", found " + found(error);
        }
        String form = error.demand().asString("");
        String text = error.mayBeQuoted() ? shown(error.value()) : "the text";
        return text
                + (form.length() <= LONGEST_FORM
                        ? " is not of the form " + form
                        : " is not of the form this key needs");
    }

    private static String range(SchemaError error) {
        JsonNode schema = error.schema();
        String found = error.value().asString("");
        JsonNode least = schema.path("minimum");
        JsonNode most = schema.path("maximum");
        boolean above = isTrue(schema, "exclusiveMinimum");
        boolean below = isTrue(schema, "exclusiveMaximum");
        if (least.isNumber() && most.isNumber() && !above && !below) {
            return least.equals(most)
                    ? "must be " + least.asString("") + ", found " + found
                    : found + " is out of range " + least.asString("") + " to " + most.asString("");
        }
        String limit = error.demand().asString("");
        return switch (error.keyword()) {
            case "minimum" -> "must be " + (above ? "more than " : "at least ") + limit + ", found " + found;
            case "maximum" -> "must be " + (below ? "less than " : "at most ") + limit + ", found " + found;
            case "exclusiveMinimum" -> "must be more than " + limit + ", found " + found;
            default -> "must be less than " + limit + ", found " + found;
        };
    }

    /** Up to draft 4 the limit itself was excluded by a flag beside it. */
    private static boolean isTrue(JsonNode schema, String key) {
        return schema.path(key).booleanValue(false);
    }

    /** "a whole number or text"; null is only mentioned when nothing else is possible. */
    private static String kinds(JsonNode types) {
        Set<String> kinds = new LinkedHashSet<>();
        (types.isArray() ? types : List.of(types)).forEach(type -> kinds.add(kind(type.asString(""))));
        if (kinds.size() > 1) {
            kinds.remove(kind("null"));
        }
        return orList(List.copyOf(kinds));
    }

    private static String kind(String type) {
        return switch (type) {
            case "integer" -> "a whole number";
            case "number" -> "a number";
            case "string" -> "text";
            case "boolean" -> "true or false";
            case "array" -> "a list";
            case "object" -> "a map";
            case "null" -> "nothing";
            default -> type;
        };
    }

    private static String otherKinds(SchemaError error) {
        List<String> kinds = new ArrayList<>();
        error.schema().path("type").forEach(type -> kinds.add(kind(type.asString(""))));
        kinds.removeAll(List.of(kind("string"), kind("null")));
        return kinds.isEmpty() ? "" : " or " + orList(kinds);
    }

    private static String orList(List<String> words) {
        int last = words.size() - 1;
        return last < 1 ? String.join("", words) : String.join(", ", words.subList(0, last)) + " or " + words.get(last);
    }

    /** Null is left out, and so are true and false where yes and no say the same. */
    private static String choices(JsonNode values) {
        List<String> choices = new ArrayList<>();
        for (JsonNode value : values) {
            boolean flag = value.isBoolean() && values.toString().contains("\"yes\"");
            if (!value.isNull() && !flag) {
                choices.add(value.asString("").isEmpty() ? "\"\"" : value.asString(""));
            }
        }
        return String.join(", ", choices);
    }

    private static String enumHint(SchemaError error) {
        List<String> words = new ArrayList<>();
        error.demand().forEach(value -> words.add(value.isString() ? value.asString("") : ""));
        words.removeIf(String::isEmpty);
        return error.value().isString()
                ? SimilarWord.didYouMean(error.value().asString(""), words).orElse("")
                : "";
    }

    private static String found(SchemaError error) {
        JsonNode value = error.value();
        if (value.isObject()) {
            return "a map";
        }
        if (value.isArray()) {
            return "a list";
        }
        if (value.isNull()) {
            return "nothing (null)";
        }
        String kind = value.isString() ? "text" : value.isBoolean() ? "" : "the number";
        if (!error.mayBeQuoted()) {
            return kind.isEmpty() ? "a boolean" : kind.equals("text") ? kind : "a number";
        }
        return (kind + " " + shown(value)).strip();
    }

    private static String shown(JsonNode value) {
        String text = value.toString();
        if (text.length() <= LONGEST) {
            return text;
        }
        return text.substring(0, LONGEST) + "..." + (value.isString() ? "\"" : "");
    }

    private static String items(JsonNode count) {
        return count.asString("") + (count.asInt(-1) == 1 ? " item" : " items");
    }

    /** Its first sentence. */
    private static String description(SchemaError error) {
        String description =
                error.schema().path("description").asString("").strip().replaceAll("\\s+", " ");
        int end = description.indexOf(". ");
        String sentence = end < 0 ? description : description.substring(0, end + 1);
        return sentence.isEmpty() || sentence.endsWith(".") ? sentence : sentence + ".";
    }
}
