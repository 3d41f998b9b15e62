package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redisha.render.ConfigFiles;
import redisha.support.Programs;

/** Every script, as shellcheck and three shells read it. */
class ScriptsTest {
    @TempDir
    Path folder;

    @Test
    @Tag("servers")
    @Tag("gate")
    void scriptsAreCleanPosixShell() throws Exception {
        List<Path> scripts = sources();

        assertThat(scripts).hasSizeGreaterThan(9);
        assertThat(said(Programs.path("shellcheck") + " -f gcc -s sh", scripts)).isEmpty();
        for (Path script : scripts) {
            assertThat(said(Programs.path("dash") + " -n", List.of(script))).isEmpty();
            assertThat(said(Programs.path("bash") + " -n", List.of(script))).isEmpty();
            assertThat(said(Programs.path("busybox") + " ash -n", List.of(script)))
                    .isEmpty();
        }
    }

    @Test
    void scriptsSayWhatTheyPromise() throws IOException {
        for (Path script : sources()) {
            List<String> lines = Files.readAllLines(script);
            if (lines.stream().noneMatch(line -> line.startsWith("# shellcheck shell=sh"))) {
                assertThat(lines.remove(0)).as("%s", script).isEqualTo("#!/bin/sh");
            }
            assertThat(lines.get(0)).as("%s", script).startsWith("# ");
        }
    }

    /** Only the guard is the first process of its container, and cleans up after children that nobody waits for. */
    @Test
    void a_hook_waits_for_what_it_starts_in_the_background() throws IOException {
        for (Path script : sources()) {
            List<String> lines = Files.readAllLines(script);
            for (int i = 0; i < lines.size() && script.getParent().toString().matches(".*/(hooks|lib)"); i++) {
                if (lines.get(i).matches(".* &( done.*)?")) {
                    assertThat(lines.subList(i, Math.min(i + 4, lines.size())))
                            .as("%s:%s", script.getFileName(), i + 1)
                            .anyMatch(line -> line.matches("(.* )?wait( .*)?"));
                }
            }
        }
    }

    /** Shells have had bugs in what they do after a signal. ShellsTest plants one. */
    @Test
    void a_shell_that_catches_a_signal_ends() throws IOException {
        for (Path script : sources()) {
            assertThat(matches("(?m)^\\s*trap (.*)", script))
                    .as("%s", script)
                    .allMatch(trap -> trap.matches("(''|-) [A-Z ]+|.* EXIT|'.*exit \\d' [A-Z ]+"));
        }
    }

    @Test
    void no_function_is_defined_twice() throws IOException {
        List<String> functions = new ArrayList<>();
        for (Path script : sources()) {
            if (Files.readString(script).contains("# shellcheck shell=sh")) {
                functions.addAll(matches("(?m)^\\s*(\\w+)\\(\\) [{(]", script));
            }
        }

        assertThat(functions).hasSizeGreaterThan(100).doesNotHaveDuplicates();
    }

    @Test
    void each_file_of_state_is_in_the_list() throws IOException {
        String list = Files.readString(Path.of("templates/scripts/lib/state.txt"));
        for (Path script : sources()) {
            if (!script.endsWith("haproxy_init.sh")) {
                assertThat(matches("((?:/data/conf|/data|\\$STATE)/[a-z][a-z-]*)", script))
                        .as("%s", script)
                        .allMatch(file -> list.contains(file.replace("$", "")));
            }
        }
    }

    private static List<String> matches(String pattern, Path script) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(script))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @ParameterizedTest
    @EnumSource(Variant.class)
    @Tag("servers")
    @Tag("gate")
    void a_shell_reads_the_settings_of_each_release(Variant variant) throws Exception {
        Map<String, String> files = ConfigFiles.of(variant.release()).main();
        Path settings = Files.writeString(
                folder.resolve("settings.sh"), files.get("settings.sh") + files.getOrDefault("secret_settings.sh", ""));

        assertThat(said(Programs.path("dash") + " -eu", List.of(settings))).isEmpty();
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("templates/scripts"))) {
            return files.filter(file -> file.toString().endsWith(".sh"))
                    .sorted()
                    .toList();
        }
    }

    private static String said(String program, List<Path> files) throws Exception {
        List<String> command = new ArrayList<>(List.of(program.split(" ")));
        files.forEach(file -> command.add(file.toString()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return process.waitFor() == 0 ? output : "exit " + process.exitValue() + ": " + output;
    }
}
