package redisha.command;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_DESCRIPTION;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.OptionSpec;
import redisha.report.Text;

/** The long texts of the help. picocli breaks lines inside words too: after a comma, a slash or a dot. */
final class HelpSections {
    private static final String BEFORE_DESCRIPTION = " ".repeat(28);
    private static final String BEFORE_HEADER = " ".repeat(14);

    private HelpSections() {}

    /** Replaces the sections of a program and its verbs. */
    static void replaceIn(CommandLine program) {
        Map<String, IHelpSectionRenderer> sections = new HashMap<>(program.getHelpSectionMap());
        sections.put(SECTION_KEY_DESCRIPTION, HelpSections::description);
        sections.put(SECTION_KEY_OPTION_LIST, HelpSections::options);
        sections.put(SECTION_KEY_COMMAND_LIST, HelpSections::commands);
        program.setHelpSectionMap(sections);
        List<String> order = new ArrayList<>(program.getHelpSectionKeys());
        order.removeAll(List.of(SECTION_KEY_COMMAND_LIST_HEADING, SECTION_KEY_COMMAND_LIST));
        order.add(order.indexOf(SECTION_KEY_OPTION_LIST_HEADING), SECTION_KEY_COMMAND_LIST);
        program.setHelpSectionKeys(order);
    }

    /** Examples begin with blanks. They stay whole, so that they can be copied. */
    private static String description(Help help) {
        return Stream.of(help.commandSpec().usageMessage().description())
                .map(line -> (line.startsWith(" ") ? line : Text.wrapped("", line, width(help))) + "\n")
                .collect(Collectors.joining());
    }

    private static String commands(Help help) {
        Map<Verb.Group, String> lists = new EnumMap<>(Verb.Group.class);
        for (Verb verb : Verb.values()) {
            if (help.subcommands().containsKey(verb.word)) {
                lists.merge(verb.group, row("  " + verb.word, BEFORE_HEADER, verb.header, help), String::concat);
            }
        }
        return lists.entrySet().stream()
                .map(list -> "\n" + list.getKey().heading + ":\n" + list.getValue())
                .collect(Collectors.joining());
    }

    private static String options(Help help) {
        return Stream.of(Verb.usualOptions(help.commandSpec()), Verb.otherOptions(help.commandSpec()))
                .filter(list -> !list.isEmpty())
                .map(list -> list.stream().map(option -> option(option, help)).collect(Collectors.joining()))
                .collect(Collectors.joining("\nMore options:\n"));
    }

    private static String option(OptionSpec option, Help help) {
        String label = help.parameterLabelRenderer()
                .renderParameterLabel(option, Help.Ansi.OFF, List.of())
                .toString();
        String names =
                (option.shortestName().startsWith("--") ? "      " : "  ") + String.join(", ", option.names()) + label;
        return row(names, BEFORE_DESCRIPTION, String.join(" ", option.description()), help);
    }

    /** A name that is too long for its column gets a line of its own. */
    private static String row(String name, String indent, String text, Help help) {
        String start = name.length() < indent.length() ? name + indent.substring(name.length()) : name + "\n" + indent;
        return start + Text.wrapped(indent, text, width(help)).substring(indent.length()) + "\n";
    }

    private static int width(Help help) {
        return help.commandSpec().usageMessage().width();
    }
}
