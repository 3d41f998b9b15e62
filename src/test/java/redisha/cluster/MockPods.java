package redisha.cluster;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.utils.Utils;
import io.fabric8.mockwebserver.http.Response;
import io.fabric8.mockwebserver.http.WebSocket;
import io.fabric8.mockwebserver.http.WebSocketListener;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import redisha.cluster.NamespaceClient.Output;

/** The kubelet's side of exec and port-forward: WebSockets whose messages begin with the number of a channel. */
final class MockPods {
    private MockPods() {}

    /** A command that gives null breaks the connection. */
    static WebSocketListener exec(Supplier<Output> command, Executor threads) {
        return new WebSocketListener() {
            @Override
            public void onOpen(WebSocket client, Response response) {
                threads.execute(() -> {
                    try {
                        Output output = command.get();
                        if (output != null) {
                            send(client, 1, output.out());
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
                    } finally {
                        client.close(1000, "");
                    }
                });
            }
        };
    }

    /** @param port on this machine; null when nothing listens in the pod */
    static WebSocketListener forward(Integer port, Executor threads) {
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
                    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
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
