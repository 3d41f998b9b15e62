package redisha.cluster;

import io.fabric8.kubernetes.client.dsl.internal.PortForwarderWebsocketListener;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A socket whose other end the client's port-forward connects to a port of a pod. No port stays open on this machine.
 *
 * <p>It gives the forwarder its WebSocket itself. {@code PodResource.portForward} returns before the server has agreed, and
 * with the HTTP client of the JDK it drops bytes that are written while others are still being sent.
 */
final class ForwardedSocket extends Socket {
    private static final int SEND_MILLIS = 30_000;
    private static final int NORMAL_END = 1000;

    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Runnable stop = () -> {};
    private volatile boolean refused;

    private ForwardedSocket() {}

    /** @param path of the subresource, with its query */
    static Socket open(Request request, String path, int millis) throws IOException {
        ForwardedSocket socket = new ForwardedSocket();
        try {
            socket.setSoTimeout(millis);
            socket.setTcpNoDelay(true);
            socket.forward(request, path, millis);
            return socket;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    private SocketChannel otherEnd() throws IOException {
        try (ServerSocketChannel port = ServerSocketChannel.open()) {
            connect(port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .getLocalAddress());
            SocketChannel other = port.accept();
            if (!other.getRemoteAddress().equals(getLocalSocketAddress())) {
                other.close();
                throw new IOException("another program has connected to the forwarded port");
            }
            other.socket().setTcpNoDelay(true);
            return other;
        }
    }

    private void forward(Request request, String path, int millis) throws IOException {
        ApiServer server = request.server();
        Forwarder forwarder = new Forwarder(otherEnd(), server.tasks());
        CompletableFuture<WebSocket> opening = server.webSocket(path, forwarder);
        stop = () -> {
            opening.thenAccept(opened -> opened.sendClose(NORMAL_END, "done"));
            forwarder.onClose(null, NORMAL_END, "done");
        };
        try {
            opening.get(millis, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            ApiFailure failure = request.failed(e);
            throw new IOException(failure.getMessage(), failure);
        } catch (TimeoutException e) {
            throw new SocketTimeoutException("no connection to the pod within " + millis + " ms");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** An error of the node is not the end of the answer. */
    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                try {
                    int count = in.read(bytes, offset, length);
                    if (count >= 0 || !refused) {
                        return count;
                    }
                } catch (IOException e) {
                    if (!refused) {
                        throw e;
                    }
                }
                throw new IOException("nothing listens on this port of the pod");
            }
        };
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed.getCount() > 0) {
            closed.countDown();
            super.close();
            stop.run();
        }
    }

    private final class Forwarder extends PortForwarderWebsocketListener {
        Forwarder(SocketChannel channel, Executor tasks) {
            super(channel, channel, tasks);
        }

        @Override
        public void onOpen(WebSocket socket) {
            super.onOpen(new OneAtATime(socket));
        }

        /** Channel 1 has errors, after two bytes with the number of the port. */
        @Override
        public void onMessage(WebSocket socket, ByteBuffer message) {
            if (message.remaining() > 1 + Short.BYTES && message.get(message.position()) == 1) {
                // A server that accepts and then breaks the connection does listen.
                String error =
                        StandardCharsets.UTF_8.decode(message.duplicate()).toString();
                refused = !error.contains("reset by peer") && !error.contains("broken pipe");
            }
            super.onMessage(socket, message);
        }
    }

    /** Sends a message when the one before is gone, and closes the connection rather than losing one. */
    private final class OneAtATime implements WebSocket {
        private final WebSocket socket;

        OneAtATime(WebSocket socket) {
            this.socket = socket;
        }

        @Override
        public boolean send(ByteBuffer message) {
            try {
                int waited = 0;
                while (queueSize() > 0 && waited < SEND_MILLIS && !closed.await(1, TimeUnit.MILLISECONDS)) {
                    waited++;
                }
                if (closed.getCount() > 0 && socket.send(message)) {
                    return true;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            Utils.closeQuietly(ForwardedSocket.this);
            return false;
        }

        @Override
        public boolean sendClose(int code, String reason) {
            return socket.sendClose(code, reason);
        }

        @Override
        public long queueSize() {
            return socket.queueSize();
        }

        @Override
        public void request() {
            socket.request();
        }
    }
}
