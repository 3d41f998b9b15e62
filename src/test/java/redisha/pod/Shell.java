package redisha.pod;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import redisha.support.Programs;

/** Where scripts run: Debian's images have dash and GNU tools, Red Hat's have bash, Alpine's have BusyBox with musl. */
enum Shell {
    DASH,
    BASH,
    BUSYBOX;

    private static final String TOOLS =
            "sh awk base64 cat chmod cp cut date df env find grep head ln ls mkdir mkfifo mktemp mv readlink rm"
                    + " sed sha256sum sleep sort stat sync tail tee timeout touch tr uniq wc";

    /** For calls without TLS. The scripts start it so often that only the tests with bash take the slow one of the machine. */
    Path redisCli() throws IOException {
        return this == BASH ? Programs.path("redis-cli") : Programs.muslRedisCli();
    }

    /** Puts the tools into a folder that is to stand first on the search path. */
    void furnish(Path bin) throws IOException {
        if (this != BUSYBOX) {
            Files.createSymbolicLink(bin.resolve("sh"), Programs.path(this == DASH ? "dash" : "bash"));
            return;
        }
        furnish(bin, Programs.muslBusybox());
    }

    /** Replaces the tools in such a folder by those of this BusyBox. */
    static void furnish(Path bin, Path busybox) throws IOException {
        for (String tool : TOOLS.split(" ")) {
            Files.deleteIfExists(bin.resolve(tool));
            Files.createSymbolicLink(bin.resolve(tool), busybox);
        }
    }
}
