package redisha.pod;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import redisha.Programs;

/** Where scripts run: Debian's images have dash and GNU tools, Red Hat's have bash, Alpine's have BusyBox with musl. */
enum Shell {
    DASH,
    BASH,
    BUSYBOX;

    private static final List<String> TOOLS = List.of(
            "sh",
            "awk",
            "cat",
            "cp",
            "cut",
            "date",
            "env",
            "find",
            "grep",
            "head",
            "ln",
            "ls",
            "mkdir",
            "mv",
            "rm",
            "sed",
            "sha256sum",
            "sleep",
            "sort",
            "stat",
            "sync",
            "tail",
            "timeout",
            "touch",
            "tr",
            "uniq");

    /** Puts the tools into a folder that is to stand first on the search path. */
    void furnish(Path bin) throws IOException {
        if (this != BUSYBOX) {
            Files.createSymbolicLink(bin.resolve("sh"), Programs.path(this == DASH ? "dash" : "bash"));
            return;
        }
        Path busybox = Programs.muslBusybox();
        for (String tool : TOOLS) {
            Files.createSymbolicLink(bin.resolve(tool), busybox);
        }
    }
}
