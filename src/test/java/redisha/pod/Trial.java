package redisha.pod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedMethods;
import static org.junit.platform.commons.support.HierarchyTraversalMode.BOTTOM_UP;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;
import static org.junit.platform.commons.support.ReflectionSupport.invokeMethod;
import static org.junit.platform.commons.support.ReflectionSupport.newInstance;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import redisha.support.Await;

/** One run of a test of {@link ScriptChecks} with changed scripts. It has a folder and ports of its own, so several can run at once. */
final class Trial implements AutoCloseable {
    private final Path folder;
    private final FutureTask<Void> task;
    private final Thread thread;
    private final long began = System.nanoTime();

    Trial(Path parent, Method test, Map<String, String> changed) throws IOException {
        folder = Files.createTempDirectory(parent, "test").toRealPath();
        task = new FutureTask<>(() -> run(test, changed), null);
        thread = new Thread(task);
        thread.start();
    }

    private void run(Method test, Map<String, String> changed) {
        Class<?> type = test.getDeclaringClass();
        ScriptChecks checks = (ScriptChecks) newInstance(type);
        checks.folder = folder;
        checks.changed = changed;
        try {
            findAnnotatedMethods(type, BeforeEach.class, TOP_DOWN).forEach(method -> invokeMethod(method, checks));
            invokeMethod(test, checks);
        } finally {
            findAnnotatedMethods(type, AfterEach.class, BOTTOM_UP).forEach(method -> invokeMethod(method, checks));
        }
    }

    Duration age() {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    /** Waits until the test has ended or has this age. One that still runs has failed with a {@link TimeoutException}. */
    Optional<Throwable> failureWithin(Duration limit) throws InterruptedException {
        try {
            task.get(limit.minus(age()).toMillis(), TimeUnit.MILLISECONDS);
            return Optional.empty();
        } catch (ExecutionException e) {
            return Optional.of(e.getCause());
        } catch (TimeoutException e) {
            return Optional.of(e);
        }
    }

    /** A changed script may never end, or leave processes behind. */
    @Override
    public void close() {
        Await.until("the test has ended", () -> {
            boolean hasEnded = !thread.isAlive();
            thread.interrupt();
            return ProcessHandle.allProcesses()
                                    .filter(this::owns)
                                    .filter(ProcessHandle::destroyForcibly)
                                    .count()
                            == 0
                    && hasEnded;
        });
        Members.delete(folder);
    }

    /** A script has the folder on its search path. Redis overwrites its variables, but works in the folder. */
    private boolean owns(ProcessHandle process) {
        Path facts = Path.of("/proc/" + process.pid());
        try {
            return Files.readSymbolicLink(facts.resolve("cwd")).startsWith(folder)
                    || Files.readString(facts.resolve("environ"), ISO_8859_1).contains("PATH=" + folder + "/");
        } catch (IOException e) {
            return false;
        }
    }
}
