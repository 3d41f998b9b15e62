package redisha.pod;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import redisha.support.Await;

/** The containers that a test has started and not ended, by name. Each is a process of {@code unshare}. */
final class Containers implements AutoCloseable {
    private final Map<String, Process> processes = new ConcurrentHashMap<>();
    private final Map<String, Integer> restarts = new ConcurrentHashMap<>();
    private final ExecutorService kubelet = Executors.newCachedThreadPool();

    /**
     * How a container starts again.
     *
     * @param mayBegin is waited for before that
     * @param prepare is tried afterwards, until it succeeds
     */
    record Restart(BooleanSupplier mayBegin, BooleanSupplier prepare) {}

    /** Starts a container that stays down when it ends. */
    void start(String name, ProcessBuilder container) {
        processes.put(name, launch(container));
    }

    /** Starts one that starts again whenever it ends by itself. After a crash it stays down, so that the test notices. */
    void start(String name, ProcessBuilder container, Restart restart) {
        start(name, container);
        watch(name, container, restart, processes.get(name));
    }

    private void watch(String name, ProcessBuilder container, Restart restart, Process process) {
        process.onExit().thenRunAsync(() -> restart(name, container, restart, process), kubelet);
    }

    /** A container that the test ends is out of the map first, so it is never replaced here. */
    private void restart(String name, ProcessBuilder container, Restart restart, Process ended) {
        if (ended.exitValue() != 0) {
            return;
        }
        Await.until(name + " may start again", restart.mayBegin());
        processes.computeIfPresent(name, (key, known) -> {
            if (known != ended) {
                return known;
            }
            restarts.merge(name, 1, Integer::sum);
            Process next = launch(container);
            watch(name, container, restart, next);
            kubelet.execute(() -> Await.until(
                    name + " is prepared",
                    () -> !next.isAlive() || restart.prepare().getAsBoolean()));
            return next;
        });
    }

    int restarts(String name) {
        return restarts.getOrDefault(name, 0);
    }

    boolean runs(String name) {
        Process process = processes.get(name);
        return process != null && process.isAlive();
    }

    /** Waits for the end of a container. */
    int exitCode(String name) {
        return Await.exitCode(name, processes.get(name));
    }

    /** The first process in a container. */
    ProcessHandle first(String name) {
        return processes.get(name).children().findFirst().orElseThrow();
    }

    /** Sends SIGTERM to the first process of a container and waits for its end. */
    void terminate(String name) {
        ProcessHandle first = first(name);
        Process container = processes.remove(name);
        first.destroy();
        Await.exitCode(name, container);
    }

    /** Left to itself, unshare ends after the last process of its container. Only then are the ports and files free. */
    void kill(List<String> names) {
        List<Process> doomed =
                names.stream().map(processes::remove).filter(Objects::nonNull).toList();
        List<ProcessHandle> firsts = doomed.stream()
                .filter(Process::isAlive)
                .map(container -> container.children().findFirst().orElse(container.toHandle()))
                .toList();
        firsts.forEach(ProcessHandle::destroyForcibly);
        doomed.forEach(container -> Await.exitCode("a killed container", container));
    }

    static Process launch(ProcessBuilder builder) {
        try {
            return builder.start();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        kill(List.copyOf(processes.keySet()));
        kubelet.shutdownNow();
    }
}
