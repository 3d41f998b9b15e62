package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;
import redisha.validate.rule.ha.Directives.Directive;

/** TLS: its settings, and that everything that connects to Redis and Sentinel uses it. */
final class TlsRules {
    static final List<Rule> RULES = List.of(
            Releases.each("ha/tls-incomplete", TlsRules::tlsIncomplete),
            Releases.each("ha/links-speak-plainly", TlsRules::linksSpeakPlainly),
            Releases.each("ha/cli-speaks-plainly", TlsRules::cliSpeaksPlainly),
            Releases.each("ha/certificate-lacks-addresses", TlsRules::certificateLacksAddresses),
            new Rule("ha/tcp-probe-on-tls-port", TlsRules::tcpProbeOnTlsPort),
            SectionFaults.rule("ha/haproxy-speaks-plainly", TlsRules::haproxySpeaksPlainly));

    private static final Pattern CALL = Pattern.compile("(?:redis|valkey)-cli\\b[^\n|;&]*");
    private static final Pattern PORT = Pattern.compile("\\s-p\\s+\"?(\\d+)");
    private static final Pattern SOCKET = Pattern.compile("\\s-s\\s");

    private static void tlsIncomplete(Release release, Findings findings) {
        for (Directives conf : release.servers().map(Server::conf).toList()) {
            List<String> missing = new ArrayList<>(List.of("tls-cert-file", "tls-key-file"));
            boolean trusts = !conf.text("tls-auth-clients").equals("no")
                    || conf.text("tls-replication").equals("yes");
            if (trusts && conf.text("tls-ca-cert-dir").isEmpty()) {
                missing.add("tls-ca-cert-file");
            }
            missing.removeIf(name -> !conf.text(name).isEmpty());
            if (conf.number("tls-port").orElse(0) != 0 && !missing.isEmpty()) {
                Directive port = conf.last("tls-port").orElseThrow();
                findings.add(
                        port.field(),
                        "tls-port is " + port.argument(0) + " without " + String.join(", ", missing),
                        "Write " + String.join(", ", missing) + ".");
            }
        }
    }

    private static void linksSpeakPlainly(Release release, Findings findings) {
        Optional<Directive> port = release.redis().stream()
                .filter(server -> server.conf().isTlsOnly())
                .flatMap(server -> server.conf().last("tls-port").stream())
                .findFirst();
        release.servers()
                .filter(server -> port.isPresent() && (server.isSentinel() || release.members() > 1))
                .map(Server::conf)
                .filter(conf ->
                        !conf.all().isEmpty() && !conf.text("tls-replication").equals("yes"))
                .forEach(conf -> findings.add(
                        conf.last("tls-replication").orElse(port.get()).field(),
                        "Redis speaks TLS only, on port " + port.get().argument(0) + ", and "
                                + (release.sentinels().stream().anyMatch(server -> server.conf() == conf)
                                        ? "Sentinels"
                                        : "replicas")
                                + " connect without"));
    }

    private static void certificateLacksAddresses(Release release, Findings findings) {
        Server sentinel = release.sentinels().get(0);
        Directives conf = sentinel.conf();
        List<Manifest> certificates = release.certificates(findings.input());
        boolean namesAddresses = conf.text("tls-replication").equals("yes")
                && !conf.text("sentinel announce-hostnames").equals("yes")
                && (release.comparesData() || !sentinel.mentions("announce-hostnames"));
        if (!namesAddresses
                || !Releases.in(findings.input()).proxiesOf(release).isEmpty()
                || certificates.stream()
                        .anyMatch(each -> !each.at("spec", "ipAddresses").isEmptyOrAbsent())) {
            return;
        }
        String problem = "Sentinel gives clients the IP address of the master, and ";
        if (certificates.isEmpty()) {
            findings.add(
                    Severity.INFO, conf.field("tls-replication"), problem + "certificates rarely contain IP addresses");
        } else {
            findings.add(
                    conf.field("tls-replication"),
                    problem + "the Certificate " + certificates.get(0).name() + " has only host names");
        }
    }

    private static void cliSpeaksPlainly(Release release, Findings findings) {
        for (Server server : release.servers().toList()) {
            server.container()
                    .handlers()
                    .forEach((name, field) ->
                            checkCalls(name, field, field.at("exec", "command").items(), server, findings));
        }
        for (Server server : release.redis()) {
            for (Container container : server.workload().spec().containers()) {
                if (release.servers().noneMatch(each -> each.container().equals(container))) {
                    checkCalls(container.name(), container, Server.commandLine(container), server, findings);
                }
            }
        }
    }

    /** Reports a command that asks the TLS port of a server without TLS. */
    private static void checkCalls(String name, Field field, List<Field> command, Server server, Findings findings) {
        Directives conf = server.conf();
        if (!conf.isTlsOnly()) {
            return;
        }
        long port = conf.number("tls-port").orElseThrow();
        List<Script> run = server.scripts().run(command);
        if (run.stream().noneMatch(script -> script.uses("--tls"))
                && run.stream().anyMatch(script -> asks(script, port))) {
            findings.add(field, name + " calls redis-cli without --tls, and port " + port + " accepts only TLS");
        }
    }

    /** A call that names another port, or a socket, is for another server. */
    private static boolean asks(Script script, long port) {
        return Stream.of("redis-cli", "valkey-cli")
                .flatMap(program -> script.matches(program, CALL).stream())
                .map(MatchResult::group)
                .filter(call -> !SOCKET.matcher(call).find())
                .anyMatch(call -> {
                    Matcher other = PORT.matcher(call);
                    return !other.find() || other.group(1).equals(String.valueOf(port));
                });
    }

    private static void tcpProbeOnTlsPort(Input input, Findings findings) {
        Releases.in(input).releases().stream()
                .flatMap(Release::servers)
                .forEach(
                        server -> checkProbes(server.workload(), server.container(), tlsPort(server.conf()), findings));
        for (HaproxyPods proxy : Releases.in(input).haproxies()) {
            Set<Long> ports = proxy.config().sections().stream()
                    .flatMap(section -> section.lines("bind"))
                    .filter(line -> line.words().contains("ssl"))
                    .map(line -> line.word(1).substring(line.word(1).lastIndexOf(':') + 1))
                    .filter(digits -> digits.matches("\\d{1,5}"))
                    .map(Long::valueOf)
                    .collect(Collectors.toSet());
            checkProbes(proxy.workload(), proxy.container(), ports, findings);
        }
    }

    private static Set<Long> tlsPort(Directives conf) {
        long port = conf.number("tls-port").orElse(0);
        return port > 0 ? Set.of(port) : Set.of();
    }

    private static void checkProbes(Workload workload, Container container, Set<Long> tlsPorts, Findings findings) {
        container.handlers().forEach((name, handler) -> {
            Field port = handler.at("tcpSocket", "port");
            long number = workload.spec().portNumber(port).orElse(0);
            if (name.endsWith("Probe") && tlsPorts.contains(number)) {
                findings.add(port, name + " opens port " + number + ", which uses TLS, without a handshake");
            }
        });
    }

    private static void haproxySpeaksPlainly(HaproxyPods proxy, SectionFaults faults) {
        proxy.release().ifPresent(release -> {
            checkServers(proxy.config().redis(), release.redis(), faults);
            checkServers(proxy.config().votes(), release.sentinels(), faults);
        });
    }

    private static void checkServers(Stream<HaproxySection> sections, List<Server> servers, SectionFaults faults) {
        Directives conf =
                servers.isEmpty() ? new Directives(List.of()) : servers.get(0).conf();
        long tls = conf.number("tls-port").orElse(0);
        sections.filter(section -> tls != 0 && conf.number("port").orElse(-1) != tls)
                .forEach(section -> section.servers()
                        .filter(server -> server.port().orElse(0) == tls)
                        .filter(server -> !server.has("ssl") && !server.has("check-ssl"))
                        .findFirst()
                        .ifPresent(server -> faults.add(
                                section,
                                server.field(),
                                "port " + tls + " uses TLS, and HAProxy connects without ssl")));
    }
}
