package redisha.validate.rule.api;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import redisha.finding.Severity;
import redisha.finding.SimilarWord;
import redisha.manifest.Field;
import redisha.manifest.Manifests;
import redisha.manifest.Selector;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;

/** Finds the pods that a selector was probably meant for when it selects none. */
final class ClosestPods {

    /**
     * The closest workload and what differs: {@code closest is Deployment/cache, where app is 'cache'}. Empty when the input
     * has nothing similar, so that the pods are probably elsewhere.
     */
    static Optional<String> to(Selector selector, String namespace, Input input) {
        return input.workloads().stream()
                .filter(workload -> Manifests.sameNamespace(workload.manifest().namespace(), namespace))
                .filter(workload -> resembles(workload.labels(), selector))
                .min(Comparator.comparingInt(
                        workload -> misses(workload, selector).size()))
                .map(workload -> "closest is " + workload.manifest().id() + ", where "
                        + String.join(" and ", misses(workload, selector)));
    }

    /**
     * Reports a selector that selects nothing.
     *
     * @param closest what it was probably meant for
     * @param severity when something is close; otherwise it is one less
     */
    static void report(Field field, Selector selector, Optional<String> closest, Severity severity, Findings findings) {
        if (isOfOperator(selector, findings.input()) || isOfCustomTemplate(selector, field, findings.input())) {
            return;
        }
        Severity less = severity == Severity.ERROR ? Severity.WARNING : Severity.INFO;
        findings.ofMissingObject()
                .add(
                        closest.isPresent() ? severity : less,
                        field,
                        "no pod of this input has the labels " + selector
                                + closest.map(words -> "; " + words).orElse(""),
                        "Write labels that the pod template of the workload has.");
    }

    /** The rules do not read a template that an operator completes, but its labels count. */
    private static boolean isOfCustomTemplate(Selector selector, Field field, Input input) {
        return input.manifests().all().stream()
                .filter(each -> each.isCustom()
                        && Manifests.sameNamespace(
                                each.namespace(), field.manifest().namespace()))
                .flatMap(each -> Workload.of(each).stream())
                .anyMatch(workload -> selector.matches(workload.labels()));
    }

    /** The pods of a Prometheus, which its operator makes, have the label {@code app.kubernetes.io/name: prometheus}. */
    private static boolean isOfOperator(Selector selector, Input input) {
        return input.manifests().all().stream()
                .filter(each -> each.apiVersion().matches(".+[.].+/.+")
                        && !each.apiVersion().contains(".k8s.io/"))
                .anyMatch(each -> selector.labels().values().stream().anyMatch(each.kind()::equalsIgnoreCase));
    }

    /** Whether one of the labels has the value that the selector asks for, or a similar one. */
    static boolean resembles(Map<String, String> pod, Selector selector) {
        return selector.labels().entrySet().stream().anyMatch(label -> {
            String value = pod.getOrDefault(label.getKey(), "");
            return value.equals(label.getValue())
                    || SimilarWord.of(label.getValue(), List.of(value)).isPresent();
        });
    }

    private static List<String> misses(Workload workload, Selector selector) {
        return workload.pods().stream()
                .map(selector::misses)
                .min(Comparator.comparingInt(List::size))
                .orElseGet(() -> selector.misses(workload.labels()));
    }
}
