package redisha.validate.rule.ha;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Workload;
import redisha.validate.rule.Input;
import redisha.validate.rule.ha.Directives.Directive;

/**
 * Redis servers and the Sentinels that watch them, in the same pods or in pods of their own.
 *
 * @param redis empty when Redis is elsewhere; then there may be more Sentinels, too
 */
record Release(List<Server> redis, List<Server> sentinels) {

    Stream<Server> servers() {
        return Stream.concat(redis.stream(), sentinels.stream());
    }

    /** The workloads that run its servers, each once. */
    List<Workload> workloads() {
        return servers().map(Server::workload).distinct().toList();
    }

    String namespace() {
        return sentinels.get(0).workload().manifest().namespace();
    }

    /** How many Redis servers there are. */
    int members() {
        return redis.stream().mapToInt(Server::replicas).sum();
    }

    /** How many Sentinels there are. */
    int voters() {
        return sentinels.stream().mapToInt(Server::replicas).sum();
    }

    /** The smallest number of Sentinels that is more than half of them. */
    int majority() {
        return voters() / 2 + 1;
    }

    /** The lines {@code sentinel NAME ...}. */
    List<Directive> settings(String name) {
        return sentinels.stream()
                .flatMap(server -> server.conf().named("sentinel " + name))
                .distinct()
                .toList();
    }

    /** The groups that Sentinel watches; without a line {@code sentinel monitor}, the first group of sentinel.conf. */
    Set<String> groups() {
        Set<String> groups = groups(settings("monitor").stream());
        return groups.isEmpty() ? groups(ofGroups().limit(1)) : groups;
    }

    private Stream<Directive> ofGroups() {
        return sentinels.stream()
                .flatMap(server -> server.conf().all().stream())
                .filter(Directive::isOfGroup);
    }

    private static Set<String> groups(Stream<Directive> lines) {
        return lines.map(line -> line.argument(0))
                .filter(group -> !group.isEmpty() && !group.contains("$"))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The place that names a group to Sentinel. */
    Field groupField(String group) {
        return Stream.concat(settings("monitor").stream(), ofGroups())
                .filter(line -> line.argument(0).equals(group))
                .map(Directive::field)
                .findFirst()
                .orElse(sentinels.get(0).container());
    }

    /** The Certificates of cert-manager whose Secrets its servers read. */
    List<Manifest> certificates(Input input) {
        return input.manifests()
                .ofKind("Certificate")
                .filter(certificate -> Manifests.sameNamespace(certificate.namespace(), namespace()))
                .filter(certificate -> workloads().stream()
                        .flatMap(workload -> workload.references().stream())
                        .anyMatch(secret -> secret.name()
                                .textOrEmpty()
                                .equals(certificate.at("spec", "secretName").textOrEmpty())))
                .toList();
    }

    /** The scripts of redisha compare the data of all members before one of them starts as master. */
    boolean comparesData() {
        return redis.stream()
                .flatMap(server -> server.scripts().all().stream())
                .anyMatch(script -> script.uses("client setname copy:"));
    }
}
