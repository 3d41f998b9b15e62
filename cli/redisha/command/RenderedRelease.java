package redisha.command;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import redisha.check.Checks;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.Suppressed;
import redisha.finding.UserError;
import redisha.manifest.Manifest;
import redisha.manifest.ManifestReader;
import redisha.manifest.ManifestWriter;
import redisha.model.Release;
import redisha.model.Target;
import redisha.render.Derivation;
import redisha.render.Renderer;
import redisha.validate.Validation;
import redisha.validate.ValidationReport;
import redisha.values.GivenValues;
import redisha.values.MergedValues;
import redisha.yaml.Tree;

/**
 * A release that was rendered from values.
 *
 * @param manifests in install order
 * @param warnings about the values
 */
record RenderedRelease(
        Target target, GivenValues values, Release release, List<Manifest> manifests, List<Finding> warnings)
        implements Validation.RenderedValues {
    /** Shared, because it keeps the templates that it has parsed. */
    private static final Renderer RENDERER = new Renderer();

    /**
     * Renders values.
     *
     * @param withTests whether to include the pod of {@code helm test}
     * @throws UserError with every contradiction in the values
     */
    static RenderedRelease of(Target target, GivenValues values, boolean withTests) {
        return of(target, values, values.merged(), withTests);
    }

    private static RenderedRelease of(Target target, GivenValues values, MergedValues merged, boolean withTests) {
        List<Finding> warnings = new ArrayList<>(merged.warnings());
        Release release = Checks.release(target, merged, warnings);
        return new RenderedRelease(target, values, release, RENDERER.render(release, withTests), warnings);
    }

    /**
     * Renders values that an earlier version may have taken, whatever the checks say today.
     *
     * @throws UserError when nothing can be made of them
     */
    static RenderedRelease unchecked(Target target, GivenValues values) {
        List<Finding> errors = new ArrayList<>();
        try {
            Release release = Derivation.release(target, values.merged(), errors);
            if (errors.stream().anyMatch(finding -> finding.severity() == Severity.ERROR)) {
                throw new UserError(errors);
            }
            return new RenderedRelease(target, values, release, RENDERER.render(release, false), List.of());
        } catch (IllegalStateException | IllegalArgumentException _) {
            // The templates rely on the checks, which then say what is wrong.
            return of(target, values, false);
        }
    }

    String name() {
        return target.release();
    }

    /** Tells people where to connect. */
    String notes() {
        return RENDERER.notes(release);
    }

    /** The manifests with their positions in what {@code redisha render} prints. */
    List<Manifest> withPositions(String source) {
        byte[] text = ManifestWriter.yaml(manifests).getBytes(StandardCharsets.UTF_8);
        return ManifestReader.read(source, text).manifests();
    }

    /** The same report, in which the rules of {@code ignoreChecks} count as suppressed. */
    ValidationReport withoutIgnored(ValidationReport report) {
        MergedValues merged = values.merged();
        return report.suppressing(finding -> Optional.of(merged.reasonToIgnore(finding.rule()))
                .filter(reason -> !reason.isEmpty() && !finding.object().isEmpty())
                .map(reason -> new Suppressed(finding, merged.where("ignoreChecks"), false, reason)));
    }

    /** The manifests that other values of the same release render to. */
    List<Manifest> manifests(MergedValues merged) {
        return of(target, values, merged, false).manifests();
    }

    /** The manifests with the pod of {@code helm test}. */
    List<Manifest> withTests() {
        return RENDERER.render(release, true);
    }

    /** The same for other values of the same release. */
    List<Manifest> withTests(MergedValues merged) {
        return of(target, values, merged, true).manifests();
    }

    @Override
    public Tree tree() {
        return values.merged().root();
    }

    @Override
    public Optional<Position> place(String key) {
        return values.place(key);
    }

    @Override
    public Set<Position> places() {
        return values.places();
    }

    @Override
    public Optional<List<Manifest>> without(Set<Position> places) {
        try {
            return Optional.of(manifests(values.without(places)));
        } catch (UserError refused) {
            return Optional.empty();
        }
    }
}
