package redisha.model;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The version of redisha itself, and where it is published. */
public final class Project {
    /** That of pom.xml without a suffix such as {@code -SNAPSHOT}. dist/release writes it. */
    public static final String VERSION = "2.1.0";

    private Project() {}

    /** The address of its repository; empty unless this is the build of a release. */
    public static Optional<String> address() {
        try (InputStream in = Project.class.getResourceAsStream("/templates/address.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("https://"))
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
