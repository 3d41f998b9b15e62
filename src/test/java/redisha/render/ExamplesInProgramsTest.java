package redisha.render;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.support.Example;
import redisha.support.ParsedManifests;
import redisha.support.Programs;

/** Real shells and servers take what the examples and the profiles render. */
@Tag("servers")
class ExamplesInProgramsTest {
    @ParameterizedTest(name = "{0}")
    @MethodSource("redisha.support.Example#all")
    void the_scripts_of_an_example_are_clean_posix_shell(Example example, @TempDir Path folder) throws IOException {
        ParsedManifests manifests = ParsedManifests.parse(example.render("--with-tests"));
        Map<String, String> scripts = new LinkedHashMap<>(manifests.files());
        scripts.keySet().removeIf(name -> !name.endsWith(".sh"));
        assertThat(scripts).hasSizeGreaterThan(9);
        // The others are the same for every release, and ScriptsTest reads them.
        scripts.keySet().retainAll(List.of("settings.sh"));
        scripts.putAll(inlineScripts(manifests));
        List<String> files = new ArrayList<>();
        for (Map.Entry<String, String> script : scripts.entrySet()) {
            files.add(Files.writeString(folder.resolve(script.getKey()), script.getValue())
                    .toString());
        }

        // SC3043 is 'local', which the shells below have.
        assertThat(complaints(Programs.path("shellcheck") + " -f gcc -s sh --exclude=SC3043", files))
                .isEmpty();
        for (String file : files) {
            assertThat(complaints(Programs.path("dash") + " -n", List.of(file))).isEmpty();
            assertThat(complaints(Programs.path("busybox") + " ash -n", List.of(file)))
                    .isEmpty();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("redisha.support.Example#all")
    void real_programs_take_the_configurations_of_an_example(Example example, @TempDir Path folder) throws IOException {
        ParsedManifests manifests = ParsedManifests.parse(example.render());

        RealPrograms bench = new RealPrograms(folder, manifests.files(), manifests.environment());

        if (manifests.files().containsKey("haproxy.cfg")) {
            bench.checkHaproxy();
        }
        bench.startServers();
    }

    /** What containers, probes and hooks give to {@code sh -c}. */
    private static Map<String, String> inlineScripts(ParsedManifests manifests) {
        Map<String, String> scripts = new LinkedHashMap<>();
        collect(manifests.objects(), scripts);
        assertThat(scripts).isNotEmpty();
        return scripts;
    }

    private static void collect(Object tree, Map<String, String> scripts) {
        if (tree instanceof List<?> list) {
            list.forEach(item -> collect(item, scripts));
        } else if (tree instanceof Map<?, ?> map) {
            List<Object> words = new ArrayList<>();
            for (String key : List.of("command", "args")) {
                words.addAll(map.get(key) instanceof List<?> list ? list : List.of());
            }
            if (words.size() > 2
                    && words.get(0).toString().matches("(/bin/)?sh")
                    && words.get(1).equals("-c")) {
                scripts.put("inline-" + scripts.size(), words.get(2) + "\n");
            }
            map.values().forEach(value -> collect(value, scripts));
        }
    }

    private static String complaints(String program, List<String> files) throws IOException {
        List<String> command = new ArrayList<>(List.of(program.split(" ")));
        command.addAll(files);
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        int exitCode = process.onExit().join().exitValue();
        return exitCode == 0 ? output : output + "exit code " + exitCode;
    }
}
