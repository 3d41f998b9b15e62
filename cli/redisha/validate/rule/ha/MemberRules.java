package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.IntOrPercent;
import redisha.manifest.Manifest;
import redisha.manifest.PodSecurityLevel;
import redisha.manifest.Selector;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.FixedMembers;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;

/** The members of a release: how many, on which nodes, and the budgets that protect them. */
final class MemberRules {
    static final List<Rule> RULES = List.of(
            Releases.each("ha/too-few-members", MemberRules::tooFewMembers),
            Releases.each("ha/even-members", MemberRules::evenMembers),
            new Rule("ha/members-scaled", MemberRules::membersScaled),
            Releases.eachWorkload("ha/pod-not-replaced", MemberRules::podNotReplaced),
            Releases.eachWorkload("ha/members-may-share-node", MemberRules::membersMayShareNode),
            Releases.eachRedis("ha/pods-start-in-parallel", MemberRules::podsStartInParallel),
            new Rule("ha/evicted-first", MemberRules::evictedFirst),
            Rule.each("ha/pod-security-level", Releases::workloads, MemberRules::podSecurityLevel),
            new Rule("ha/clients-must-speak-sentinel", MemberRules::clientsMustSpeakSentinel),
            Releases.eachWorkload("ha/members-without-budget", MemberRules::membersWithoutBudget),
            Releases.eachSentinel("ha/budget-allows-losing-quorum", MemberRules::budgetAllowsLosingQuorum),
            Rule.each("ha/budget-forbids-draining", Releases::workloads, MemberRules::budgetForbidsDraining),
            new Rule("ha/budget-counts-others", MemberRules::budgetCountsOthers));

    private static final int KEDA_MAX_REPLICAS = 100;

    /** Variables that name a server to connect to. */
    private static final Pattern HOST_VARIABLE =
            Pattern.compile("(?i).*(HOST|ADDR|SERVER|URL|URI|ENDPOINT|DSN)[A-Z_]*");

    /** {@code redis://user:password@host:port/0}, or a part of it. */
    private static final Pattern HOST =
            Pattern.compile("(rediss?://)?(?:[^@/]*@)?([a-z][a-z0-9.-]*)(:\\d+)?(?:/\\d*)?(?:\\?.*)?");

    private static final Pattern FOR_READING = Pattern.compile("replica|slave|read|follower|-ro\\b");

    private static void tooFewMembers(Release release, Findings findings) {
        if (release.members() == 1) {
            findings.add(
                    release.redis().get(0).workload().manifest().at("spec", "replicas"),
                    "with 1 member there is nothing to fail over to");
        } else if (release.members() > 1 && release.voters() < 3) {
            findings.add(
                    release.sentinels().get(0).workload().manifest().at("spec", "replicas"),
                    release.voters() == 1
                            ? "there is only one Sentinel, so no failover is possible after its loss"
                            : "two Sentinels cannot fail over after losing one, since a failover needs a majority");
        }
    }

    private static void evenMembers(Release release, Findings findings) {
        int voters = release.voters();
        if (release.members() > 0 && voters > 2 && voters % 2 == 0) {
            findings.add(
                    release.sentinels().get(0).workload().manifest().at("spec", "replicas"),
                    voters + " Sentinels survive the loss of only " + (voters - release.majority()) + ", the same as "
                            + (voters - 1) + " Sentinels");
        }
    }

    private static void membersScaled(Input input, Findings findings) {
        input.manifests().ofKind("StatefulSet").forEach(set -> {
            Field replicas = set.at("spec", "replicas");
            checkScale(set, replicas, replicas.integerOr(0), replicas.integerOr(0), true, findings);
        });
        input.manifests().ofKind("HorizontalPodAutoscaler", "ScaledObject").forEach(scaler -> {
            boolean isKeda = scaler.kind().equals("ScaledObject");
            Field target = scaler.at("spec", "scaleTargetRef");
            Field least = scaler.at("spec", isKeda ? "minReplicaCount" : "minReplicas");
            Field most = scaler.at("spec", isKeda ? "maxReplicaCount" : "maxReplicas");
            if (Stream.of(least, most)
                    .allMatch(bound -> !bound.exists() || bound.integer().isPresent())) {
                input.manifests()
                        .find(
                                target.at("kind").textOrEmpty(),
                                scaler.namespace(),
                                target.at("name").textOrEmpty())
                        .ifPresent(set -> checkScale(
                                set,
                                target.at("name"),
                                least.integerOr(isKeda ? 0 : 1),
                                most.integerOr(KEDA_MAX_REPLICAS),
                                !isKeda || followsLoad(scaler),
                                findings));
            }
        });
    }

    /** A scaler that is paused or follows only the clock may never reach its bounds. */
    private static boolean followsLoad(Manifest scaler) {
        Field annotations = scaler.at("metadata", "annotations");
        List<Field> triggers = scaler.at("spec", "triggers").items();
        return !annotations.at("autoscaling.keda.sh/paused-replicas").exists()
                && !annotations.at("autoscaling.keda.sh/paused").textOrEmpty().equalsIgnoreCase("true")
                && (triggers.isEmpty()
                        || triggers.stream()
                                .anyMatch(trigger ->
                                        !trigger.at("type").textOrEmpty().equals("cron")));
    }

    /** No pods at all are a release that somebody stops on purpose. */
    private static void checkScale(
            Manifest set, Field place, int least, int most, boolean reachesBounds, Findings findings) {
        long members = FixedMembers.count(set);
        if (members > 0 && most > 0 && (Math.max(least, 1) != members || most != members)) {
            findings.add(
                    reachesBounds && (most > members || least > 0 && least <= members / 2)
                            ? Severity.ERROR
                            : Severity.WARNING,
                    place,
                    "the number of pods of " + set.name() + " becomes " + (least == most ? "" : least + " to ") + most
                            + ", but the release was rendered for " + members);
        }
    }

    private static void podNotReplaced(Workload workload, Findings findings) {
        if (workload.isPod()
                && workload.manifest().at("metadata", "ownerReferences").isEmptyOrAbsent()) {
            findings.add(
                    workload.manifest().at("kind"),
                    "nothing makes a new pod when the node of "
                            + workload.manifest().name() + " is drained or lost");
        }
    }

    private static void membersMayShareNode(Workload workload, Findings findings) {
        Field pod = workload.spec();
        Field apart = pod.at("affinity", "podAntiAffinity");
        boolean keptApart = Stream.of(
                        apart.at("requiredDuringSchedulingIgnoredDuringExecution")
                                .items(),
                        apart.at("preferredDuringSchedulingIgnoredDuringExecution").items().stream()
                                .map(preferred -> preferred.at("podAffinityTerm"))
                                .toList(),
                        pod.at("topologySpreadConstraints").items())
                .flatMap(List::stream)
                .map(term -> term.at("labelSelector"))
                // A term without a selector is about no pods at all.
                .filter(Field::exists)
                .anyMatch(selector -> workload.pods().stream().anyMatch(Selector.of(selector)::matches));
        if (workload.replicas() > 1 && !keptApart) {
            findings.add(
                    apart,
                    "no anti-affinity or spread constraint keeps the " + workload.replicas()
                            + " members from running on one node");
        }
    }

    private static void podsStartInParallel(Server redis, Release release, Findings findings) {
        Field policy = redis.workload().manifest().at("spec", "podManagementPolicy");
        if (redis.replicas() > 1
                && policy.textOrEmpty().equals("Parallel")
                && !release.comparesData()
                && OverlayRules.missingScripts(redis.workload(), findings).isEmpty()) {
            findings.add(policy, "all " + redis.replicas() + " members start at the same time");
        }
    }

    private static void evictedFirst(Input input, Findings findings) {
        Releases releases = Releases.in(input);
        releases.releases().stream()
                .flatMap(Release::servers)
                .filter(server -> !server.isSentinel()
                        || server.workload().spec().containers().size() == 1)
                .forEach(server -> evictedFirst(server.workload(), server.container(), findings));
        releases.haproxies().forEach(proxy -> evictedFirst(proxy.workload(), proxy.container(), findings));
    }

    private static void evictedFirst(Workload workload, Container container, Findings findings) {
        // Requests of one container, or of the pod as a whole, are enough for a better quality of service.
        boolean lowest = Stream.concat(Stream.of(workload.spec()), workload.spec().allContainers().stream())
                .map(holder -> holder.at("resources"))
                .allMatch(resources -> resources.at("requests").isEmptyOrAbsent()
                        && resources.at("limits").isEmptyOrAbsent());
        if (lowest) {
            findings.add(container, "no container of the pod requests cpu or memory, so it is evicted first");
        }
    }

    private static void podSecurityLevel(Workload workload, Findings findings) {
        PodSecurityLevel reached = PodSecurityLevel.PRIVILEGED;
        for (PodSecurityLevel next : List.of(PodSecurityLevel.BASELINE, PodSecurityLevel.RESTRICTED)) {
            List<PodSecurityLevel.Obstacle> obstacles =
                    next.obstacles(workload, findings.input().minor());
            if (!obstacles.isEmpty()) {
                findings.add(
                        obstacles.get(0).field(),
                        "the pods are " + reached + " and not " + next + ": "
                                + PodSecurityLevel.Obstacle.list(obstacles));
                return;
            }
            reached = next;
        }
    }

    private static void clientsMustSpeakSentinel(Input input, Findings findings) {
        Releases releases = Releases.in(input);
        releases.releases().stream()
                .filter(release -> needsSentinel(release, releases))
                .map(release -> release.redis().get(0).workload().manifest())
                .forEach(set -> findings.ofMissingObject()
                        .add(
                                set.at("metadata", "name"),
                                "no proxy in this input leads to the master of " + set.name()));
        Releases.clients(input)
                .map(container -> container.at("env").items())
                .filter(variables -> variables.stream()
                        .noneMatch(each -> each.at("name").textOrEmpty().contains("SENTINEL")))
                .flatMap(List::stream)
                .forEach(variable -> checkClient(variable, releases, findings));
    }

    private static boolean needsSentinel(Release release, Releases releases) {
        return release.members() > 1
                && release.redis().stream()
                        .anyMatch(server -> !server.services().isEmpty())
                && releases.proxiesOf(release).isEmpty();
    }

    /** Reports a variable that leads a client to Redis, which stays with the pods when the master moves. */
    private static void checkClient(Field variable, Releases releases, Findings findings) {
        Field value = variable.at("value");
        Matcher host = HOST.matcher(value.textOrEmpty());
        if (!host.matches()
                || FOR_READING.matcher(host.group(2)).find()
                || ":26379".equals(host.group(3))
                || host.group(1) == null
                        && host.group(3) == null
                        && !HOST_VARIABLE
                                .matcher(variable.at("name").textOrEmpty())
                                .matches()) {
            return;
        }
        releases.at(value.manifest().namespace(), host.group(2)).stream()
                .filter(server -> !server.isSentinel())
                .findFirst()
                .flatMap(releases::of)
                .filter(release -> needsSentinel(release, releases))
                .ifPresent(release -> findings.add(
                        Severity.WARNING,
                        value,
                        value.manifest().name() + " connects to " + host.group(2)
                                + ", which does not follow the master to another pod"));
    }

    private static void membersWithoutBudget(Workload workload, Findings findings) {
        Manifest set = workload.manifest();
        if (workload.replicas() > 2
                && Releases.in(findings.input()).budgets(workload).isEmpty()) {
            findings.add(set.at("metadata", "name"), "no PodDisruptionBudget covers the pods of " + set.name());
        }
    }

    private static void budgetAllowsLosingQuorum(Server sentinel, Release release, Findings findings) {
        int voters = release.voters();
        for (Manifest budget : voters < 3 ? List.<Manifest>of() : sentinel.budgets()) {
            long gone = disruptions(budget, sentinel.replicas());
            if (voters - gone < release.majority()) {
                findings.add(
                        limit(budget),
                        "of " + voters + " members " + gone + " may be drained together, and " + release.majority()
                                + " have to stay");
            }
        }
    }

    private static void budgetForbidsDraining(Workload workload, Findings findings) {
        int replicas = workload.replicas();
        for (Manifest budget : Releases.in(findings.input()).budgets(workload)) {
            if (replicas > 0 && disruptions(budget, replicas) <= 0) {
                findings.add(
                        limit(budget),
                        "none of the " + replicas + " pods of "
                                + workload.manifest().name() + " may ever be drained");
            }
        }
    }

    /** The place of the limit of a budget. */
    private static Field limit(Manifest budget) {
        return budget.at("spec", budget.at("spec", "maxUnavailable").exists() ? "maxUnavailable" : "minAvailable");
    }

    /** How many of these healthy pods may be evicted at the same time: none without a limit; a percentage is rounded up. */
    private static long disruptions(Manifest budget, int pods) {
        Field limit = limit(budget);
        // Other rules report what is neither a number nor a percentage.
        long share = IntOrPercent.at(limit).map(part -> part.roundedUp(pods)).orElse(limit.exists() ? 1L : pods);
        return limit.path().endsWith("maxUnavailable") ? Math.min(pods, share) : Math.max(0, pods - share);
    }

    private static void budgetCountsOthers(Input input, Findings findings) {
        Releases releases = Releases.in(input);
        Set<Workload> ours = Releases.workloads(input).collect(Collectors.toSet());
        Map<Manifest, List<Workload>> counted = new IdentityHashMap<>();
        for (Workload workload : input.workloads()) {
            for (Manifest budget : workload.pods().isEmpty() ? List.<Manifest>of() : releases.budgets(workload)) {
                counted.computeIfAbsent(budget, key -> new ArrayList<>()).add(workload);
            }
        }
        counted.forEach((budget, workloads) -> {
            List<String> names = workloads.stream()
                    .map(workload -> workload.manifest().id())
                    .distinct()
                    .toList();
            if (names.size() > 1 && !Collections.disjoint(workloads, ours) && !releases.areAlike(workloads)) {
                findings.add(
                        budget.at("spec", "selector"), "the budget counts the pods of " + String.join(" and ", names));
            }
        });
    }
}
