package redisha.gitops;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.gitops.ChartReference.Maker;
import redisha.gitops.Unseen.Reach;
import redisha.manifest.AwaitedSecret;
import redisha.manifest.Field;
import redisha.manifest.Reference;
import redisha.repository.Glob;
import redisha.repository.GoTemplate;
import redisha.repository.WorkTree;
import redisha.validate.NeededSecrets;
import redisha.validate.NeededSecrets.Need;
import redisha.validate.ReleaseReferences;
import redisha.validate.ValidationReport;
import redisha.values.ValuesReader;
import redisha.values.ValuesSchema;
import redisha.yaml.RepeatedKey;
import redisha.yaml.Tree;

/** Has one release checked like the values of {@code -f}, and lowers the findings that unseen values could undo. */
final class ReleaseCheck {
    /** A shell, Kubernetes or Prometheus fills in the variables of these values, and no check depends on them. */
    private static final Pattern OF_PODS =
            Pattern.compile("(?i).*(command|args|\\benv\\b|script|lifecycle|probe|rules|config$).*");

    private final DeclaredRelease release;
    private final PartialRendering rendering;
    private final Optional<Judge.Rendered> rendered;
    private final List<Unseen> unseen;
    private final List<Finding> findings;
    private final boolean isOurs;

    ReleaseCheck(DeclaredRelease release, Judge judge) {
        Field written = release.written();
        this.release = release;
        this.isOurs = release.maker() == Maker.REDISHA
                || release.maker() == Maker.BY_VERSION && ValuesReader.hasOnlyOurKeys((Tree.Mapping) written.tree())
                || ChartReference.namesProfile(written);
        this.rendering = new PartialRendering(release);
        this.unseen = rendering.unseen;
        this.findings = rendering.findings;
        Stream<Finding> repeated = release.repeated().stream()
                .map(RepeatedKey::error)
                .map(error ->
                        Finding.warning(DeclaredRelease.SECTION, error.where(), "", error.problem(), error.hint()));
        Stream.concat(release.findings().stream(), repeated)
                .map(rendering::placed)
                .forEach(findings::add);
        this.rendered = rendering.run(judge);
        Trees.leaves(written)
                .filter(ReleaseCheck::isFilledInLater)
                .forEach(value -> unseen.add(new Unseen(value.where(), Unseen.FILLED, Reach.NOTHING)));
        rendered.ifPresent(
                whole -> NeededSecrets.ofOwn(whole.manifests(), release.where()).forEach(findings::add));
        weigh(judge);
    }

    private void weigh(Judge judge) {
        if (!isOurs && hasError()) {
            String reason = Doubt.OTHER_CHART + " ('profile: recommended' in its values says that it is redisha's)";
            unseen.add(new Unseen(release.where(), reason, Reach.NOTHING));
        } else if (!isOurs) {
            findings.add(Unseen.note(
                    release.where(),
                    Doubt.OTHER_CHART + ", so mistakes in its values are only warnings",
                    "If it is redisha's, add 'profile: recommended' to the values."));
        }
        findings.replaceAll(new Doubt(unseen, isOurs, errorsOfStandIns(judge))::weighed);
        if (rendered.isEmpty() && !hasError()) {
            unseen.add(new Unseen(
                    release.where(), "it cannot be rendered with the values that were found", Reach.NOTHING));
        }
    }

    /** What is wrong with the stand-ins also for somebody who installs them with Helm. */
    private List<Finding> errorsOfStandIns(Judge judge) {
        return release.ofStandIns().map(PartialRendering::new).stream()
                .flatMap(alone -> {
                    alone.run(judge);
                    return alone.findings.stream();
                })
                .filter(finding -> finding.severity() == Severity.ERROR)
                .toList();
    }

    /**
     * Empty if the release was checked. There is no third answer: a release with one unseen layer was not. It is only a
     * note if the release or all reasons rest on a guess.
     */
    Optional<Finding> warning() {
        boolean valuesSuffice = unseen.stream().noneMatch(part -> part.reach() == Reach.OBJECTS);
        boolean isPrivate = unseen.stream().anyMatch(part -> part.reach() == Reach.PRIVATE);
        return unseen.stream()
                .filter(part -> part.reach() != Reach.PRIVATE)
                .min(Comparator.comparing(Unseen::isGuess))
                .map(part -> {
                    Finding warning = part.warning(release.installation().check(valuesSuffice));
                    return isPrivate || part.isGuess() ? warning.asNote() : warning;
                });
    }

    /** The names of its files, and of its section in a parent chart. */
    List<String> parts() {
        Stream<String> files = release.files().stream().map(file -> Glob.relative(WorkTree.absolute(""), file));
        return Stream.concat(files, Stream.of(release.section().replaceFirst("\\.$", "")))
                .toList();
    }

    /** A note about an object adds nothing where the value itself has a finding. */
    List<Finding> findings() {
        return findings.stream()
                .filter(note -> note.severity() != Severity.INFO
                        || note.object().isEmpty()
                        || note.where().equals(release.where())
                        || findings.stream()
                                .noneMatch(other -> other.object().isEmpty()
                                        && other.where().equals(note.where())))
                .toList();
    }

    Optional<ValidationReport> report() {
        return rendered.map(Judge.Rendered::report).map(report -> report.withSuppressed(rendering::placed));
    }

    Optional<ReleaseReferences> references() {
        return rendered.filter(whole -> rendering.isWhole())
                .map(whole -> ReleaseReferences.of(
                        release.installation().namespace(),
                        whole.manifests(),
                        Trees.leaves(release.written()).toList()));
    }

    /** Those that its values name, and those of passwords that only Helm itself would generate. */
    Stream<Need> secrets() {
        String namespace = release.installation().namespace();
        boolean isInParent = !release.section().isEmpty();
        boolean seesCluster = release.installation().tool().seesCluster();
        Stream<Need> named = references().stream()
                .flatMap(each -> each.references().stream())
                .filter(reference -> reference.kind().equals("Secret"))
                .map(Reference::name)
                .map(name -> new Need(name.textOrEmpty(), namespace, name.where(), "", isInParent, seesCluster));
        boolean hasStandIn = release.unseen().stream().anyMatch(part -> part.reach() == Unseen.Reach.STAND_IN);
        Stream<Need> awaited =
                rendered.filter(_ -> isOurs && rendering.isWhole() && !seesCluster && !hasStandIn).stream()
                        .flatMap(whole -> whole.manifests().stream())
                        .flatMap(object -> AwaitedSecret.of(object).stream())
                        .map(secret -> new Need(
                                secret.name(), namespace, release.where(), secret.command(), isInParent, false));
        return Stream.concat(named, awaited).distinct();
    }

    static Finding otherChart(DeclaredRelease release) {
        return Unseen.note(
                release.where(),
                "this chart is not redisha's, so its values are not checked",
                "To check its objects, run '" + release.installation().check(false) + "'.");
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
                        || PartialRendering.isPlaceholder(text)
                                && !OF_PODS.matcher(value.path()).matches());
    }
}
