package redisha.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.compare.Releases;
import redisha.compare.Revision;
import redisha.finding.UserError;
import redisha.repository.BaseCommit;
import redisha.repository.BaseCommit.Tracking;
import redisha.repository.WorkTree;
import redisha.values.ReleaseFiles;
import redisha.values.ValuesReader;

/** The releases of {@code -f} and {@code --release-from}. */
final class ValuesReleases implements Releases {
    private final ValuesOptions values;
    private final TargetOptions target;
    private final ManyReleases many;
    private final Revisions revisions;
    private final List<Revision> now;

    ValuesReleases(ReleaseOptions release, ManyReleases many, Revisions revisions) {
        this.values = release.values();
        this.target = release.target();
        this.many = many;
        this.revisions = revisions;
        this.now = many.used()
                ? many.releases(values, target).stream()
                        .flatMap(one -> revisions(values, one).stream())
                        .toList()
                : revisions.of(values, target.target(), values.files().stream().reduce((_, later) -> later));
    }

    @Override
    public List<Revision> now() {
        return now;
    }

    @Override
    public boolean isInput(Path file) {
        return true;
    }

    /** The last file that Git tracks makes a release what it is. A new one there is taken for another environment. */
    @Override
    public List<Revision> in(BaseCommit commit) {
        List<String> files = values.files().stream()
                .flatMap(file -> earlier(file, commit).stream())
                .toList();
        ValuesOptions shared =
                values.withFiles(files, file -> earlier(file, commit).orElse(file));
        if (many.used()) {
            return releaseFiles(commit)
                    .flatMap(one -> revisions(shared, one).stream())
                    .toList();
        }
        return values.files().reversed().stream()
                .filter(file -> isOfGit(file, commit))
                .findFirst()
                .flatMap(commit::earlier)
                .map(own -> revisions.of(shared, target.target(), Optional.of(own.toString())))
                .orElse(List.of());
    }

    /** A file that Git does not track, such as one that the job has decrypted, stands for itself. */
    private static Optional<String> earlier(String file, BaseCommit commit) {
        return isOfGit(file, commit) ? commit.earlier(file).map(Path::toString) : Optional.of(file);
    }

    private static boolean isOfGit(String file, BaseCommit commit) {
        return commit.tracking(WorkTree.absolute(file)) == Tracking.TRACKED
                || commit.earlier(file)
                        .filter(path -> !path.equals(commit.former(path)))
                        .isPresent();
    }

    /** Those that the same paths had, and those that have moved into them. */
    private Stream<ReleaseFiles> releaseFiles(BaseCommit commit) {
        return Stream.concat(
                        many.paths().stream(),
                        now.stream().map(release -> release.place().getFirst().toString()))
                .flatMap(path -> commit.earlier(path).stream())
                .filter(path -> !path.equals(commit.former(path)))
                .flatMap(ValuesReleases::releaseFiles)
                .distinct();
    }

    private static Stream<ReleaseFiles> releaseFiles(Path path) {
        try {
            return ReleaseFiles.of(List.of(path)).stream();
        } catch (UserError _) {
            // The folder had no values yet.
            return Stream.empty();
        }
    }

    private List<Revision> revisions(ValuesOptions shared, ReleaseFiles one) {
        List<String> files = new ArrayList<>(shared.files());
        files.add(one.file().toString());
        return revisions.of(
                shared.withFiles(files, file -> file),
                target.target(one.name()),
                Optional.of(one.file().toString()));
    }

    @Override
    public Optional<String> whyNotNew(Revision release, BaseCommit commit) {
        return commit.deleted()
                .filter(file -> WorkTree.fileName(file).matches(".*\\.(ya?ml|json)") && Files.isRegularFile(file))
                .filter(file -> ValuesReader.mayBeValues(WorkTree.text(file)))
                .findFirst()
                .map(file -> "its file is new, and the change deletes " + commit.shown(file.toString())
                        + ", which may have had its values");
    }
}
