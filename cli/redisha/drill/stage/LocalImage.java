package redisha.drill.stage;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.drill.stage.Programs.Program;

/**
 * What replaces all images: this machine's programs and libraries, read-only. The programs of Redis and HAProxy come first on
 * the search path. Each container has it under /redisha/image.
 *
 * @param folder on the node
 */
record LocalImage(Programs programs, Path folder) {
    /** Folders of this machine that containers see, without those that hold files of the user. */
    static final List<String> SYSTEM =
            List.of("usr", "bin", "sbin", "lib", "lib32", "lib64", "libx32", "opt", "nix", "gnu", "etc", "dev", "sys");

    static final Path SEEN_AT = Path.of("/redisha/image");

    private static final String SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    static final String SEARCH_PATH = SEEN_AT + "/bin:" + SYSTEM_PATH;

    /** In an image with BusyBox; this machine has what BusyBox lacks, such as getent. */
    static final String BUSYBOX_PATH = SEEN_AT + "/bin:" + SEEN_AT + "/busybox:" + SYSTEM_PATH;

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private static final int EXECUTABLE = 0755;
    private static final int READABLE = 0644;

    /** The file with more arguments for each Redis. */
    private static final String ARGUMENTS = "arguments";

    /** Where this machine's folders are to be mounted before {@link #make}. */
    Path host() {
        return folder.resolve("host");
    }

    /** Where a container finds a file of this machine, even if it has another one at that place. */
    static Path seen(Path original) {
        return SEEN_AT.resolve("host").resolve(Path.of("/").relativize(original));
    }

    /** The folders of this machine without those that are links to others. */
    static Stream<String> folders() {
        return SYSTEM.stream()
                .filter(name -> Files.isDirectory(Path.of("/" + name)))
                .filter(name -> !Files.isSymbolicLink(Path.of("/" + name)));
    }

    void make() {
        Folders.make(folder.resolve("bin"));
        programs.path(Program.SERVER).ifPresent(this::server);
        programs.path(Program.SERVER).ifPresent(this::checkTools);
        link(Program.CLI);
        link(Program.HAPROXY);
        busyBox().ifPresent(this::tools);
    }

    void startRedisWith(Map<String, String> settings) {
        StringBuilder words = new StringBuilder();
        settings.forEach((name, value) -> words.append("--%s %s%n".formatted(name, value)));
        Folders.write(folder.resolve(ARGUMENTS), words.toString().getBytes(StandardCharsets.UTF_8), READABLE);
    }

    /** Where BusyBox is, if this machine has it. */
    Optional<Path> busyBox() {
        return programs.path(Program.BUSYBOX).map(path -> Folders.doing(path::toRealPath));
    }

    private void tools(Path busyBox) {
        Path tools = Folders.make(folder.resolve("busybox"));
        Processes.run(List.of(busyBox.toString(), "--list"), programs.environment(), "", LIMIT)
                .output()
                .lines()
                .forEach(tool -> Folders.link(tools.resolve(tool), busyBox));
    }

    /** Folders of programs at other places; containers see them at the same places. */
    List<Path> elsewhere() {
        return Stream.of(Program.SERVER, Program.SENTINEL, Program.CLI, Program.HAPROXY)
                .flatMap(program -> programs.path(program).stream())
                .map(path -> Folders.doing(path::toRealPath).getParent())
                .filter(path -> !SYSTEM.contains(path.getName(0).toString()))
                .distinct()
                .toList();
    }

    /** Images of Redis are built without protected mode, so that clients reach a Redis without a password. */
    private void server(Path program) {
        shim(
                Program.SERVER,
                """
                case " $* " in *" --sentinel "*) exec %1$s "$@" ;; esac
                if [ -s %2$s ]; then set -- "$@" $(cat %2$s); fi
                case " $* " in *protected-mode*) exec %1$s "$@" ;; esac
                if [ -f "${1-}" ] && grep -qi '^[[:space:]]*protected-mode' "$1"; then exec %1$s "$@"; fi
                exec %1$s "$@" --protected-mode no
                """
                        .formatted(program, SEEN_AT.resolve(ARGUMENTS)));
        if (programs.path(Program.SENTINEL).isPresent()) {
            link(Program.SENTINEL);
        } else {
            shim(Program.SENTINEL, "exec %s \"$@\" --sentinel%n".formatted(program));
        }
    }

    /** Those beside the server, since the ones of the system may be too old to read its files. */
    private void checkTools(Path server) {
        for (String tool : List.of("check-rdb", "check-aof")) {
            Path beside = server.resolveSibling(server.getFileName().toString().replace("server", tool));
            if (Files.isExecutable(beside)) {
                Folders.link(folder.resolve("bin").resolve("redis-" + tool), beside);
            }
        }
    }

    private void shim(Program program, String script) {
        byte[] content = ("#!/bin/sh\n" + script).getBytes(StandardCharsets.UTF_8);
        program.names().forEach(name -> Folders.write(folder.resolve("bin").resolve(name), content, EXECUTABLE));
    }

    private void link(Program program) {
        programs.path(program).ifPresent(path -> program.names()
                .forEach(name -> Folders.link(folder.resolve("bin").resolve(name), path)));
    }
}
