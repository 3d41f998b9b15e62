package redisha.manifest;

import java.util.Map;
import java.util.stream.Collectors;

/** The kernel settings that a pod may have. The patterns are for names with dots, and Java and Go both read them. */
public final class Sysctls {
    /** Those of shared memory, semaphores and queues. */
    public static final String OF_IPC = "kernel\\.sem|(kernel\\.shm|kernel\\.msg|fs\\.mqueue\\.).*";

    /** Those that Linux keeps for each namespace. All others would change the node, so no pod can have them. */
    public static final String OF_A_POD = OF_IPC + "|net\\..*|user\\..*|kernel\\.domainname";

    /** Those that a kubelet allows without being told to, and the minor release since which it does. */
    private static final Map<String, Integer> SAFE_SINCE = Map.ofEntries(
            Map.entry("kernel.shm_rmid_forced", 0),
            Map.entry("net.ipv4.ip_local_port_range", 0),
            Map.entry("net.ipv4.ip_unprivileged_port_start", 0),
            Map.entry("net.ipv4.ping_group_range", 0),
            Map.entry("net.ipv4.tcp_syncookies", 0),
            Map.entry("net.ipv4.ip_local_reserved_ports", 27),
            Map.entry("net.ipv4.tcp_fin_timeout", 29),
            Map.entry("net.ipv4.tcp_keepalive_intvl", 29),
            Map.entry("net.ipv4.tcp_keepalive_probes", 29),
            Map.entry("net.ipv4.tcp_keepalive_time", 29),
            Map.entry("net.ipv4.tcp_notsent_lowat", 37),
            Map.entry("net.ipv4.tcp_rmem", 32),
            Map.entry("net.ipv4.tcp_slow_start_after_idle", 37),
            Map.entry("net.ipv4.tcp_wmem", 32));

    /** Those that the newest kubelet allows without being told to. */
    public static final String SAFE = SAFE_SINCE.keySet().stream()
            .sorted()
            .map(name -> name.replace(".", "\\."))
            .collect(Collectors.joining("|"));

    private Sysctls() {}

    static boolean isSafe(String name, int minor) {
        return SAFE_SINCE.getOrDefault(name, Integer.MAX_VALUE) <= minor;
    }
}
