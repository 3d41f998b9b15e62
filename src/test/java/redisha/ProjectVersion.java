package redisha;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The version in pom.xml without {@code -SNAPSHOT}: that of this release, or of the next one. */
public final class ProjectVersion {
    private static final Pattern VERSION = Pattern.compile("(?m)^  <version>(.*?)(-SNAPSHOT)?</version>");

    private ProjectVersion() {}

    public static String read() throws IOException {
        return VERSION.matcher(Files.readString(Path.of("pom.xml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
