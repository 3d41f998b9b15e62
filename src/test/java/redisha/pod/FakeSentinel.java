package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import redisha.support.Await;

/** Names the same master to everyone, whatever becomes of it. A subscriber gets an event for each change. */
final class FakeSentinel implements AutoCloseable {
    private final ServerSocket server;
    private volatile String master;
    private volatile String flags = "master";
    private volatile String failoverState;
    private volatile String promoted;
    private final AtomicInteger answers = new AtomicInteger();
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private final Set<Socket> subscribers = ConcurrentHashMap.newKeySet();
    private final Set<Socket> cut = ConcurrentHashMap.newKeySet();

    FakeSentinel(String address, int port, String master) throws IOException {
        this.server = new ServerSocket(port, 50, InetAddress.getByName(address));
        this.master = master;
        Thread thread = new Thread(this::serve, "sentinel " + address);
        thread.setDaemon(true);
        thread.start();
    }

    synchronized void names(String master) {
        this.master = master;
        publish("+switch-master");
    }

    /** What it thinks of the master; the state is null without a failover. */
    synchronized void reports(String newFlags, String state) {
        flags = newFlags;
        failoverState = state;
        publish(state == null ? "+sdown" : "+try-failover");
    }

    /** The leader of a failover names the new master while its record still describes the old one. */
    synchronized void hasPromoted(String replica) {
        promoted = replica;
        failoverState = "reconf_slaves";
        publish("+promoted-slave");
    }

    /** The present connections stay open and carry nothing any more, as when a firewall has forgotten them. */
    void cutInSilence() {
        cut.addAll(clients);
    }

    void awaitSubscriber() {
        Await.until("HAProxy listens to this Sentinel", () -> !cut.containsAll(subscribers));
    }

    private void publish(String event) {
        subscribers.forEach(client -> send(client, array(List.of("message", event, "mymaster"))));
    }

    private synchronized void send(Socket client, String text) {
        try {
            if (!cut.contains(client)) {
                client.getOutputStream().write(text.getBytes(UTF_8));
            }
        } catch (IOException e) {
            // The proxy hung up.
        }
    }

    /** Waits for enough checks that a proxy has acted on the present answer. Each comes on a new connection. */
    void awaitHeard() {
        int goal = answers.get() + 6;
        Await.until("HAProxy has asked this Sentinel again", () -> answers.get() >= goal);
    }

    private synchronized String masterRecord() {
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

    private void answer(Socket client) {
        clients.add(client);
        answers.incrementAndGet();
        try (client) {
            BufferedReader lines = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("SUBSCRIBE")) {
                    send(client, array(List.of("subscribe", "+switch-master", "1")));
                    subscribers.add(client);
                } else if (line.startsWith("SENTINEL master")) {
                    send(client, masterRecord());
                } else if (line.startsWith("SENTINEL")) {
                    send(client, array(List.of(promoted == null ? master : promoted, "6379")));
                }
            }
        } catch (IOException e) {
            // The proxy hung up.
        } finally {
            clients.remove(client);
            subscribers.remove(client);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket client : clients) {
            client.close();
        }
    }
}
