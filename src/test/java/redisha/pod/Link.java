package redisha.pod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.support.FreePorts;

/** The network for the connections that one side of a pair opens: a port of 127.0.0.1 that leads to another one. */
final class Link implements AutoCloseable {
    private static final InetAddress HOST = new InetSocketAddress("127.0.0.1", 0).getAddress();
    private static final Pattern DUMP = Pattern.compile("REDIS00\\d\\d");
    private static final int PACKET_BYTES = 32_768;
    private static final int PACKETS_ON_THE_WAY = 128;

    private final ServerSocket listener = new ServerSocket(FreePorts.next(), 200, HOST);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicInteger dumps = new AtomicInteger();
    private final AtomicBoolean swallows = new AtomicBoolean();
    private final int target;

    private volatile long tripNanos;
    private volatile long rate = Long.MAX_VALUE;
    private volatile boolean isCut;
    private volatile boolean refuses;
    private volatile boolean spoils;

    /** One without bytes ends its stream. */
    private record Packet(long due, byte[] bytes) {}

    Link(int target) throws IOException {
        this.target = target;
        threads.submit(() -> {
            while (true) {
                Socket near = listener.accept();
                sockets.add(near);
                threads.submit(() -> connect(near));
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    /** A new connection costs one more round trip, as with TCP. */
    void delay(Duration roundTrip) {
        tripNanos = roundTrip.toNanos();
    }

    /** The limit is for each connection. */
    void limit(long bytesPerSecond) {
        rate = bytesPerSecond;
    }

    /** Nothing arrives, and nobody is told. Open connections go on after {@link #mend}; those begun meanwhile are closed then. */
    void cut() {
        isCut = true;
    }

    /** New connections fail at once and open ones go on, as when DNS fails. */
    void refuse() {
        refuses = true;
    }

    /** The next connection gets no answer, and later ones do. */
    void swallowNext() {
        swallows.set(true);
    }

    /** The dump of each full sync arrives with a version that Redis cannot read, as from a newer Redis. Not with TLS. */
    void spoilDumps() {
        spoils = true;
    }

    /** How many full syncs have begun to arrive. */
    int dumps() {
        return dumps.get();
    }

    /** Ends every fault. The delay stays. */
    void mend() {
        rate = Long.MAX_VALUE;
        refuses = false;
        spoils = false;
        isCut = false;
    }

    /** Closes the open connections. */
    void disconnect() {
        try {
            for (Socket socket : sockets) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Void connect(Socket near) throws Exception {
        Socket far = new Socket();
        sockets.add(far);
        try (near;
                far) {
            if (swallows.getAndSet(false)) {
                near.getInputStream().transferTo(OutputStream.nullOutputStream());
                return null;
            }
            if (refuses || isCut) {
                awaitMended();
                return null;
            }
            delayBy(tripNanos);
            far.setReceiveBufferSize(4 * PACKET_BYTES);
            far.connect(new InetSocketAddress(HOST, target));
            threads.submit(() -> carry(near, far));
            return carry(far, near);
        } finally {
            sockets.remove(near);
            sockets.remove(far);
        }
    }

    private Void carry(Socket from, Socket to) throws IOException, InterruptedException {
        BlockingQueue<Packet> onTheWay = new ArrayBlockingQueue<>(PACKETS_ON_THE_WAY);
        Future<?> receiver = threads.submit(() -> receive(from, onTheWay));
        try {
            to.setTcpNoDelay(true);
            Packet packet;
            do {
                packet = onTheWay.take();
                delayBy(Math.max(packet.due - System.nanoTime(), packet.bytes.length * 1_000_000_000L / rate));
                awaitMended();
                to.getOutputStream().write(packet.bytes);
            } while (packet.bytes.length > 0);
            to.shutdownOutput();
            return null;
        } finally {
            receiver.cancel(true);
        }
    }

    private Void receive(Socket from, BlockingQueue<Packet> onTheWay) throws InterruptedException {
        byte[] buffer = new byte[PACKET_BYTES];
        int count;
        do {
            try {
                count = Math.max(from.getInputStream().read(buffer), 0);
            } catch (IOException e) {
                count = 0;
            }
            Matcher dump = DUMP.matcher(new String(buffer, 0, count, ISO_8859_1));
            if (dump.find()) {
                dumps.incrementAndGet();
                if (spoils) {
                    Arrays.fill(buffer, dump.end() - 2, dump.end(), (byte) '9');
                }
            }
            onTheWay.put(new Packet(System.nanoTime() + tripNanos / 2, Arrays.copyOf(buffer, count)));
        } while (count > 0);
        return null;
    }

    /** The time that packets are on their way. */
    static void delayBy(long nanos) throws InterruptedException {
        long end = System.nanoTime() + nanos;
        while (System.nanoTime() < end) {
            LockSupport.parkNanos(end - System.nanoTime());
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    private void awaitMended() throws InterruptedException {
        while (isCut) {
            delayBy(50_000_000);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        try (listener) {
            disconnect();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
