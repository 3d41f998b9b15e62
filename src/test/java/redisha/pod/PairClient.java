package redisha.pod;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import redisha.support.Await;

/** An application at the address of one side. It adds to a set, and reads an old key on each new connection. */
final class PairClient implements AutoCloseable {
    static final String SET = "writes";
    static final String OLD_KEY = "old";

    private static final int WRITES_OF_A_CONNECTION = 50;

    /** Each acknowledged write, with the port of the Redis that took it. */
    final Map<String, Integer> acknowledged = new ConcurrentHashMap<>();

    final AtomicInteger noReplicas = new AtomicInteger();
    final AtomicInteger emptyReads = new AtomicInteger();

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final String name;
    private final Proxy proxy;

    private volatile boolean isPaused;
    private volatile boolean isConnected;
    private volatile long lastWrite = System.nanoTime();
    private int number;

    PairClient(String name, Proxy proxy) {
        this.name = name;
        this.proxy = proxy;
        thread.scheduleWithFixedDelay(this::connect, 0, 30, TimeUnit.MILLISECONDS);
    }

    private void connect() {
        isConnected = true;
        try {
            if (!isPaused) {
                write();
            }
        } catch (IOException e) {
            LockSupport.parkNanos(100_000_000);
        } finally {
            isConnected = false;
        }
    }

    private void write() throws IOException {
        try (Wire wire = new Wire("127.0.0.1", proxy.port())) {
            if (proxy.password() != null) {
                wire.send("AUTH", proxy.password());
            }
            if (wire.send("EXISTS", OLD_KEY).equals("0")) {
                emptyReads.incrementAndGet();
            }
            int port = Pair.number(wire.send("INFO", "server"), "tcp_port:");
            for (int i = 0; i < WRITES_OF_A_CONNECTION && !isPaused; i++) {
                String write = "<" + name + "-" + number++ + ">";
                String reply = wire.send("SADD", SET, write);
                if (reply.equals("1")) {
                    acknowledged.put(write, port);
                    lastWrite = System.nanoTime();
                } else if (reply.startsWith("NOREPLICAS")) {
                    noReplicas.incrementAndGet();
                }
                LockSupport.parkNanos(20_000_000);
            }
        }
    }

    boolean hasWrittenSince(long nanoTime) {
        return lastWrite > nanoTime;
    }

    void pause() {
        isPaused = true;
        Await.until("the client of " + name + " pauses", () -> !isConnected);
    }

    void resume() {
        isPaused = false;
    }

    @Override
    public void close() {
        isPaused = true;
        thread.shutdownNow();
    }
}
