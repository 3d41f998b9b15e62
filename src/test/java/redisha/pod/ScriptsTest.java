package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redisha.Programs;
import redisha.model.Release;
import redisha.render.ConfigFiles;

/** Every script, as shellcheck and three shells read it. */
class ScriptsTest {
    @TempDir
    Path folder;

    @Test
    @Tag("servers")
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

    /**
     * Children that nobody waits for become those of the container's first process. Redis does not clean up after them, and
     * Sentinel writes a line for each; the guard is the first process itself.
     */
    @Test
    void who_starts_something_in_the_background_waits_for_it() throws IOException {
        for (Path script : sources()) {
            List<String> lines = script.endsWith("fix-split-brain.sh")
                            || script.endsWith("act.sh")
                            || script.endsWith("certificates.sh")
                            || script.endsWith("step_down.sh")
                    ? List.of()
                    : Files.readAllLines(script);
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i).endsWith(" &")) {
                    assertThat(lines.subList(i + 1, Math.min(i + 4, lines.size())))
                            .as("%s:%s", script.getFileName(), i + 1)
                            .anyMatch(line -> line.strip().matches("wait( .*)?"));
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Variant.class)
    @Tag("servers")
    void only_the_settings_differ_between_releases(Variant variant) throws Exception {
        Release release = variant.release();
        Map<String, String> all = new LinkedHashMap<>(ConfigFiles.mainConfigMap(release));
        all.putAll(ConfigFiles.healthConfigMap(release, all));
        Path settings = Files.writeString(
                folder.resolve("settings.sh"), all.remove("settings.sh") + all.getOrDefault("secret_settings.sh", ""));
        all.remove("secret_settings.sh");
        all.keySet().removeIf(name -> !name.endsWith(".sh"));

        assertThat(said(Programs.path("dash") + " -eu", List.of(settings))).isEmpty();
        for (Path script : sources()) {
            all.remove(script.getFileName().toString(), Files.readString(script));
        }
        assertThat(all).isEmpty();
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
