package redisha.validate.rule.ha;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Selector;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Rule;
import redisha.validate.rule.ha.Directives.Directive;

/** How the parts of a release find and reach each other: announce Services, host names, network policies. */
final class NetworkAccessRules {
    static final List<Rule> RULES = List.of(
            Rule.each("ha/policy-bars-dns", Releases::workloads, NetworkAccessRules::policyBarsDns),
            Releases.eachHaproxy("ha/policy-bars-haproxy", NetworkAccessRules::policyBarsHaproxy),
            Releases.each("ha/policy-bars-replication", NetworkAccessRules::policyBarsReplication),
            Releases.each("ha/policy-bars-sentinel", NetworkAccessRules::policyBarsSentinel),
            Releases.eachRedis("ha/announce-service-missing", NetworkAccessRules::announceServiceMissing),
            Releases.eachRedis("ha/announce-service-crossed", NetworkAccessRules::announceServiceCrossed),
            Releases.eachRedis("ha/announce-service-hides-unready", NetworkAccessRules::announceServiceHidesUnready),
            Releases.eachSentinel("ha/hostnames-not-resolved", NetworkAccessRules::hostnamesNotResolved),
            Releases.each("ha/master-address-wrong", NetworkAccessRules::masterAddressWrong),
            Releases.each("ha/not-one-master", NetworkAccessRules::notOneMaster),
            Releases.eachSentinel("ha/pod-addresses-outside", NetworkAccessRules::podAddressesOutside));

    private static final Pattern LOOPBACK = Pattern.compile("127\\.[0-9.]+|::1|localhost");
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|[0-9a-f:]*:[0-9a-f:]+");
    private static final Pattern NAME = Pattern.compile("(?=.*[A-Za-z])[A-Za-z0-9._-]+");

    private static void policyBarsDns(Workload workload, Findings findings) {
        NetworkPolicies policies = NetworkPolicies.in(findings.input());
        String pods = "the pods of " + workload.manifest().id();
        policies.beforeDns(workload, "UDP")
                .ifPresentOrElse(
                        barrier -> findings.add(barrier.field(), "no rule lets " + pods + " out to DNS, UDP port 53"),
                        () -> policies.beforeDns(workload, "TCP")
                                .ifPresent(barrier -> findings.add(
                                        Severity.WARNING,
                                        barrier.field(),
                                        pods + " may ask DNS by UDP and not by TCP")));
    }

    private static void policyBarsHaproxy(HaproxyPods proxy, Findings findings) {
        proxy.release().ifPresent(release -> {
            List<Long> redis = ports(proxy.config().redis()).boxed().toList();
            List<Long> votes = ports(proxy.config().votes()).boxed().toList();
            for (Server server : release.servers().toList()) {
                for (long port : server.isSentinel() ? votes : redis) {
                    check(
                            proxy.workload(),
                            server.workload(),
                            new ServerPorts(server).known(port),
                            server.isSentinel() ? "Sentinels are asked there" : "clients are led there",
                            findings);
                }
            }
        });
    }

    private static LongStream ports(Stream<HaproxySection> sections) {
        return sections.flatMap(HaproxySection::servers)
                .flatMapToLong(server -> server.port().stream())
                .distinct();
    }

    private static void policyBarsReplication(Release release, Findings findings) {
        for (Server asking : release.redis()) {
            release.redis()
                    .forEach(asked -> check(
                            asking.workload(),
                            asked.workload(),
                            new ServerPorts(asked).linked(),
                            "replicas copy the master there",
                            findings));
        }
    }

    private static void policyBarsSentinel(Release release, Findings findings) {
        long monitored = release.settings("monitor").stream()
                .flatMapToLong(monitor -> monitor.number(2).stream())
                .findFirst()
                .orElse(0);
        for (Server asking : release.sentinels()) {
            for (Server asked : release.servers().toList()) {
                ServerPorts ports = new ServerPorts(asked);
                check(
                        asking.workload(),
                        asked.workload(),
                        asked.isSentinel() || monitored == 0 ? ports.linked() : ports.known(monitored),
                        asked.isSentinel() ? "Sentinels vote there" : "Sentinels watch Redis there",
                        findings);
            }
        }
    }

    /**
     * Reports the policies that block a TCP connection.
     *
     * @param ports the port with its other numbers, the one to report first; empty when there is no such connection
     * @param purpose what the connection is for
     */
    private static void check(Workload asking, Workload asked, Set<Long> ports, String purpose, Findings findings) {
        if (ports.isEmpty()) {
            return;
        }
        NetworkPolicies.in(findings.input()).between(asking, asked, ports).ifPresent(barrier -> {
            long port = ports.iterator().next();
            boolean outgoing = barrier.outgoing();
            Workload peer = outgoing ? asked : asking;
            findings.add(
                    barrier.field(),
                    "no rule lets the pods of " + asking.manifest().id() + (outgoing ? " out" : " in") + " to port "
                            + port + " of " + asked.manifest().id() + "; " + purpose,
                    "Add a rule for port " + port + (outgoing ? " to" : " from") + " podSelector "
                            + Selector.of(peer.manifest().at("spec", "selector")) + ".");
        });
    }

    private static void announceServiceMissing(Server server, Release release, Findings findings) {
        Set<Integer> announced = server.announceServices().keySet();
        List<Map<String, String>> pods = server.workload().pods();
        for (int index = 0; index < pods.size(); index++) {
            if (!announced.isEmpty() && !announced.contains(index)) {
                findings.add(
                        server.workload().manifest().at("spec", "replicas"),
                        "no Service leads to pod " + pods.get(index).get("statefulset.kubernetes.io/pod-name")
                                + ", although other members have their own Service");
            }
        }
    }

    private static void announceServiceCrossed(Server server, Release release, Findings findings) {
        int first = (int) server.workload()
                .manifest()
                .at("spec", "ordinals", "start")
                .integer()
                .orElse(0);
        server.announceServices()
                .forEach((index, services) -> services.forEach(service -> {
                    int number = Server.lastNumber(service.name()).orElse(index + first);
                    if (number != index + first) {
                        findings.add(
                                service.at("spec", "selector"),
                                service.name() + " selects pod " + (index + first) + " and not pod " + number);
                    }
                }));
    }

    private static void announceServiceHidesUnready(Server server, Release release, Findings findings) {
        // Without probes a pod is ready as long as all its containers run.
        boolean probed = !server.workload().spec().at("readinessGates").isEmptyOrAbsent()
                || server.workload().spec().runningContainers().stream()
                        .anyMatch(each -> each.at("readinessProbe").exists()
                                || each.at("startupProbe").exists());
        server.announceServices().values().stream()
                .flatMap(List::stream)
                .map(service -> service.at("spec", "publishNotReadyAddresses"))
                .filter(publishes -> !publishes.isTrue())
                .forEach(publishes -> findings.add(
                        probed ? Severity.ERROR : Severity.WARNING,
                        publishes,
                        "the pod is reached through " + publishes.manifest().name() + " only while it is ready"));
    }

    private static void hostnamesNotResolved(Server sentinel, Release release, Findings findings) {
        Directives conf = sentinel.conf();
        if (conf.text("sentinel resolve-hostnames").equals("yes") || sentinel.mentions("resolve-hostnames")) {
            return;
        }
        conf.named("sentinel monitor")
                .filter(monitor -> NAME.matcher(monitor.argument(1)).matches())
                // Before there was this setting, names were always resolved.
                .filter(monitor ->
                        KnownDirectives.of(sentinel.container().image(), false).knows("sentinel resolve-hostnames"))
                .forEach(monitor -> findings.add(
                        monitor.field(),
                        "the master is " + monitor.argument(1) + ", a name, and Sentinel does not resolve names"));
        if (conf.text("sentinel announce-hostnames").equals("yes")) {
            findings.add(
                    Severity.WARNING,
                    conf.field("sentinel announce-hostnames"),
                    "Sentinel should announce names, but accepts only addresses");
        }
    }

    private static void masterAddressWrong(Release release, Findings findings) {
        if (release.members() < 2 || release.servers().anyMatch(Server::isOperated)) {
            return;
        }
        release.settings("monitor").forEach(line -> checkMaster(line, 1, release, findings));
        release.redis().stream()
                .flatMap(server -> server.conf().named("replicaof"))
                .forEach(line -> checkMaster(line, 0, release, findings));
    }

    /** Checks the host and the port of the master that a line names. */
    private static void checkMaster(Directive line, int index, Release release, Findings findings) {
        String host = line.argument(index);
        Releases releases = Releases.in(findings.input());
        Manifests all = findings.input().manifests();
        String service = host.split("\\.", 2)[0];
        List<Server> servers = releases.at(release.namespace(), host).stream()
                .filter(server -> !server.isSentinel())
                .toList();
        if (LOOPBACK.matcher(host).matches()) {
            findings.add(line.field(), host + " means a different Redis in each pod, and clients cannot reach it");
        } else if (ADDRESS.matcher(host).matches()) {
            if (all.ofKind("Service").map(each -> each.at("spec", "clusterIP")).noneMatch(each -> each.textOrEmpty()
                    .equals(host))) {
                findings.ofMissingObject()
                        .add(
                                Severity.WARNING,
                                line.field(),
                                "no Service of this input has the address " + host
                                        + ", and a new pod gets another one");
            }
        } else if (NAME.matcher(host).matches()) {
            boolean isService =
                    all.find("Service", release.namespace(), service).isPresent();
            List<String> known = release.redis().stream()
                    .flatMap(server -> server.services().stream())
                    .map(Manifest::name)
                    .distinct()
                    .toList();
            String behind = host.contains(".") ? host.split("\\.")[1] : service;
            if (!isService
                    && !known.isEmpty()
                    && all.find("Service", release.namespace(), behind).isEmpty()) {
                findings.ofMissingObject()
                        .add(
                                line.field(),
                                "no Service of this input is called " + behind + "; Redis is behind "
                                        + String.join(", ", known));
            } else if (isService
                    && servers.stream().mapToInt(Server::replicas).sum() > 1
                    && servers.stream().allMatch(server -> leadsToAll(service, server))) {
                findings.add(line.field(), service + " leads to any of several Redis servers, not to the master");
            } else if (!servers.isEmpty() && line.number(index + 1).isPresent()) {
                checkPort(line, line.number(index + 1).getAsLong(), servers, findings);
            }
        }
    }

    private static boolean leadsToAll(String service, Server server) {
        return server.services().stream()
                .filter(each -> each.name().equals(service))
                .map(each -> Selector.ofLabels(each.at("spec", "selector")))
                .anyMatch(selector -> server.workload().pods().stream().allMatch(selector::matches));
    }

    private static void checkPort(Directive line, long port, List<Server> servers, Findings findings) {
        Set<Long> known = ServerPorts.of(servers);
        if (!known.contains(port) && servers.stream().allMatch(Server::isKnown)) {
            findings.add(
                    line.field(),
                    "Redis is asked on port " + port + " and listens on "
                            + known.stream().map(String::valueOf).collect(Collectors.joining(", ")));
        }
    }

    private static void notOneMaster(Release release, Findings findings) {
        boolean somewhere =
                release.servers().anyMatch(server -> server.mentions("replicaof") || server.mentions("slaveof"));
        boolean read =
                release.redis().stream().anyMatch(server -> !server.follows().isEmpty());
        if (somewhere && !read || !release.redis().stream().allMatch(Server::isKnown)) {
            return;
        }
        List<Server> masters = release.redis().stream()
                .filter(server -> server.follows().isEmpty())
                .toList();
        if (masters.stream().mapToInt(Server::replicas).sum() > 1) {
            Server last = masters.getLast();
            findings.add(
                    last.container(),
                    "nothing tells the pods of " + last.workload().manifest().name()
                            + " whom to follow, so each Redis is a master of its own");
        }
        release.redis().stream()
                .flatMap(server -> server.follows().stream()
                        .filter(Directive::everywhere)
                        .filter(line -> masters.isEmpty()
                                && Releases.in(findings.input())
                                        .at(release.namespace(), line.argument(0))
                                        .contains(server)))
                .findFirst()
                .ifPresent(line -> findings.add(
                        line.field(),
                        "every Redis follows " + line.argument(0)
                                + ", including that server itself, so there is no master"));
    }

    private static void podAddressesOutside(Server sentinel, Release release, Findings findings) {
        if (release.servers().anyMatch(server -> !server.isKnown() || server.announcesAddress())) {
            return;
        }
        Set<Long> ports = new ServerPorts(sentinel).linked();
        sentinel.services().stream()
                .filter(service -> service.at("spec", "type").textOrEmpty().matches("NodePort|LoadBalancer"))
                .filter(service -> service.at("spec", "ports").items().stream()
                        .map(port -> port.at("port").integer().orElse(0))
                        .anyMatch(ports::contains))
                .forEach(
                        service -> findings.add(
                                service.at("spec", "type"),
                                service.name()
                                        + " exposes Sentinel outside the cluster, but Sentinel answers with addresses of pods"));
    }
}
