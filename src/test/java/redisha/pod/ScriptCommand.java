package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.support.Programs;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A command of a shell script, as shfmt parses the script: a condition, whose exit code decides something, or a step, which is
 * there for its effect.
 *
 * @param function the one in which it stands, or {@code -}
 */
record ScriptCommand(String function, int start, int end, String text, boolean isCondition) {
    private static final Pattern MAJORITY = Pattern.compile("\\$(MAJORITY|QUORUM)\\b");
    private static final String FILE = " (\"\\$\\(path_of [\\w-]+\\)\"|/data|\"?\\$[A-Z_]+)[^\\s;)]*";
    private static final Pattern FILES =
            Pattern.compile("\\b(?:rm|find|grep|forget_orders)\\b[^|]*?((" + FILE + "){2,})");

    /**
     * A wrong form of a command.
     *
     * @param matters the results of the right form after which this one may behave otherwise; a step always has the result true
     */
    record Fault(String name, String text, Set<Boolean> matters) {}

    /** In the order of the script. */
    static List<ScriptCommand> in(String script) throws IOException {
        Process shfmt = new ProcessBuilder(Programs.path("shfmt").toString(), "--to-json")
                .redirectErrorStream(true)
                .start();
        try (OutputStream input = shfmt.getOutputStream()) {
            // shfmt counts bytes.
            input.write(script.replaceAll("[^\\x00-\\x7f]", "?").getBytes(UTF_8));
        }
        Search search = new Search(script, new ArrayList<>());
        search.visit(new ObjectMapper().readTree(shfmt.getInputStream()), "-", false, true);
        search.found.sort(Comparator.comparing(ScriptCommand::start));
        return search.found;
    }

    /** A condition still runs, but counts as a success or as a failure whatever it does. */
    List<Fault> faults() {
        List<Fault> faults = new ArrayList<>();
        if (isCondition) {
            faults.add(new Fault("always true", "{ " + text + " || true; }", Set.of(false)));
            faults.add(new Fault("always false", "{ " + text + " && false; }", Set.of(true)));
        } else {
            faults.add(new Fault("left out", ":", Set.of(true)));
        }
        if (MAJORITY.matcher(text).find()) {
            faults.add(new Fault("one for a majority", MAJORITY.matcher(text).replaceAll("1"), Set.of(true, false)));
        }
        Matcher list = FILES.matcher(text);
        if (list.find()) {
            Matcher file = Pattern.compile(FILE).matcher(text).region(list.start(1), list.end(1));
            while (file.find()) {
                String shorter = text.substring(0, file.start()) + text.substring(file.end());
                faults.add(new Fault("without" + file.group(), shorter, Set.of(true, false)));
            }
        }
        return faults;
    }

    String with(Fault fault, String script) {
        return script.substring(0, start) + fault.text + script.substring(end);
    }

    /** The script in which each command appends a line to a file: the label, its place in the script, and its result. */
    static String traced(String script, List<ScriptCommand> commands, String label, String file) {
        TreeMap<Integer, String> insertions = new TreeMap<>();
        for (ScriptCommand command : commands) {
            String note = "echo %s %d %%s >>%s".formatted(label, command.start, file);
            if (command.isCondition) {
                insertions.put(command.start, "if ");
                insertions.put(
                        command.end,
                        "; then %s; else (s=$?; %s; exit $s); fi"
                                .formatted(note.formatted(true), note.formatted(false)));
            } else {
                insertions.put(command.start, "{ " + note.formatted(true) + "; ");
                insertions.put(command.end, "; }");
            }
        }
        StringBuilder text = new StringBuilder(script);
        insertions.descendingMap().forEach(text::insert);
        return text.toString();
    }

    private record Search(String script, List<ScriptCommand> found) {
        /** These steer the shell or wait. To leave out a failure is the same as to change its condition. */
        private static final String NO_STEPS =
                "local|return|exit|break|continue|set|shift|export|unset|read|exec|eval|umask|cd|\\.|sleep|nap|fail";

        /** These are steps only where they write to a file. */
        private static final String PRINTERS = ":|true|false|echo|printf|cat|sed|awk|grep|cut|tr|head|tail|sort|pick";

        void visit(JsonNode node, String function, boolean isTested, boolean mayBeStep) {
            if (node.has("Cmd")) {
                visitStatement(node, function, isTested, mayBeStep);
            } else if (node.isArray()) {
                for (int i = 0; i < node.size(); i++) {
                    visit(node.get(i), function, isTested && i == node.size() - 1, mayBeStep);
                }
            } else {
                String type = node.path("Type").asString();
                String name = type.equals("FuncDecl") ? node.at("/Name/Value").asString() : function;
                boolean hasSteps = mayBeStep && !type.matches("CmdSubst|BinaryCmd");
                node.properties()
                        .forEach(field ->
                                visit(field.getValue(), name, field.getKey().equals("Cond"), hasSteps));
            }
        }

        private void visitStatement(JsonNode statement, String function, boolean isTested, boolean mayBeStep) {
            JsonNode command = statement.get("Cmd");
            int start = command.at("/Pos/Offset").asInt();
            int end = command.at("/End/Offset").asInt();
            for (JsonNode redirection : statement.path("Redirs")) {
                end = Math.max(end, redirection.at("/End/Offset").asInt());
            }
            String text = script.substring(start, end);
            int operator = command.at("/OpPos/Offset").asInt();
            if (script.startsWith("&&", operator) || script.startsWith("||", operator)) {
                visit(command.get("X"), function, !text.endsWith("|| true"), mayBeStep);
                visit(command.get("Y"), function, isTested, mayBeStep);
            } else if (command.path("Type").asString().equals("Block")) {
                visit(command.get("Stmts"), function, isTested, mayBeStep);
            } else if (text.contains("<<") && statement.findValue("Hdoc") != null && !command.has("Body")) {
                // Nothing can be put around a command with a here-document.
                visit(command, function, false, mayBeStep);
            } else if (isTested && !text.matches("(?s):|true|false|(return|exit)\\b.*") || isTest(statement, text)) {
                found.add(new ScriptCommand(function, start, end, text, true));
            } else {
                if (mayBeStep && !statement.has("Background") && !text.contains("$?") && isStep(statement)) {
                    found.add(new ScriptCommand(function, start, end, text, false));
                }
                visit(command, function, false, mayBeStep);
            }
        }

        /** Such a command is there for its exit code, also as the last one of a function. */
        private static boolean isTest(JsonNode statement, String text) {
            return statement.has("Negated")
                    || statement.at("/Cmd/Type").asString().matches("CallExpr|BinaryCmd")
                            && text.matches("(?s)\\[ .*|(is|has)_\\w+.*|.*\\bgrep -q.*|.*\\bawk .*END \\{.* exit .*");
        }

        /** A pipeline is judged by its last command. */
        private boolean isStep(JsonNode statement) {
            if (statement.at("/Cmd/Y").isObject()) {
                return isStep(statement.at("/Cmd/Y"));
            }
            JsonNode word = statement.at("/Cmd/Args/0");
            if (!statement.at("/Cmd/Type").asString().equals("CallExpr") || word.isMissingNode()) {
                return false;
            }
            boolean writes = false;
            for (JsonNode redirection : statement.path("Redirs")) {
                writes |= textOf(redirection).matches(">>? ?(?!/dev/null)[^&>].*");
            }
            return !textOf(word).matches(NO_STEPS) && (writes || !textOf(word).matches(PRINTERS));
        }

        private String textOf(JsonNode node) {
            return script.substring(
                    node.at("/Pos/Offset").asInt(), node.at("/End/Offset").asInt());
        }
    }
}
