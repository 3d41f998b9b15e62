package redisha.status;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.cluster.ApiFailure;
import redisha.cluster.NamespaceClient;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;

/** Counts the clients of a server in the kernel's table of sockets, since a server at maxclients takes no CLIENT LIST. */
final class ClientCount {
    /** Prints the local port, the remote address and the number of established connections between them. */
    private static final String SOCKETS =
            """
            cat /proc/net/tcp /proc/net/tcp6 | awk '
                $4 == "01" { split($2, own, ":"); split($3, peer, ":"); count[own[2] " " peer[1]]++ }
                END { for (ends in count) print ends, count[ends] }'
            """;

    private static final Pattern LINE = Pattern.compile("(?m)^([0-9A-F]{4}) ([0-9A-F]{8}|[0-9A-F]{32}) (\\d{1,9})$");
    private static final Pattern ZEROS = Pattern.compile("(^|:)0(:0)+(:|$)");

    private ClientCount() {}

    /** By address; empty when the pod cannot be asked. */
    static Map<String, Integer> of(NamespaceClient client, LivePod pod, Program program) throws UnknownHostException {
        String container = pod.container(program).orElseThrow().name();
        Matcher line;
        try {
            line = LINE.matcher(client.exec(pod.name(), container, PodQuestions.ANSWER_MILLIS, "sh", "-c", SOCKETS)
                    .out());
        } catch (ApiFailure e) {
            return Map.of();
        }
        Map<String, Integer> clients = new TreeMap<>();
        while (line.find()) {
            if (pod.listensOn(program, Integer.parseInt(line.group(1), 16))) {
                clients.merge(address(line.group(2)), Integer.parseInt(line.group(3)), Integer::sum);
            }
        }
        return clients;
    }

    /** The kernel prints words of four bytes in the order of the processor. Kubernetes shortens IPv6 as RFC 5952 says. */
    static String address(String hex) throws UnknownHostException {
        ByteBuffer bytes = ByteBuffer.allocate(hex.length() / 2).order(ByteOrder.LITTLE_ENDIAN);
        for (int at = 0; at < hex.length(); at += 8) {
            bytes.putInt(Integer.parseUnsignedInt(hex, at, at + 8, 16));
        }
        String text = InetAddress.getByAddress(bytes.array()).getHostAddress();
        return ZEROS.matcher(text)
                .results()
                .max(Comparator.comparing((MatchResult zeros) -> zeros.group().replace(":", "")))
                .map(zeros -> text.substring(0, zeros.start()) + "::" + text.substring(zeros.end()))
                .orElse(text);
    }
}
