package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * gawk 5.2.1, as Debian 12 and Ubuntu 24.04 have it, corrupts its memory when a function gets an array element that was never assigned.
 * So the scripts pass a value that is made from the element: {@code f(a[k] "")} or {@code f(a[k] + 0)}.
 */
class AwkArgumentsTest {
    private static final String ELEMENT = "\\w+\\[(?:[^\\[\\]]|\\[[^\\]]*])*]";

    /** The arrays in which name_parts assigns every part, and the elements over which a loop counts. */
    private static final String ALWAYS_ASSIGNED =
            "(copy|base|own|ours|theirs|first|second|cell|mark)\\[.*|\\w+\\[[ij]]";

    @Test
    void no_function_gets_an_array_element_that_may_be_unassigned() throws IOException {
        assertThat(unsafeCalls(String.join("", AwkCall.scripts().values())))
                .as("Write \"\" or + 0 after these arguments")
                .isEmpty();
    }

    @Test
    void the_search_tells_an_element_from_an_expression() {
        String script =
                """
                function f(one, other) { return one other }
                { f(g(1, 2), a[b[k]]); f(c["x"], 1); f(d[k] "", e[k] + 0); f(own["id"], length(h[k])) }
                """;

        assertThat(unsafeCalls(script)).containsExactly("f: a[b[k]]", "f: c[\"x\"]");
    }

    private static List<String> unsafeCalls(String script) {
        String functions = Pattern.compile("function (\\w+)\\(")
                .matcher(script)
                .results()
                .map(definition -> definition.group(1))
                .collect(Collectors.joining("|"));
        return Pattern.compile("\\b(" + functions + ")\\(")
                .matcher(script)
                .results()
                .flatMap(call -> arguments(script, call.end()).stream()
                        .filter(argument -> argument.matches(ELEMENT) && !argument.matches(ALWAYS_ASSIGNED))
                        .map(argument -> call.group(1) + ": " + argument))
                .toList();
    }

    private static List<String> arguments(String script, int start) {
        List<String> arguments = new ArrayList<>();
        int from = start;
        int depth = 0;
        for (int at = start; depth >= 0 && at < script.length(); at++) {
            char character = script.charAt(at);
            if (depth == 0 && (character == ',' || character == ')')) {
                arguments.add(script.substring(from, at).strip());
                from = at + 1;
            }
            if (character == '(') {
                depth++;
            } else if (character == ')') {
                depth--;
            }
        }
        return arguments;
    }
}
