package redisha.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The version in pom.xml without a suffix such as {@code -SNAPSHOT} or {@code -rc1}: that of this release, or of the next one. */
public final class ProjectVersion {
    private static final Pattern VERSION = Pattern.compile("(?m)^  <version>([0-9.]+)(-.*)?</version>");

    private ProjectVersion() {}

    public static String read() throws IOException {
        return VERSION.matcher(Files.readString(Path.of("pom.xml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
