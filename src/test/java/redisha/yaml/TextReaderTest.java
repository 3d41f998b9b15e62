package redisha.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

class TextReaderTest {
    private static final List<String> PIECES = List.of(
            "a", "b: ", "c: ", "\n", "\n", "\n  ", "\r\n", "\r", "\u0085", "\u2028", "\uFEFF", " ", "\t", "- ", "|",
            ">-", "'", "\"", "\\", "\\x41", " # ", "[", "]", "{", "}", ", ", "&x ", "*x", "!t ", "---", "...", "%", "ä",
            "😀", "😀", "\uE000");

    @Test
    void the_scanner_finds_the_same_events_places_and_errors_as_with_its_own_reader() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            String text = random.ints(random.nextInt(12), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining());

            assertThat(events(new TextReader(text))).as(text).isEqualTo(events(new StreamReader(text)));
        }
    }

    @Test
    void a_value_of_several_megabytes_is_read_whole() {
        String value = "x".repeat(8_000_000);

        assertThat(((Tree.Mapping) YamlReader.read("long", "a: " + value).get(0))
                        .get("a")
                        .plain()
                        .equals(value))
                .isTrue();
    }

    private static List<String> events(StreamReader reader) {
        Parser parser = new ParserImpl(reader, new LoaderOptions());
        List<String> events = new ArrayList<>();
        try {
            for (Event event = parser.getEvent(); !event.is(Event.ID.StreamEnd); event = parser.getEvent()) {
                events.add(event + place(event.getStartMark()) + place(event.getEndMark()));
            }
        } catch (MarkedYAMLException error) {
            events.add(error.getProblem() + place(error.getProblemMark()));
        }
        return events;
    }

    private static String place(Mark mark) {
        return " " + mark.getIndex() + ":" + mark.getLine() + ":" + mark.getColumn();
    }
}
