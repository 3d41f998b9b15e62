package redisha.command;

import static redisha.command.Options.repeated;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import redisha.finding.UserError;
import redisha.manifest.Manifests;
import redisha.model.Target;
import redisha.repository.ManifestFiles;
import redisha.update.Installed;
import redisha.update.KeptValues;
import redisha.update.Update;
import redisha.update.Wanted;
import redisha.values.GivenValues;

/** {@code --from}: the manifests that are installed now. */
final class InstalledManifests {
    static final String KEEP = "to keep the fields that Kubernetes cannot change";

    private List<String> paths = new ArrayList<>();
    private Optional<Manifests> manifests = Optional.empty();
    private Consumer<String> notes;

    /** @param purpose why to give them */
    void addTo(Command command, String purpose) {
        notes = line -> command.err().println(line);
        command.add(repeated(String.class, given -> paths = given, "--from")
                .paramLabel("PATH")
                .description("The manifests that are installed now, " + purpose + "; may be repeated."));
    }

    /**
     * Reads what was given; empty when nothing was.
     *
     * @param taken whether another option reads standard input
     */
    Optional<Manifests> read(InputStream in, boolean taken) {
        if (taken && paths.contains("-")) {
            throw new UserError("--from - and another '-' both read standard input", "Give one of them as a file.");
        }
        if (!paths.isEmpty()) {
            manifests = Optional.of(new Manifests(ManifestFiles.read(paths, in).complete()));
        }
        return manifests;
    }

    /**
     * The values of a release, changed so that it keeps the installed fields that Kubernetes cannot change.
     *
     * @throws UserError when the release is not among the manifests, or these values cannot keep such a field
     */
    GivenValues kept(Target target, GivenValues given) {
        if (manifests.isEmpty()) {
            return given;
        }
        return new KeptValues(installed(), each -> wanted(RenderedRelease.of(target, each, false)), notes).of(given);
    }

    /** @throws UserError when the update to this release is refused */
    RenderedRelease judged(RenderedRelease release, Update.Purpose purpose) {
        if (manifests.isPresent()) {
            new Update(installed(), wanted(release), notes).judge(purpose);
        }
        return release;
    }

    private Installed installed() {
        return new Installed(String.join(", ", paths), manifests.orElseThrow());
    }

    private static Wanted wanted(RenderedRelease release) {
        return new Wanted(release.target(), release.values(), release.release(), new Manifests(release.manifests()));
    }
}
