package redisha.command;

import static redisha.command.Options.repeated;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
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
    private Optional<GivenValues> values = Optional.empty();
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
     * @param options those of the new values
     * @param taken whether another option reads standard input
     */
    Optional<Manifests> read(InputStream in, ValuesOptions options, boolean taken) {
        if (taken && paths.contains("-")) {
            throw new UserError("--from - and another '-' both read standard input", "Give one of them as a file.");
        }
        if (used() && paths.stream().allMatch(ValuesOptions::hasValues)) {
            values = Optional.of(options.onlyFiles(paths).given(in));
        } else if (used()) {
            manifests = Optional.of(new Manifests(ManifestFiles.read(paths, in).complete().stream()
                    .map(Manifest::withoutEmptyItems)
                    .toList()));
        }
        return manifests;
    }

    /** What this release has now; empty without the option. */
    Optional<Installed> of(Target target) {
        return manifests
                .or(() -> values.map(given ->
                        new Manifests(RenderedRelease.of(target, given, false).manifests())))
                .map(objects -> new Installed(String.join(", ", paths), objects));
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
