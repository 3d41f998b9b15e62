package redisha.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import redisha.validate.rule.RuleText;
import redisha.validate.schema.KubernetesSchemas;

class MainTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private int attempts;

    static Set<String> verbs() {
        PrintStream out = new PrintStream(OutputStream.nullOutputStream());
        Environment environment = new Environment(
                InputStream.nullInputStream(), out, () -> -1, () -> 0, () -> 0, "", false, 0, task -> {});
        CommandLine program = new CommandLine(new RootCommand(environment).spec);
        Verb.addAll(program, environment);
        return program.getSubcommands().keySet();
    }

    @ParameterizedTest
    @MethodSource("verbs")
    void the_help_of_every_verb_is_golden(String verb) {
        assertThat(Path.of("src/test/resources/golden", verb, "help", "args")).hasContent(verb + " --help");
    }

    @Test
    void every_folder_of_golden_cases_is_a_verb() throws IOException {
        Set<String> folders = new TreeSet<>(verbs());
        folders.add("redisha");
        try (Stream<Path> golden = Files.list(Path.of("src/test/resources/golden"))) {
            assertThat(golden.map(folder -> folder.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(folders);
        }
    }

    @Test
    void the_version_names_those_of_java_kubernetes_and_the_chart() {
        assertThat(run(InputStream.nullInputStream(), out, "--version")).isZero();
        assertThat(out.toString(UTF_8))
                .matches("redisha \\S+\nJava "
                        + Pattern.quote(System.getProperty("java.runtime.version"))
                        + "\nKubernetes schemas 1\\.28 to 1\\.38\nvalues of the redis-ha chart 4\\.53\\.0\n");
    }

    @Test
    void every_finding_of_a_schema_has_texts() {
        assertThat(RuleText.all()).extracting(RuleText::id).containsAll(KubernetesSchemas.RULES);
    }

    @Test
    void every_id_is_a_layer_and_words_with_dashes() {
        assertThat(RuleText.all())
                .extracting(RuleText::id)
                .allMatch(id ->
                        id.matches("(schema|api|ha|input|kustomize|update|ignore|values)/[a-z0-9]+(-[a-z0-9]+)*"));
    }

    @Test
    void a_bug_is_reported_with_its_stack_trace() {
        assertThat(run(null, out, "validate", "-")).isEqualTo(3);
        assertThat(err.toString(UTF_8))
                .startsWith("java.lang.NullPointerException")
                .contains("at redisha.command.Main.run")
                .contains("\nredisha: this is a bug in redisha. Please report it");
        assertThat(out.toString(UTF_8)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("verbs")
    void help_never_breaks_inside_a_word(String verb) {
        onTerminal(60, verb, "--help");
        String narrow = out.toString(UTF_8);
        out.reset();
        onTerminal(110, verb, "--help");

        assertThat(narrow.split("\\s+")).isEqualTo(out.toString(UTF_8).split("\\s+"));
        assertThat(narrow.lines().filter(line -> !line.startsWith("  redisha")).filter(line -> line.length() > 60))
                .allMatch(line -> line.strip().matches("(\\S+ \\| )?(helm|kubectl) .*|\\S+"));
    }

    @Test
    void a_report_fits_the_terminal() {
        onTerminal(70, "validate", "--set", "replicas=4", "--color", "always");

        assertThat(out.toString(UTF_8).replaceAll("\u001b\\[\\d+m", "").lines())
                .contains("  warning replicas: 4 Sentinels survive the loss of only 1, the same")
                .allMatch(line -> line.length() <= 70);
    }

    @Test
    void on_a_terminal_render_also_prints_the_notes() {
        onTerminal(80, "render");
        String manifests = out.toString(UTF_8);
        assertThat(err.toString(UTF_8)).startsWith("Release redis-ha").contains("kubectl apply -f manifests.yaml");
        out.reset();
        err.reset();
        onTerminal(80, "render", "--notes=false");

        assertThat(err.toString(UTF_8)).isEmpty();
        assertThat(out.toString(UTF_8)).isEqualTo(manifests).startsWith("---\n");
    }

    @Test
    void a_file_gets_colours_only_on_request(@TempDir Path folder) {
        Path file = folder.resolve("report.txt");

        onTerminal(Ansi.ON, 80, "validate", "--set", "replicas=4", "-o", "text", "-o", "text=" + file);
        assertThat(out.toString(UTF_8)).contains("\u001b[");
        assertThat(file).content().contains("4 Sentinels").doesNotContain("\u001b");

        onTerminal(Ansi.OFF, 80, "validate", "--set", "replicas=4", "-o", "text=" + file, "--color", "always");
        assertThat(file).content().contains("\u001b[");
    }

    private int onTerminal(int columns, String... args) {
        return onTerminal(Ansi.OFF, columns, args);
    }

    private int onTerminal(Ansi colours, int columns, String... args) {
        PrintStream output = new PrintStream(out, false, UTF_8);
        PrintStream errors = new PrintStream(err, false, UTF_8);
        return Main.run(InputStream.nullInputStream(), output, errors, colours, () -> 41, true, columns, args);
    }

    @Test
    void with_a_clock_the_report_has_the_duration() {
        assertThat(onTerminal(80, "validate", "--set", "replicas=5", "--only", "schema"))
                .isZero();
        assertThat(out.toString(UTF_8)).contains(" objects, no findings (Kubernetes 1.38, 41 ms)\n");
    }

    @Test
    void an_input_that_does_not_fit_into_memory_is_a_user_error() {
        InputStream endless = new InputStream() {
            @Override
            public int read() {
                throw new OutOfMemoryError("Java heap space");
            }
        };

        assertThat(run(endless, out, "validate", "-")).isEqualTo(2);
        assertThat(err.toString(UTF_8))
                .startsWith("redisha: the input does not fit into memory. Split it into several");
    }

    @Test
    void incomplete_output_is_an_error() {
        OutputStream fullDisk = new OutputStream() {
            @Override
            public void write(int octet) throws IOException {
                throw new IOException("No space left on device");
            }
        };

        assertThat(run(InputStream.nullInputStream(), fullDisk, "--version")).isEqualTo(2);
        assertThat(err.toString(UTF_8)).startsWith("redisha: the output could not be written completely.");
    }

    @Test
    void output_and_errors_are_utf8() {
        assertThat(run(InputStream.nullInputStream(), out, "größe")).isEqualTo(2);
        assertThat(err.toString(UTF_8)).startsWith("redisha: unknown command 'größe'.");
    }

    @ParameterizedTest
    @MethodSource("shells")
    @Tag("servers")
    void the_completion_script_completes_verbs(String shell) throws Exception {
        assertThat(run(InputStream.nullInputStream(), out, "completion", shell)).isZero();
        String ask = "\nCOMP_WORDS=(redisha comp) COMP_CWORD=1\n_complete_redisha\necho \"${COMPREPLY[*]}\"\n";

        Process bash = new ProcessBuilder(redisha.support.Programs.path("bash").toString(), "-s")
                .redirectErrorStream(true)
                .start();
        try (OutputStream script = bash.getOutputStream()) {
            script.write((out.toString(UTF_8) + ask).getBytes(UTF_8));
        }

        assertThat(new String(bash.getInputStream().readAllBytes(), UTF_8)).isEqualTo("completion\n");
        assertThat(bash.waitFor()).isZero();
    }

    static Stream<String> shells() {
        return Stream.of("bash", "zsh");
    }

    private int run(InputStream in, OutputStream output, String... args) {
        return Main.run(in, new PrintStream(output, false, UTF_8), new PrintStream(err, false, UTF_8), args);
    }

    @Test
    void nothing_more_is_written_after_a_broken_pipe() throws IOException {
        try (Main.Pipe pipe = new Main.Pipe(failing("Broken pipe"))) {
            pipe.write(1);
            pipe.write(new byte[] {2, 3});
        }

        assertThat(attempts).isEqualTo(1);
    }

    @Test
    void any_other_write_error_is_reported() throws IOException {
        try (Main.Pipe pipe = new Main.Pipe(failing("No space left on device"))) {
            assertThatThrownBy(() -> pipe.write(1)).hasMessage("No space left on device");
        }
    }

    private OutputStream failing(String message) {
        return new OutputStream() {
            @Override
            public void write(int octet) throws IOException {
                attempts++;
                throw new IOException(message);
            }
        };
    }
}
