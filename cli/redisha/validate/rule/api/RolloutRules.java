package redisha.validate.rule.api;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import redisha.finding.Severity;
import redisha.manifest.Field;
import redisha.manifest.IntOrPercent;
import redisha.manifest.Manifest;
import redisha.manifest.Selector;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;

/** How Deployments and StatefulSets replace their pods, and what PodDisruptionBudgets let a drain take. */
final class RolloutRules {
    static final List<Rule> RULES = List.of(
            Rule.eachObject(
                    "api/bad-rolling-update", RolloutRules::badRollingUpdate, "StatefulSet", "Deployment", "DaemonSet"),
            Rule.eachObject("api/strategy-mixed-up", RolloutRules::strategyMixedUp, "StatefulSet", "Deployment"),
            Rule.eachObject("api/deadline-before-ready", RolloutRules::deadlineBeforeReady, "Deployment"),
            Rule.eachWorkload("api/partition-holds-all", RolloutRules::partitionHoldsAll),
            budgetRule("api/bad-budget-limit", RolloutRules::badBudgetLimit),
            budgetRule("api/budget-never-allows", RolloutRules::budgetNeverAllows),
            budgetRule("api/budget-selects-nothing", RolloutRules::budgetSelectsNothing),
            budgetRule("api/budget-with-two-limits", RolloutRules::budgetWithTwoLimits),
            budgetRule("api/budget-without-limit", RolloutRules::budgetWithoutLimit),
            new Rule("api/budgets-overlap", RolloutRules::budgetsOverlap));

    private static void badRollingUpdate(Manifest manifest, Findings findings) {
        boolean set = manifest.kind().equals("StatefulSet");
        boolean daemon = manifest.kind().equals("DaemonSet");
        Field rolling = manifest.at("spec", set || daemon ? "updateStrategy" : "strategy", "rollingUpdate");
        Field unavailable = rolling.at("maxUnavailable");
        Field surge = rolling.at("maxSurge");
        for (Field part : set ? List.of(unavailable) : List.of(unavailable, surge)) {
            IntOrPercent.fault(part)
                    .ifPresent(fault -> findings.add(
                            part, fault, "Write a number such as 1 without quotes, or a percentage such as 25%."));
        }
        for (Field part : daemon ? List.of(unavailable, surge) : List.of(unavailable)) {
            IntOrPercent.at(part)
                    .filter(IntOrPercent::isOverAll)
                    .ifPresent(all -> findings.add(part, all + " is more than all pods", "Write at most 100%."));
        }
        if (set && isZero(unavailable)) {
            findings.add(
                    unavailable,
                    "maxUnavailable is " + unavailable.written() + ", so no pod may be replaced",
                    "Write 1.");
        } else if (isZero(unavailable) && (isZero(surge) || daemon && !surge.exists())) {
            // An absent one is 25%.
            findings.add(
                    rolling,
                    "maxSurge and maxUnavailable are both 0, so no pod may be replaced",
                    "Write at least one of the two above 0.");
        } else if (daemon && surge.exists() && !isZero(surge) && !isZero(unavailable)) {
            findings.add(
                    surge,
                    "maxSurge is " + surge.written() + " and maxUnavailable "
                            + (unavailable.exists() ? unavailable.written() : "1, the default"),
                    "Write 0 for one of the two; a DaemonSet starts new pods first or stops old ones first.");
        }
    }

    private static boolean isZero(Field field) {
        return IntOrPercent.at(field).filter(IntOrPercent::isZero).isPresent();
    }

    private static void strategyMixedUp(Manifest manifest, Findings findings) {
        for (String key : List.of("updateStrategy", "strategy")) {
            Field rolling = manifest.at("spec", key, "rollingUpdate");
            String type = manifest.at("spec", key, "type").textOrEmpty();
            if (rolling.exists() && List.of("OnDelete", "Recreate").contains(type)) {
                findings.add(rolling, "rollingUpdate with type " + type);
            }
        }
    }

    private static void deadlineBeforeReady(Manifest deployment, Findings findings) {
        Field deadline = deployment.at("spec", "progressDeadlineSeconds");
        Field minimum = deployment.at("spec", "minReadySeconds");
        long most = deadline.integer().orElse(600);
        long ready = minimum.integer().orElse(0);
        if (most <= ready) {
            findings.add(
                    deadline.exists() ? deadline : minimum,
                    "a pod is ready after " + ready + " seconds, and the deadline is " + most);
        }
    }

    private static void partitionHoldsAll(Workload workload, Findings findings) {
        Field spec = workload.manifest().at("spec");
        Field partition = spec.at("updateStrategy", "rollingUpdate", "partition");
        long end = spec.at("ordinals", "start").integer().orElse(0) + workload.replicas();
        if (workload.isStatefulSet()
                && workload.replicas() > 0
                && partition.integer().orElse(0) >= end) {
            findings.add(
                    partition, "no pod has the number " + partition.written() + " or above, the last is " + (end - 1));
        }
    }

    private static Rule budgetRule(String id, BiConsumer<Manifest, Findings> check) {
        return Rule.eachObject(id, check, "PodDisruptionBudget");
    }

    private static void badBudgetLimit(Manifest budget, Findings findings) {
        for (String key : List.of("minAvailable", "maxUnavailable")) {
            Field limit = budget.at("spec", key);
            IntOrPercent.fault(limit).ifPresent(fault -> findings.add(limit, fault));
            IntOrPercent.at(limit)
                    .filter(IntOrPercent::isOverAll)
                    .ifPresent(part -> findings.add(limit, part + " is more than all pods"));
        }
    }

    private static void budgetNeverAllows(Manifest budget, Findings findings) {
        Field unavailable = budget.at("spec", "maxUnavailable");
        if (IntOrPercent.at(unavailable).filter(IntOrPercent::isZero).isPresent()) {
            findings.add(unavailable, "maxUnavailable is " + unavailable.written());
        }
        Field available = budget.at("spec", "minAvailable");
        IntOrPercent.at(available).ifPresent(limit -> {
            long pods = selected(budget, findings.input()).stream()
                    .mapToLong(workload -> workload.isPod() ? 1 : workload.replicas())
                    .sum();
            if (pods > 0 && limit.roundedUp(pods) >= pods) {
                findings.add(
                        available,
                        "minAvailable is " + available.written() + ", so none of the " + pods + " pods may be evicted");
            }
        });
    }

    /** The workloads whose pods a budget selects; none when it has no selector. */
    private static List<Workload> selected(Manifest budget, Input input) {
        Field selector = budget.at("spec", "selector");
        return selector.exists() ? input.selected(budget.namespace(), Selector.of(selector)) : List.of();
    }

    private static void budgetSelectsNothing(Manifest budget, Findings findings) {
        Input input = findings.input();
        Field field = budget.at("spec", "selector");
        if (input.workloads().isEmpty() || !selected(budget, input).isEmpty()) {
            return;
        }
        if (!field.exists()) {
            findings.add(Severity.WARNING, field, "the budget has no selector and so selects no pod");
            return;
        }
        Selector selector = Selector.of(field);
        Optional<String> closest = ClosestPods.to(selector, budget.namespace(), input);
        ClosestPods.report(field, selector, closest, Severity.ERROR, findings);
    }

    private static void budgetWithTwoLimits(Manifest budget, Findings findings) {
        Field available = budget.at("spec", "minAvailable");
        Field unavailable = budget.at("spec", "maxUnavailable");
        if (available.exists() && unavailable.exists()) {
            findings.add(
                    available,
                    "both minAvailable " + available.written() + " and maxUnavailable " + unavailable.written()
                            + " are set");
        }
    }

    private static void budgetWithoutLimit(Manifest budget, Findings findings) {
        Field spec = budget.at("spec");
        if (!spec.at("minAvailable").exists() && !spec.at("maxUnavailable").exists()) {
            findings.add(spec, "the budget has no limit");
        }
    }

    private static void budgetsOverlap(Input input, Findings findings) {
        Map<Workload, Manifest> budgets = new IdentityHashMap<>();
        input.manifests().ofKind("PodDisruptionBudget").forEach(budget -> {
            for (Workload workload : selected(budget, input)) {
                Manifest other = budgets.putIfAbsent(workload, budget);
                // The rule same-object-twice reports a budget that is written twice.
                if (other != null && !other.id().equals(budget.id())) {
                    findings.add(
                            budget.at("spec", "selector"),
                            "the pods of " + workload.manifest().id() + " have the budget " + other.name()
                                    + " already");
                }
            }
        });
    }
}
