package redisha.command;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import redisha.finding.UserError;
import redisha.report.Text;

/** The program as a function, and the only class that touches {@code System}. */
public final class Main {
    /** Set by the launcher, which can tell whether standard error is a terminal. */
    private static final String TERMINAL = "redisha.terminal";

    /** Set by the launcher when standard output is a terminal: its width. */
    private static final String COLUMNS = "redisha.columns";

    private static final int NARROWEST = 55;
    private static final int WIDEST = 110;

    private Main() {}

    public static void main(String[] args) {
        PrintStream out = utf8(new FileOutputStream(FileDescriptor.out));
        PrintStream err = utf8(new FileOutputStream(FileDescriptor.err));
        long start = System.nanoTime();
        LongSupplier millis = () -> (System.nanoTime() - start) / 1_000_000;
        boolean terminal = Boolean.getBoolean(TERMINAL);
        System.exit(run(System.in, out, err, Ansi.AUTO, millis, terminal, Integer.getInteger(COLUMNS, 0), args));
    }

    /**
     * Runs one command line without colours and without a clock.
     *
     * @param out receives UTF-8
     * @param err receives UTF-8
     * @return one of {@link ExitCode}
     */
    public static int run(InputStream in, PrintStream out, PrintStream err, String... args) {
        return run(in, out, err, Ansi.OFF, () -> -1, false, 0, args);
    }

    static int run(
            InputStream in,
            PrintStream out,
            PrintStream err,
            Ansi colours,
            LongSupplier millis,
            boolean terminal,
            int columns,
            String... given) {
        PrintWriter output = new PrintWriter(out, false, StandardCharsets.UTF_8);
        PrintWriter errors = new PrintWriter(err, true, StandardCharsets.UTF_8);
        ErrorHandler handler = new ErrorHandler(errors);
        int exitCode;
        try {
            if (Stream.of(given).anyMatch(word -> word.contains("\uFFFD"))) {
                return handler.report(new UserError(
                        "an argument has bytes that are not text in this locale",
                        "Write it in UTF-8 and set LC_ALL=C.UTF-8, or put the value into a file."));
            }
            String[] args = Verb.translated(given);
            Verb.preload(args);
            String searchPath = Objects.requireNonNullElse(System.getenv("PATH"), "");
            LongSupplier epochSeconds = () -> System.currentTimeMillis() / 1000;
            Environment environment = new Environment(
                    in,
                    out,
                    millis,
                    System::nanoTime,
                    epochSeconds,
                    searchPath,
                    terminal,
                    columns,
                    task -> Runtime.getRuntime().addShutdownHook(new Thread(task)));
            CommandLine program = new CommandLine(new RootCommand(environment).spec);
            Verb.addUsed(program, environment, args);
            HelpSections.replaceIn(program);
            exitCode = program.setOut(output)
                    .setErr(errors)
                    .setUsageHelpWidth(columns == 0 ? Text.WIDTH : Math.clamp(columns, NARROWEST, WIDEST))
                    .setColorScheme(CommandLine.Help.defaultColorScheme(colours))
                    .setParameterExceptionHandler(handler)
                    .setExecutionExceptionHandler(handler)
                    .execute(args);
        } catch (OutOfMemoryError e) {
            exitCode = handler.report(new UserError(
                    "the input does not fit into memory",
                    "Split it into several runs, or give Java more memory: REDISHA_JAVA_OPTS=-Xmx4g redisha ..."));
        } catch (RuntimeException | Error bug) {
            exitCode = handler.report(bug);
        }
        boolean incomplete = output.checkError();
        errors.flush();
        return incomplete
                ? handler.report(
                        new UserError("the output could not be written completely", "Check whether the disk is full."))
                : exitCode;
    }

    private static PrintStream utf8(OutputStream stream) {
        return new PrintStream(new BufferedOutputStream(new Pipe(stream)), false, StandardCharsets.UTF_8);
    }

    /** Standard output whose reader may stop early, as in {@code redisha render | head}: what follows is not written. */
    static final class Pipe extends FilterOutputStream {

        private boolean readerLeft;

        Pipe(OutputStream out) {
            super(out);
        }

        @Override
        public void write(int octet) throws IOException {
            write(new byte[] {(byte) octet}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (readerLeft) {
                return;
            }
            try {
                out.write(bytes, offset, length);
            } catch (IOException e) {
                // The JDK has no type for EPIPE; its text follows the locale, so elsewhere the loss is reported.
                if (!"Broken pipe".equals(e.getMessage())) {
                    throw e;
                }
                readerLeft = true;
            }
        }
    }
}
