package redisha.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.finding.UserError;
import redisha.values.ReleaseFiles;

@Tag("slow")
class ManyReleasesTest {

    @TempDir
    private Path folder;

    private final StringWriter err = new StringWriter();

    @Test
    void many_releases_are_printed_as_each_would_be_alone() throws IOException {
        StringBuilder single = new StringBuilder();
        List<String> words = new ArrayList<>(List.of("render", "-n", "prod", "--set", "auth=false", "--release-from"));
        for (String name : List.of("c", "a", "b")) {
            Path file = Files.writeString(folder.resolve(name + ".yaml"), "replicas: " + (3 + 2 * name.charAt(0) % 3));
            words.add(file.toString());
            single.append(run("render", name, "-n", "prod", "--set", "auth=false", "-f", file.toString()));
        }

        assertThat(run(words.toArray(String[]::new)))
                .isEqualTo(single.toString())
                .contains("  name: c-redis-ha-pdb\n");
    }

    @Test
    void results_are_printed_in_order_however_long_each_takes() {
        CountDownLatch second = new CountDownLatch(1);
        List<String> taken = new ArrayList<>();

        forEach(
                3,
                false,
                release -> {
                    if (release.name().equals("r0")) {
                        await(second);
                    }
                    if (release.name().equals("r1")) {
                        second.countDown();
                    }
                    return release.name();
                },
                name -> {
                    taken.add(name);
                    return ExitCode.FINE;
                });

        assertThat(taken).containsExactly("r0", "r1", "r2");
    }

    @Test
    void only_a_few_results_wait_in_memory() {
        AtomicInteger underWay = new AtomicInteger();
        List<Integer> seen = new ArrayList<>();

        forEach(500, false, release -> underWay.incrementAndGet(), started -> {
            seen.add(underWay.getAndDecrement());
            return ExitCode.FINE;
        });

        assertThat(seen).hasSize(500).allMatch(count -> count <= 4 * (ForkJoinPool.getCommonPoolParallelism() + 1));
    }

    @Test
    void the_highest_exit_code_counts_and_the_other_releases_go_on() {
        List<String> taken = new ArrayList<>();

        int exitCode = forEach(
                4,
                false,
                release -> {
                    if (release.name().equals("r1")) {
                        throw new UserError("it is broken", "Mend it.");
                    }
                    return release.name();
                },
                name -> {
                    taken.add(name);
                    return ExitCode.FINDINGS;
                });

        assertThat(exitCode).isEqualTo(ExitCode.USER);
        assertThat(taken).containsExactly("r0", "r2", "r3");
        assertThat(err).hasToString("redisha: r1.yaml: it is broken. Mend it.\n");
    }

    @Test
    void a_terminal_shows_the_progress_and_nothing_at_the_end() {
        forEach(2, true, ReleaseFiles::name, name -> ExitCode.FINE);

        assertThat(err.toString())
                .contains("\r\033[K1 of 2 releases", "\r\033[K2 of 2 releases")
                .endsWith("\r\033[K");
    }

    @Test
    void without_a_terminal_there_is_no_progress() {
        forEach(2, false, ReleaseFiles::name, name -> ExitCode.FINE);

        assertThat(err.toString()).isEmpty();
    }

    private <T> int forEach(int count, boolean terminal, Function<ReleaseFiles, T> work, ToIntFunction<T> print) {
        List<ReleaseFiles> releases = IntStream.range(0, count)
                .mapToObj(i -> new ReleaseFiles("r" + i, Path.of("r" + i + ".yaml")))
                .toList();
        PrintWriter writer = new PrintWriter(err, true);
        return ManyReleases.forEach(releases, work, print, writer, new Progress(writer, terminal));
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static String run(String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = Main.run(
                InputStream.nullInputStream(),
                new PrintStream(out, false, UTF_8),
                new PrintStream(err, false, UTF_8),
                args);
        assertThat(exitCode).as(err.toString(UTF_8)).isZero();
        return out.toString(UTF_8);
    }
}
