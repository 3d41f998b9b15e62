package redisha.validate.rule.ha;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.SecretKey;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;

/** Whether new members and installed ones can talk to each other during a roll-out. */
final class LinkChangeRules {
    static final List<Rule> RULES = List.of(new Rule("ha/change-splits-members", LinkChangeRules::changeSplitsMembers));

    private static final String WITH_TLS = " with TLS";

    private LinkChangeRules() {}

    private static void changeSplitsMembers(Input input, Findings findings) {
        if (input.before().isEmpty()) {
            return;
        }
        Input before = new Input(input.before().get(), Optional.empty(), input.minor());
        for (Release release : Releases.in(input).releases()) {
            for (Workload wanted : release.workloads()) {
                Manifest object = wanted.manifest();
                before.manifests()
                        .find(object.kind(), object.namespace(), object.name())
                        .filter(installed -> release.members() > 1
                                && installed.at("spec", "replicas").integerOr(1) > 0)
                        .flatMap(before::workload)
                        .ifPresent(installed -> compare(release, wanted, installed, before, findings));
            }
        }
    }

    private static void compare(Release release, Workload wanted, Workload installed, Input before, Findings findings) {
        Set<String> changes = new TreeSet<>();
        release.servers()
                .filter(server -> server.workload() == wanted)
                .forEach(server -> installed.spec().containers().stream()
                        .filter(old -> old.name().equals(server.container().name()))
                        .forEach(old -> {
                            comparePorts(old, server.container(), changes);
                            comparePasswords(server, installed, old, changes, findings);
                        }));
        Releases.in(before).releases().stream()
                .filter(old -> old.workloads().contains(installed))
                .forEach(old -> {
                    change(
                            "the group name",
                            String.join(", ", old.groups()),
                            String.join(", ", release.groups()),
                            changes);
                    change("replication", links(old.redis()), links(release.redis()), changes);
                    change("Sentinel's connections", links(old.sentinels()), links(release.sentinels()), changes);
                });
        if (!changes.isEmpty()) {
            findings.add(
                    wanted.manifest().at("spec", "template"),
                    "old and new members cannot work together, because this changes " + String.join("; ", changes),
                    remedy(installed, before));
        }
    }

    private static String remedy(Workload installed, Input before) {
        Manifest object = installed.manifest();
        boolean keepsClaims = !object.at("spec", "volumeClaimTemplates").items().isEmpty()
                && !object.at("spec", "persistentVolumeClaimRetentionPolicy", "whenScaled")
                        .textOrEmpty()
                        .equals("Delete");
        boolean saves = Releases.in(before).releases().stream()
                .flatMap(old -> old.redis().stream())
                .filter(server -> server.workload().equals(installed))
                .map(server -> new Directives(server.conf().all().stream()
                        .filter(Directives.Directive::everywhere)
                        .toList()))
                .anyMatch(conf -> conf.text("appendonly").equalsIgnoreCase("yes")
                        || !conf.text("save").isEmpty());
        if (!keepsClaims || !saves) {
            return "Copy the data to a new release. Stopping all members could erase it, since the installed objects do not show "
                    + (keepsClaims ? "that Redis saves." : "volume claims that stay after scaling down.");
        }
        return "This needs a downtime and two commits or updates. First set only 'replicas: 0', which keeps the data. When the pods"
                + " are gone, make this change and set replicas back.";
    }

    /** An empty text is something that is not known. */
    private static void change(String what, String from, String to, Set<String> changes) {
        if (!from.isEmpty() && !to.isEmpty() && !from.equals(to)) {
            changes.add(what + " from " + from + " to " + to);
        }
    }

    private static void comparePorts(Container old, Container wanted, Set<String> changes) {
        String from = port(old);
        String to = port(wanted);
        if (to.equals(from + WITH_TLS)) {
            change(old.name(), "clear text", "TLS", changes);
        } else if (from.equals(to + WITH_TLS)) {
            change(old.name(), "TLS", "clear text", changes);
        } else {
            change("the port of " + old.name(), from, to, changes);
        }
    }

    /** Members use the port without TLS while there is one. */
    private static String port(Container container) {
        return Stream.concat(
                        container.ports().stream().filter(port -> !port.name().endsWith("-tls")),
                        container.ports().stream())
                .map(port -> port.number().orElse(0) + (port.name().endsWith("-tls") ? WITH_TLS : ""))
                .findFirst()
                .orElse("");
    }

    private static String links(List<Server> servers) {
        return servers.stream()
                .map(Server::conf)
                .filter(conf -> conf.last("port").isPresent())
                .map(conf -> conf.text("tls-replication").equals("yes")
                        ? "TLS on port " + conf.text("tls-port")
                        : "clear text")
                .findFirst()
                .orElse("");
    }

    private static void comparePasswords(
            Server server, Workload installed, Container old, Set<String> changes, Findings findings) {
        String variable = server.isSentinel() ? "SENTINELAUTH" : "AUTH";
        Optional<Field> from = old.variableOrFile(variable);
        Optional<Field> to = server.container().variableOrFile(variable);
        if (from.isPresent() != to.isPresent()) {
            if ((from.isPresent() ? installed : server.workload())
                    .spec().volumes().stream()
                            .noneMatch(volume -> volume.at("name").textOrEmpty().equals("redisha-passwords"))) {
                changes.add("whether " + old.name() + " has a password, which these pods cannot follow");
            }
            return;
        }
        Optional<SecretKey> before = from.flatMap(each -> SecretKey.of(installed.spec(), old, each));
        Optional<SecretKey> after =
                to.flatMap(each -> SecretKey.of(server.workload().spec(), server.container(), each));
        if (!before.map(LinkChangeRules::names).equals(after.map(LinkChangeRules::names))) {
            findings.add(
                    Severity.WARNING,
                    Container.namesFile(to.get())
                            ? after.map(SecretKey::name).orElse(to.get())
                            : to.get().at("valueFrom", "secretKeyRef"),
                    "the password of " + old.name()
                            + " comes from another Secret or key, which the installed pods do not see",
                    "Give both the same password until the roll-out has finished, and change it afterwards.");
        }
    }

    private static List<String> names(SecretKey source) {
        return List.of(source.secret(), source.key());
    }
}
