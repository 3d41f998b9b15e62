package redisha.cluster;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.utils.Utils;
import io.fabric8.mockwebserver.http.Response;
import io.fabric8.mockwebserver.http.WebSocket;
import io.fabric8.mockwebserver.http.WebSocketListener;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import redisha.cluster.NamespaceClient.Output;

/** The kubelet's side of exec and port-forward: WebSockets whose messages begin with the number of a channel. */
final class MockPods {
    private MockPods() {}

    /** One that gives null breaks the connection. */
    interface Command {
        Output run(InputStream stdin, OutputStream stdout) throws IOException;
    }

    static WebSocketListener exec(Command command, Executor threads) {
        BlockingQueue<Byte> received = new LinkedBlockingQueue<>();
        InputStream stdin = new InputStream() {
            @Override
            public int read() throws IOException {
                try {
                    return received.take() & 0xff;
                } catch (InterruptedException e) {
                    throw new InterruptedIOException();
                }
            }
        };
        return new WebSocketListener() {
            @Override
            public void onMessage(WebSocket client, byte[] message) {
                IntStream.range(1, message.length).forEach(i -> received.add(message[i]));
            }

            @Override
            public void onOpen(WebSocket client, Response response) {
                threads.execute(() -> {
                    try {
                        ByteArrayOutputStream stdout = new ByteArrayOutputStream();
                        stdout.write(1);
                        Output output = command.run(stdin, stdout);
                        if (output != null) {
                            stdout.write(output.out().getBytes(StandardCharsets.UTF_8));
                            client.send(stdout.toByteArray());
                            send(client, 2, output.err());
                            send(
                                    client,
                                    3,
                                    Models.JSON.asJson(new StatusBuilder()
                                            .withStatus(output.exitCode() == 0 ? "Success" : "Failure")
                                            .withReason("NonZeroExitCode")
                                            .withNewDetails()
                                            .addNewCause(null, "" + output.exitCode(), "ExitCode")
                                            .endDetails()
                                            .build()));
                        }
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    } finally {
                        client.close(1000, "");
                    }
                });
            }
        };
    }

    /** @param port on this machine; null when nothing listens in the pod */
    static WebSocketListener forward(InetSocketAddress port, Executor threads) {
        Socket socket = new Socket();
        return new WebSocketListener() {
            @Override
            public void onOpen(WebSocket client, Response response) {
                send(client, 0, "00");
                send(client, 1, "00");
                try {
                    if (port == null) {
                        throw new IOException("connection refused");
                    }
                    socket.setTcpNoDelay(true);
                    socket.connect(port);
                    threads.execute(() -> copy(socket, client));
                } catch (IOException e) {
                    send(client, 1, "error forwarding port: " + e.getMessage());
                    client.close(1000, "");
                }
            }

            @Override
            public void onMessage(WebSocket client, byte[] message) {
                try {
                    socket.getOutputStream().write(message, 1, message.length - 1);
                } catch (IOException e) {
                    client.close(1000, "");
                }
            }

            @Override
            public void onClosed(WebSocket client, int code, String reason) {
                Utils.closeQuietly(socket);
            }
        };
    }

    private static void copy(Socket socket, WebSocket client) {
        byte[] message = new byte[16_384];
        try (InputStream in = socket.getInputStream()) {
            for (int count = in.read(message, 1, message.length - 1);
                    count > 0;
                    count = in.read(message, 1, message.length - 1)) {
                client.send(Arrays.copyOf(message, count + 1));
            }
        } catch (IOException | IllegalStateException e) {
            // One side has closed the connection.
        }
        client.close(1000, "");
    }

    private static void send(WebSocket client, int channel, String text) {
        client.send(((char) channel + text).getBytes(StandardCharsets.UTF_8));
    }
}
