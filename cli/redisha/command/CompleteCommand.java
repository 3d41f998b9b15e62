package redisha.command;

import static redisha.command.Options.arguments;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * {@code redisha __complete}: completes the last word of a command line, for fish and kubectl. Prints one candidate per line,
 * with its meaning after a tab. The last line is in the form of kubectl's plugins: {@code :4} when there are no other
 * candidates, {@code :0} when the word can be a file.
 */
final class CompleteCommand extends Command {
    private static final String NOTHING_ELSE = ":4";
    private static final String FILES = ":0";

    private List<String> words = new ArrayList<>();

    CompleteCommand(Environment environment) {
        super(environment);
        add(arguments(String.class, given -> words = given)
                .paramLabel("WORD")
                .description("The words after redisha. The last one is completed."));
    }

    @Override
    public Integer call() {
        CommandSpec command = spec.root();
        for (String word : words.subList(0, Math.max(0, words.size() - 1))) {
            CommandLine verb = command.subcommands().get(word);
            command = verb == null ? command : verb.getCommandSpec();
        }
        String last = words.isEmpty() ? "" : words.getLast();
        OptionSpec option = words.size() < 2 ? null : command.optionsMap().get(words.get(words.size() - 2));
        if (option != null && option.arity().max() > 0) {
            printValues(option, last);
        } else if (last.startsWith("-")) {
            command.options().forEach(each -> print(last, each.longestName(), String.join(" ", each.description())));
            out().println(NOTHING_ELSE);
        } else if (!command.subcommands().isEmpty()) {
            command.subcommands().values().stream()
                    .map(CommandLine::getCommandSpec)
                    .filter(verb -> !verb.usageMessage().hidden())
                    .forEach(verb -> print(
                            last,
                            verb.name(),
                            String.join("", verb.usageMessage().header())));
            out().println(NOTHING_ELSE);
        } else if (command.positionalParameters().isEmpty()) {
            out().println(NOTHING_ELSE);
        } else {
            printValues(command.positionalParameters().get(0), last);
        }
        return ExitCode.FINE;
    }

    private void printValues(ArgSpec argument, String typed) {
        if (argument.completionCandidates() == null) {
            out().println(FILES);
        } else {
            argument.completionCandidates().forEach(candidate -> print(typed, candidate, ""));
            out().println(NOTHING_ELSE);
        }
    }

    private void print(String typed, String candidate, String meaning) {
        if (candidate.startsWith(typed)) {
            String sentence = meaning.replaceFirst("(?s)[.;:] .*", ".");
            out().println(sentence.isEmpty() ? candidate : candidate + "\t" + sentence);
        }
    }
}
