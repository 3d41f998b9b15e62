package redisha.validate.rule.ha;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.manifest.IntOrPercent;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Selector;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Rule;

/** The pods of HAProxy, their probes and hooks; listeners, servers, timeouts and limits in haproxy.cfg. */
final class HaproxyPodRules {
    static final List<Rule> RULES = List.of(
            Releases.eachHaproxy("ha/haproxy-single-replica", HaproxyPodRules::haproxySingleReplica),
            Releases.eachHaproxy("ha/haproxy-update-deadlocks", HaproxyPodRules::haproxyUpdateDeadlocks),
            Releases.eachHaproxy("ha/haproxy-stops-at-once", HaproxyPodRules::haproxyStopsAtOnce),
            Releases.eachHaproxy("ha/haproxy-grace-too-short", HaproxyPodRules::haproxyGraceTooShort),
            Releases.eachHaproxy("ha/haproxy-liveness-asks-redis", HaproxyPodRules::haproxyLivenessAsksRedis),
            Releases.eachHaproxy("ha/haproxy-ready-without-master", HaproxyPodRules::haproxyReadyWithoutMaster),
            Releases.eachHaproxy("ha/haproxy-binds-twice", HaproxyPodRules::haproxyBindsTwice),
            Releases.eachHaproxy("ha/haproxy-cuts-idle-clients", HaproxyPodRules::haproxyCutsIdleClients),
            Releases.eachHaproxy("ha/haproxy-ipv6-without-brackets", HaproxyPodRules::haproxyIpv6WithoutBrackets),
            Releases.eachHaproxy("ha/haproxy-keeps-old-sessions", HaproxyPodRules::haproxyKeepsOldSessions),
            Releases.eachHaproxy("ha/haproxy-publishes-metrics", HaproxyPodRules::haproxyPublishesMetrics),
            Releases.eachHaproxy("ha/haproxy-resolves-once", HaproxyPodRules::haproxyResolvesOnce),
            Releases.eachHaproxy("ha/haproxy-server-unknown", HaproxyPodRules::haproxyServerUnknown),
            Releases.eachHaproxy("ha/haproxy-without-maxconn", HaproxyPodRules::haproxyWithoutMaxconn));

    /** A port on all addresses. */
    private static final Pattern EVERYWHERE = Pattern.compile("(\\*|\\[::]|0\\.0\\.0\\.0)?:(\\d{1,5})");

    private static final Pattern PORT = Pattern.compile(".*:(\\d{1,5})");

    private static final Pattern MAXCONN_OPTION = Pattern.compile("(^|\\s)-n\\s*\\d*");

    private static boolean isDeployment(HaproxyPods proxy) {
        return proxy.workload().manifest().kind().equals("Deployment");
    }

    private static void haproxySingleReplica(HaproxyPods proxy, Findings findings) {
        Manifest deployment = proxy.workload().manifest();
        boolean redundant = proxy.release().map(Release::members).orElse(3) > 1;
        boolean scaled = findings.input()
                .manifests()
                .ofKind("HorizontalPodAutoscaler", "ScaledObject")
                .filter(scaler -> Manifests.sameNamespace(scaler.namespace(), deployment.namespace()))
                .anyMatch(scaler -> scaler.at("spec", "scaleTargetRef", "name")
                        .textOrEmpty()
                        .equals(deployment.name()));
        if (isDeployment(proxy) && proxy.workload().replicas() == 1 && redundant && !scaled) {
            Field strategy = deployment.at("spec", "strategy");
            boolean stopsFirst = strategy.at("type").textOrEmpty().equals("Recreate")
                    || IntOrPercent.at(strategy.at("rollingUpdate", "maxSurge"))
                            .filter(share -> share.roundedUp(1) == 0)
                            .isPresent()
                    || IntOrPercent.at(strategy.at("rollingUpdate", "maxUnavailable"))
                            .filter(share -> share.roundedDown(1) > 0)
                            .isPresent();
            Field replicas = deployment.at("spec", "replicas");
            if (stopsFirst) {
                findings.add(
                        replicas,
                        "there is only one proxy, and each update stops it before the new one is ready, so no client can"
                                + " connect meanwhile");
            } else {
                findings.add(replicas, "there is only one proxy", "Run 2 or 3 proxies.");
            }
        }
    }

    private static void haproxyUpdateDeadlocks(HaproxyPods proxy, Findings findings) {
        Workload workload = proxy.workload();
        Field strategy = workload.manifest().at("spec", "strategy");
        boolean repelsItself = workload
                .spec()
                .at("affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution")
                .items()
                .stream()
                .anyMatch(term -> term.at("matchLabelKeys").isEmptyOrAbsent()
                        && Selector.of(term.at("labelSelector")).matches(workload.labels()));
        if (!isDeployment(proxy)
                || strategy.at("type").textOrEmpty().equals("Recreate")
                || workload.replicas() < 2
                || !repelsItself) {
            return;
        }
        long replicas = workload.replicas();
        long surge = IntOrPercent.at(strategy.at("rollingUpdate", "maxSurge"))
                .map(share -> share.roundedUp(replicas))
                .orElse((replicas + 3) / 4);
        long gone = IntOrPercent.at(strategy.at("rollingUpdate", "maxUnavailable"))
                .map(share -> share.roundedDown(replicas))
                .orElse(replicas / 4);
        if (surge > 0 && gone == 0) {
            findings.add(
                    strategy,
                    "an update needs a node without a proxy, one more than the " + replicas + " proxies have");
        }
    }

    private static void haproxyStopsAtOnce(HaproxyPods proxy, Findings findings) {
        Field hook = proxy.container().at("lifecycle", "preStop");
        if (!hook.exists()) {
            findings.add(hook, "the container of HAProxy has no preStop hook, so a stop cuts all clients off");
        }
    }

    private static void haproxyGraceTooShort(HaproxyPods proxy, Findings findings) {
        Field grace = proxy.workload().spec().at("terminationGracePeriodSeconds");
        long given = grace.integer().orElse(30);
        List<Script> hook = proxy.scripts()
                .run(proxy.container()
                        .at("lifecycle", "preStop", "exec", "command")
                        .items());
        long waits = proxy.scripts().seconds(hook);
        // USR1 begins a soft stop, after TERM there is none to wait for.
        long stop = hook.stream().anyMatch(script -> script.uses("USR1")) ? hardStopAfter(proxy) : 0;
        if (given < waits + stop) {
            findings.add(
                    grace,
                    "the grace period is " + given + " s, the preStop hook waits " + waits + " s"
                            + (stop == 0 ? "" : " and the soft stop that it begins may take " + stop + " s"),
                    "Write " + (waits + stop + 5) + ".");
        }
    }

    /** In seconds, 0 when it is not given. */
    private static long hardStopAfter(HaproxyPods proxy) {
        return proxy.config()
                .ofKind("global")
                .flatMap(section -> section.lines("hard-stop-after"))
                .mapToLong(line -> HaproxySection.milliseconds(line.word(1)).orElse(0) / 1000)
                .max()
                .orElse(0);
    }

    private static void haproxyLivenessAsksRedis(HaproxyPods proxy, Findings findings) {
        Field path = proxy.container().at("livenessProbe", "httpGet", "path");
        if (path.exists() && proxy.config().asksServers(path.textOrEmpty())) {
            findings.add(path, path.textOrEmpty() + " fails when Redis fails, and the kubelet then restarts HAProxy");
        }
    }

    private static void haproxyReadyWithoutMaster(HaproxyPods proxy, Findings findings) {
        Field probe = proxy.container().at("readinessProbe");
        Field path = probe.at("httpGet", "path");
        if (!probe.exists()) {
            findings.add(probe, "without a readiness probe HAProxy counts as ready as soon as it runs");
        } else if (probe.at("tcpSocket").exists()) {
            findings.add(probe.at("tcpSocket"), "the port is open even if HAProxy knows no master");
        } else if (proxy.config().sections().stream()
                .anyMatch(section ->
                        section.hasLine("monitor-uri", path.textOrEmpty()) && !section.hasLine("monitor", "fail"))) {
            findings.add(path, path.textOrEmpty() + " answers OK even if HAProxy knows no master");
        }
    }

    private static void haproxyBindsTwice(HaproxyPods proxy, Findings findings) {
        Map<String, HaproxySection> bound = new HashMap<>();
        for (HaproxySection section : proxy.config().sections()) {
            section.lines("bind").forEach(line -> {
                Matcher port = PORT.matcher(line.word(1));
                HaproxySection first = port.matches() ? bound.putIfAbsent(port.group(1), section) : null;
                if (first != null
                        && first != section
                        && EVERYWHERE.matcher(line.word(1)).matches()) {
                    findings.add(line.field(), "port " + port.group(1) + " is bound by " + first.name() + " already");
                }
            });
        }
    }

    private static void haproxyCutsIdleClients(HaproxyPods proxy, Findings findings) {
        proxy.config()
                .masters()
                .flatMap(section -> Stream.of("client", "server").flatMap(which -> section.timeout(which).stream()))
                .filter(line -> HaproxySection.milliseconds(line.word(2)).orElse(Long.MAX_VALUE) < 60_000)
                .forEach(line ->
                        findings.add(line.field(), "connections without traffic are closed after " + line.word(2)));
    }

    private static void haproxyIpv6WithoutBrackets(HaproxyPods proxy, Findings findings) {
        proxy.config()
                .servers()
                .filter(HaproxyServer::isBareIpv6)
                .forEach(server -> findings.add(
                        server.field(), "HAProxy reads the last part of " + server.address() + " as the port"));
    }

    private static void haproxyKeepsOldSessions(HaproxyPods proxy, Findings findings) {
        proxy.config().masters().forEach(section -> section.servers()
                .filter(server -> !server.value("on-marked-down").orElse("").equals("shutdown-sessions"))
                .findFirst()
                .ifPresent(server ->
                        findings.add(server.field(), section.name() + " keeps clients connected to a former master")));
    }

    private static void haproxyPublishesMetrics(HaproxyPods proxy, Findings findings) {
        Workload pods = proxy.workload();
        List<Long> open = proxy.config().sections().stream()
                .filter(HaproxySection::showsStatistics)
                .flatMap(section -> section.lines("bind"))
                .map(line -> EVERYWHERE.matcher(line.word(1)))
                .filter(Matcher::matches)
                .map(port -> Long.valueOf(port.group(2)))
                .filter(port -> NetworkPolicies.in(findings.input()).admitOutsiders(pods, port))
                .toList();
        Releases.in(findings.input()).services(pods).stream()
                .map(service -> service.at("spec"))
                .filter(spec -> spec.at("type").textOrEmpty().matches("LoadBalancer|NodePort")
                        || !spec.at("externalIPs").isEmptyOrAbsent())
                .flatMap(spec -> spec.at("ports").items().stream())
                .filter(port -> open.contains(pods.spec()
                        .portNumber(port.at("targetPort"))
                        .orElse(port.at("port").integer().orElse(0))))
                .forEach(port -> findings.add(
                        port,
                        "port " + port.at("port").written() + " shows statistics of HAProxy outside the cluster"));
    }

    private static void haproxyResolvesOnce(HaproxyPods proxy, Findings findings) {
        proxy.config()
                .servers()
                .filter(server -> server.isNamed() && server.value("resolvers").isEmpty())
                .findFirst()
                .ifPresent(server ->
                        findings.add(server.field(), server.host() + " is resolved only when HAProxy starts"));
    }

    private static void haproxyServerUnknown(HaproxyPods proxy, Findings findings) {
        Manifests all = findings.input().manifests();
        Map<String, HaproxyServer> missing = new LinkedHashMap<>();
        Set<String> known = new LinkedHashSet<>();
        // A server that tracks another is no member, but one to which clients are led as long as a member says so.
        proxy.config()
                .servers()
                .filter(server -> server.isNamed() && !server.has("track"))
                // redisha checks the certificate of such a server in this backend.
                .filter(server -> !server.section().name().equals("check_server_name"))
                .forEach(server -> {
                    String service = server.host().split("\\.")[0];
                    if (all.find("Service", "", service).isPresent()) {
                        known.add(service);
                    } else {
                        missing.putIfAbsent(service, server);
                    }
                });
        missing.forEach((service, server) -> {
            if (!known.isEmpty()) {
                findings.ofMissingObject()
                        .add(
                                server.field(),
                                "no Service of this input is called " + service + ", as " + String.join(", ", known)
                                        + " are");
            }
        });
    }

    private static void haproxyWithoutMaxconn(HaproxyPods proxy, Findings findings) {
        List<HaproxySection> globals = proxy.config().ofKind("global").toList();
        boolean limited = globals.stream().anyMatch(section -> section.hasLine("maxconn"));
        boolean onCommandLine = Server.commandLine(proxy.container()).stream()
                .anyMatch(word -> MAXCONN_OPTION.matcher(word.textOrEmpty()).find());
        if (!limited && !onCommandLine) {
            findings.add(
                    globals.isEmpty() ? proxy.config().field() : globals.get(0).field(),
                    "no global maxconn, so HAProxy allocates memory for as many connections as it may open files");
        }
    }
}
