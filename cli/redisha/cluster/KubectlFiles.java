package redisha.cluster;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.ZipException;
import redisha.finding.UserError;
import redisha.manifest.Manifest;

/** Files and pipes with the output of {@code kubectl get}. */
public final class KubectlFiles {
    /** Prints everything that the scheduler looks at. */
    public static final String COMMAND = "kubectl get nodes,pods,pv,pvc,sc,quota,limits,ns,pc,runtimeclasses,"
            + "csinodes,csidrivers,csistoragecapacities,mutatingwebhookconfigurations -A -o json";

    private static final String STANDARD_INPUT = "-";

    private KubectlFiles() {}

    /**
     * Reads JSON of any size or YAML of at most 32 MiB, compressed by gzip or not; lists, lists of lists, one document after
     * the other.
     *
     * @param paths files; {@code -} for standard input
     * @param objects takes each object, and each list after its items
     * @return what messages call all of it
     * @throws UserError when something cannot be read
     */
    public static String read(List<String> paths, InputStream stdin, Consumer<Manifest> objects) {
        if (paths.indexOf(STANDARD_INPUT) != paths.lastIndexOf(STANDARD_INPUT)) {
            throw new UserError("standard input is given twice", "Give '-' once.");
        }
        for (String path : paths) {
            try (InputStream in = path.equals(STANDARD_INPUT) ? stdin : Files.newInputStream(Path.of(path))) {
                new ObjectReader(name(path), objects).read(in);
            } catch (NoSuchFileException e) {
                throw cannotRead(path, "no such file");
            } catch (ZipException | EOFException e) {
                throw cannotRead(path, "its compression (gzip) is broken or cut off");
            } catch (IOException e) {
                throw cannotRead(path, Files.isDirectory(Path.of(path)) ? "it is a folder" : e.getMessage());
            }
        }
        return String.join(", ", paths.stream().map(KubectlFiles::name).toList());
    }

    private static UserError cannotRead(String path, String why) {
        return new UserError("cannot read " + name(path) + ": " + why, "Make it with: " + COMMAND + " > cluster.json");
    }

    private static String name(String path) {
        return path.equals(STANDARD_INPUT) ? "<stdin>" : path;
    }
}
