package redisha.command;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.compare.ManifestReleases;
import redisha.compare.Releases;
import redisha.compare.Revision;
import redisha.gitops.ReleaseSearch;
import redisha.repository.BaseCommit;
import redisha.repository.Sign;
import redisha.repository.WorkTree;

/** The releases of a repository: those that it declares, and those whose manifests it has. */
record RepositoryReleases(WorkTree tree, Revisions revisions, List<Revision> now) implements Releases {
    static final List<Sign> SIGNS = Stream.concat(ReleaseSearch.SIGNS.stream(), Stream.of(ManifestReleases.SIGN))
            .toList();

    static RepositoryReleases of(WorkTree tree, ReleaseSearch search, Revisions revisions) {
        return new RepositoryReleases(tree, revisions, all(tree, search, revisions));
    }

    private static List<Revision> all(WorkTree tree, ReleaseSearch search, Revisions revisions) {
        return Stream.of(
                        search.instances().stream().map(revisions::of),
                        search.unreadPlaces().map(Revisions::unread),
                        ManifestReleases.in(tree))
                .flatMap(each -> each)
                .toList();
    }

    @Override
    public boolean isInput(Path file) {
        return tree.isInput(file);
    }

    @Override
    public List<Revision> in(BaseCommit commit) {
        WorkTree earlier = commit.earlier(tree);
        earlier.readInput(SIGNS);
        return all(earlier, new ReleaseSearch(earlier), revisions);
    }

    @Override
    public Optional<String> whyNotNew(Revision release, BaseCommit commit) {
        return commit.earlier(release.place().getFirst().toString())
                .filter(file -> new WorkTree(List.of(file.toString()), _ -> false).isBroken(file))
                .map(_ -> "its file was no valid YAML before the change");
    }
}
