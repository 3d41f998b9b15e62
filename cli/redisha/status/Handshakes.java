package redisha.status;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The TLS handshakes of clients at one proxy, since it started.
 *
 * @param connected the connections that are open now
 */
record Handshakes(long failed, long succeeded, long connected) {
    /** Reads HAProxy's statistics in CSV. All counts are 0 without the frontend for clients. */
    static Handshakes in(String statistics) {
        List<String> names = row(statistics, "# pxname,");
        List<String> cells = row(statistics, "ft_redis_master,FRONTEND,");
        ToLongFunction<String> count = name -> {
            int column = names.indexOf(name);
            return column >= 0 && column < cells.size() && cells.get(column).matches("\\d+")
                    ? Long.parseLong(cells.get(column))
                    : 0;
        };
        return new Handshakes(
                count.applyAsLong("ssl_failed_handshake"),
                count.applyAsLong("ssl_sess") + count.applyAsLong("ssl_reused_sess"),
                count.applyAsLong("scur"));
    }

    private static List<String> row(String statistics, String start) {
        return statistics
                .lines()
                .filter(line -> line.startsWith(start))
                .findFirst()
                .map(line -> List.of(line.split(",")))
                .orElse(List.of());
    }

    boolean mostlyFail() {
        return failed > succeeded;
    }
}
