package redisha.command;

import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;
import redisha.finding.Finding;
import redisha.finding.Shown;
import redisha.finding.SimilarWord;
import redisha.finding.UserError;

/** Prints the error that ended a run, and returns the exit code for it. */
final class ErrorHandler implements IParameterExceptionHandler, IExecutionExceptionHandler {
    private final PrintWriter err;

    ErrorHandler(PrintWriter err) {
        this.err = err;
    }

    @Override
    public int handleParseException(ParameterException mistake, String[] args) {
        return mistake.getCause() instanceof UserError error ? report(error) : report(usageError(mistake, args));
    }

    @Override
    public int handleExecutionException(Exception exception, CommandLine command, ParseResult parsed) {
        return exception instanceof UserError error ? report(error) : report(exception);
    }

    int report(UserError error) {
        lines(error).forEach(err::println);
        return ExitCode.USER;
    }

    static List<String> lines(UserError error) {
        return error.findings().isEmpty()
                ? List.of(error.text())
                : error.findings().stream().map(Finding::text).toList();
    }

    int report(Throwable bug) {
        bug.printStackTrace(err);
        err.println("redisha: this is a bug in redisha. Please report it with the lines above and your command line.");
        return ExitCode.BUG;
    }

    private static UserError usageError(ParameterException mistake, String[] args) {
        String command = mistake.getCommandLine().getCommandSpec().qualifiedName();
        String help = "Run '" + command + " --help'.";
        if (mistake instanceof UnmatchedArgumentException unmatched) {
            return new UserError(problem(unmatched), nearest(unmatched) + help);
        }
        String problem = mistake.getMessage().replaceFirst("positional parameter at index \\S+ \\((\\w+)\\)", "$1");
        String shown = Stream.of(args)
                .reduce(problem, (text, typed) -> text.replace("'" + typed + "'", "'" + Shown.name(typed) + "'"));
        return new UserError(lowerFirst(shown), help);
    }

    private static String problem(UnmatchedArgumentException mistake) {
        // As in redis-cli, a password may follow -a or -p without a space.
        String argument = Shown.name(mistake.getUnmatched().get(0).replaceFirst("^(-[ap]).+", "$1..."));
        if (mistake.isUnknownOption()) {
            return "unknown option '" + argument + "'";
        }
        boolean verbExpected = !mistake.getCommandLine().getSubcommands().isEmpty();
        return (verbExpected ? "unknown command '" : "unexpected argument '") + argument + "'";
    }

    /** picocli's own suggestions are often far from what was typed. */
    private static String nearest(UnmatchedArgumentException mistake) {
        CommandLine command = mistake.getCommandLine();
        Collection<String> known = mistake.isUnknownOption()
                ? command.getCommandSpec().optionsMap().keySet()
                : command.getSubcommands().keySet();
        String typed = mistake.getUnmatched().get(0).replaceFirst("=.*", "");
        return SimilarWord.of(typed, known)
                .map(word -> "Did you mean '" + word + "'? ")
                .orElse("");
    }

    private static String lowerFirst(String sentence) {
        return sentence.substring(0, 1).toLowerCase(Locale.ROOT) + sentence.substring(1);
    }
}
