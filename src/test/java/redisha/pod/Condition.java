package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import redisha.Programs;

/**
 * A command of a shell script whose exit code decides something, as shfmt parses the script.
 *
 * @param function the one in which it stands, or {@code -}
 */
record Condition(String function, int start, int end, String text) {
    private static final String TRACE =
            "if %1$s; then echo %2$d 0 >>%3$s; else (s=$?; echo %2$d $s >>%3$s; exit $s); fi";

    /** In the order of the script. */
    static List<Condition> in(String script) throws IOException {
        Process shfmt = new ProcessBuilder(Programs.path("shfmt").toString(), "--to-json")
                .redirectErrorStream(true)
                .start();
        try (OutputStream input = shfmt.getOutputStream()) {
            // shfmt counts bytes.
            input.write(script.replaceAll("[^\\x00-\\x7f]", "?").getBytes(UTF_8));
        }
        Search search = new Search(script, new ArrayList<>());
        search.visit(new ObjectMapper().readTree(shfmt.getInputStream()), "-", false);
        search.found.sort(Comparator.comparing(Condition::start));
        return search.found;
    }

    /** The command still runs, but counts as a success or as a failure whatever it does. */
    String always(boolean succeeds, String script) {
        return script.substring(0, start) + "{ " + text + (succeeds ? " || true; }" : " && false; }")
                + script.substring(end);
    }

    /** The script in which each condition appends its index and its exit code to a file, as a line. */
    static String traced(String script, List<Condition> conditions, String file) {
        StringBuilder text = new StringBuilder(script);
        for (int i = conditions.size() - 1; i >= 0; i--) {
            Condition condition = conditions.get(i);
            text.replace(condition.start, condition.end, TRACE.formatted(condition.text, i, file));
        }
        return text.toString();
    }

    private record Search(String script, List<Condition> found) {
        void visit(JsonNode node, String function, boolean isTested) {
            if (node.has("Cmd")) {
                visitStatement(node, function, isTested);
            } else if (node.isArray()) {
                for (int i = 0; i < node.size(); i++) {
                    visit(node.get(i), function, isTested && i == node.size() - 1);
                }
            } else {
                String name = node.path("Type").asText().equals("FuncDecl")
                        ? node.at("/Name/Value").asText()
                        : function;
                node.properties()
                        .forEach(field ->
                                visit(field.getValue(), name, field.getKey().equals("Cond")));
            }
        }

        private void visitStatement(JsonNode statement, String function, boolean isTested) {
            JsonNode command = statement.get("Cmd");
            int start = command.at("/Pos/Offset").asInt();
            int end = command.at("/End/Offset").asInt();
            for (JsonNode redirection : statement.path("Redirs")) {
                end = Math.max(end, redirection.at("/End/Offset").asInt());
            }
            String text = script.substring(start, end);
            int operator = command.at("/OpPos/Offset").asInt();
            if (script.startsWith("&&", operator) || script.startsWith("||", operator)) {
                visit(command.get("X"), function, !text.endsWith("|| true"));
                visit(command.get("Y"), function, isTested);
            } else if (command.path("Type").asText().equals("Block")) {
                visit(command.get("Stmts"), function, isTested);
            } else if (isTested && !text.matches("(?s):|true|false|(return|exit)\\b.*") || isTest(statement, text)) {
                found.add(new Condition(function, start, end, text));
            } else {
                visit(command, function, false);
            }
        }

        /** Such a command is there for its exit code, also as the last one of a function. */
        private static boolean isTest(JsonNode statement, String text) {
            return statement.has("Negated")
                    || statement.at("/Cmd/Type").asText().matches("CallExpr|BinaryCmd")
                            && text.matches("(?s)\\[ .*|(is|has)_\\w+.*|.*\\bgrep -q.*|.*\\bawk .*END \\{.* exit .*");
        }
    }
}
