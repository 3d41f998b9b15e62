package redisha.command;

import static redisha.support.Await.millisForAnswer;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.SequenceInputStream;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine;
import redisha.redis.Await;

/** Runs {@code redisha move} with a clock on which long waits take almost no time. */
public record QuickMove(int exitCode, String output) {
    private static final long POLL = Duration.ofMillis(20).toNanos();

    /** The output has both standard output and standard error. */
    public static QuickMove run(List<String> arguments) {
        return run(arguments, quickClock());
    }

    /** In a terminal, whose user answers yes once something else has happened. */
    public static QuickMove agreeAfter(Runnable meanwhile, List<String> arguments) {
        InputStream delay = new InputStream() {
            @Override
            public int read() {
                meanwhile.run();
                return -1;
            }
        };
        InputStream yes = new ByteArrayInputStream(new byte[] {'y', '\n'});
        return execute(arguments, quickClock(), millisForAnswer(), new SequenceInputStream(delay, yes), true);
    }

    /** For a command whose wait cannot succeed: each pause takes a minute on its clock, and no real time. */
    public static QuickMove withoutWaiting(List<String> arguments) {
        AtomicLong clock = new AtomicLong();
        return run(
                arguments,
                new Await(clock::get, _ -> clock.addAndGet(Duration.ofMinutes(1).toNanos())));
    }

    /** For a command whose server cannot answer, so that the limit for an answer may be short. */
    public static QuickMove withoutAnswer(List<String> arguments) {
        return execute(arguments, quickClock(), 100, InputStream.nullInputStream(), false);
    }

    private static Await quickClock() {
        AtomicLong clock = new AtomicLong();
        AtomicLong polls = new AtomicLong();
        return new Await(clock::get, nanos -> {
            if (nanos == POLL || nanos == Duration.ofSeconds(1).toNanos()) {
                // Polls slow down to their real pace, so that limits still hold on a busy machine.
                LockSupport.parkNanos(Math.min(nanos, POLL * polls.incrementAndGet()));
            }
            clock.addAndGet(nanos);
        });
    }

    public static QuickMove run(List<String> arguments, Await await) {
        return execute(arguments, await, millisForAnswer(), InputStream.nullInputStream(), false);
    }

    private static QuickMove execute(
            List<String> arguments, Await await, int timeout, InputStream in, boolean terminal) {
        Environment environment = new Environment(
                in,
                new PrintStream(OutputStream.nullOutputStream()),
                () -> -1,
                await::nanos,
                () -> 0,
                "",
                terminal,
                0,
                task -> {});
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int exitCode = new CommandLine(new MoveCommand(environment, await, timeout).spec)
                .setOut(writer)
                .setErr(writer)
                .setExecutionExceptionHandler(new ErrorHandler(writer))
                .execute(arguments.toArray(String[]::new));
        return new QuickMove(exitCode, output.toString());
    }
}
