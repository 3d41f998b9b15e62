package redisha.capacity.schedule;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import redisha.manifest.Manifest;

/** With any {@code trafficDistribution}, a client on a node without a proxy uses only the proxies of its zone, if there are any. */
public final class ProxyZones {
    private static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";

    private ProxyZones() {}

    public static boolean keepsClientsInZone(Manifest service) {
        return service.at("spec", "trafficDistribution").textOrEmpty().startsWith("Prefer");
    }

    /**
     * A sentence for each zone in which the clients of other nodes depend on one node's proxy.
     *
     * @param proxies the node of each proxy
     */
    public static List<String> dependingOnOne(Collection<Node> nodes, Collection<String> proxies) {
        Map<String, List<Node>> zones = nodes.stream()
                .filter(node -> node.labels().containsKey(Node.ZONE))
                .filter(node -> proxies.contains(node.name()) || takesClients(node))
                .collect(
                        Collectors.groupingBy(node -> node.labels().get(Node.ZONE), TreeMap::new, Collectors.toList()));
        // kube-proxy ignores zones unless every proxy has one. And a single proxy is everybody's in any case.
        long known = zones.values().stream()
                .flatMap(List::stream)
                .filter(node -> proxies.contains(node.name()))
                .count();
        if (known < 2 || known < proxies.stream().distinct().count()) {
            return List.of();
        }
        return zones.entrySet().stream()
                .flatMap(zone -> sentence(zone.getKey(), zone.getValue(), proxies).stream())
                .toList();
    }

    private static List<String> sentence(String zone, List<Node> nodes, Collection<String> proxies) {
        List<String> serving =
                nodes.stream().map(Node::name).filter(proxies::contains).toList();
        return serving.size() == 1 && nodes.size() > 1
                ? List.of("zone " + zone + " depends on the proxy on " + serving.get(0)
                        + ": if that node is lost, all new" + " connections from " + (nodes.size() - 1)
                        + " other node(s) fail for about a minute")
                : List.of();
    }

    private static boolean takesClients(Node node) {
        return node.taints().stream().noneMatch(taint -> taint.key().equals(CONTROL_PLANE) && taint.isBinding());
    }
}
