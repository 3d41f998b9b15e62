package redisha.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import redisha.finding.Position;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/** Reads JSON into trees whose every part has the same position. */
public final class JsonReader {
    /** As deep as YAML may be, and the list around the value of an option. */
    private static final int MAX_DEPTH = 101;

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .build();

    private final JsonParser parser;
    private final Position where;

    private JsonReader(JsonParser parser, Position where) {
        this.parser = parser;
        this.where = where;
    }

    /** The value of a file that comes with redisha. */
    public static Tree read(String source, byte[] utf8) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), utf8)) {
            parser.nextToken();
            return new JsonReader(parser, Position.of(source)).value();
        }
    }

    /** @param end the offset behind the value */
    public record Part(Tree value, int end) {}

    /**
     * The value that starts at an offset of a text and ends there or at a comma.
     *
     * @throws IllegalArgumentException when there is no JSON; the message does not quote the text, which may hold a secret
     */
    public static Part read(String text, int from, Position where) {
        // As an item of a list the value may be followed by a comma.
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), "[" + text.substring(from))) {
            parser.nextToken();
            parser.nextToken();
            Tree value = new JsonReader(parser, where).value();
            return new Part(value, from + (int) parser.currentLocation().getCharOffset() - 1);
        } catch (JacksonException e) {
            String problem = e.getLocation() == null
                    ? "JSON that is nested too deep or too long"
                    : "not JSON near character " + (from + e.getLocation().getCharOffset());
            throw new IllegalArgumentException(problem, e);
        }
    }

    private Tree value() {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.START_OBJECT) {
            Map<String, Tree.Entry> entries = new LinkedHashMap<>();
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                String key = parser.currentName();
                parser.nextToken();
                entries.put(key, new Tree.Entry(key, where, value()));
            }
            return new Tree.Mapping(entries, where);
        }
        if (token == JsonToken.START_ARRAY) {
            List<Tree> items = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                items.add(value());
            }
            return new Tree.Sequence(items, where);
        }
        if (token == null || !token.isScalarValue()) {
            throw new StreamReadException(parser, "a value is missing");
        }
        String text = parser.getString();
        return new Tree.Scalar(scalar(token, text), text, token == JsonToken.VALUE_STRING, where);
    }

    private Object scalar(JsonToken token, String text) {
        return switch (token) {
            case VALUE_STRING -> text;
            case VALUE_NULL -> null;
            case VALUE_TRUE, VALUE_FALSE -> token == JsonToken.VALUE_TRUE;
            default -> {
                Number number = NumberText.inTree(parser.getNumberValue());
                if (Double.isInfinite(number.doubleValue())) {
                    throw new StreamReadException(parser, "the number is too large");
                }
                yield number;
            }
        };
    }
}
