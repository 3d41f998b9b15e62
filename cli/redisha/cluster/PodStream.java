package redisha.cluster;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.http.WebSocket;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import redisha.cluster.NamespaceClient.Output;

/**
 * A command in a pod with input or output of any size. It may take any time as long as bytes move. The client's own exec queues
 * input faster than the HTTP client of the JDK takes it.
 */
public final class PodStream implements WebSocket.Listener {
    private static final int SILENCE_MILLIS = 120_000;
    private static final int MESSAGE = 1 << 18;
    private static final int NORMAL_END = 1000;

    private final Request request;
    private final OutputStream out;
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final CompletableFuture<Boolean> succeeded = new CompletableFuture<>();
    private final AtomicLong messages = new AtomicLong();
    private volatile IOException unwritten;

    /** Writes standard input. The protocol cannot close it, so the command must know how much to read. */
    public interface Input {
        void writeTo(OutputStream stdin) throws IOException;
    }

    PodStream(Request request, OutputStream out) {
        this.request = request;
        this.out = out;
    }

    Output run(String path, Input input) throws IOException {
        CompletableFuture<WebSocket> opening = request.server().webSocket(path, this);
        try {
            if (!ends(opening, SILENCE_MILLIS)) {
                throw request.unknown("the pod does not answer");
            }
            OutputStream stdin = new BufferedOutputStream(new Stdin(opening.join()), MESSAGE);
            input.writeTo(stdin);
            stdin.flush();
            for (long seen = messages.get(); !ends(succeeded, SILENCE_MILLIS); seen = messages.get()) {
                if (seen == messages.get()) {
                    throw request.unknown("the command has stalled");
                }
            }
            if (unwritten != null) {
                throw unwritten;
            }
            return new Output(succeeded.join() ? 0 : 1, "", err.toString(StandardCharsets.UTF_8));
        } finally {
            opening.thenAccept(socket -> socket.sendClose(NORMAL_END, "done"));
        }
    }

    private boolean ends(CompletableFuture<?> future, int millis) {
        try {
            future.get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw request.failed(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw request.unknown("interrupted");
        }
    }

    /** The first byte is the channel: 1 standard output, 2 standard error, 3 the result. */
    @Override
    public void onMessage(WebSocket socket, ByteBuffer message) {
        messages.incrementAndGet();
        int channel = message.get();
        byte[] bytes = new byte[message.remaining()];
        message.get(bytes);
        try {
            (channel == 1 ? out : channel == 2 ? err : OutputStream.nullOutputStream()).write(bytes);
            if (channel == 3 && bytes.length > 0) {
                Status status = Models.JSON.unmarshal(new String(bytes, StandardCharsets.UTF_8), Status.class);
                succeeded.complete("Success".equals(status.getStatus()));
            }
            socket.request();
        } catch (IOException e) {
            unwritten = e;
            succeeded.complete(false);
        }
    }

    @Override
    public void onClose(WebSocket socket, int code, String reason) {
        onError(socket, new IOException("the connection broke"));
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
        succeeded.completeExceptionally(error);
    }

    /** Drops what is written after the command has ended, whose result says why. */
    private final class Stdin extends OutputStream {
        private final WebSocket socket;

        Stdin(WebSocket socket) {
            this.socket = socket;
        }

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            for (int waited = 0; socket.queueSize() > 0 && !ends(succeeded, 1); waited++) {
                if (waited == SILENCE_MILLIS) {
                    throw request.unknown("the command has stalled");
                }
            }
            ByteBuffer message = ByteBuffer.allocate(1 + length).put(1, bytes, offset, length);
            if (!succeeded.isDone() && !socket.send(message) && !ends(succeeded, SILENCE_MILLIS)) {
                throw request.unknown("the connection broke");
            }
        }
    }
}
