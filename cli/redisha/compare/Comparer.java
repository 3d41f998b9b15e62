package redisha.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import redisha.compare.Rendering.OfValues;
import redisha.compare.Rendering.Unknown;
import redisha.compare.Rendering.Written;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.model.Project;
import redisha.model.Target;
import redisha.update.Installed;
import redisha.update.Update;
import redisha.validate.Validation;
import redisha.validate.ValidationReport;

/**
 * Compares two revisions of one release. Safe for several threads.
 *
 * @param minor the minor version of Kubernetes
 * @param base how the user has named the earlier state
 */
public record Comparer(Validation validation, int minor, String base) {
    private static final String WITH_INSTALLED = "Compare it with the installed objects, by giving those to --from.";

    /** Why a comparison is not made, as a clause, and what to do, as a sentence. */
    record Obstacle(String reason, String remedy) {}

    /** The earlier objects come from the command line, so they need not be those of this release. */
    public Comparison compare(Revision old, Revision now) {
        return compare(old, now, UnaryOperator.identity());
    }

    /** @param shown takes what is not for users out of a reason */
    Comparison compare(Revision old, Revision now, UnaryOperator<String> shown) {
        if (old.content().equals(now.content()) && old.destination().equals(now.destination())) {
            return new Comparison.Safe(now, "is as in " + base);
        }
        Rendering after = now.rendering();
        Rendering before = old.renderer().apply(targetOf(after));
        Acceptance acceptance = new Acceptance(now, after, before);
        Optional<Obstacle> lacking = lacking(before, after);
        List<Finding> found =
                acceptance.open(lacking.isPresent() ? List.of() : findings(objectsOf(before), after, now));
        Optional<Obstacle> obstacle = lacking.or(() -> doubt(old, now, before, after));
        if (obstacle.isPresent()) {
            Finding reason = error(now, new Obstacle(shown.apply(obstacle.get().reason), obstacle.get().remedy));
            return new Comparison.NotMade(now, acceptance.open(List.of(reason)), found, acceptance.accepted());
        }
        return found.stream().anyMatch(finding -> finding.severity() == Severity.ERROR)
                ? new Comparison.Unsafe(now, found, acceptance.accepted())
                : new Comparison.Safe(
                        now,
                        "was compared with " + base + ", and the change can be applied",
                        found,
                        acceptance.accepted());
    }

    public Comparison notMade(Revision now, String reason, String remedy) {
        Acceptance acceptance = new Acceptance(now, now.rendering(), new Unknown(reason));
        List<Finding> open = acceptance.open(List.of(error(now, new Obstacle(reason, remedy))));
        return new Comparison.NotMade(now, open, List.of(), acceptance.accepted());
    }

    /** The step itself lacks something. No line accepts that, since it would go on accepting each later change. */
    Comparison withoutBase(Revision now, String reason, String remedy) {
        Finding error =
                error(now, new Obstacle(reason, remedy)).about(now.name().id());
        return new Comparison.NotMade(now, List.of(error), List.of(), List.of());
    }

    /** @param old at a place that the user can open */
    Comparison gone(Revision old) {
        Rendering none = new Unknown("it is gone");
        Finding error = Finding.error(
                "update/release-gone",
                old.where(),
                "",
                old.name() + " of " + base
                        + " is gone, or has another name or namespace. A tool that prunes deletes it, and a release"
                        + " under the new name starts without its data",
                "If it is only renamed, keep its name, or move its data first.");
        return new Comparison.Unsafe(old, new Acceptance(old, none, none).open(List.of(error)), List.of());
    }

    private Finding error(Revision now, Obstacle obstacle) {
        return Finding.error(
                ValidationReport.NOT_COMPARED,
                now.where(),
                "",
                now.name() + " was not compared with " + (base.isEmpty() ? "a base" : base) + ", because "
                        + obstacle.reason,
                obstacle.remedy);
    }

    private static Optional<Target> targetOf(Rendering rendering) {
        return rendering instanceof OfValues values
                ? Optional.of(values.wanted().target())
                : Optional.empty();
    }

    private static Manifests objectsOf(Rendering rendering) {
        return switch (rendering) {
            case OfValues(var wanted, var _, var _, var _) -> wanted.manifests();
            case Written(Manifests objects, var _) -> objects;
            case Unknown _ -> new Manifests(List.of());
        };
    }

    private static Manifest membersOf(Rendering rendering) {
        return switch (rendering) {
            case OfValues(var wanted, var _, var _, var _) -> wanted.members();
            case Written(var _, Optional<Manifest> members) -> members.orElseThrow();
            case Unknown(String reason) -> throw new IllegalStateException(reason);
        };
    }

    /** What leaves nothing to compare. */
    private Optional<Obstacle> lacking(Rendering before, Rendering after) {
        if (after instanceof Unknown(String reason)) {
            return Optional.of(new Obstacle("now " + reason, ""));
        } else if (before instanceof Unknown(String reason)) {
            return Optional.of(new Obstacle("before the change " + reason, WITH_INSTALLED));
        }
        Manifest set = membersOf(after);
        Installed installed = new Installed(base, objectsOf(before));
        boolean isThere = !(before instanceof Written(var _, var members) && members.isEmpty())
                || installed
                        .manifests()
                        .find(set.kind(), set.namespace(), set.name())
                        .isPresent()
                || after instanceof OfValues values
                        && installed.anyMembers(values.wanted()).isPresent();
        return isThere
                ? Optional.empty()
                : Optional.of(
                        new Obstacle(
                                "there is no StatefulSet " + set.name()
                                        + (set.namespace().isEmpty() ? "" : " in namespace " + set.namespace()),
                                "Give the objects, the name and the namespace of the installed release. For a new one, leave out --from."));
    }

    /** What makes a comparison incomplete. */
    private static Optional<Obstacle> doubt(Revision old, Revision now, Rendering before, Rendering after) {
        Optional<String> version = Stream.of(before, after)
                .flatMap(each -> each instanceof OfValues values ? Stream.of(values.chartVersion()) : Stream.empty())
                .filter(each -> !ChartDefaults.areKnown(each))
                .findFirst();
        if (version.isPresent()) {
            return Optional.of(new Obstacle(
                    "redisha " + Project.VERSION + " does not know the defaults of version " + version.get()
                            + " of the chart",
                    "Follow the steps of an upgrade in the changelog. " + WITH_INSTALLED));
        } else if (before instanceof OfValues one
                && after instanceof OfValues other
                && !one.unread().equals(other.unread())) {
            return Optional.of(
                    new Obstacle("the change touches values or patches that redisha cannot read", WITH_INSTALLED));
        } else if (!old.destination().equals(now.destination())
                && old.kind() == Revision.Kind.VALUES
                && now.kind() == old.kind()) {
            return Optional.of(new Obstacle(
                    "it goes to another cluster or environment, or an overlay renames it, so it may start without its data",
                    "Keep its destination."));
        }
        return Optional.empty();
    }

    private List<Finding> findings(Manifests before, Rendering after, Revision now) {
        Validation change = validation.after(before);
        Installed installed = new Installed(base, before);
        List<Finding> findings = new ArrayList<>(change.ofChange(objectsOf(after)));
        Manifest set = membersOf(after);
        if (after instanceof OfValues(var wanted, var causes, var _, var _)) {
            List<Finding> all = new ArrayList<>(change.withCauses(findings, causes));
            all.addAll(new Update(installed, wanted, _ -> {}).findings());
            return all.stream()
                    .map(finding -> finding.movedTo(placeOf(finding, now), text -> text))
                    .toList();
        }
        findings.addAll(Update.findings(installed, set, objectsOf(after), minor));
        if (before.find(set.kind(), set.namespace(), set.name()).isEmpty()) {
            findings.add(Finding.error(
                    "update/refused",
                    now.where(),
                    "",
                    "StatefulSet " + set.name() + " has a new name, so it would start without its data",
                    "Keep the name."));
        }
        return findings;
    }

    /** The rendered objects are in no file. */
    private static Position placeOf(Finding finding, Revision now) {
        Position cause = finding.cause();
        return cause != null && !cause.isBuiltIn() ? cause : now.where();
    }
}
