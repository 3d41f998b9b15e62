package redisha.report;

import java.io.StringWriter;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import redisha.capacity.schedule.PodPlacement;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;

/** JSON with two blanks of indentation and a line feed at the end, the same on every system. */
public final class Json {
    private static final DefaultIndenter INDENT = new DefaultIndenter("  ", "\n");

    private static final ObjectWriteContext INDENTED = new ObjectWriteContext.Base() {
        @Override
        public PrettyPrinter getPrettyPrinter() {
            return new DefaultPrettyPrinter().withObjectIndenter(INDENT).withArrayIndenter(INDENT);
        }
    };

    private Json() {}

    /** @param keysAndValues in turn; a key whose value is an empty {@link Optional} is left out */
    public static Map<String, Object> object(Object... keysAndValues) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            Object value = keysAndValues[i + 1];
            if (!(value instanceof Optional<?> optional)) {
                object.put((String) keysAndValues[i], value);
            } else if (optional.isPresent()) {
                object.put((String) keysAndValues[i], optional.get());
            }
        }
        return object;
    }

    /**
     * @param value maps, collections, texts, numbers, booleans, null; a record has its components as keys, without those that
     *     are null; enums become words in lower case, {@code int[]} one line
     */
    public static String write(Object value) {
        StringWriter out = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(INDENTED, out)) {
            write(json, value);
        }
        return out.append('\n').toString();
    }

    private static void write(JsonGenerator json, Object value) {
        switch (value) {
            case null -> json.writeNull();
            case Map<?, ?> object -> {
                json.writeStartObject();
                object.forEach((key, entry) -> write(json.writeName((String) key), entry));
                json.writeEndObject();
            }
            case Collection<?> array -> {
                json.writeStartArray();
                array.forEach(item -> write(json, item));
                json.writeEndArray();
            }
            case PodPlacement placement -> write(json, CapacityJson.placement(placement));
            case Record record -> write(json, components(record));
            case int[] numbers -> json.writeRawValue(Arrays.toString(numbers).replace(" ", ""));
            case Enum<?> word -> json.writeString(word.name().toLowerCase(Locale.ROOT));
            case String text -> json.writeString(text);
            case Boolean flag -> json.writeBoolean(flag);
            // Jackson puts quotes around an infinity and NaN, for which JSON has no number.
            case Double fraction -> json.writeNumber(fraction);
            case Number number -> json.writeNumber(number.toString());
            default -> throw new IllegalArgumentException("JSON has no form for " + value.getClass());
        }
    }

    private static Map<String, Object> components(Record record) {
        Map<String, Object> components = new LinkedHashMap<>();
        for (RecordComponent each : record.getClass().getRecordComponents()) {
            try {
                components.put(each.getName(), each.getAccessor().invoke(record));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
        components.values().removeIf(Objects::isNull);
        return components;
    }
}
