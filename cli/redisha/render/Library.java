package redisha.render;

import freemarker.template.TemplateMethodModelEx;
import freemarker.template.TemplateModel;
import freemarker.template.TemplateModelException;
import freemarker.template.utility.DeepUnwrap;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import redisha.manifest.Quantity;
import redisha.manifest.Schedule;
import redisha.redis.HaproxyTime;
import redisha.redis.RedisConf;

/**
 * A function with which templates read a format. {@code templates/chart/_library.tpl} has a named template of the same name for
 * each, and {@code LibraryTest} holds the two equal. Text of another form gives 0 or nothing; a number that is too large gives
 * the largest one.
 */
public record Library(String name) implements TemplateMethodModelEx {
    public static final List<String> NAMES = List.of(
            "thousandths",
            "redisBytes",
            "micros",
            "versionNumber",
            "directive",
            "cronFields",
            "percentEncoded",
            "percentDecoded");

    @Override
    @SuppressWarnings("rawtypes")
    public Object exec(List arguments) throws TemplateModelException {
        List<String> texts = new ArrayList<>();
        for (Object argument : arguments) {
            texts.add(Objects.toString(DeepUnwrap.unwrap((TemplateModel) argument), ""));
        }
        String text = texts.get(0);
        return switch (name) {
            case "thousandths" -> thousandths(text);
            case "redisBytes" -> RedisConf.bytes(text).orElse(0);
            case "micros" -> HaproxyTime.micros(text).orElse(0);
            case "versionNumber" -> versionNumber(text);
            case "directive" ->
                RedisConf.parse(text)
                        .last(texts.get(1))
                        .map(RedisConf.Line::value)
                        .orElse("");
            case "cronFields" -> new Schedule(text).fields();
            case "percentEncoded" -> percentEncoded(text);
            case "percentDecoded" -> percentDecoded(text);
            default -> throw new IllegalStateException("the library has no function " + name);
        };
    }

    /** Rounded up, as Kubernetes does. Helm calculates with doubles, so this has their precision. */
    private static long thousandths(String text) {
        Quantity quantity = Quantity.parse(text).orElse(null);
        if (quantity == null || quantity.isNegative()) {
            return 0;
        }
        return (long) Math.ceil(quantity.number().movePointRight(3).doubleValue());
    }

    /** Leaves only the characters that RFC 3986 allows in every part of a URI. */
    private static String percentEncoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    private static String percentDecoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException otherForm) {
            return "";
        }
    }

    /** 702 for 7.2 and 7.2.4, and 700 for 7. */
    private static int versionNumber(String text) {
        if (!text.matches("\\d{1,3}(\\.\\d{1,3})*")) {
            return 0;
        }
        String[] parts = (text + ".0").split("\\.");
        return Integer.parseInt(parts[0]) * 100 + Integer.parseInt(parts[1]);
    }
}
