package redisha.validate;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.UserError;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.repository.WorkTree;
import redisha.validate.ValidationReport.Releases;
import redisha.validate.input.KustomizationCheck;
import redisha.validate.input.Part;
import redisha.validate.input.Repository;
import redisha.validate.input.Unchecked;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;
import redisha.validate.rule.RuleText;
import redisha.validate.rule.RuleText.Judged;
import redisha.validate.rule.api.ApiRules;
import redisha.validate.rule.ha.HaRules;
import redisha.validate.schema.InputDefinitions;
import redisha.validate.schema.KubernetesSchemas;
import redisha.validate.schema.SchemaSearch;
import redisha.validate.suppress.IgnoreFile;
import redisha.validate.suppress.Suppressions;
import redisha.yaml.Tree;

/**
 * Checks objects against the schemas, the rules of Kubernetes ({@code api}) and those of a failover ({@code ha}), and
 * leaves out what the user ignores. Safe for several threads.
 */
public final class Validation {
    private static final List<Rule> RULES =
            Stream.of(ApiRules.ALL, HaRules.ALL).flatMap(List::stream).toList();

    /** The ids of everything that schemas and rules can find. */
    static final List<String> RULE_IDS = Stream.of(
                    KubernetesSchemas.RULES,
                    KustomizationCheck.RULES,
                    RULES.stream().map(Rule::id).toList())
            .flatMap(List::stream)
            .toList();

    /** The ids that a suppression may name. */
    private static final List<String> IGNORABLE = Stream.concat(
                    RULE_IDS.stream(),
                    Stream.of(
                                    "no-object",
                                    "template",
                                    "unreadable",
                                    "values",
                                    "patch",
                                    "hidden",
                                    "release",
                                    "missing-secret",
                                    "changing-secret")
                            .map(name -> "input/" + name))
            .toList();

    /** The layer of the findings that only a comparison with an earlier state has. */
    public static final String UPDATE = "update/";

    private static final Set<String> UPDATE_RULES = Stream.concat(
                    ApiRules.OF_UPDATES.stream(), HaRules.OF_UPDATES.stream())
            .map(Rule::id)
            .collect(Collectors.toSet());

    private static final List<String> KNOWN =
            Stream.concat(IGNORABLE.stream(), RuleText.idsOf(UPDATE).stream()).toList();

    private static final String NO_SCHEMA = "schema/no-schema";

    /** With fewer objects, a second thread costs more time than it saves. */
    private static final int PARALLEL_FROM = 500;

    private final ValidationRequest request;
    private final SchemaSearch schemas;
    private final Optional<IgnoreFile> ignored;
    private final List<Manifest> neighbours;

    /** @throws UserError when the request names an unknown rule, or a file that cannot be used */
    public Validation(ValidationRequest request) {
        request.checkRules(Stream.concat(RULE_IDS.stream(), RuleText.idsOf(UPDATE).stream())
                .toList());
        this.request = request;
        this.schemas = new SchemaSearch(request.minor(), request.schemaLocations(), request.strict());
        this.ignored = IgnoreFile.find(request.ignoreFile());
        this.neighbours = List.of();
    }

    private Validation(
            ValidationRequest request, SchemaSearch schemas, Optional<IgnoreFile> ignored, List<Manifest> neighbours) {
        this.request = request;
        this.schemas = schemas;
        this.ignored = ignored;
        this.neighbours = neighbours;
    }

    /**
     * For a release whose findings become part of another report. The ignore file is applied to that as a whole, and only
     * that has the definitions for extraObjects.
     */
    public Validation ofRelease() {
        return new Validation(request.skipping(NO_SCHEMA), schemas, Optional.empty(), neighbours);
    }

    /** For objects that replace these. */
    public Validation after(Manifests installed) {
        return new Validation(request.after(installed), schemas, ignored, neighbours);
    }

    /** The rules also see these objects of other releases, but report nothing about them. */
    public Validation beside(List<Manifest> others) {
        return new Validation(request, schemas, ignored, others);
    }

    /** Loads the classes of all rules, so that another thread can do it in advance. */
    public static void loadRules() {
        // The first call of any method initializes RULES.
    }

    /** The values from which the objects were rendered. */
    public interface RenderedValues {

        /** All values, with the defaults. */
        Tree tree();

        List<Manifest> manifests();

        /** Where the user set a key, if he did. */
        Optional<Position> place(String key);

        /** Every place where the user set a value. */
        Collection<Position> places();

        /** The objects as they would be without the values at these places; empty when they cannot be rendered. */
        Optional<List<Manifest>> without(Set<Position> places);
    }

    /** Whether the wanted objects can read the data of the installed ones. */
    public static List<Finding> ofUpdate(Manifests wanted, Manifests installed, int minor) {
        return Findings.of(new Input(wanted, Optional.of(installed), minor), HaRules.OF_UPDATES);
    }

    /** What the rules about changes find, also if the user has left them out. Needs the objects of {@link #after}. */
    public List<Finding> ofChange(Manifests wanted) {
        return Findings.of(
                new Input(wanted, request.installed(), request.minor()), included(RULES, UPDATE_RULES::contains));
    }

    /** The report with the findings of comparisons, without those that the options, the objects or the ignore file leave out. */
    public ValidationReport withComparisons(ValidationReport report, List<Finding> compared, List<Manifest> objects) {
        Suppressions.Result result = Suppressions.of(objects, ignored)
                .apply(
                        compared.stream()
                                .filter(finding -> request.includes(finding.rule()))
                                .sorted()
                                .toList(),
                        KNOWN,
                        _ -> false);
        return report.with(Stream.concat(report.findings().stream(), result.findings().stream())
                        .toList())
                .withReleases(report.releases(), result.suppressed());
    }

    /** The suppression of such a rule is not unused, since it is needed only while there is a change. */
    private static boolean isAboutChange(String rule) {
        return rule.startsWith(UPDATE) || UPDATE_RULES.contains(rule);
    }

    /** The place of the first value in an object that has another type than Kubernetes takes there. */
    public static Optional<Position> wrongType(Manifest object, int minor) {
        return KubernetesSchemas.of(minor).check(object).stream()
                .filter(finding -> finding.rule().equals("schema/type"))
                .map(Finding::where)
                .findFirst();
    }

    /**
     * Reads the files of the input, or standard input.
     *
     * @param excluded the patterns that {@link #workTree} got
     * @param ofReleases the absolute paths of files that are checked as parts of a release
     */
    public Repository read(WorkTree tree, InputStream stdin, List<String> excluded, Set<Path> ofReleases) {
        Repository repository = Repository.read(tree, stdin, ofReleases);
        repository.findings().addAll(Exclusions.unused(excluded, repository));
        return repository;
    }

    /** The files of these paths, without those that the patterns or the ignore file leave out. */
    public WorkTree workTree(List<String> paths, List<String> excluded) {
        Predicate<Path> given = IgnoreFile.paths(excluded, Path.of("").toAbsolutePath());
        return new WorkTree(
                paths, ignored.map(file -> given.or(file.excluded())).orElse(given));
    }

    /** The report about values that could not be rendered. Nothing in it can be skipped. */
    public ValidationReport refusal(List<Finding> findings) {
        return new ValidationReport(
                findings,
                List.of(),
                List.of(),
                Releases.NONE,
                Map.of(),
                "1." + request.minor(),
                ValidationReport.NOT_MEASURED);
    }

    /** @param reading findings from reading the objects, which the report repeats */
    public ValidationReport check(List<Manifest> manifests, List<Finding> reading) {
        return check(Repository.of(manifests, reading));
    }

    /** The same for objects that go to the cluster as they are, so that a placeholder is an error. */
    public ValidationReport checkFinished(List<Manifest> manifests, List<Finding> reading) {
        return check(Repository.of(manifests, reading), true);
    }

    public ValidationReport check(Repository repository) {
        return check(repository, false);
    }

    private ValidationReport check(Repository repository, boolean isFinished) {
        List<Manifest> manifests = repository.manifests();
        InputDefinitions definitions = new InputDefinitions(repository.objects());
        Predicate<String> rules = rule -> request.includes(rule) || rule.equals(NO_SCHEMA);
        List<Finding> all = new ArrayList<>(repository.findings());
        Map<Finding, Finding> weighed = Collections.synchronizedMap(new IdentityHashMap<>());
        BiFunction<Part, List<Finding>, Stream<Finding>> weigh = (part, found) -> {
            if (!found.isEmpty()) {
                Doubts doubts = new Doubts(repository, part, isFinished, found);
                found.forEach(finding -> weighed.put(finding, doubts.weighed(finding)));
            }
            return found.stream();
        };
        List<Rule> running = included(RULES, rules);
        List<Part> parts = repository.parts();
        all.addAll(inParallelIfMany(parts, manifests)
                .flatMap(part -> weigh.apply(part, findings(part, definitions, running, rules)))
                .toList());
        Set<Position> misspelt = all.stream()
                .filter(finding -> finding.rule().equals(MisspeltNames.RULE))
                .map(Finding::where)
                .collect(Collectors.toSet());
        List<Manifest> asking = Stream.concat(repository.objects().stream(), repository.patches().stream())
                .toList();
        weigh.apply(new Part(asking, asking, false), MisspeltNames.in(repository, asking, misspelt))
                .forEach(all::add);
        weigh.apply(new Part(asking, asking, false), ReleaseReferences.ofObjects(repository))
                .forEach(all::add);
        List<Rule> ofPatches = included(ApiRules.ALL, rules);
        all.addAll(inParallelIfMany(List.copyOf(repository.patches()), manifests)
                .map(patch -> new Part(List.of(patch), List.of(patch), false))
                .flatMap(part ->
                        weigh.apply(part, ofPatch(part.own().get(0), findings(part, definitions, ofPatches, rules))))
                .toList());
        List<Finding> included = all.stream()
                .filter(finding -> request.includes(finding.rule()))
                .sorted()
                .toList();
        // What the user ignores is matched first, so that the entry for a doubtful finding does not turn out unused.
        Suppressions.Result result = Suppressions.of(manifests, ignored)
                .apply(included, KNOWN, rule -> request.includes(rule) && canFind(rule) && !isAboutChange(rule));
        Map<String, Integer> withoutSchema = new TreeMap<>();
        all.stream()
                .filter(finding -> finding.rule().equals(NO_SCHEMA))
                .forEach(finding -> withoutSchema.merge(finding.shownObject().split("/")[0], 1, Integer::sum));
        List<Finding> left = result.findings().stream()
                .map(finding -> weighed.getOrDefault(finding, finding))
                .toList();
        List<Finding> upheld = new ArrayList<>(parts.size() > 1 ? Variants.folded(left, repository) : left);
        Exclusions.suggestion(upheld, repository).ifPresent(upheld::add);
        return new ValidationReport(
                withOneNoteEach(upheld.stream()
                        .filter(finding -> request.includes(finding.rule()))
                        .sorted()
                        .toList()),
                result.suppressed(),
                manifests.stream().map(Manifest::id).toList(),
                Releases.NONE,
                withoutSchema,
                "1." + request.minor(),
                ValidationReport.NOT_MEASURED);
    }

    /** A patch lacks most of an object, and has directives such as {@code $patch}. Its name only selects an object, unless it has nothing else. */
    private static List<Finding> ofPatch(Manifest patch, List<Finding> findings) {
        boolean renames = patch.root().entries().keySet().equals(Set.of("apiVersion", "kind", "metadata"))
                && patch.at("metadata").entries().keySet().equals(Set.of("name"));
        return findings.stream()
                .filter(finding -> EnumSet.of(Judged.KEY, Judged.VALUE)
                                        .contains(RuleText.of(finding.rule()).judges())
                                && !finding.subject().contains("$")
                        || renames && finding.subject().equals("metadata.name"))
                .toList();
    }

    private static <T> Stream<T> inParallelIfMany(List<T> items, List<Manifest> objects) {
        return objects.size() < PARALLEL_FROM ? items.stream() : items.parallelStream();
    }

    private List<Rule> included(List<Rule> all, Predicate<String> rules) {
        return all.stream()
                .filter(rule -> rules.test(rule.id()) && canFind(rule.id()))
                .toList();
    }

    /** An object gets one note for each reason why parts of it were not checked. */
    private static List<Finding> withOneNoteEach(List<Finding> findings) {
        Set<List<String>> noted = new HashSet<>();
        return findings.stream()
                .filter(finding -> !finding.rule().startsWith("input/")
                        || Unchecked.of(finding).isEmpty()
                        || noted.add(List.of(finding.rule(), finding.where().source(), finding.object())))
                .toList();
    }

    /**
     * The same findings, each with the place of the value behind it where there is one. What one value breaks in many places
     * is one finding.
     */
    public List<Finding> withCauses(List<Finding> findings, RenderedValues values) {
        Map<Object, List<Finding>> alike = new Causes(this, values)
                .added(findings).stream()
                        .collect(Collectors.groupingBy(
                                finding -> finding.cause() == null
                                        ? new Object()
                                        : List.of(finding.rule(), finding.problem(), finding.cause()),
                                LinkedHashMap::new,
                                Collectors.toList()));
        return alike.values().stream()
                .map(places -> places.get(0).inPlaces(places.size()))
                .toList();
    }

    /** The same findings, in which those that the profile redis-ha brings on purpose are notes. */
    public List<Finding> withProfileAsNotes(List<Finding> findings, RenderedValues values) {
        return ProfileFindings.marked(findings, this, values, request::asksFor);
    }

    /** What the rules with these ids find. */
    List<Finding> findings(List<Manifest> manifests, Predicate<String> rules) {
        return findings(
                new Part(manifests, manifests, true), new InputDefinitions(manifests), included(RULES, rules), rules);
    }

    private List<Finding> findings(
            Part part, InputDefinitions definitions, List<Rule> included, Predicate<String> rules) {
        List<Manifest> manifests = part.own();
        List<Manifest> seen =
                Stream.concat(neighbours.stream(), part.all().stream()).toList();
        List<Finding> findings = new ArrayList<>(
                Findings.of(new Input(new Manifests(seen), request.installed(), request.minor()), included));
        if (manifests.size() < seen.size()) {
            Set<String> files = manifests.stream().map(Manifest::source).collect(Collectors.toSet());
            findings.removeIf(finding -> !files.contains(finding.where().source()));
        }
        // A rule explains an error better than the schema does, so the schema is silent where a rule reports one.
        Set<String> explained = findings.stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .map(Validation::place)
                .collect(Collectors.toSet());
        inParallelIfMany(manifests, manifests)
                .flatMap(manifest ->
                        schemas.check(manifest, definitions).stream().map(finding -> finding.about(manifest.id())))
                .filter(finding -> rules.test(finding.rule()) && !explained.contains(place(finding)))
                .forEachOrdered(findings::add);
        return findings;
    }

    private static String place(Finding finding) {
        return finding.where() + " " + finding.object() + " " + finding.subject();
    }

    /** A rule about updates needs to know what is installed. No rule finds what is wrong with reading. */
    private boolean canFind(String rule) {
        return !rule.startsWith("input/") && (request.installed().isPresent() || !UPDATE_RULES.contains(rule));
    }
}
