package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Set;
import redisha.support.Await;

/** One connection that speaks Redis's protocol. */
final class Wire implements AutoCloseable {
    private static final Set<String> REPEATABLE = Set.of("GET", "EXISTS", "DBSIZE", "LRANGE", "ROLE", "INFO", "ACL");

    /** Three Sentinels and a guard may give the same order at the same moment. */
    private static final int ORDERS = 4;

    private final Socket socket = new Socket();
    private final InputStream in;

    Wire(String host, int port) throws IOException {
        socket.setSoTimeout(Await.millisForAnswer());
        socket.connect(new InetSocketAddress(host, port), Await.millisForAnswer());
        in = new BufferedInputStream(socket.getInputStream());
    }

    /**
     * One command on a connection of its own; the empty text when nobody answers. With each order, a Sentinel or a guard closes the
     * connections of all clients, so a command that may run twice is then sent again, or a key would seem to be missing.
     */
    static String ask(String host, int port, String password, String... command) {
        for (int left = REPEATABLE.contains(command[0]) ? ORDERS : 0; ; left--) {
            try (Wire wire = new Wire(host, port)) {
                return wire.sendAs(password, command);
            } catch (ConnectException | SocketTimeoutException e) {
                return "";
            } catch (IOException closed) {
                if (left == 0) {
                    return "";
                }
            }
        }
    }

    private String sendAs(String password, String... command) throws IOException {
        if (password != null) {
            send("AUTH", password);
        }
        return send(command);
    }

    /** The reply as text, the items of an array a line each. */
    String send(String... command) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(("*" + command.length + "\r\n").getBytes(UTF_8));
        for (String word : command) {
            byte[] bytes = word.getBytes(UTF_8);
            out.write(("$" + bytes.length + "\r\n").getBytes(UTF_8));
            out.write(bytes);
            out.write("\r\n".getBytes(UTF_8));
        }
        socket.getOutputStream().write(out.toByteArray());
        return reply();
    }

    /** A connection that hangs is open too. */
    boolean isOpen() {
        try {
            send("PING");
            return true;
        } catch (SocketTimeoutException e) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private String reply() throws IOException {
        String line = line();
        return switch (line.charAt(0)) {
            case '$' -> bulk(Integer.parseInt(line.substring(1)));
            case '*' -> array(Integer.parseInt(line.substring(1)));
            default -> line.substring(1);
        };
    }

    private String bulk(int length) throws IOException {
        if (length < 0) {
            return "";
        }
        String text = new String(in.readNBytes(length), UTF_8);
        in.readNBytes(2);
        return text;
    }

    private String array(int size) throws IOException {
        StringBuilder items = new StringBuilder();
        for (int i = 0; i < size; i++) {
            items.append(i == 0 ? "" : "\n").append(reply());
        }
        return items.toString();
    }

    private String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int c = in.read(); c != '\r'; c = in.read()) {
            if (c < 0) {
                throw new IOException("closed");
            }
            line.write(c);
        }
        in.read();
        return line.toString(UTF_8);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
