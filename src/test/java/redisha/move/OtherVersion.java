package redisha.move;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import redisha.redis.LocalRedis;
import redisha.support.FreePorts;

/** A port that leads to a real Redis, but gives another version in its answers to INFO. */
final class OtherVersion implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(FreePorts.next(), 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** @param version two digits, such as {@code 6.0}, so that the answer keeps its length */
    OtherVersion(LocalRedis redis, String version) throws IOException {
        UnaryOperator<String> edit = text -> text.replaceAll("(?<=redis_version:)\\d\\.\\d(\\d?)\\.", version + ".$1");
        threads.submit(() -> {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(LocalRedis.HOST, redis.port());
                threads.submit(() -> carry(client, server, text -> text));
                threads.submit(() -> carry(server, client, edit));
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    private static Void carry(Socket from, Socket to, UnaryOperator<String> edit) throws IOException {
        try (to) {
            byte[] bytes = new byte[65_536];
            for (int count = from.getInputStream().read(bytes);
                    count > 0;
                    count = from.getInputStream().read(bytes)) {
                to.getOutputStream()
                        .write(edit.apply(new String(bytes, 0, count, ISO_8859_1))
                                .getBytes(ISO_8859_1));
            }
        }
        return null;
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        listener.close();
    }
}
