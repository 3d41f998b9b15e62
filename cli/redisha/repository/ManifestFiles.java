package redisha.repository;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.manifest.LoadedManifests;
import redisha.manifest.ManifestReader;
import redisha.yaml.InputFiles;

/** Reads files, folders and standard input. What cannot be read becomes a finding, and the rest is still read. */
public final class ManifestFiles {
    private static final String STANDARD_INPUT = "-";

    /** Some 4,000 releases; a larger file is not what the user meant to give, or would not fit into memory. */
    private static final int LARGEST = InputFiles.LARGEST;

    private static final Pattern MANIFEST = Pattern.compile("(?i).*\\.(ya?ml|json)");

    private final InputStream stdin;
    private final WorkTree tree;
    private final List<ReadFile> read = new ArrayList<>();
    private final Set<Path> taken = ConcurrentHashMap.newKeySet();

    /** How a path came into the input. Hidden folders and excluded paths are not read. */
    public enum Origin {
        NAMED,
        FOUND,
        HIDDEN,
        EXCLUDED
    }

    /**
     * What one file holds.
     *
     * @param path empty for standard input, and for what could not be opened
     */
    public record ReadFile(Optional<Path> path, Origin origin, LoadedManifests content) {}

    private ManifestFiles(InputStream stdin, WorkTree tree) {
        this.stdin = stdin;
        this.tree = tree;
    }

    /** All objects, in the order in which the paths are given; the files of a folder by name. */
    public static LoadedManifests read(List<String> paths, InputStream stdin) {
        List<LoadedManifests> files = readEach(new WorkTree(paths, path -> false), stdin).stream()
                .map(ReadFile::content)
                .toList();
        return new LoadedManifests(
                files.stream().flatMap(file -> file.manifests().stream()).toList(),
                files.stream().flatMap(file -> file.findings().stream()).toList(),
                files.stream().anyMatch(LoadedManifests::hasKustomization));
    }

    /** The same, file by file. */
    public static List<ReadFile> readEach(WorkTree tree, InputStream stdin) {
        ManifestFiles files = new ManifestFiles(stdin, tree);
        tree.paths().forEach(files::readPath);
        return files.read;
    }

    private void readPath(String path) {
        try {
            if (path.equals(STANDARD_INPUT)) {
                read.add(readStream("<stdin>", stdin, Optional.empty(), Origin.NAMED));
            } else if (tree.isExcluded(Path.of(path))) {
                read.add(unread(Path.of(path), Origin.EXCLUDED));
            } else if (tree.walk(path).isPresent()) {
                readFolder(Path.of(path), tree.walk(path).orElseThrow());
            } else {
                read.add(readFile(Path.of(path), path, Origin.NAMED));
            }
        } catch (IOException e) {
            read.add(fault(path, e));
        }
    }

    private void readFolder(Path folder, Walk walk) {
        List<Path> files = walk.files().stream()
                .filter(file -> isManifest(file) && !WorkTree.isHidden(file))
                .toList();
        walk.failures().forEach((path, e) -> read.add(fault(path.toString(), e)));
        if (files.isEmpty()
                && walk.failures().isEmpty()
                && walk.skipped().stream().noneMatch(tree::isExcluded)) {
            read.add(fault(
                    folder.toString(),
                    "there are no manifests in this folder",
                    "A manifest is a file that ends in .yaml, .yml or .json."));
        }
        read.addAll(files.parallelStream()
                .map(file -> tree.isExcluded(file)
                        ? unread(file, Origin.EXCLUDED)
                        : readFile(file, file.toString(), Origin.FOUND))
                .toList());
        walk.skipped()
                .forEach(below -> read.add(unread(below, tree.isExcluded(below) ? Origin.EXCLUDED : Origin.HIDDEN)));
    }

    private static ReadFile unread(Path path, Origin origin) {
        return new ReadFile(Optional.of(path), origin, new LoadedManifests(List.of(), List.of(), false));
    }

    public static boolean isManifest(Path file) {
        return MANIFEST.matcher(file.toString()).matches() && Files.isRegularFile(file);
    }

    /** @param given the path as the user wrote it */
    private ReadFile readFile(Path file, String given, Origin origin) {
        Optional<ManifestReader.Parsed> known = tree.parsed(file.toString());
        // A file that is given twice has each object twice, and rules tell objects apart by their identity.
        if (known.isPresent() && taken.add(file)) {
            return new ReadFile(Optional.of(file), origin, known.get().content());
        }
        try (InputStream content = InputFiles.open(file)) {
            return Files.size(file) > LARGEST
                    ? tooLarge(file.toString())
                    : readStream(file.toString(), content, Optional.of(file), origin);
        } catch (IOException e) {
            return fault(given, e);
        }
    }

    private static ReadFile readStream(String source, InputStream content, Optional<Path> path, Origin origin)
            throws IOException {
        byte[] text = content.readNBytes(LARGEST + 1);
        return text.length > LARGEST ? tooLarge(source) : new ReadFile(path, origin, ManifestReader.read(source, text));
    }

    private static ReadFile tooLarge(String source) {
        return fault(source, "larger than " + (LARGEST >> 20) + " MiB", "Split it into smaller files.");
    }

    private static ReadFile fault(String path, IOException e) {
        return fault(path, "cannot be read: " + reason(e), "Give the path of a readable file or folder, or '-'.");
    }

    private static ReadFile fault(String path, String problem, String hint) {
        Finding fault = Finding.error(ManifestReader.UNREADABLE, Position.of(path), "", problem, hint);
        return new ReadFile(Optional.empty(), Origin.NAMED, new LoadedManifests(List.of(), List.of(fault), false));
    }

    /** The JDK gives the reason as the type of the exception; its message is only the path. */
    static String reason(IOException e) {
        if (e instanceof NoSuchFileException) {
            return "no such file";
        }
        return e instanceof AccessDeniedException ? "permission denied" : e.getMessage();
    }
}
