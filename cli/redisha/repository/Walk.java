package redisha.repository;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What is below a folder. Links to folders are not followed.
 *
 * @param files sorted
 * @param skipped the folders that were not entered
 */
public record Walk(List<Path> files, List<Path> skipped, Map<Path, IOException> failures) {

    public static Walk of(Path folder, Predicate<Path> isSkipped) {
        Walk walk = new Walk(new ArrayList<>(), new ArrayList<>(), new TreeMap<>());
        walk.enter(folder, isSkipped);
        walk.files.sort(null);
        return walk;
    }

    private void enter(Path folder, Predicate<Path> isSkipped) {
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.sorted().toList()) {
                if (!Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    files.add(entry);
                } else if (isSkipped.test(entry)) {
                    skipped.add(entry);
                } else {
                    enter(entry, isSkipped);
                }
            }
        } catch (IOException e) {
            failures.put(folder, e);
        } catch (UncheckedIOException e) {
            failures.put(folder, e.getCause());
        }
    }
}
