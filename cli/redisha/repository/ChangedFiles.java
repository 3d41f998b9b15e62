package redisha.repository;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the tracked files differ from those of a commit. All paths begin at the top of the repository.
 *
 * @param earlierNames of the files that Git knows to have moved
 * @param changed each path that is added, edited, moved or deleted
 * @param tracked the files and submodules that Git has now
 */
record ChangedFiles(
        Map<Path, Path> earlierNames,
        Map<Path, Path> laterNames,
        Set<Path> deleted,
        Set<Path> changed,
        Set<Path> tracked) {
    /** Empty if git cannot tell. */
    static Optional<ChangedFiles> since(String commit, GitProgram git) {
        return git.run("diff", "--name-status", "--find-renames", "-l0", "-z", commit, "--")
                .flatMap(difference -> git.run("ls-files", "-z").map(files -> of(difference, files)));
    }

    private static ChangedFiles of(String difference, String files) {
        ChangedFiles all = new ChangedFiles(
                new HashMap<>(),
                new HashMap<>(),
                new TreeSet<>(),
                new TreeSet<>(),
                Stream.of(files.split("\0")).map(Path::of).collect(Collectors.toSet()));
        Iterator<String> fields = difference.isEmpty()
                ? List.<String>of().iterator()
                : List.of(difference.split("\0")).iterator();
        while (fields.hasNext()) {
            String status = fields.next();
            Path file = Path.of(fields.next());
            all.changed.add(file);
            if (status.startsWith("R")) {
                Path later = Path.of(fields.next());
                all.earlierNames.put(later, file);
                all.laterNames.put(file, later);
            } else if (status.equals("D")) {
                all.deleted.add(file);
            }
        }
        return all;
    }
}
