package redisha.incluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import redisha.support.Namespace;

/**
 * Clients in the pod {@code client} that raise one counter: about 150 times a second through HAProxy, and twice a second at each
 * member. A lost write, or two masters that take writes, give the same number twice. Each client reconnects every few seconds.
 */
final class CountingClients {
    private static final String SCRIPT =
            """
            write() {
                until [ -e /tmp/stop ]; do
                    timeout 20 redis-cli $(cat /tmp/login) -h $1 -r $2 -i $3 eval \\
                        'local t = redis.call("TIME") return redis.call("INCR", KEYS[1]) .. " " .. t[1] * 1000 + math.floor(t[2] / 1000)' \\
                        1 app:count || sleep $4
                done
            }
            exec </dev/null >/dev/null 2>&1
            for i in 0 1 2; do
                write $1-haproxy 15$i 0.017 0.2 >>/tmp/proxy-$i &
                write $1-announce-$i 10 0.5 2 >>/tmp/member-$i &
            done
            """;

    private record Write(long number, long millis) {}

    private final Namespace namespace;
    private int reported;

    /** @param login options of redis-cli */
    CountingClients(Namespace namespace, String name, String login) {
        this.namespace = namespace;
        logIn(login);
        namespace.shell("client", "client", SCRIPT, List.of(name));
        awaitWrites();
    }

    void logIn(String options) {
        namespace.shell("client", "client", "echo \"$1\" >/tmp/next && mv /tmp/next /tmp/login", List.of(options));
    }

    /** Checks all writes so far, and prints rate and longest pause since the step before. */
    void check(String step) {
        awaitWrites();
        List<Long> numbers = numbers();
        assertThat(numbers.size() - numbers.stream().distinct().count())
                .as("numbers given twice, after: " + step)
                .isZero();
        List<Write> all = writes("/tmp/proxy-*");
        List<Write> own = all.subList(reported, all.size());
        reported = all.size() - 1;
        long pause = IntStream.range(1, own.size())
                .mapToLong(i -> own.get(i).millis() - own.get(i - 1).millis())
                .max()
                .orElseThrow();
        long seconds = (own.get(own.size() - 1).millis() - own.get(0).millis()) / 1000;
        System.out.println(step + ": " + own.size() + " writes in " + seconds + " s, longest pause " + pause + " ms");
    }

    List<Long> numbers() {
        return writes("/tmp/proxy-* /tmp/member-*").stream().map(Write::number).toList();
    }

    private void awaitWrites() {
        int before = writes("/tmp/proxy-*").size();
        Namespace.await("clients write", () -> writes("/tmp/proxy-*").size() > before + 200 ? "" : "they do not");
    }

    private List<Write> writes(String files) {
        return namespace
                .shell("client", "client", "cat " + files + " || true", List.of())
                .lines()
                .filter(line -> line.matches("\\d+ \\d{13}"))
                .map(line -> line.split(" "))
                .map(words -> new Write(Long.parseLong(words[0]), Long.parseLong(words[1])))
                .sorted(Comparator.comparingLong(Write::millis))
                .toList();
    }
}
