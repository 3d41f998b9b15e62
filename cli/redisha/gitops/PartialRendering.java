package redisha.gitops;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import redisha.check.Basis;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.UserError;
import redisha.gitops.Unseen.Reach;
import redisha.manifest.Field;
import redisha.repository.GoTemplate;
import redisha.values.ValuesSearch.Section;
import redisha.yaml.Placeholder;
import redisha.yaml.Tree;

/** Renders a release in rounds. What is refused is left out of the next one, so that one run finds all mistakes. */
final class PartialRendering {
    private static final String MONITORS = "monitoring.coreos.com/v1";

    /** Expressions of an ApplicationSet or of Fleet, and values of SOPS. Those of Helm begin with a capital letter. */
    private static final Pattern FILLED_IN = Pattern.compile("^ENC\\[|\\$\\{ |\\{\\{[^}]*[ {(]\\.[a-z]");

    final List<Unseen> unseen;

    /** Each at a value, or else at the release. */
    final List<Finding> findings = new ArrayList<>();

    private final DeclaredRelease release;
    private final List<Section> layers;

    /** Whether a refused value has been left out. */
    private boolean lacksValues;

    PartialRendering(DeclaredRelease release) {
        this.release = release;
        this.layers = new ArrayList<>(release.layers());
        this.unseen = new ArrayList<>(release.unseen());
    }

    /** Empty if even the values that are left are refused. */
    Optional<Judge.Rendered> run(Judge judge) {
        Optional<Judge.Rendered> rendered = attempt((apis, left) -> judge.render(release.installation(), apis, left));
        rendered.ifPresent(each -> add(each.report().findings()));
        return rendered;
    }

    /** The same with any renderer, which takes the assumed APIs and the layers. */
    <T> Optional<T> attempt(BiFunction<Set<String>, List<Section>, T> renderer) {
        Set<String> apis = release.mayKnow(MONITORS) ? Set.of(MONITORS) : Set.of();
        while (true) {
            try {
                return Optional.of(renderer.apply(apis, layers));
            } catch (UserError refused) {
                List<Finding> refusal = refused.asFindings(release.where());
                if (!leaveToHelm(refusal) && !leaveOut(refusal)) {
                    return Optional.empty();
                }
            }
        }
    }

    /** Those that are left, in one layer. */
    Field values() {
        return Trees.field(
                layers.stream().map(Section::values).reduce(Trees::merged).orElseThrow());
    }

    boolean lacksValues() {
        return lacksValues;
    }

    boolean isWhole() {
        return !lacksValues && unseen.stream().noneMatch(part -> part.mayHaveValues() || part.reach() == Reach.OBJECTS);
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
        open.stream().forEach(finding -> unseen.add(new Unseen(finding.where(), Unseen.FILLED, Reach.VALUES)));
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

    private static Section without(Section layer, Set<Position> places) {
        return layer.with(
                Trees.without(layer.values(), places),
                layer.beside().stream()
                        .filter(entry -> !places.contains(entry.where()))
                        .toList());
    }

    private void add(List<Finding> found) {
        findings.addAll(found.stream()
                .map(this::placed)
                .filter(finding -> !isOfPlaceholder(finding) && (!lacksValues || isNewAndOfUser(finding)))
                .map(finding -> lacksValues ? Doubt.afterRefusal(finding) : finding)
                .toList());
    }

    /** Leaving out a value brings back a default or a lower layer. */
    private boolean isNewAndOfUser(Finding finding) {
        return Trees.places(release.written().tree()).anyMatch(finding.where()::equals)
                && findings.stream()
                        .noneMatch(earlier -> earlier.where().equals(finding.where())
                                && earlier.rule().equals(finding.rule()));
    }

    /** A key that is switched off has no effect whatever is filled in. An error would be wrong for an empty text. */
    private boolean isOfPlaceholder(Finding finding) {
        if (finding.severity() == Severity.WARNING && Basis.of(finding) == Basis.ABSENCE) {
            return false;
        }
        return GoTemplate.shown(finding.subject()).contains(GoTemplate.SHOWN)
                || layers.stream()
                        .flatMap(layer -> Trees.parts(layer.values()))
                        .anyMatch(part -> part.where().equals(finding.where())
                                && part instanceof Tree.Scalar text
                                && isPlaceholder(text.source()));
    }

    static boolean isPlaceholder(String text) {
        return Placeholder.isIn(text) || FILLED_IN.matcher(text).find();
    }

    /** At the value that causes it, or else at the release: the rendered objects are in no file. */
    Finding placed(Finding finding) {
        Position value = finding.object().isEmpty() ? finding.where() : finding.cause();
        boolean isWritten = value != null && !value.isBuiltIn() && value.line() > 0;
        return finding.movedTo(isWritten ? value : release.where(), GoTemplate::shown)
                .withoutRuleInHint();
    }
}
