package redisha.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.command.Main;

/** The chart and {@code redisha render} agree on limits, images and volumes. */
@Tag("slow")
class PlatformChecksTest {
    @TempDir
    private static Path folder;

    private static Installation chart;
    private static Installation withNotes;

    @BeforeAll
    static void make() {
        chart = Installation.of(folder.resolve("plain"), Given.profile("recommended"));
        withNotes = Installation.of(folder.resolve("notes"), Given.profile("recommended"))
                .withNotes();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    splitBrainDetection: {resources: {limits: {memory: 63Mi}}}                               | ha/limit-too-small
                    sentinel: {resources: {limits: {cpu: 0.1}}}                                              | ha/limit-too-small
                    haproxy: {resources: {limits: {cpu: 199m}}}                                              | ha/limit-too-small
                    image: {repository: dhi.io/redis, tag: 8.2.2-debian13}                                   | ha/image-without-shell
                    redis: {maxmemoryPercent: 80, resources: {limits: {memory: 4Gi}}}                        | ha/maxmemory-above-limit
                    redis: {maxmemoryPercent: 50}                                                            | no-effect
                    redis: {maxmemoryPercent: 50, config: {maxmemory: 1mb}}                                  | overridden
                    {persistentVolume: {chown: true}, securityContext: null, containerSecurityContext: null} | no-effect
                    """)
    void both_warn(String values, String id) throws IOException {
        assertThat(messages(values)).allMatch(text -> text.contains("[" + id + "]"));
    }

    @Test
    void both_warn_of_a_certificate_without_the_addresses_that_sentinel_names() throws IOException {
        String values =
                """
                haproxy: {enabled: false}
                tls: {issuerRef: {name: ca}}
                redis: {port: 0, tlsPort: 6379}
                sentinel: {port: 0, tlsPort: 26379}
                """;

        assertThat(messages(values)).allMatch(text -> text.contains("[ha/certificate-lacks-addresses]"));
    }

    @Test
    void neither_warns_of_the_smallest_limits() throws IOException {
        String values =
                """
                splitBrainDetection: {resources: {limits: {cpu: 500m, memory: 64Mi}}}
                sentinel: {resources: {limits: {cpu: 200m, memory: 32Mi}}}
                haproxy: {resources: {limits: {cpu: 200m, memory: 32Mi}}}
                """;

        assertThat(messages(values)).noneMatch(text -> text.contains("ha/limit-too-small"));
    }

    /** Helm reads a number of bytes as a float. */
    @ParameterizedTest
    @CsvSource({"1.5Gi, 614", "64Gi, 26214", "536870912, 204", "2000000000, 762", "'\"500e6\"', 190", "1.0999Gi, 450"})
    void both_derive_the_same_maxmemory(String limit, int megabytes) throws IOException {
        String file = write("redis: {maxmemoryPercent: 40, resources: {limits: {memory: " + limit + "}}}");
        Given given = Given.file("recommended", file);

        assertThat(given.render("cache", "prod").toString()).contains("\nmaxmemory " + megabytes + "mb\n");
        chart.assertRenders(given, "cache");
    }

    /** What render and what the chart say. */
    private static String[] messages(String values) throws IOException {
        String file = write(values);
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        Main.run(
                InputStream.nullInputStream(),
                new PrintStream(OutputStream.nullOutputStream()),
                new PrintStream(errors, true, UTF_8),
                "render",
                "-f",
                file);
        return new String[] {errors.toString(UTF_8), withNotes.notes(Given.file("recommended", file))};
    }

    private static String write(String values) throws IOException {
        return Files.writeString(folder.resolve("values.yaml"), values).toString();
    }
}
