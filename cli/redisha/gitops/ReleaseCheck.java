package redisha.gitops;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.check.Checks;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.Suppressed;
import redisha.finding.UserError;
import redisha.gitops.ChartReference.Maker;
import redisha.gitops.Unseen.Reach;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.ManifestReader;
import redisha.validate.ReleaseReferences;
import redisha.validate.ValidationReport;
import redisha.validate.ValidationReport.Releases;
import redisha.values.ValuesReader;
import redisha.values.ValuesSchema;
import redisha.values.ValuesSearch.Section;
import redisha.yaml.KeyPath;
import redisha.yaml.Placeholder;
import redisha.yaml.RepeatedKey;
import redisha.yaml.Tree;

/** Has one release checked like the values of {@code -f}, and takes back what the repository does not show. */
public final class ReleaseCheck {
    private static final String UNKNOWN_KEY = "values/unknown-key";
    private static final String MONITORS = "monitoring.coreos.com/v1";

    /** What these find in a value is wrong whatever the other values are. */
    private static final Pattern OF_ONE_VALUE = Pattern.compile(
            "values/(type|shape|range|closed-set|pattern|length|ambiguous)|schema/.*"
                    + "|directive-(name|value)|object-name|image-name|dns-name|url|quotes|misplaced-key|replicaof|acl-password");

    /** Expressions of an ApplicationSet or of Fleet, and values of SOPS. Those of Helm begin with a capital letter. */
    private static final Pattern FILLED_IN = Pattern.compile("^ENC\\[|\\$\\{ |\\{\\{[^}]*[ {(]\\.[a-z]");

    /** A shell, Kubernetes or Prometheus fills in the variables of these values, and no check depends on them. */
    private static final Pattern OF_PODS =
            Pattern.compile("(?i).*(command|args|\\benv\\b|script|lifecycle|probe|rules|config$).*");

    private static final String FILLED = "another tool fills in a value";
    private static final String OTHER_CHART = "this may be another chart of the same name";
    private static final Position ASSUMED = Position.of("assumed password");

    private final DeclaredRelease release;
    private final Judge judge;
    private final List<Section> layers;
    private final List<Unseen> unseen;
    private final List<Finding> findings;
    private final Field written;
    private final boolean isOurs;

    private final List<Suppressed> suppressed = new ArrayList<>();
    private final List<String> objects = new ArrayList<>();

    private final List<ReleaseReferences> references = new ArrayList<>();

    /** Whether a refused value has been left out. */
    private boolean lacksValues;

    /** Renders values and validates the objects. */
    public interface Judge {
        /** @throws UserError when the values are refused */
        Rendered render(Installation installation, Set<String> assumedApis, List<Section> layers);
    }

    /** The objects of a release, and what was found in them. */
    public record Rendered(List<Manifest> manifests, ValidationReport report) {}

    /** @param objects the ids of the rendered objects */
    public record Result(
            Releases releases,
            List<Finding> findings,
            List<Suppressed> suppressed,
            List<String> objects,
            List<ReleaseReferences> references) {}

    private ReleaseCheck(DeclaredRelease release, Judge judge) {
        this.release = release;
        this.judge = judge;
        this.layers = new ArrayList<>(release.layers());
        this.unseen = new ArrayList<>(release.unseen());
        this.findings = new ArrayList<>(release.findings());
        this.written = Trees.field(
                layers.stream().map(Section::values).reduce(Trees::merged).orElseThrow());
        this.isOurs = release.maker() == Maker.REDISHA
                || release.maker() == Maker.BY_VERSION && ValuesReader.hasOnlyOurKeys((Tree.Mapping) written.tree())
                || ChartReference.namesProfile(written);
    }

    /**
     * Checks releases. A finding in a layer that several of them share is reported once.
     *
     * @param unknown more releases, of which nothing can be read
     */
    static Result all(List<DeclaredRelease> releases, List<Coverage.NotChecked> unknown, Judge judge) {
        List<ReleaseCheck> checks = releases.stream()
                .filter(release -> release.maker() != Maker.OTHER)
                .map(release -> new ReleaseCheck(release, judge))
                .toList();
        List<Coverage> results =
                new ArrayList<>(checks.parallelStream().map(ReleaseCheck::run).toList());
        results.addAll(unknown);
        List<Finding> warnings = results.stream()
                .flatMap(each -> each instanceof Coverage.NotChecked not ? Stream.of(not.warning()) : Stream.empty())
                .toList();
        Map<List<Object>, Finding> findings = new LinkedHashMap<>();
        Stream.of(
                        warnings.stream(),
                        checks.stream().flatMap(check -> check.findings.stream()),
                        releases.stream()
                                .filter(release -> release.maker() == Maker.OTHER)
                                .map(ReleaseCheck::otherChart))
                .flatMap(each -> each)
                .sorted()
                .forEach(finding ->
                        findings.putIfAbsent(List.of(finding.where(), finding.rule(), finding.subject()), finding));
        return new Result(
                new Releases(results.size() - warnings.size(), warnings.size()),
                List.copyOf(findings.values()),
                checks.stream()
                        .flatMap(check -> check.suppressed.stream())
                        .distinct()
                        .toList(),
                checks.stream().flatMap(check -> check.objects.stream()).toList(),
                checks.stream().flatMap(check -> check.references.stream()).toList());
    }

    private static Finding otherChart(DeclaredRelease release) {
        return note(
                release.where(),
                "this chart is not redisha's, so its values are not checked",
                "To check its objects, run '" + release.installation().check(false) + "'.");
    }

    private Coverage run() {
        release.repeated().stream()
                .map(RepeatedKey::error)
                .forEach(error -> findings.add(
                        Finding.warning(DeclaredRelease.SECTION, error.where(), "", error.problem(), error.hint())));
        assumePassword("auth", "existingSecret", "redisPassword");
        assumePassword("sentinel.auth", "sentinel.existingSecret", "sentinel.password");
        findings.replaceAll(this::placed);
        judge();
        Trees.leaves(written)
                .filter(ReleaseCheck::isFilledInLater)
                .forEach(value -> unseen.add(new Unseen(value.where(), FILLED, Reach.NOTHING)));
        if (!isOurs && hasError()) {
            unseen.add(new Unseen(
                    release.where(),
                    OTHER_CHART + " ('profile: recommended' in its values says that it is redisha's)",
                    Reach.NOTHING));
        } else if (!isOurs) {
            findings.add(note(
                    release.where(),
                    OTHER_CHART + ", so mistakes in its values are only warnings",
                    "If it is redisha's, add 'profile: recommended' to the values."));
        }
        findings.removeIf(this::followsFromUnseen);
        findings.replaceAll(finding -> doubt(finding).map(finding::inDoubt).orElse(finding));
        findings.removeAll(findings.stream().filter(this::repeatsWarning).toList());
        if (objects.isEmpty() && !hasError()) {
            unseen.add(new Unseen(
                    release.where(), "it cannot be rendered with the values that were found", Reach.NOTHING));
        }
        return release.coverage(unseen);
    }

    private boolean hasError() {
        return findings.stream().anyMatch(finding -> finding.severity() == Severity.ERROR);
    }

    /** No check depends on what a password is. Helm's own {@code else} and {@code end} only look like placeholders. */
    private static boolean isFilledInLater(Field value) {
        String text = value.written().replaceAll("\\{\\{ *(else|end) *}}", "");
        return !ValuesSchema.load().secret(value.path())
                && (GoTemplate.hasMark(text)
                        || text.startsWith("ENC[")
                        || (Placeholder.isIn(text) || FILLED_IN.matcher(text).find())
                                && !OF_PODS.matcher(value.path()).matches());
    }

    /** These say that something is missing, which is to be expected of a part. */
    private boolean followsFromUnseen(Finding finding) {
        return Checks.idOf(finding).matches("no-effect|values/null")
                && unseen.stream().anyMatch(Unseen::mayHaveValues);
    }

    private boolean repeatsWarning(Finding note) {
        return note.severity() == Severity.INFO
                && note.rule().equals("ha/port-without-login")
                && findings.stream()
                        .anyMatch(other -> other.where().equals(note.where())
                                && Checks.idOf(other).equals("open-sentinel"));
    }

    /** Passwords are what people keep out of a repository, and without one nothing could be rendered. */
    private void assumePassword(String auth, String secret, String password) {
        if (at(auth).isTrue()
                && at(secret).isEmptyOrAbsent()
                && at(password).isEmptyOrAbsent()
                && unseen.stream().anyMatch(Unseen::mayHaveValues)) {
            Tree.Mapping assumed =
                    Trees.nested(KeyPath.keys(password), at(auth).where(), Tree.of(ValueLayers.UNSEEN, ASSUMED));
            layers.add(Section.whole(assumed, List.of()));
        }
    }

    private Field at(String path) {
        return written.at(path.split("\\."));
    }

    /** What is refused is left out in the next round, so that one run reports the mistakes in the other values too. */
    private void judge() {
        while (true) {
            try {
                Rendered rendered = judge.render(
                        release.installation(), release.mayKnow(MONITORS) ? Set.of(MONITORS) : Set.of(), layers);
                ValidationReport report = rendered.report();
                add(report.findings());
                if (!lacksValues && unseen.stream().allMatch(part -> part.reach() == Reach.NOTHING)) {
                    references.add(ReleaseReferences.of(
                            release.installation().namespace(),
                            rendered.manifests(),
                            Trees.leaves(written).toList()));
                }
                objects.addAll(report.objects());
                report.suppressed().stream()
                        .map(each -> new Suppressed(placed(each.finding()), each.by(), each.inSource(), each.reason()))
                        .forEach(suppressed::add);
                return;
            } catch (UserError refused) {
                List<Finding> refusal = refused.asFindings(release.where());
                if (!leaveToHelm(refusal) && !leaveOut(refusal)) {
                    return;
                }
            }
        }
    }

    /** Helm has more functions than redisha, and the templates of parent charts. False if no expression failed. */
    private boolean leaveToHelm(List<Finding> refusal) {
        Set<Tree.Scalar> expressions = new HashSet<>();
        refusal.stream()
                .filter(finding -> finding.rule().equals("values/expression"))
                .forEach(finding -> valueAround(finding.where())
                        .filter(value -> value.source().contains("}}") && expressions.add(value))
                        .ifPresent(value -> unseen.add(new Unseen(
                                value.where(),
                                "only Helm can evaluate this value (" + finding.problem() + ")",
                                Reach.VALUES))));
        layers.replaceAll(layer -> layer.with(
                Trees.withScalars(
                        layer.values(),
                        value -> expressions.contains(value) ? ValueLayers.unseenAt(value.where()) : value),
                layer.beside()));
        return !expressions.isEmpty();
    }

    private Optional<Tree.Scalar> valueAround(Position place) {
        return layers.stream()
                .flatMap(layer -> Trees.scalars(layer.values()))
                .filter(value -> value.where().source().equals(place.source())
                        && value.where().compareTo(place) <= 0)
                .max(Comparator.comparing(Tree.Scalar::where));
    }

    /** False if no value is to blame, so that another round would find the same. */
    private boolean leaveOut(List<Finding> refusal) {
        List<Finding> errors = refusal.stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .toList();
        List<Finding> open = errors.stream().filter(this::isOfPlaceholder).toList();
        open.stream()
                .map(Finding::where)
                .filter(where -> !where.equals(ASSUMED))
                .forEach(where -> unseen.add(new Unseen(where, FILLED, Reach.VALUES)));
        if (open.isEmpty()) {
            add(refusal);
            lacksValues = true;
        }
        Set<Position> places =
                (open.isEmpty() ? errors : open).stream().map(Finding::where).collect(Collectors.toSet());
        List<Section> before =
                layers.stream().map(layer -> without(layer, Set.of())).toList();
        layers.replaceAll(layer -> without(layer, places));
        return !layers.equals(before);
    }

    private void add(List<Finding> found) {
        // The definitions of the repository are not at hand for extraObjects.
        found.stream()
                .map(this::placed)
                .filter(finding -> !isOfPlaceholder(finding) && !finding.rule().equals("schema/no-schema"))
                .filter(finding -> !lacksValues || isOfAnotherValue(finding))
                .map(finding -> lacksValues && finding.severity() == Severity.ERROR && !isOfOneValue(finding)
                        ? finding.inDoubt("that may follow from a refused value")
                        : finding)
                .toList()
                .forEach(findings::add);
    }

    /** Leaving out a value brings back a default or a lower layer, and may switch off what other values need. */
    private boolean isOfAnotherValue(Finding finding) {
        return Trees.places(written.tree()).anyMatch(finding.where()::equals)
                && !Checks.idOf(finding).equals("no-effect")
                && !missesRefusedPassword(finding)
                && !missesRefusedKeys(finding)
                && findings.stream()
                        .noneMatch(earlier -> earlier.where().equals(finding.where())
                                && earlier.rule().equals(finding.rule()));
    }

    private boolean missesRefusedKeys(Finding finding) {
        return finding.rule().equals("values/null")
                && !at(finding.subject()).entries().isEmpty();
    }

    private boolean missesRefusedPassword(Finding finding) {
        Stream<String> keys = finding.subject().equals("auth")
                ? Stream.of("existingSecret", "redisPassword")
                : Stream.of("sentinel.existingSecret", "sentinel.password");
        return Checks.idOf(finding).equals("no-password") && keys.anyMatch(key -> !at(key).isEmptyOrAbsent());
    }

    private static boolean isOfOneValue(Finding finding) {
        return finding.rule().equals(UNKNOWN_KEY)
                || OF_ONE_VALUE.matcher(Checks.idOf(finding)).matches();
    }

    private boolean isOfPlaceholder(Finding finding) {
        // A key that is switched off has no effect whatever is filled in. An error would be wrong for an empty text.
        if (finding.severity() == Severity.WARNING && Checks.idOf(finding).equals("no-effect")) {
            return false;
        }
        return finding.rule().endsWith("/unknown-key")
                ? finding.subject().contains(GoTemplate.SHOWN) || GoTemplate.hasMark(finding.subject())
                : layers.stream()
                        .flatMap(layer -> Trees.parts(layer.values()))
                        .anyMatch(part -> part.where().equals(finding.where()) && isPlaceholder(part));
    }

    private static Section without(Section layer, Set<Position> places) {
        return layer.with(
                Trees.without(layer.values(), places),
                layer.beside().stream()
                        .filter(entry -> !places.contains(entry.where()))
                        .toList());
    }

    private static boolean isPlaceholder(Tree tree) {
        return tree instanceof Tree.Scalar text
                && (Placeholder.isIn(text.source())
                        || FILLED_IN.matcher(text.source()).find());
    }

    /** At the value that causes it, or else at the release: the rendered objects are in no file. */
    private Finding placed(Finding finding) {
        Position value = finding.object().isEmpty() ? finding.where() : finding.cause();
        Position where = value != null && (value.line() > 0 || value.equals(ASSUMED)) ? value : release.where();
        return new Finding(
                        finding.rule(),
                        finding.severity(),
                        where,
                        GoTemplate.shown(finding.subject()),
                        GoTemplate.shown(finding.problem()),
                        GoTemplate.shown(finding.hint()))
                .about(GoTemplate.shown(finding.object()))
                .withoutRuleInHint();
    }

    /** Why a finding may be wrong. */
    private Optional<String> doubt(Finding finding) {
        if (finding.severity() == Severity.ERROR && !isOurs) {
            return Optional.of(OTHER_CHART);
        }
        boolean dependsOnOthers =
                finding.rule().equals("values/meaning") || !finding.object().isEmpty();
        return unseen.stream()
                .filter(each -> finding.severity() == Severity.ERROR
                        || finding.severity() == Severity.WARNING && dependsOnOthers)
                .filter(each -> mayUndo(each, finding))
                .map(each -> GoTemplate.shown(each.reason()))
                .findFirst();
    }

    private static boolean mayUndo(Unseen part, Finding finding) {
        return switch (part.reach()) {
            case NOTHING -> false;
            case OBJECTS -> !finding.object().isEmpty();
            case VALUES ->
                OF_ONE_VALUE.matcher(Checks.idOf(finding)).matches()
                        ? part.below().stream().flatMap(Trees::places).anyMatch(finding.where()::equals)
                        : !finding.rule().equals(UNKNOWN_KEY) && !finding.rule().equals(ManifestReader.UNREADABLE);
            case EVERYTHING -> true;
        };
    }

    private static Finding note(Position where, String problem, String hint) {
        return new Finding(Coverage.RULE, Severity.INFO, where, "", problem, hint);
    }
}
