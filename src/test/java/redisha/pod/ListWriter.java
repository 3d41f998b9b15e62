package redisha.pod;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import redisha.support.Await;

/** An application that appends numbers to a list, through each of some proxies in turn. */
final class ListWriter implements AutoCloseable {
    private static final String LIST = "written";

    private final List<String> acknowledged = Collections.synchronizedList(new ArrayList<>());
    private final CompletableFuture<Void> work;
    private volatile boolean isStopped;

    ListWriter(Proxy... proxies) {
        work = CompletableFuture.runAsync(() -> write(proxies), Await.OWN_THREAD);
    }

    private void write(Proxy[] proxies) {
        for (int number = 0; !isStopped; number++) {
            if (proxies[number % proxies.length].ask("RPUSH", LIST, "" + number).matches("\\d+")) {
                acknowledged.add("" + number);
            }
            LockSupport.parkNanos(5_000_000);
        }
    }

    void awaitMore() {
        int goal = acknowledged.size() + 10;
        Await.until("ten more writes are acknowledged", () -> acknowledged.size() >= goal);
    }

    /** Returns the numbers that were acknowledged. */
    List<String> stop() {
        close();
        return acknowledged;
    }

    static List<String> stored(Members members, int index) {
        return members.askRedis(index, "LRANGE", LIST, "0", "-1").lines().toList();
    }

    @Override
    public void close() {
        isStopped = true;
        Await.result("the writer has ended", work);
    }
}
