package redisha.validate.rule.api;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.NameFormat;
import redisha.manifest.Selector;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;
import redisha.yaml.JsonWriter;
import redisha.yaml.Tree;

/** Labels, annotations and the selectors over them. */
final class LabelRules {
    static final List<Rule> RULES = List.of(
            Rule.each("api/bad-label", LabelRules::labels, LabelRules::badLabel),
            Rule.each("api/bad-annotation", LabelRules::metadata, LabelRules::badAnnotation),
            Rule.each("api/annotations-too-large", LabelRules::metadata, LabelRules::annotationsTooLarge),
            Rule.each(
                    "api/too-large-for-apply",
                    input -> input.manifests().ofKind("ConfigMap", "Secret"),
                    LabelRules::tooLargeForApply),
            Rule.each("api/null-entry", LabelRules::maps, LabelRules::nullEntry),
            Rule.each("api/bad-selector", LabelRules::selectors, LabelRules::badSelector),
            Rule.each("api/empty-selector", LabelRules::selecting, LabelRules::emptySelector),
            Rule.each("api/selector-misses-template", LabelRules::selecting, LabelRules::selectorMissesTemplate),
            Rule.each("api/selectors-overlap", LabelRules::selecting, LabelRules::selectorsOverlap));

    private static final List<String> SELECTING =
            List.of("StatefulSet", "Deployment", "DaemonSet", "ReplicaSet", "ReplicationController");

    private static final int LIMIT = 256 * 1024;

    /** The quotes or brackets around a value or key of JSON, and the two characters that part it from the next. */
    private static final int PUNCTUATION = 4;

    /** What each byte of a text may become in JSON: itself or an escape. Java encodes half of a surrogate pair as '?'. */
    private static final int[] MOST_BYTES = IntStream.range(0, 256)
            .map(each -> each >= ' ' && each <= '~' && "\"\\&<>?".indexOf(each) < 0 ? 1 : 6)
            .toArray();

    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    /** The {@code metadata} of each object, of its pod template and of its claim templates. */
    static Stream<Field> metadata(Input input) {
        return input.manifests().all().stream().flatMap(manifest -> {
            Stream<Field> own = Stream.of(manifest.at("metadata"));
            Stream<Field> inTemplates = input.workload(manifest).filter(workload -> !workload.isPod()).stream()
                    .flatMap(workload -> Stream.concat(
                            Stream.of(workload.template(), manifest.at("spec", "jobTemplate")),
                            workload.claimTemplates().stream()))
                    .map(template -> template.at("metadata"))
                    .filter(Field::exists);
            return Stream.concat(own, inTemplates);
        });
    }

    private static Stream<Field> labels(Input input) {
        return Stream.concat(
                metadata(input).map(metadata -> metadata.at("labels")),
                input.workloads().stream().map(workload -> workload.spec().at("nodeSelector")));
    }

    private static void badLabel(Field labels, Findings findings) {
        labels.entries().forEach((key, value) -> {
            NameFormat.QUALIFIED_NAME.fault(key).ifPresent(fault -> findings.add(value, fault));
            findings.checkName(value, NameFormat.LABEL_VALUE);
        });
    }

    private static void badAnnotation(Field metadata, Findings findings) {
        // The API server accepts capital letters in the prefix of an annotation.
        metadata.at("annotations").entries().forEach((key, value) -> NameFormat.QUALIFIED_NAME
                .fault(key.toLowerCase(Locale.ROOT))
                .ifPresent(fault -> findings.add(value, fault)));
    }

    private static void annotationsTooLarge(Field metadata, Findings findings) {
        Field annotations = metadata.at("annotations");
        long size = annotations.texts().entrySet().stream()
                .mapToLong(entry -> (entry.getKey() + entry.getValue()).getBytes(StandardCharsets.UTF_8).length)
                .sum();
        if (size > LIMIT) {
            findings.add(annotations, "the annotations have " + size + " bytes, " + LIMIT + " are allowed");
        }
    }

    /** kubectl stores the object as JSON in an annotation, and Go writes the special characters of HTML as escapes. */
    private static void tooLargeForApply(Manifest manifest, Findings findings) {
        String options = manifest.at("metadata", "annotations", "argocd.argoproj.io/sync-options")
                .textOrEmpty();
        if (options.contains("ServerSideApply=true") || options.contains("Replace=true")) {
            return;
        }
        if (LAST_APPLIED.length() + mostBytesInJson(manifest.tree()) <= LIMIT) {
            return;
        }
        String json = JsonWriter.compact(manifest.root().plain())
                .replace("<", "\\u003c")
                .replace(">", "\\u003e")
                .replace("&", "\\u0026");
        if ((LAST_APPLIED + json).getBytes(StandardCharsets.UTF_8).length > LIMIT) {
            findings.add(manifest.root(), "kubectl apply copies it into an annotation, for which it is too large");
        }
    }

    /** An upper limit, which is found much faster than the JSON is written. */
    private static long mostBytesInJson(Tree tree) {
        long bytes = PUNCTUATION;
        if (tree instanceof Tree.Mapping map) {
            for (Tree.Entry entry : map.entries().values()) {
                bytes += PUNCTUATION + mostBytesInJson(entry.key()) + mostBytesInJson(entry.value());
            }
        } else if (tree instanceof Tree.Sequence list) {
            for (Tree item : list.items()) {
                bytes += mostBytesInJson(item);
            }
        } else {
            bytes += mostBytesInJson(tree.plain() instanceof String text ? text : JsonWriter.compact(tree.plain()));
        }
        return bytes;
    }

    private static long mostBytesInJson(String text) {
        long bytes = 0;
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            bytes += MOST_BYTES[each & 0xFF];
        }
        return bytes;
    }

    /** The maps in which the API server refuses a null. */
    private static Stream<Field> maps(Input input) {
        return Stream.of(
                        labels(input),
                        labelSelectors(input).map(selector -> selector.at("matchLabels")),
                        input.manifests().ofKind("Service").map(service -> service.at("spec", "selector")),
                        input.manifests().ofKind("ConfigMap").map(map -> map.at("data")),
                        input.manifests().ofKind("ConfigMap").map(map -> map.at("binaryData")))
                .flatMap(Function.identity());
    }

    private static void nullEntry(Field map, Findings findings) {
        map.entries().values().stream()
                .filter(value -> !value.exists())
                .forEach(value -> findings.add(value, "the value is null"));
    }

    /** Everything with {@code matchLabels} and {@code matchExpressions} over labels. */
    private static Stream<Field> labelSelectors(Input input) {
        return input.manifests().all().stream()
                .flatMap(manifest -> Stream.concat(
                        ownSelectors(manifest),
                        input.workload(manifest).stream().flatMap(LabelRules::schedulingSelectors)));
    }

    private static Stream<Field> ownSelectors(Manifest manifest) {
        Field spec = manifest.at("spec");
        return switch (manifest.kind()) {
            case "StatefulSet",
                    "Deployment",
                    "DaemonSet",
                    "ReplicaSet",
                    "Job",
                    "PodDisruptionBudget",
                    "PersistentVolumeClaim",
                    "ServiceMonitor",
                    "PodMonitor" -> Stream.of(spec.at("selector"));
            case "ClusterRole" -> manifest.at("aggregationRule", "clusterRoleSelectors").items().stream();
            case "NetworkPolicy" ->
                Stream.concat(
                        Stream.of(spec.at("podSelector")),
                        Stream.concat(
                                        spec.at("ingress").items().stream().map(rule -> rule.at("from")),
                                        spec.at("egress").items().stream().map(rule -> rule.at("to")))
                                .flatMap(peers -> peers.items().stream())
                                .flatMap(peer -> Stream.of(peer.at("podSelector"), peer.at("namespaceSelector"))));
            default -> Stream.of();
        };
    }

    private static Stream<Field> schedulingSelectors(Workload workload) {
        return Stream.concat(
                workload.claimTemplates().stream().map(claim -> claim.at("spec", "selector")),
                Stream.of("podAffinity", "podAntiAffinity", "topologySpreadConstraints")
                        .flatMap(kind -> SchedulingRules.terms(workload, kind))
                        .flatMap(term -> Stream.of(term.at("labelSelector"), term.at("namespaceSelector"))));
    }

    /** The label selectors, and the selectors of Services, which are plain labels. */
    private static Stream<Field> selectors(Input input) {
        return Stream.concat(
                labelSelectors(input),
                input.manifests().ofKind("Service").map(service -> service.at("spec", "selector")));
    }

    private static void badSelector(Field selector, Findings findings) {
        boolean plain = selector.manifest().kind().equals("Service");
        badLabel(plain ? selector : selector.at("matchLabels"), findings);
        for (Field expression : selector.at("matchExpressions").items()) {
            findings.checkName(expression.at("key"), NameFormat.QUALIFIED_NAME);
            Field values = expression.at("values");
            values.items().forEach(value -> findings.checkName(value, NameFormat.LABEL_VALUE));
            String operator = expression.at("operator").textOrEmpty();
            if (List.of("In", "NotIn").contains(operator) && values.isEmptyOrAbsent()) {
                findings.add(values, operator + " has no values", "List the values, or use Exists or DoesNotExist.");
            }
            if (List.of("Exists", "DoesNotExist").contains(operator) && !values.isEmptyOrAbsent()) {
                findings.add(values, operator + " has values", "Remove the values, or use In or NotIn.");
            }
        }
    }

    private static Stream<Workload> selecting(Input input) {
        return input.workloads().stream()
                .filter(workload -> SELECTING.contains(workload.manifest().kind()));
    }

    private static Selector selector(Workload workload) {
        return workload.selector(Selector.EVERYTHING);
    }

    private static void emptySelector(Workload workload, Findings findings) {
        Field field = workload.manifest().at("spec", "selector");
        if (workload.selector(Selector.NOTHING).isEmpty()) {
            findings.add(field, "the selector is empty");
        }
    }

    private static void selectorMissesTemplate(Workload workload, Findings findings) {
        Selector selector = selector(workload);
        if (!selector.matches(workload.labels())) {
            findings.add(
                    workload.manifest().at("spec", "selector"),
                    "the selector asks for " + selector + ", but in the template "
                            + String.join(" and ", selector.misses(workload.labels())));
        }
    }

    private static void selectorsOverlap(Workload workload, Findings findings) {
        Selector selector = selector(workload);
        if (selector.isEmpty()) {
            return;
        }
        Manifest manifest = workload.manifest();
        for (Workload other : findings.input().selected(manifest.namespace(), selector)) {
            if (other == workload) {
                // The other workload reports the rest.
                return;
            }
            boolean mutual = SELECTING.contains(other.manifest().kind())
                    && selector(other).matches(workload.labels());
            if (mutual && !other.manifest().id().equals(manifest.id())) {
                findings.add(
                        manifest.at("spec", "selector"),
                        selector + " selects the pods of " + other.manifest().id()
                                + " too, so the two workloads select each other's pods");
            }
        }
    }
}
