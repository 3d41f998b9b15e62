package redisha.drill.stage;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import redisha.drill.release.DrillService;

/** The Services of a release: their addresses and names, and which pods they lead to. All on the loop's thread. */
final class Services {
    private static final int FIRST = 101;
    private static final int LAST = 250;

    private final ContainerRuntime runtime;
    private final String namespace;
    private final Map<String, DrillService> services = new LinkedHashMap<>();
    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final Supplier<List<PodRun>> pods;
    private Map<String, List<String>> names = Map.of();

    /** By the address of a Service, a pod that it leads to without selecting it. */
    private final Map<String, PodRun> misrouted = new LinkedHashMap<>();

    /** By range, the last number of the newest address. */
    private final Map<String, Integer> lastUsed = new LinkedHashMap<>();

    /**
     * @param wanted addresses of Services by name; the others have one chosen for them
     * @param pods all that exist, in the order of their names
     */
    Services(
            ContainerRuntime runtime,
            String namespace,
            List<DrillService> services,
            Map<String, String> wanted,
            Supplier<List<PodRun>> pods) {
        this.runtime = runtime;
        this.namespace = namespace;
        this.pods = pods;
        for (DrillService service : services) {
            this.services.put(service.name(), service);
            if (!service.headless()) {
                String chosen = address("10.43.0.");
                this.addresses.put(service.name(), wanted.getOrDefault(service.name(), chosen));
            }
        }
    }

    /** The address of a new pod; no two pods have the same, not even one after another. Each node has a range of its own. */
    String podAddress(int node) {
        return address("10.42." + (node + 1) + ".");
    }

    /**
     * The next address of a range. No address begins with another one, as {@code 10.43.0.10} does with {@code 10.43.0.1}: that is
     * a fault of its own.
     */
    private String address(String range) {
        int last = lastUsed.merge(range, FIRST, (before, first) -> before < LAST ? before + 1 : first);
        return range + last;
    }

    /** The address of the Service that selects the pod of this name alone. */
    Optional<String> announcing(String pod) {
        return services.values().stream()
                .filter(service -> service.announces(pod))
                .map(service -> addresses.get(service.name()))
                .findFirst();
    }

    /** The variables in which containers find Services. */
    Map<String, String> variables() {
        Map<String, String> variables = new LinkedHashMap<>();
        addresses.forEach((name, address) -> {
            List<DrillService.Port> ports = services.get(name).ports();
            if (!ports.isEmpty()) {
                String prefix = name.toUpperCase(Locale.ROOT).replace('-', '_');
                String port = String.valueOf(ports.get(0).number());
                variables.put(prefix + "_SERVICE_HOST", address);
                variables.put(prefix + "_SERVICE_PORT", port);
                variables.put(prefix + "_PORT", "tcp://" + address + ":" + port);
            }
        });
        return variables;
    }

    void misroute(String address, PodRun pod) {
        misrouted.put(address, pod);
        update();
    }

    void correct(String address) {
        misrouted.remove(address);
        update();
    }

    /** Updates routes and names after pods have changed. */
    void update() {
        addresses.forEach((name, address) -> runtime.route(
                address,
                Optional.ofNullable(misrouted.get(address))
                        .or(() -> published(services.get(name)).stream().findFirst())
                        .map(PodRun::sandbox)
                        .orElse(null)));
        Map<String, List<String>> now = new LinkedHashMap<>();
        services.values().forEach(service -> name(service, now));
        if (!now.equals(names)) {
            names = now;
            runtime.names(now);
        }
    }

    private void name(DrillService service, Map<String, List<String>> names) {
        if (!service.headless()) {
            put(service.name(), List.of(addresses.get(service.name())), names);
            return;
        }
        List<PodRun> published = published(service);
        put(service.name(), published.stream().map(PodRun::address).toList(), names);
        published.stream()
                .filter(pod -> pod.ordinal() >= 0)
                .forEach(pod -> put(pod.name() + "." + service.name(), List.of(pod.address()), names));
    }

    /** A name without addresses does not resolve. */
    private void put(String name, List<String> found, Map<String, List<String>> names) {
        if (!found.isEmpty()) {
            names.put(name + "." + namespace + ".svc", found);
        }
    }

    /** The pods that a Service leads to: ready ones, unless the Service wants all; none whose node is lost. */
    private List<PodRun> published(DrillService service) {
        return pods.get().stream()
                .filter(pod -> service.selects(pod.plan().labels()))
                .filter(pod -> !pod.gone() && !pod.down() && (service.publishNotReady() || pod.ready()))
                .toList();
    }

    /** Where a port of a Service, by name or number, leads now; nowhere when there is no such Service or port. */
    List<Stage.Endpoint> endpoints(String service, String port) {
        List<Stage.Endpoint> endpoints = new ArrayList<>();
        Optional<DrillService> found = Optional.ofNullable(services.get(service));
        found.flatMap(each -> each.port(port)).ifPresent(wanted -> {
            for (PodRun pod : published(found.get())) {
                target(pod, wanted).ifPresent(number -> endpoints.add(new Stage.Endpoint(pod, pod.address(), number)));
            }
        });
        return endpoints;
    }

    /** Of a Service that is not headless. */
    String addressOf(String service) {
        return addresses.get(service);
    }

    /** The port of a pod to which a port of a Service leads. Here it is also the port at the address of the Service. */
    int targetPort(String service, String port, PodRun pod) {
        return target(pod, services.get(service).port(port).orElseThrow()).orElseThrow();
    }

    private static OptionalInt target(PodRun pod, DrillService.Port port) {
        return port.target().chars().allMatch(Character::isDigit)
                ? OptionalInt.of(Integer.parseInt(port.target()))
                : pod.plan().template().port(port.target());
    }
}
