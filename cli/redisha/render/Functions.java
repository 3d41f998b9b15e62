package redisha.render;

import static java.nio.charset.StandardCharsets.UTF_8;

import freemarker.template.TemplateMethodModelEx;
import freemarker.template.TemplateModel;
import freemarker.template.TemplateModelException;
import freemarker.template.utility.DeepUnwrap;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import redisha.finding.SimilarWord;
import redisha.values.expression.Expression;
import redisha.yaml.JsonWriter;

/**
 * A function that all templates have besides those of FreeMarker. docs/internals/recipes.md says what each does, and
 * {@code chart.translate.Calls} what it is in the chart. {@link Library} has those that read a format.
 */
record Functions(String name) implements TemplateMethodModelEx {
    static final List<String> NAMES = List.of(
            "node",
            "on",
            "text",
            "number",
            "texts",
            "valueAt",
            "without",
            "has",
            "same",
            "sorted",
            "closest",
            "base64",
            "sha256",
            "repeated");

    private static final Pattern WHOLE = Pattern.compile("-?\\d{1,18}");

    @Override
    @SuppressWarnings("rawtypes")
    public Object exec(List arguments) throws TemplateModelException {
        return switch (name) {
            case "node" -> Escaping.YAML.fromMarkup(JsonWriter.compact(plain(arguments, 0)));
            case "on" -> Expression.isTrue(plain(arguments, 0));
            case "text" -> text(arguments);
            case "number" -> number(arguments);
            case "texts" -> texts(arguments);
            case "valueAt" -> valueAt(arguments);
            case "without" -> without(arguments);
            case "has" -> ((List<?>) plain(arguments, 0)).contains(plain(arguments, 1));
            case "same" -> Objects.equals(plain(arguments, 0), plain(arguments, 1));
            case "sorted" -> sorted(arguments);
            case "closest" -> closest(arguments);
            case "base64" -> Base64.getEncoder().encodeToString(text(arguments).getBytes(UTF_8));
            case "sha256" -> sha256(text(arguments));
            case "repeated" -> text(arguments).repeat(((Number) plain(arguments, 1)).intValue());
            default -> throw new IllegalStateException("there is no function " + name);
        };
    }

    private static Object valueAt(List<?> given) throws TemplateModelException {
        Object value = plain(given, 0);
        for (String key : plain(given, 1).toString().split("\\.")) {
            value = value instanceof Map<?, ?> map ? map.get(key) : null;
        }
        return value;
    }

    private static Object without(List<?> arguments) throws TemplateModelException {
        Map<?, ?> rest = new LinkedHashMap<>((Map<?, ?>) plain(arguments, 0));
        for (int i = 1; i < arguments.size(); i++) {
            rest.remove(plain(arguments, i));
        }
        return rest;
    }

    private static Object texts(List<?> arguments) throws TemplateModelException {
        Map<String, String> texts = new LinkedHashMap<>();
        if (plain(arguments, 0) instanceof Map<?, ?> map) {
            map.forEach((key, value) -> {
                if (value != null) {
                    texts.put(key.toString(), value.toString());
                }
            });
        }
        return texts;
    }

    /** By code points, as Helm sorts; FreeMarker's own order is that of a language. */
    private static Object sorted(List<?> arguments) throws TemplateModelException {
        return ((List<?>) plain(arguments, 0))
                .stream()
                        .sorted(Comparator.comparing(
                                text -> text.toString().codePoints().toArray(), Arrays::compare))
                        .toList();
    }

    static Object plain(List<?> arguments, int index) throws TemplateModelException {
        return DeepUnwrap.unwrap((TemplateModel) arguments.get(index));
    }

    static String text(List<?> arguments) throws TemplateModelException {
        return Objects.toString(plain(arguments, 0), "");
    }

    private static Object number(List<?> arguments) throws TemplateModelException {
        String text = text(arguments);
        return WHOLE.matcher(text).matches() ? Long.parseLong(text) : 0;
    }

    /** Of the known words, the first with the fewest mistakes; empty when all have too many. */
    private static Object closest(List<?> arguments) throws TemplateModelException {
        String typed = text(arguments);
        String best = "";
        int allowed = ((Number) plain(arguments, 2)).intValue();
        for (Object known : (List<?>) plain(arguments, 1)) {
            int mistakes = SimilarWord.distance(typed, known.toString());
            if (mistakes <= allowed) {
                best = known.toString();
                allowed = mistakes - 1;
            }
        }
        return best;
    }

    private static String sha256(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
