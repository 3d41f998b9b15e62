package redisha.command;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import redisha.compare.ChartDefaults;
import redisha.compare.Rendering;
import redisha.compare.Revision;
import redisha.compare.Revision.Kind;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.UserError;
import redisha.gitops.GivenDeclaration;
import redisha.gitops.Installation;
import redisha.gitops.Instance;
import redisha.gitops.Tool;
import redisha.model.Target;
import redisha.repository.WorkTree;
import redisha.values.GivenValues;
import redisha.values.ValuesSearch.Section;

/** Turns values and declarations into revisions that can be compared. They are read leniently, since earlier versions took more. */
final class Revisions {
    private final TargetOptions target;
    private final InputStream in;
    private final Function<List<Section>, GivenValues> sections =
            new ValuesOptions().unchecked().givenInSections();

    Revisions(TargetOptions target, InputStream in) {
        this.target = target;
        this.in = in;
    }

    Revision of(Instance release) {
        Installation installation = release.installation();
        Kind ours = installation.tool() == Tool.HELM ? Kind.UNDECLARED : Kind.VALUES;
        return new Revision(
                nameOf(release),
                release.destination(),
                release.where(),
                release.place(),
                release.files(),
                release.isOfAnotherChart() ? Kind.OTHER_CHART : ours,
                List.of(release.values().plain(), release.chartVersion(), release.unread(), release.isOfAnotherChart()),
                later -> release.isOfAnotherChart()
                        ? new Rendering.Unknown("it has another chart, whose defaults redisha does not know")
                        : unlessRefused(() -> rendering(release, later)));
    }

    private Rendering rendering(Instance release, Optional<Target> later) {
        Installation installation = release.installation();
        Instance.Rendered<RenderedRelease> rendered = release.render((apis, layers) -> RenderedRelease.unchecked(
                later.orElseGet(() -> target.declared(installation.name(), installation.namespace(), apis)),
                ChartDefaults.of(release.chartVersion(), sections.apply(layers))));
        return rendering(rendered.result(), release.chartVersion(), List.of(release.unread(), rendered.leftOut()));
    }

    /** For a place that installs the chart in a way that cannot be read. */
    static Revision unread(Position where) {
        Path file = WorkTree.absolute(where.source());
        return new Revision(
                new Revision.Name("", "", ""),
                "",
                where,
                List.of(file),
                Set.of(file),
                Kind.UNREAD,
                WorkTree.text(file),
                _ -> new Rendering.Unknown("its file installs it in a way that redisha cannot read"));
    }

    /**
     * One revision for each release that the files declare, or one for plain values.
     *
     * @param own the file that makes them this release, or nothing if there is no file
     */
    List<Revision> of(ValuesOptions options, Target named, Optional<String> own) {
        List<Instance> declared = options.files().stream()
                .flatMap(file -> GivenDeclaration.in(file).stream())
                .flatMap(declaration -> declaration.instances().stream())
                .toList();
        String version = declared.isEmpty() ? "" : declared.getLast().chartVersion();
        Object unread =
                declared.stream().flatMap(each -> each.unread().stream()).toList();
        Object content = declared.isEmpty() ? options.content() : new Object();
        Set<Path> files =
                options.files().stream().map(WorkTree::absolute).collect(Collectors.toCollection(LinkedHashSet::new));
        return options.unchecked().byRelease(in).entrySet().stream()
                .map(release -> new Revision(
                        declared.size() == 1 ? nameOf(declared.getFirst()) : nameOf(release.getKey(), named),
                        "",
                        Position.of(own.orElse("values")),
                        own.map(WorkTree::absolute).stream().toList(),
                        files,
                        Kind.VALUES,
                        content,
                        later -> unlessRefused(() -> rendering(
                                RenderedRelease.unchecked(
                                        later.orElse(named),
                                        ChartDefaults.of(
                                                version, release.getValue().get())),
                                version,
                                unread))))
                .toList();
    }

    private static Revision.Name nameOf(Instance release) {
        return new Revision.Name(
                release.installation().name(), release.installation().namespace(), release.chart());
    }

    /** @param declared {@code namespace/name}, a name, or nothing for plain values */
    private static Revision.Name nameOf(String declared, Target named) {
        int slash = declared.indexOf('/');
        return declared.isEmpty()
                ? new Revision.Name(named.release(), named.namespace(), "")
                : new Revision.Name(
                        declared.substring(slash + 1), declared.substring(0, Math.max(slash, 0)), "redis-ha");
    }

    private static Rendering rendering(RenderedRelease release, String version, Object unread) {
        return new Rendering.OfValues(InstalledManifests.wanted(release), release, version, unread);
    }

    private static Rendering unlessRefused(Supplier<Rendering> rendering) {
        try {
            return rendering.get();
        } catch (UserError refused) {
            List<Finding> findings = refused.asFindings(Position.of(""));
            Finding first = findings.stream()
                    .filter(each -> each.severity() == Severity.ERROR)
                    .findFirst()
                    .orElse(findings.getFirst());
            return new Rendering.Unknown("its values cannot be read (" + first.subjectAndProblem() + ")");
        }
    }
}
