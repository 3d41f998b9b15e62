package redisha.convert;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;

/** Translates the network policy of another chart. Whoever cannot be told from the values is kept out, with a warning. */
final class Policies {
    private static final String NAMESPACE = "kubernetes.io/metadata.name";
    private static final Pattern REDIS_PORT_NAME = Pattern.compile("(tcp-)?(redis|valkey)|tcp");

    /** In a list of peers, this stands for a rule without {@code from}. */
    private static final Map<String, Object> EVERYBODY = Map.of();

    private final OldValues old;
    private final NewValues result;
    private final Remarks remarks;
    private final List<Object> toRedis = new ArrayList<>();
    private final List<Object> toSentinel = new ArrayList<>();
    private final List<Object> toMetrics = new ArrayList<>();

    Policies(OldValues old, NewValues result, Remarks remarks) {
        this.old = old;
        this.result = result;
        this.remarks = remarks;
    }

    /** @param form whose keys the values have: bitnami, cloudpirates or valkey */
    void convert(String form) {
        switch (form) {
            case "bitnami" -> ofBitnami();
            case "cloudpirates" -> ofCloudPirates();
            default -> ofValkey();
        }
    }

    private void ofBitnami() {
        Optional<Setting> clients = off("networkPolicy.allowExternal");
        Optional<Setting> metrics = off("networkPolicy.metrics.allowExternal");
        Optional<Setting> egress = off("networkPolicy.allowExternalEgress");
        if (clients.isPresent()) {
            admitLabelledClients(clients.get());
            selected("networkPolicy.").ifPresent(this::admit);
        } else {
            admit(EVERYBODY);
        }
        (metrics.isPresent() ? selected("networkPolicy.metrics.") : Optional.of(EVERYBODY)).ifPresent(toMetrics::add);
        clients.or(() -> metrics).or(() -> egress).ifPresent(origin -> {
            readRules("networkPolicy.extraIngress");
            write(origin);
        });
    }

    /** The label has the name of the old release in it. */
    private void admitLabelledClients(Setting origin) {
        String name = old.state("fullnameOverride");
        if (name.matches("[a-z0-9.-]+")) {
            admit(Map.of("podSelector", Map.of("matchLabels", Map.of(name + "-client", "true"))));
        } else {
            remarks.add(
                    origin,
                    "The old release also admits the pods of its namespace that have the label NAME-client, with its full"
                            + " name as NAME. To admit them, add {podLabels: {NAME-client: \"true\"}} to networkPolicy.clients.");
            remarks.warn(
                    origin.value().where(),
                    origin.key(),
                    "admits pods by a label that the values do not name, so the new release keeps those out");
        }
    }

    private Optional<Map<String, Object>> selected(String prefix) {
        List<Setting> given = new ArrayList<>();
        Map<String, Object> namespaces = labels(prefix + "ingressNSMatchLabels", given);
        Map<String, Object> pods = labels(prefix + "ingressNSPodMatchLabels", given);
        if (!given.stream().allMatch(setting -> isPlain(setting, Tree.Scalar.class)) || given.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Object> peer = new LinkedHashMap<>();
        peer.put("namespaceSelector", Map.of("matchLabels", namespaces));
        if (!pods.isEmpty()) {
            peer.put("podSelector", Map.of("matchLabels", pods));
        }
        return Optional.of(peer);
    }

    private Map<String, Object> labels(String key, List<Setting> given) {
        Map<String, Object> labels = new LinkedHashMap<>();
        if (old.state(key).equals("set")) {
            old.take(key).forEach((rest, setting) -> {
                given.add(setting);
                List<String> path = KeyPath.keys(key + rest);
                labels.put(path.getLast(), setting.text());
            });
        } else if (!old.state(key).isEmpty()) {
            remarks.refuse(old.at(key).orElseThrow(), "must be a map of labels", "Write one such as {team: shop}.");
        }
        return labels;
    }

    /** This policy always limits where the pods connect to. */
    private void ofCloudPirates() {
        if (off("networkPolicy.allowExternal").isPresent()) {
            admit(Map.of("podSelector", Map.of()));
            Map<String, Object> prometheus = new LinkedHashMap<>();
            prometheus.put("namespaceSelector", Map.of());
            prometheus.put("podSelector", Map.of("matchLabels", Map.of("app.kubernetes.io/name", "prometheus")));
            toMetrics.add(prometheus);
        } else {
            admit(EVERYBODY);
            toMetrics.add(EVERYBODY);
        }
        readRules("networkPolicy.extraIngress");
        write(old.at("networkPolicy.enabled").orElseThrow());
    }

    /** A policy without any rule keeps everybody out. */
    private void ofValkey() {
        Optional<Setting> origin = old.first("networkPolicy")
                .filter(first -> !first.isEmpty() || !first.key().equals("networkPolicy"));
        if (old.state("networkPolicy.ingress").isEmpty()
                && !old.state("networkPolicy.egress").isEmpty()) {
            admit(EVERYBODY);
            toMetrics.add(EVERYBODY);
        }
        readRules("networkPolicy.ingress");
        origin.ifPresent(this::write);
    }

    private Optional<Setting> off(String key) {
        return Optional.ofNullable(old.take(key).get(""))
                .filter(setting -> setting.text().equals("false"));
    }

    private void admit(Object peer) {
        toRedis.add(peer);
        toSentinel.add(peer);
    }

    private boolean isPlain(Setting setting, Class<? extends Tree> kind) {
        if (setting.hasVariable()) {
            remarks.refuseVariable(setting);
        } else if (setting.hasTemplate() || !kind.isInstance(setting.value())) {
            keepOut(setting, "has a template or an unknown form");
            return false;
        }
        return true;
    }

    private void keepOut(Setting setting, String problem) {
        remarks.add(
                setting,
                "It " + problem + ". Admit those pods in networkPolicy.clients or networkPolicy.ingressRules.");
        remarks.warn(setting.value().where(), setting.key(), problem + ", so the new release keeps those pods out");
    }

    /** Reads a list of ingress rules, as Kubernetes has them. */
    private void readRules(String key) {
        if (!old.state(key).isEmpty()) {
            old.take(key).values().stream()
                    .filter(setting -> isPlain(setting, Tree.Sequence.class))
                    .forEach(setting -> ((List<?>) setting.value().plain()).forEach(rule -> readRule(rule, setting)));
        }
    }

    private void readRule(Object given, Setting origin) {
        if (!(given instanceof Map<?, ?> rule)
                || !List.of("from", "ports").containsAll(rule.keySet())
                || !rule.values().stream().allMatch(value -> value == null || value instanceof List)) {
            keepOut(origin, "has a template or an unknown form");
            return;
        }
        List<?> peers = rule.get("from") instanceof List<?> from && !from.isEmpty() ? from : List.of(EVERYBODY);
        if (rule.get("from") instanceof List<?> from && from.contains(EVERYBODY)) {
            keepOut(origin, "has a template or an unknown form");
            return;
        }
        List<?> ports = rule.get("ports") instanceof List<?> list ? list : List.of();
        boolean known = opens(ports, port("redis") + "|" + REDIS_PORT_NAME) && toRedis.addAll(peers);
        known |= opens(ports, port("sentinel") + "|(tcp-)?sentinel") && toSentinel.addAll(peers);
        known |= opens(ports, "9121|(http-)?metrics") && toMetrics.addAll(peers);
        if (!known) {
            keepOut(origin, "has a rule for a port that is not that of Redis, Sentinel or the exporter");
        }
    }

    private Object port(String server) {
        return result.get(server + (result.get(server + ".tlsPort") == null ? ".port" : ".tlsPort"));
    }

    private static boolean opens(List<?> ports, String numberOrName) {
        return ports.isEmpty()
                || ports.stream()
                        .anyMatch(item -> item instanceof Map<?, ?> port
                                && (port.get("protocol") == null || "TCP".equals(port.get("protocol")))
                                && String.valueOf(port.get("port")).matches(numberOrName));
    }

    private void write(Setting origin) {
        List<Object> clients = new ArrayList<>();
        List<Object> others = new ArrayList<>();
        toRedis.forEach(peer -> asClient(peer).ifPresentOrElse(clients::add, () -> others.add(peer)));
        result.put("networkPolicy.clients", clients, origin);
        result.put("networkPolicy.enabled", true, origin);
        result.put("haproxy.networkPolicy.enabled", true, origin);
        result.put("haproxy.networkPolicy.ingressRules", rule(others, List.of()), origin);
        // A client that asks Sentinel goes to the master itself.
        toSentinel.removeIf(peer -> !old.state("sentinel.enabled").equals("true") || !toRedis.contains(peer));
        List<Object> toMembers = new ArrayList<>(rule(toSentinel, List.of()));
        if (!toMetrics.contains(EVERYBODY)) {
            result.put("networkPolicy.monitoring", false, origin);
            if (Boolean.TRUE.equals(result.get("exporter.enabled"))) {
                toMembers.addAll(rule(toMetrics, List.of(Map.of("port", result.get("exporter.port")))));
            }
        }
        result.put("networkPolicy.ingressRules", toMembers, origin);
        remarks.add(
                origin,
                "The new release has network policies too, which admit only those who are named below. The members"
                        + " connect only to each other and to DNS; a sidecar may need networkPolicy.egressRules.");
    }

    /** One rule for these peers, or none. */
    private static List<Object> rule(List<Object> peers, List<Object> ports) {
        Map<String, Object> rule = new LinkedHashMap<>();
        rule.put("selectors", peers.contains(EVERYBODY) ? List.of() : peers);
        if (!ports.isEmpty()) {
            rule.put("ports", ports);
        }
        return peers.isEmpty() ? List.of() : List.of(rule);
    }

    /** A peer in the short form, if that can say it: pods by their labels, in one namespace. */
    private static Optional<Object> asClient(Object given) {
        if (!(given instanceof Map<?, ?> peer) || peer.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Object> client = new LinkedHashMap<>();
        for (Map.Entry<?, ?> part : peer.entrySet()) {
            if (!(part.getValue() instanceof Map<?, ?> selector)
                    || !List.of("matchLabels").containsAll(selector.keySet())) {
                return Optional.empty();
            }
            Map<?, ?> labels = selector.get("matchLabels") instanceof Map<?, ?> map ? map : Map.of();
            if (part.getKey().equals("podSelector")) {
                client.put("podLabels", labels);
            } else if (labels.size() == 1
                    && labels.get(NAMESPACE) instanceof String name
                    && name.matches("[a-z0-9-]+")) {
                client.put("namespace", name);
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(client);
    }
}
