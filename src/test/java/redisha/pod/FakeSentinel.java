package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import redisha.Await;

/** Names the same master to everyone, whatever becomes of it. A subscriber gets an event at once. */
final class FakeSentinel implements AutoCloseable {
    private final ServerSocket server;
    private volatile String master;
    private volatile String flags = "master";
    private volatile String failoverState;
    private volatile String promoted;
    private final AtomicInteger answers = new AtomicInteger();

    FakeSentinel(String address, int port, String master) throws IOException {
        this.server = new ServerSocket(port, 50, InetAddress.getByName(address));
        this.master = master;
        Thread thread = new Thread(this::serve, "sentinel " + address);
        thread.setDaemon(true);
        thread.start();
    }

    void names(String master) {
        this.master = master;
    }

    /** What it thinks of the master; the state is null without a failover. */
    void reports(String newFlags, String state) {
        flags = newFlags;
        failoverState = state;
    }

    /** The leader of a failover names the new master while its record still describes the old one. */
    void hasPromoted(String replica) {
        promoted = replica;
        failoverState = "reconf_slaves";
    }

    /** Waits for enough questions that a proxy has acted on the present answer. */
    void awaitHeard() {
        int goal = answers.get() + 12;
        Await.until("HAProxy has asked this Sentinel again", () -> answers.get() >= goal);
    }

    private String masterRecord() {
        List<String> fields =
                new ArrayList<>(List.of("name", "mymaster", "ip", master, "port", "6379", "runid", "", "flags", flags));
        String state = failoverState;
        if (state != null) {
            fields.addAll(List.of("failover-state", state));
        }
        fields.addAll(List.of("last-ping-sent", flags.contains("s_down") ? "5100" : "0", "parallel-syncs", "1"));
        return array(fields);
    }

    private static String array(List<String> items) {
        return items.stream()
                .map(item -> "$" + item.length() + "\r\n" + item + "\r\n")
                .collect(Collectors.joining("", "*" + items.size() + "\r\n", ""));
    }

    private void serve() {
        while (!server.isClosed()) {
            try {
                Socket client = server.accept();
                Thread thread = new Thread(() -> answer(client), "check");
                thread.setDaemon(true);
                thread.start();
            } catch (IOException e) {
                // This server is being closed.
            }
        }
    }

    /** Like Sentinel 7.0, which does not know QUIT, this one leaves it to the proxy to hang up. */
    private void answer(Socket client) {
        try (client) {
            byte[] question = new byte[1024];
            client.getInputStream().read(question);
            answers.incrementAndGet();
            if (new String(question, UTF_8).contains("PSUBSCRIBE")) {
                client.getOutputStream()
                        .write((masterRecord() + array(List.of("psubscribe", "pmessage"))).getBytes(UTF_8));
                int length = 0;
                while (length >= 0 && !new String(question, UTF_8).contains("QUIT")) {
                    length = client.getInputStream().read(question);
                }
            }
            String answer = array(List.of(promoted == null ? master : promoted, "6379"))
                    + (new String(question, UTF_8).contains("SENTINEL master") ? masterRecord() : "")
                    + "-ERR unknown command 'QUIT', with args beginning with: \r\n";
            client.getOutputStream().write(answer.getBytes(UTF_8));
            client.getInputStream().readAllBytes();
        } catch (IOException e) {
            // The proxy hung up.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
