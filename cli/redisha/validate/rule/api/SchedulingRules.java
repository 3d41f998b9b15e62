package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.manifest.Field;
import redisha.manifest.NameFormat;
import redisha.manifest.Selector;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Rule;

/** Node affinity, pod affinity, topology spread and tolerations. */
final class SchedulingRules {
    static final List<Rule> RULES = List.of(
            Rule.eachWorkload("api/bad-node-affinity", SchedulingRules::badNodeAffinity),
            Rule.eachWorkload("api/empty-node-affinity", SchedulingRules::emptyNodeAffinity),
            Rule.eachWorkload("api/bad-toleration", SchedulingRules::badToleration),
            Rule.eachWorkload("api/bad-topology-key", SchedulingRules::badTopologyKey),
            Rule.eachWorkload("api/bad-topology-spread", SchedulingRules::badTopologySpread),
            Rule.eachWorkload("api/spread-counts-nothing", SchedulingRules::spreadCountsNothing),
            Rule.eachWorkload("api/spread-misses-own-pods", SchedulingRules::spreadMissesOwnPods));

    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";
    private static final String SPREAD = "topologySpreadConstraints";

    /**
     * The terms about the distance to other pods, required and preferred.
     *
     * @param kind {@code podAffinity}, {@code podAntiAffinity} or {@code topologySpreadConstraints}
     */
    static Stream<Field> terms(Workload workload, String kind) {
        if (kind.equals(SPREAD)) {
            return workload.spec().at(SPREAD).items().stream();
        }
        Field affinity = workload.spec().at("affinity", kind);
        return Stream.concat(
                affinity.at(REQUIRED).items().stream(),
                affinity.at(PREFERRED).items().stream().map(weighted -> weighted.at("podAffinityTerm")));
    }

    private static void badNodeAffinity(Workload workload, Findings findings) {
        Field affinity = workload.spec().at("affinity", "nodeAffinity");
        Stream.concat(
                        affinity.at(REQUIRED, "nodeSelectorTerms").items().stream(),
                        affinity.at(PREFERRED).items().stream().map(preferred -> preferred.at("preference")))
                .flatMap(term -> term.at("matchExpressions").items().stream())
                .forEach(requirement -> badNodeAffinity(requirement, findings));
    }

    private static void badNodeAffinity(Field requirement, Findings findings) {
        findings.checkName(requirement.at("key"), NameFormat.QUALIFIED_NAME, "Write the key of a node's label.");
        Field values = requirement.at("values");
        int count = values.items().size();
        values.items()
                .forEach(value -> findings.checkName(value, NameFormat.LABEL_VALUE, "Write a value of this label."));
        String operator = requirement.at("operator").textOrEmpty();
        boolean compares = List.of("Gt", "Lt").contains(operator);
        if (List.of("In", "NotIn").contains(operator) && count == 0) {
            findings.add(values, operator + " has no values");
        } else if (List.of("Exists", "DoesNotExist").contains(operator) && count > 0) {
            findings.add(values, operator + " takes no values and has " + count);
        } else if (compares && count != 1) {
            findings.add(values, operator + " takes one value and has " + count);
        } else if (compares && !values.items().get(0).textOrEmpty().matches("[-+]?\\d+")) {
            findings.add(
                    values,
                    operator + " compares whole numbers, not "
                            + quoted(values.items().get(0).written()));
        }
    }

    private static void emptyNodeAffinity(Workload workload, Findings findings) {
        Field required = workload.spec().at("affinity", "nodeAffinity", REQUIRED);
        Field terms = required.at("nodeSelectorTerms");
        if (required.exists() && terms.isEmptyOrAbsent()) {
            findings.add(terms, "the required node affinity has no terms");
        }
        terms.items().stream()
                .filter(term -> term.at("matchExpressions").isEmptyOrAbsent()
                        && term.at("matchFields").isEmptyOrAbsent())
                .forEach(
                        term -> findings.add(
                                Severity.WARNING,
                                term,
                                "an empty term matches no node",
                                "Write its requirements. If you remove the last term, also remove the affinity that holds it."));
    }

    private static void badToleration(Workload workload, Findings findings) {
        for (Field toleration : workload.spec().at("tolerations").items()) {
            Field key = toleration.at("key");
            String operator = toleration.at("operator").textOrEmpty();
            if (!key.isEmptyOrAbsent()) {
                findings.checkName(key, NameFormat.QUALIFIED_NAME, "Write the key of the taint.");
            } else if (!operator.equals("Exists")) {
                findings.add(
                        toleration, "has no key", "Write the taint's key, or operator: Exists to tolerate all taints.");
            }
            checkTolerated(operator, toleration.at("value"), findings);
            Field seconds = toleration.at("tolerationSeconds");
            if (seconds.exists() && !toleration.at("effect").textOrEmpty().equals("NoExecute")) {
                findings.add(
                        seconds,
                        "tolerationSeconds without effect: NoExecute",
                        "Write effect: NoExecute, or remove tolerationSeconds.");
            }
        }
    }

    private static void checkTolerated(String operator, Field value, Findings findings) {
        if (operator.isEmpty() || operator.equals("Equal")) {
            findings.checkName(value, NameFormat.LABEL_VALUE, "Write the value of the taint.");
        } else if (operator.equals("Exists") && !value.isEmptyOrAbsent()) {
            findings.add(
                    value,
                    "Exists takes no value and has " + quoted(value.written()),
                    "Remove the value, or write operator: Equal.");
        } else if (List.of("Gt", "Lt").contains(operator)
                && !value.textOrEmpty().matches("0|-?[1-9]\\d{0,18}")) {
            findings.add(
                    value,
                    operator + " compares whole numbers, not " + quoted(value.written()),
                    "Write a whole number in quotes.");
        }
    }

    private static void badTopologyKey(Workload workload, Findings findings) {
        Stream.of("podAffinity", "podAntiAffinity", SPREAD)
                .flatMap(kind -> terms(workload, kind))
                .map(term -> term.at("topologyKey"))
                .forEach(key -> {
                    if (key.isEmptyOrAbsent()) {
                        findings.add(key, "there is no topologyKey");
                    } else {
                        findings.checkName(key, NameFormat.QUALIFIED_NAME);
                    }
                });
    }

    private static void badTopologySpread(Workload workload, Findings findings) {
        Set<String> seen = new HashSet<>();
        terms(workload, SPREAD).forEach(constraint -> {
            String mode = constraint.at("whenUnsatisfiable").textOrEmpty();
            String pair = constraint.at("topologyKey").textOrEmpty() + " with " + mode;
            if (!seen.add(pair)) {
                findings.add(constraint, pair + " is constrained twice", "Remove one of the two.");
            }
            if (constraint.at("minDomains").exists() && mode.equals("ScheduleAnyway")) {
                findings.add(
                        constraint.at("minDomains"),
                        "minDomains with ScheduleAnyway",
                        "Write whenUnsatisfiable: DoNotSchedule, or remove minDomains.");
            }
            Field keys = constraint.at("matchLabelKeys");
            if (!keys.isEmptyOrAbsent() && !constraint.at("labelSelector").exists()) {
                findings.add(keys, "matchLabelKeys without a labelSelector", "Write a labelSelector.");
            }
        });
    }

    private static void spreadCountsNothing(Workload workload, Findings findings) {
        terms(workload, SPREAD)
                .filter(constraint -> !constraint.at("labelSelector").exists())
                .forEach(constraint -> findings.add(constraint, "there is no labelSelector, so no pod is counted"));
    }

    private static void spreadMissesOwnPods(Workload workload, Findings findings) {
        terms(workload, SPREAD)
                .map(constraint -> constraint.at("labelSelector"))
                .filter(selector -> selector.exists() && !selects(Selector.of(selector), workload))
                .forEach(selector -> findings.add(
                        selector,
                        "does not select the pods it would spread: " + misses(Selector.of(selector), workload)));
        terms(workload, "podAntiAffinity").forEach(term -> checkAntiAffinity(term, workload, findings));
    }

    private static void checkAntiAffinity(Field term, Workload workload, Findings findings) {
        Field field = term.at("labelSelector");
        if (!field.exists()) {
            findings.add(term, "there is no labelSelector, so the pods are not kept apart");
            return;
        }
        Selector selector = Selector.of(field);
        String namespace = workload.manifest().namespace();
        // A pod may well avoid other pods, even some that are not in the input; only a selector that nearly matches its
        // own is a mistake.
        boolean meansOthers = selects(selector, workload)
                || term.at("namespaces").exists()
                || term.at("namespaceSelector").exists()
                || !findings.input().selected(namespace, selector).isEmpty();
        if (!meansOthers
                && ClosestPods.to(selector, namespace, findings.input())
                        .filter(words -> words.startsWith(
                                "closest is " + workload.manifest().id() + ","))
                        .isPresent()) {
            findings.ofMissingObject().add(field, "selects no pod of this input: " + misses(selector, workload));
        }
    }

    private static boolean selects(Selector selector, Workload workload) {
        return selector.matches(workload.labels()) || workload.pods().stream().anyMatch(selector::matches);
    }

    private static String misses(Selector selector, Workload workload) {
        return String.join(" and ", selector.misses(workload.labels()));
    }
}
