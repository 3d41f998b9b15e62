package redisha.repository;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import redisha.manifest.OutputFolder;

/** The files of a repository as they were before a change. They are in a temporary folder until this is closed. */
public final class BaseCommit implements Base {
    public static final String DEEPEN = "Run 'git fetch --unshallow' first, or clone with the whole history.";

    private final String revision;
    private final String commit;
    private final boolean isWhereItBegan;
    private final GitProgram git;
    private final ChangedFiles changes;
    private final Path copy;

    /** What Git knows about a file of today. */
    public enum Tracking {
        TRACKED,
        /** Git has only the commit of its submodule, and that is the same as in the base. */
        IN_SAME_SUBMODULE,
        IN_CHANGED_SUBMODULE,
        UNTRACKED
    }

    private BaseCommit(String revision, String commit, boolean isWhereItBegan, GitProgram git, ChangedFiles changes)
            throws IOException {
        this.revision = revision;
        this.commit = commit;
        this.isWhereItBegan = isWhereItBegan;
        this.git = git;
        this.changes = changes;
        this.copy = Files.createTempDirectory("redisha-base");
    }

    /**
     * Reads the commit at which HEAD has left the revision, or the revision itself if the clone lacks that commit.
     *
     * @param near a file or folder of the repository
     */
    public static Base of(String revision, Path near) {
        String example = "Name the branch into which the change is merged, such as origin/main";
        Optional<GitProgram> found = Git.top(near).map(GitProgram::new);
        if (revision.isEmpty()) {
            return new Missing("--base is empty", example + ".");
        } else if (found.isEmpty()) {
            return new Missing("the files are in no Git repository", "Give the earlier values with --from instead.");
        }
        GitProgram git = found.get();
        Optional<String> head = git.commit("HEAD");
        Optional<String> tip = git.commit(revision);
        if (git.run("rev-parse", "--git-dir").isEmpty()) {
            return new Missing(
                    "git is not installed, or refuses to read the repository",
                    "Install git. If 'git status' complains of the owner, set safe.directory as it says.");
        } else if (tip.isEmpty()) {
            return new Missing(
                    (git.isShallow() ? "this shallow clone" : "the repository") + " has no commit '" + revision + "'",
                    example + ", and fetch it first.");
        }
        Optional<String> common =
                git.run("merge-base", "HEAD", tip.get()).or(() -> tip.filter(each -> isParent(each, git)));
        Base base = checkedOut(revision, common.orElse(tip.get()), common.isPresent() || !git.isShallow(), git);
        if (base instanceof BaseCommit itself
                && common.equals(head)
                && itself.changes.changed().isEmpty()) {
            base.close();
            return new Missing(
                    revision + " already has the commit that is checked out, and no file differs from it",
                    "After a push to that branch, give --base the commit from before the push.");
        }
        return base;
    }

    /** A shallow clone hides the parents of HEAD from all other commands. CI systems check out such a merge with the base. */
    private static boolean isParent(String commit, GitProgram git) {
        return git.run("cat-file", "commit", "HEAD")
                .filter(text -> text.lines().anyMatch(("parent " + commit)::equals))
                .isPresent();
    }

    /** With an index of its own, git changes nothing in the repository. */
    private static Base checkedOut(String revision, String commit, boolean isWhereItBegan, GitProgram git) {
        Missing unreadable = new Missing(
                "git cannot check out the files of " + revision,
                "Run 'git archive " + commit + " >/dev/null' to see why.");
        Optional<ChangedFiles> changes = ChangedFiles.since(commit, git);
        if (changes.isEmpty()) {
            return unreadable;
        }
        try {
            BaseCommit base = new BaseCommit(revision, commit, isWhereItBegan, git, changes.get());
            Path folder = Files.createDirectory(base.copy.resolve(".git"));
            Files.writeString(folder.resolve("config"), Git.remotes(git.top()));
            GitProgram apart = new GitProgram(
                    git.top(),
                    Map.of("GIT_INDEX_FILE", folder.resolve("index").toString(), "GIT_LFS_SKIP_SMUDGE", "1"));
            if (apart.run("read-tree", "--no-sparse-checkout", commit)
                    .flatMap(_ -> apart.run("checkout-index", "--all", "--prefix=" + base.copy + "/"))
                    .isPresent()) {
                return base;
            }
            base.close();
            return unreadable;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As the user wrote it. */
    public String revision() {
        return revision;
    }

    /** False for the tip of the revision in a shallow clone, which may have changes that HEAD has never seen. */
    public boolean isWhereItBegan() {
        return isWhereItBegan;
    }

    /**
     * The commits before each of the last changes of these files of the base, the newest first.
     *
     * @return an empty text in place of the commit before the very first one
     */
    public List<String> beforeChangesOf(Collection<Path> files, int most) {
        Stream<String> options = Stream.of(
                "--literal-pathspecs", "log", "--first-parent", "-n", "" + most, "--format=<%P", commit, "--");
        Stream<String> paths =
                files.stream().filter(file -> file.startsWith(copy)).map(file -> Glob.relative(copy, file));
        return git.run(Stream.concat(options, paths).toList())
                .orElse("")
                .lines()
                .map(line -> line.replaceAll("<| .*", ""))
                .filter(parent -> !parent.isEmpty() || !git.isShallow())
                .toList();
    }

    /** Another commit of the same repository. */
    public Base at(String other) {
        return checkedOut(other.substring(0, 8), other, true, git);
    }

    /** This file or folder as it was; empty if it is new. What is outside the repository stays. */
    public Optional<Path> earlier(String name) {
        Path path = WorkTree.absolute(name);
        return Optional.of(path.startsWith(git.top()) ? earlier(git.top().relativize(path)) : path)
                .filter(Files::exists);
    }

    private Path earlier(Path fromTop) {
        return copy.resolve(changes.earlierNames().getOrDefault(fromTop, fromTop));
    }

    /** The same input as it was, with the rest of the repository, from where a release may have moved into it. */
    public WorkTree earlier(WorkTree now) {
        List<String> paths = now.paths().stream()
                .flatMap(path -> earlier(path).stream())
                .map(Path::toString)
                .toList();
        WorkTree tree = new WorkTree(
                paths.isEmpty() ? List.of(copy.toString()) : paths,
                path -> !path.equals(copy) && now.isExcluded(present(path)));
        tree.addSurroundings();
        return tree;
    }

    /** The files that the change deletes, as they were. */
    public Stream<Path> deleted() {
        return changes.deleted().stream().map(copy::resolve);
    }

    /** The place that an earlier file has now, if Git knows that it has moved. */
    public Path present(Path earlier) {
        if (!earlier.startsWith(copy)) {
            return earlier;
        }
        Path fromTop = copy.relativize(earlier);
        return git.top().resolve(changes.laterNames().getOrDefault(fromTop, fromTop));
    }

    /** The place that an earlier file had in the repository. */
    public Path former(Path earlier) {
        return earlier.startsWith(copy) ? git.top().resolve(copy.relativize(earlier)) : earlier;
    }

    /** A text without the name of the temporary folder. */
    public String shown(String text) {
        return text.replace(copy + "/", "");
    }

    public Tracking tracking(Path file) {
        Path fromTop = file.startsWith(git.top()) ? git.top().relativize(file) : file;
        if (changes.tracked().contains(fromTop)) {
            return Tracking.TRACKED;
        } else if (isBelow(changes.tracked(), fromTop)) {
            return isBelow(changes.changed(), fromTop) ? Tracking.IN_CHANGED_SUBMODULE : Tracking.IN_SAME_SUBMODULE;
        }
        return Tracking.UNTRACKED;
    }

    private static boolean isBelow(Set<Path> paths, Path file) {
        return Stream.iterate(file.getParent(), Objects::nonNull, Path::getParent)
                .anyMatch(paths::contains);
    }

    @Override
    public void close() {
        try {
            OutputFolder.delete(copy);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
