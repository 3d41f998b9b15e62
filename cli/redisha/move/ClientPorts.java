package redisha.move;

import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the ports of the clients' Service are for. Only names and numbers tell, since the old pods may be gone. */
record ClientPorts(List<ServicePort> all) {
    /** The numbers are those of redis_exporter and of HAProxy's metrics in the redis-ha chart. */
    private static final Pattern MONITORING =
            Pattern.compile("metrics|exporter|prometheus|stats|health|probe|\\b(9121|9101)\\b");

    private static final Pattern READ_ONLY = Pattern.compile("read-?only");

    /** Those that keep their target at the switch. */
    List<ServicePort> monitoring() {
        List<ServicePort> found = all.stream()
                .filter(port -> port.getPort() != Source.REDIS_PORT && matches(MONITORING, port))
                .toList();
        return found.size() == all.size() ? List.of() : found;
    }

    /** Those that the switch routes to the master of the release. */
    List<ServicePort> redis() {
        List<ServicePort> others = monitoring();
        return all.stream().filter(port -> !others.contains(port)).toList();
    }

    /** Whether they have several targets, such as one with TLS and one without. Readers are served by the master too. */
    boolean isAmbiguous() {
        Set<String> targets = redis().stream()
                .filter(port -> !matches(READ_ONLY, port))
                .map(ClientPorts::target)
                .collect(Collectors.toSet());
        return targets.size() > 1;
    }

    static String numbers(List<ServicePort> ports) {
        return ports.stream().map(port -> port.getPort().toString()).collect(Collectors.joining(", "));
    }

    private static boolean matches(Pattern pattern, ServicePort port) {
        return pattern.matcher(port.getName() + " " + port.getPort() + " " + target(port))
                .find();
    }

    private static String target(ServicePort port) {
        return String.valueOf(
                port.getTargetPort() == null
                        ? port.getPort()
                        : port.getTargetPort().getValue());
    }
}
