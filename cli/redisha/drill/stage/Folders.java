package redisha.drill.stage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Work on files and folders in memory, where errors are bugs of ours. */
final class Folders {
    static Path make(Path folder) {
        return doing(() -> Files.createDirectories(folder));
    }

    /** Makes a symbolic link unless there is a file of that name. */
    static void link(Path link, Path target) {
        if (!Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
            doing(() -> Files.createSymbolicLink(link, target));
        }
    }

    /** Replaces a file in one step, so that nobody reads half of it. */
    static void write(Path file, byte[] content, int mode) {
        Path fresh = file.resolveSibling("." + file.getFileName() + ".new");
        doing(() -> {
            Files.createDirectories(file.getParent());
            Files.write(fresh, content);
            Files.setAttribute(fresh, "unix:mode", mode);
            return Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        });
    }

    /** The entries of a folder, sorted; empty when there is no such folder. */
    static List<Path> list(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        return doing(() -> {
            try (Stream<Path> entries = Files.list(folder)) {
                return entries.sorted().toList();
            }
        });
    }

    /** Copies what is in one folder into another, with the times of the files. */
    static void copy(Path from, Path to) {
        for (Path entry : list(from)) {
            Path target = to.resolve(entry.getFileName());
            doing(() -> Files.copy(entry, target, StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS));
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                copy(entry, target);
            }
        }
    }

    /** Removes a file or a folder; links are not followed. */
    static void remove(Path path) {
        doing(() -> {
            try (Stream<Path> all = Files.walk(path)) {
                for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(each);
                }
            }
            return path;
        });
    }

    interface Work<T> {
        T done() throws IOException;
    }

    static <T> T doing(Work<T> work) {
        try {
            return work.done();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
