package redisha.build;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import redisha.command.Main;
import redisha.incluster.ClusterTest;
import redisha.repository.Walk;
import redisha.support.Checkout;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.ObjectMapper;

/**
 * The benchmarks are no part of the build, so something else has to notice when they fall behind. Each that needs no cluster
 * runs here in its smallest size, and must give a result. That takes minutes and protects no user, so they are in the whole suite.
 */
class BenchTest {
    @TempDir
    private Path folder;

    @Test
    void the_benchmark_compiles(@TempDir Path classes) throws IOException {
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        StringWriter complaints = new StringWriter();

        try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, null);
                Stream<Path> sources = Files.list(Path.of("bench/bench"))) {
            boolean compiled = javac.getTask(
                            complaints,
                            files,
                            null,
                            List.of(
                                    "-Xlint:all,-processing",
                                    "-proc:none",
                                    "-Werror",
                                    "-cp",
                                    classPath(),
                                    "-d",
                                    classes.toString()),
                            null,
                            files.getJavaFileObjectsFromPaths(sources.toList()))
                    .call();

            assertThat(compiled).as(complaints.toString()).isTrue();
        }
    }

    @Test
    @Tag("slow")
    void run_measures_the_three_main_commands() throws Exception {
        assertThat(resultOf(Map.of("PAIRS", "1"), "run", "1").lines())
                .filteredOn(row -> row.matches("\\|[^|]+\\| \\d+ ms .*"))
                .extracting(row -> row.split(" ")[1])
                .containsExactly("render", "validate", "validate", "validate", "capacity");
    }

    @Test
    @Tag("slow")
    void run_start_measures_a_rendering() throws Exception {
        assertThat(resultOf(Map.of(), "run-start", "1"))
                .containsPattern("\\| render.* says hello \\| \\d+ ms \\| \\d+ ms \\|");
    }

    @Test
    @Tag("slow")
    void run_cluster_reads_a_cluster_and_asks_it() throws Exception {
        assertThat(resultOf(Map.of(), "run-cluster", "5")).containsPattern("\\| 5 \\| \\d+ \\|.* s \\|");
    }

    /** Only the suite of the cluster has the program helm. */
    @Test
    @Tag("cluster")
    void chart_compares_two_charts() throws Exception {
        Map<String, String> variables =
                Map.of("PAIRS", "1", "HELM", ClusterTest.helms().get(0));

        assertThat(resultOf(variables, "chart", "speed", "charts/redis-ha")).containsPattern("median ratio \\d");
    }

    @Test
    @Tag("servers")
    void proxy_measures_requests_through_haproxy() throws Exception {
        assertThat(resultOf(Map.of("PAIRS", "1", "REQUESTS", "2000", "IDLE", "1"), "proxy"))
                .containsPattern("\\| as rendered \\| [1-9]\\d* \\| [1-9]\\d* \\|");
    }

    /** With the shortest scenario. Whether the release keeps its promises is the subject of other tests. */
    @Test
    @Tag("servers")
    void random_runs_the_drill_of_a_seed() throws Exception {
        Checkout.Outcome outcome = run(Map.of("SCENARIO", "planned"), "random", "1");

        assertThat(outcome.out()).startsWith("seed 1: ");
        assertThat(folder.resolve("target/random/1/report.txt")).content().containsPattern("(?m)^planned");
    }

    private String resultOf(Map<String, String> variables, String... command) throws Exception {
        Checkout.Outcome outcome = run(variables, command);
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        return outcome.out();
    }

    /** Runs a program of bench in a checkout that has the classes of this test run. */
    private Checkout.Outcome run(Map<String, String> variables, String... command) throws Exception {
        Path checkout = new Checkout(folder).folder();
        Path program = Files.createDirectories(checkout.resolve("bench")).resolve(command[0]);
        Files.copy(Path.of("bench", command[0]), program, StandardCopyOption.COPY_ATTRIBUTES);
        for (String needed : List.of("bench/bench", "charts")) {
            for (Path file : Walk.of(Path.of(needed), below -> false).files()) {
                Files.createDirectories(checkout.resolve(file).getParent());
                Files.copy(file, checkout.resolve(file));
            }
        }
        writeJarOfClassPath(
                Files.createDirectories(checkout.resolve("target/launcher")).resolve("redisha.jar"));
        Map<String, String> all = new HashMap<>(variables);
        all.put("PATH", Path.of(System.getProperty("java.home"), "bin") + File.pathSeparator + System.getenv("PATH"));
        List<String> words = Stream.concat(
                        Stream.of(program.toString()), Stream.of(command).skip(1))
                .toList();
        return Checkout.run(checkout, all, new byte[0], words);
    }

    private static void writeJarOfClassPath(Path jar) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        Stream.of(Checkout.classPath().split(File.pathSeparator))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    }

    /** Where the tests themselves find these, whoever runs them. */
    private static String classPath() {
        return Stream.of(Main.class, CommandLine.class, ObjectMapper.class, JsonFactory.class, JsonInclude.class)
                .map(type -> Path.of(URI.create(type.getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toString()))
                        .toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
