package redisha.pod;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import redisha.support.Await;

/** Functions of a guard that a test halts before a command, to change something at that very moment. A member has one run at a time. */
final class GuardRun {
    private static final String HALT =
            """
            halt() {
                if read -r halt_at </dev/shm/halt-at; then
                    case $1 in *"$halt_at"*)
                        mkdir /dev/shm/halted 2>/dev/null && while [ -d /dev/shm/halted ]; do /bin/sleep 0.005; done ;;
                    esac
                fi
            }
            """;

    /** For redis-cli. With {@code --csv}, the commands come one by one on standard input. */
    static final String BEFORE_CLI = HALT
            + """
            case $* in
                *--csv) while read -r line; do halt "$* $line"; echo "$line"; done | real "$@"; exit ;;
                *) halt "$*" ;;
            esac""";

    static final String BEGINNING = HALT
            + """
            echo $$ >/dev/shm/shell
            STOPPER=$$
            sleep() { halt "sleep $1" || true; /bin/sleep 0.005; }
            """;

    private final Path memory;
    private final ScriptClock clock;
    private final FutureTask<Members.Outcome> shell;
    private final Thread thread;

    /** The shell starts with the first step that the test lets it take. */
    GuardRun(Path memory, ScriptClock clock, Callable<Members.Outcome> shell) {
        this.memory = memory;
        this.clock = clock;
        this.shell = new FutureTask<>(shell);
        this.thread = new Thread(this.shell);
    }

    /** Goes on until the next command with this text, such as {@code client pause} or {@code sleep 0.5}, is about to run. */
    GuardRun runTo(String command) throws IOException {
        goOn(command + "\n");
        Await.until("the guard comes to '" + command + "'", () -> {
            if (shell.isDone()) {
                throw new AssertionError("the guard has ended before '" + command + "': " + outcome());
            }
            return Files.exists(memory.resolve("halted"));
        });
        return this;
    }

    void goOn() throws IOException {
        goOn("");
    }

    /** Goes on to the end, which must be a success, and returns what was printed. */
    String finish() throws IOException {
        goOn();
        Members.Outcome outcome = outcome();
        ScriptChecks.assertSucceeded(outcome);
        return outcome.output();
    }

    /** Every wait that has begun is over. */
    GuardRun letTimeRunOut() throws IOException {
        clock.advance(1000);
        return this;
    }

    void kill() {
        String id = Members.read(memory.resolve("shell"));
        if (thread.isAlive() && !id.isEmpty()) {
            ProcessHandle.of(Long.parseLong(id)).ifPresent(first -> {
                List<ProcessHandle> others = first.descendants().toList();
                first.destroyForcibly();
                others.forEach(ProcessHandle::destroyForcibly);
            });
        }
    }

    private void goOn(String haltAt) throws IOException {
        Path next = Files.writeString(memory.resolve("next"), haltAt);
        Files.move(next, memory.resolve("halt-at"), StandardCopyOption.ATOMIC_MOVE);
        Files.deleteIfExists(memory.resolve("halted"));
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
    }

    private Members.Outcome outcome() {
        try {
            return shell.get();
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError("the guard has not ended", e);
        }
    }
}
