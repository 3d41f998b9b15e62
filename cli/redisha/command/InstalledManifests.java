package redisha.command;

import static redisha.command.Options.repeated;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import redisha.compare.Comparer;
import redisha.compare.Comparison;
import redisha.compare.Rendering;
import redisha.compare.Revision;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.model.Target;
import redisha.repository.ManifestFiles;
import redisha.update.Installed;
import redisha.update.KeptValues;
import redisha.update.Update;
import redisha.update.Wanted;
import redisha.values.GivenValues;

/** {@code --from}: the manifests that are installed now, or the values that they were made from. */
final class InstalledManifests {
    static final String KEEP = "to keep the fields that Kubernetes cannot change";

    private List<String> paths = new ArrayList<>();
    private Optional<Manifests> manifests = Optional.empty();
    private Optional<ValuesOptions> options = Optional.empty();
    private InputStream in;
    private Consumer<String> notes;

    /** @param purpose why to give them */
    void addTo(Command command, String purpose) {
        notes = line -> command.err().println(line);
        command.add(repeated(String.class, given -> paths = given, "--from")
                .paramLabel("PATH")
                .description("The manifests or values that are installed now, " + purpose + "; may be repeated."));
    }

    boolean used() {
        return !paths.isEmpty();
    }

    /**
     * Reads what was given; empty unless that is manifests.
     *
     * @param later those of the new values
     * @param taken whether another option reads standard input
     */
    Optional<Manifests> read(InputStream stdin, ValuesOptions later, boolean taken) {
        in = stdin;
        if (taken && paths.contains("-")) {
            throw new UserError("--from - and another '-' both read standard input", "Give one of them as a file.");
        }
        if (used() && paths.stream().allMatch(ValuesOptions::hasValues)) {
            options = Optional.of(later.onlyFiles(paths).unchecked());
        } else if (used()) {
            manifests = Optional.of(new Manifests(ManifestFiles.read(paths, in).complete().stream()
                    .map(Manifest::withoutEmptyItems)
                    .toList()));
        }
        return manifests;
    }

    /** What this release has now; empty without the option. */
    private Optional<Installed> of(Target target) {
        return manifests
                .or(() -> options.map(each -> new Manifests(
                        RenderedRelease.unchecked(target, each.given(in)).manifests())))
                .map(objects -> new Installed(source(), objects));
    }

    String source() {
        return String.join(", ", paths).replaceFirst("^-$", "standard input");
    }

    /** One result for each release. Earlier values are those of the release that they name, and plain ones those of any. */
    List<Comparison> compare(List<Revision> releases, Revisions revisions, Target named, Comparer comparer) {
        if (manifests.isPresent()) {
            Rendering installed = new Rendering.Written(manifests.get(), Optional.empty());
            return releases.isEmpty() && manifests.get().all().isEmpty()
                    ? List.of(comparer.notMade(
                            Revisions.unread(Position.of(source())), "that has no objects", "Give the installed ones."))
                    : releases.parallelStream()
                            .map(now -> comparer.compare(now.withRenderer(_ -> installed), now))
                            .toList();
        }
        List<Revision> earlier = revisions.of(options.orElseThrow(), named, Optional.empty());
        return releases.parallelStream()
                .map(now -> earlier.stream()
                        .filter(old -> old.name().mayBe(now.name()))
                        .findFirst()
                        .map(old -> comparer.compare(now.withRenderer(old.renderer()), now))
                        .orElseGet(() -> comparer.notMade(
                                now,
                                "that declares only releases of other names",
                                "Give the earlier values of this one.")))
                .toList();
    }

    /**
     * The values of a release, changed so that it keeps the installed fields that Kubernetes cannot change.
     *
     * @throws UserError when the release is not among the manifests, or these values cannot keep such a field
     */
    GivenValues kept(Target target, GivenValues given) {
        return of(target)
                .map(installed -> new KeptValues(
                                installed, each -> wanted(RenderedRelease.of(target, each, false)), notes)
                        .of(given))
                .orElse(given);
    }

    /** @throws UserError when the update to this release is refused */
    RenderedRelease judged(RenderedRelease release, Update.Purpose purpose) {
        of(release.target()).ifPresent(installed -> new Update(installed, wanted(release), notes).judge(purpose));
        return release;
    }

    static Wanted wanted(RenderedRelease release) {
        return new Wanted(release.target(), release.values(), release.release(), new Manifests(release.manifests()));
    }
}
