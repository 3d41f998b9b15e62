package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import redisha.finding.Severity;
import redisha.finding.SimilarWord;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Quantity;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.FixedMembers;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;

/** HorizontalPodAutoscalers and the workloads that they scale. */
final class AutoscalerRules {
    static final List<Rule> RULES = List.of(
            autoscalerRule("api/autoscaler-bounds", AutoscalerRules::autoscalerBounds),
            autoscalerRule("api/autoscaler-target", AutoscalerRules::autoscalerTarget),
            autoscalerRule("api/bad-autoscaler-metric", AutoscalerRules::badAutoscalerMetric),
            autoscalerRule("api/replicas-fought-over", AutoscalerRules::replicasFoughtOver),
            autoscalerRule("api/utilization-without-request", AutoscalerRules::utilizationWithoutRequest));

    /** From this release on, the feature gate for minReplicas: 0 is on by default. */
    private static final int ZERO_ALLOWED = 37;

    /** The types of metrics: the key that describes each, and the targets that it may have. */
    private static final Map<String, List<String>> TARGETS = Map.of(
            "resource", List.of("averageUtilization", "averageValue"),
            "containerResource", List.of("averageUtilization", "averageValue"),
            "pods", List.of("averageValue"),
            "object", List.of("value", "averageValue"),
            "external", List.of("value", "averageValue"));

    private static Rule autoscalerRule(String id, BiConsumer<Manifest, Findings> check) {
        return Rule.eachObject(id, check, "HorizontalPodAutoscaler");
    }

    private static void autoscalerBounds(Manifest autoscaler, Findings findings) {
        Field least = autoscaler.at("spec", "minReplicas");
        Field most = autoscaler.at("spec", "maxReplicas");
        long floor = least.integer().orElse(1);
        // The schema reports numbers below 1.
        long ceiling = most.integer().orElse(0);
        if (ceiling >= 1 && floor > ceiling) {
            findings.add(most, "maxReplicas is " + most.written() + " and minReplicas is " + floor);
        }
        if (floor == 0 && findings.input().minor() < ZERO_ALLOWED) {
            findings.add(
                    least,
                    "minReplicas is 0, which Kubernetes accepts only from version 1." + ZERO_ALLOWED + " on",
                    "Write 1 or more.");
        }
    }

    private static void autoscalerTarget(Manifest autoscaler, Findings findings) {
        Field name = autoscaler.at("spec", "scaleTargetRef", "name");
        String kind = autoscaler.at("spec", "scaleTargetRef", "kind").textOrEmpty();
        Field version = autoscaler.at("spec", "scaleTargetRef", "apiVersion");
        if (!version.textOrEmpty().matches("[^/]+/.*") && !kind.equals("ReplicationController")) {
            findings.add(
                    version,
                    "the apiVersion has no group",
                    "Write the apiVersion of the " + kind + ", such as apps/v1.");
        }
        List<Manifest> neighbours = findings.input().manifests().all().stream()
                .filter(other -> Manifests.sameNamespace(other.namespace(), autoscaler.namespace()))
                .toList();
        List<String> names = neighbours.stream()
                .filter(other -> other.kind().equals(kind))
                .map(Manifest::name)
                .toList();
        if (!names.isEmpty()) {
            if (!name.isEmptyOrAbsent() && !names.contains(name.textOrEmpty())) {
                reportTarget(name, kind, SimilarWord.didYouMean(name.textOrEmpty(), names), findings);
            }
            return;
        }
        // The input has no object of this kind: the target is elsewhere, or its kind is misspelt.
        List<String> kinds = neighbours.stream()
                .filter(other -> Workload.isWorkload(other) && other.name().equals(name.textOrEmpty()))
                .map(Manifest::kind)
                .toList();
        Optional<String> question = SimilarWord.didYouMean(kind, kinds);
        if (question.isPresent()) {
            reportTarget(name, kind, question, findings);
        }
    }

    private static void reportTarget(Field name, String kind, Optional<String> question, Findings findings) {
        findings.ofMissingObject()
                .add(
                        question.isPresent() ? Severity.ERROR : Severity.WARNING,
                        name,
                        "this input has no " + kind + " " + quoted(name.textOrEmpty()),
                        question.orElse("Write the kind and name of the workload."));
    }

    private static void badAutoscalerMetric(Manifest autoscaler, Findings findings) {
        for (Field metric : autoscaler.at("spec", "metrics").items()) {
            String type = metric.at("type").textOrEmpty();
            TARGETS.keySet().stream().filter(type::equalsIgnoreCase).forEach(source -> {
                TARGETS.keySet().stream()
                        .filter(other ->
                                !other.equals(source) && metric.at(other).exists())
                        .forEach(other -> findings.add(
                                metric.at(other), other + " with type " + type, "Remove it, or write its type."));
                if (metric.at(source).exists()) {
                    checkTarget(metric.at(source, "target"), source, findings);
                } else {
                    findings.add(metric.at(source), "type " + type + " has no " + source);
                }
            });
        }
    }

    private static void checkTarget(Field target, String source, Findings findings) {
        List<String> targets = TARGETS.get(source);
        List<Field> given =
                targets.stream().map(target::at).filter(Field::exists).toList();
        if (given.isEmpty()) {
            String either = String.join(" or ", targets);
            findings.add(target, source + " has no " + either, "Write " + either + ".");
        } else if (given.size() > 1) {
            findings.add(target, source + " has " + String.join(" and ", targets), "Keep one of the two.");
        }
        for (Field value : given) {
            if (Quantity.at(value)
                    .filter(amount -> amount.number().signum() > 0)
                    .isEmpty()) {
                findings.add(value, quoted(value.written()) + " is not a positive amount", "Write a positive amount.");
            }
        }
    }

    /** The workload that an autoscaler scales, when the input has it. */
    private static Optional<Workload> target(Manifest autoscaler, Input input) {
        Field target = autoscaler.at("spec", "scaleTargetRef");
        return input.manifests()
                .find(
                        target.at("kind").textOrEmpty(),
                        autoscaler.namespace(),
                        target.at("name").textOrEmpty())
                .flatMap(input::workload);
    }

    private static void replicasFoughtOver(Manifest autoscaler, Findings findings) {
        target(autoscaler, findings.input())
                // Without replicas a release would have one member; ha/members-scaled has the advice for it.
                .filter(workload -> FixedMembers.count(workload.manifest()) == 0)
                .map(workload -> workload.manifest().at("spec", "replicas"))
                .filter(Field::exists)
                .ifPresent(replicas -> findings.add(
                        replicas,
                        replicas.written() + " replicas are set, and HorizontalPodAutoscaler " + autoscaler.name()
                                + " sets them too"));
    }

    private static void utilizationWithoutRequest(Manifest autoscaler, Findings findings) {
        target(autoscaler, findings.input()).ifPresent(workload -> {
            for (Field metric : autoscaler.at("spec", "metrics").items()) {
                utilizationWithoutRequest(metric, workload, findings);
            }
        });
    }

    private static void utilizationWithoutRequest(Field metric, Workload workload, Findings findings) {
        boolean one = metric.at("type").textOrEmpty().equals("ContainerResource");
        Field source = metric.at(one ? "containerResource" : "resource");
        Field utilization = source.at("target", "averageUtilization");
        String resource = source.at("name").textOrEmpty();
        if (!utilization.exists()
                || workload.spec().at("resources", "requests", resource).exists()) {
            return;
        }
        for (Container container : workload.spec().runningContainers()) {
            boolean counts = !one
                    || container.at("name").text().equals(source.at("container").text());
            Field resources = container.at("resources");
            if (counts
                    && !resources.at("requests", resource).exists()
                    && !resources.at("limits", resource).exists()) {
                findings.add(
                        utilization,
                        "container " + container.name() + " of "
                                + workload.manifest().id() + " requests no " + resource);
            }
        }
    }
}
