package redisha.yaml;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Opens the files that the user names. A pipe, such as that of {@code <(sops -d values.yaml)}, gives its text only once, so that is kept. */
public final class InputFiles {
    /** Bytes. No reader takes more, and a device may have no end. */
    public static final int LARGEST = 128 << 20;

    private static final Map<Path, byte[]> PIPES = new HashMap<>();

    private InputFiles() {}

    public static InputStream open(Path file) throws IOException {
        return Files.isRegularFile(file) ? Files.newInputStream(file) : new ByteArrayInputStream(piped(file));
    }

    private static synchronized byte[] piped(Path file) throws IOException {
        if (!PIPES.containsKey(file)) {
            try (InputStream in = Files.newInputStream(file)) {
                PIPES.put(file, in.readNBytes(LARGEST + 1));
            }
        }
        return PIPES.get(file);
    }
}
