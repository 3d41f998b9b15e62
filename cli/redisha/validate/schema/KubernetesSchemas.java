package redisha.validate.schema;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.manifest.Field;
import redisha.manifest.KubeVersion;
import redisha.manifest.Manifest;
import redisha.manifest.Workload;
import redisha.yaml.Tree;

/**
 * Checks objects as the API server of one minor version of Kubernetes decodes them: unknown keys, wrong types, values
 * outside their closed set or range. Only the schemas that are needed are loaded, once. Safe for several threads.
 */
public final class KubernetesSchemas {
    /** 28 stands for Kubernetes 1.28. */
    public static final int OLDEST_MINOR = KubeVersion.OLDEST.minor();

    public static final int NEWEST_MINOR = KubeVersion.NEWEST.minor();

    /** The ids of all that a check may find. */
    public static final List<String> RULES = List.of(
            "schema/closed-set",
            "schema/key-name",
            "schema/length",
            "schema/no-schema",
            "schema/pattern",
            "schema/range",
            "schema/removed-api",
            "schema/required",
            "schema/shape",
            "schema/type",
            "schema/unknown-api",
            "schema/unknown-key",
            "schema/unknown-kind");

    private static final String IDENTITY =
            """
            {"type": "object", "required": ["apiVersion", "kind"], "properties": {
              "apiVersion": {"type": "string", "minLength": 1}, "kind": {"type": "string", "minLength": 1}}}
            """;

    private static final Map<Integer, KubernetesSchemas> MINORS = new ConcurrentHashMap<>();

    private final int minor;
    private final Bundle bundle;
    private final QuickCheck quick;
    private final Map<Bundle, SchemaCheck> loaded = new ConcurrentHashMap<>();
    private final Map<Bundle, KubernetesApis> apis = new ConcurrentHashMap<>();
    private final Map<String, Optional<SchemaCheck>> checks = new ConcurrentHashMap<>();

    private KubernetesSchemas(int minor) {
        this.minor = minor;
        this.bundle = new Bundle(minor);
        this.quick = QuickCheck.ofKinds(bundle);
    }

    /** @throws IllegalArgumentException for a minor version that has no schemas here */
    public static KubernetesSchemas of(int minor) {
        if (minor < OLDEST_MINOR || minor > NEWEST_MINOR) {
            throw new IllegalArgumentException("no schemas for Kubernetes 1." + minor);
        }
        return MINORS.computeIfAbsent(minor, KubernetesSchemas::new);
    }

    /**
     * All errors in an object, sorted by place; the subject is the path inside it. A kind without a schema is one finding:
     * an error when Kubernetes refuses it for certain, otherwise the note {@code schema/no-schema}. The pod template of a
     * Rollout or the like is checked all the same.
     */
    public List<Finding> check(Manifest manifest) {
        if (manifest.apiVersion().isEmpty() || manifest.kind().isEmpty()) {
            return SchemaCheck.of(IDENTITY, "schema").check(manifest.tree());
        }
        return withVersions(manifest, findings(manifest));
    }

    private List<Finding> findings(Manifest manifest) {
        if (quick.passes(definition(manifest), manifest.tree())) {
            return List.of();
        }
        return find(manifest)
                .map(check -> check.check(manifest.tree()).stream()
                        // The schema was found by the apiVersion, which may be written as /v1.
                        .filter(finding -> !finding.subject().equals("apiVersion")
                                || !manifest.at("apiVersion").textOrEmpty().equals("/v1"))
                        .toList())
                .orElseGet(() -> Stream.concat(Stream.of(withoutSchema(manifest)), ofPodTemplate(manifest))
                        .toList());
    }

    /** The errors in the template of a custom resource that makes pods from it as it is written. */
    private Stream<Finding> ofPodTemplate(Manifest manifest) {
        return Workload.of(manifest).filter(workload -> manifest.isCustom() && workload.hasCompleteTemplate()).stream()
                .map(Workload::template)
                .flatMap(template -> findings(asPodTemplate(template)).stream()
                        .map(finding -> new Finding(
                                finding.rule(),
                                finding.severity(),
                                finding.where(),
                                finding.subject().replaceFirst("^template", template.path()),
                                finding.problem(),
                                finding.hint())));
    }

    private static Manifest asPodTemplate(Field template) {
        Tree.Mapping head = (Tree.Mapping) Tree.of(Map.of("apiVersion", "v1", "kind", "PodTemplate"), template.where());
        Map<String, Tree.Entry> entries = new LinkedHashMap<>(head.entries());
        entries.put("template", new Tree.Entry("template", template.where(), template.tree()));
        return new Manifest(template.manifest().source(), new Tree.Mapping(entries, template.where()));
    }

    private Finding withoutSchema(Manifest manifest) {
        OptionalInt since = IntStream.rangeClosed(minor + 1, NEWEST_MINOR)
                .filter(later -> of(later).bundle.names().contains(definition(manifest)))
                .findFirst();
        return apis.computeIfAbsent(bundle, key -> new KubernetesApis(bundle.names(), minor))
                .withoutSchema(manifest, since);
    }

    /** The check for objects of this kind, empty when there is none. */
    Optional<SchemaCheck> find(Manifest manifest) {
        // A custom resource does not load the validator.
        if (!bundle.names().contains(definition(manifest))) {
            return Optional.empty();
        }
        return checks.computeIfAbsent(
                definition(manifest), definition -> loaded.computeIfAbsent(bundle, SchemaCheck::ofKinds)
                        .definition(definition));
    }

    private static String definition(Manifest manifest) {
        return manifest.apiVersion().replace('/', '.') + "." + manifest.kind();
    }

    /** A key or value that only a later version has is no spelling mistake: the hint then names that version. */
    private List<Finding> withVersions(Manifest manifest, List<Finding> findings) {
        List<Finding> result = new ArrayList<>(findings);
        for (int later = NEWEST_MINOR; later > minor; later--) {
            if (result.stream().noneMatch(KubernetesSchemas::mayBeNewer)) {
                return result;
            }
            List<Finding> remaining = of(later).findings(manifest);
            String hint = "Kubernetes has it from 1." + later + " on.";
            result.replaceAll(finding -> mayBeNewer(finding) && !contains(remaining, finding)
                    ? Finding.error(finding.rule(), finding.where(), finding.subject(), finding.problem(), hint)
                    : finding);
            if (result.equals(findings)) {
                return result;
            }
        }
        return result;
    }

    private static boolean mayBeNewer(Finding finding) {
        return finding.rule().equals("schema/unknown-key") || finding.rule().equals("schema/closed-set");
    }

    private static boolean contains(List<Finding> findings, Finding finding) {
        return findings.stream()
                .anyMatch(other -> other.rule().equals(finding.rule())
                        && other.where().equals(finding.where())
                        && other.subject().equals(finding.subject()));
    }
}
