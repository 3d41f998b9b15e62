package redisha.status;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import redisha.manifest.Field;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/**
 * A state that a release can be in, as {@code states.yaml} describes it.
 *
 * @param state its name, for people
 * @param seen how it is recognised
 * @param why how it comes about, and what follows from it
 * @param fixes commands with {placeholders}, of which the first that is safe is offered; none when the state ends by itself
 * @param isChoice all fixes are offered, since only the operator can choose
 * @param explains the states that follow from this one, and are not reported beside it
 */
public record State(
        String id, String state, String seen, String why, List<String> fixes, boolean isChoice, List<String> explains) {
    /** All of them by id, the most urgent first. */
    public static final Map<String, State> ALL = Collections.unmodifiableMap(read());

    private static Map<String, State> read() {
        Map<String, State> states = new LinkedHashMap<>();
        try (InputStream in = State.class.getResourceAsStream("states.yaml")) {
            Tree tree = YamlReader.read("states.yaml", in.readAllBytes()).get(0);
            new Field(null, "", tree, tree.where())
                    .entries()
                    .forEach((id, entry) -> states.put(
                            id,
                            new State(
                                    id,
                                    entry.at("state").textOrEmpty(),
                                    entry.at("seen").textOrEmpty(),
                                    entry.at("why").textOrEmpty(),
                                    entry.at("fix")
                                            .text()
                                            .map(List::of)
                                            .orElse(entry.at("fix").words()),
                                    entry.at("choice").exists(),
                                    entry.at("explains").words())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return states;
    }

    /** Whether somebody has to do something. */
    public boolean isFault() {
        return !fixes.isEmpty();
    }
}
