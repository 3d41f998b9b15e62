package redisha.command;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import redisha.repository.Walk;

/**
 * Runs the most common commands, so that Java can write an archive of the classes that they load. Commands that are missing
 * here work too, but start more slowly.
 */
final class TypicalRuns {
    private static final String TYPO = "redis: {replcas: 5}\n";

    private TypicalRuns() {}

    /** A repository with a kustomization, a custom resource and a release of Flux. */
    private static final Map<String, String> REPOSITORY = Map.of(
            "kustomization.yaml",
            "{namespace: prod, resources: [cache.yaml, flux.yaml], patches: [{patch: '[]', target: {kind: Service}}]}",
            "flux.yaml",
            """
            apiVersion: kustomize.toolkit.fluxcd.io/v1
            kind: Kustomization
            metadata: {name: apps}
            spec: {path: ./apps}
            ---
            apiVersion: source.toolkit.fluxcd.io/v1
            kind: OCIRepository
            metadata: {name: chart}
            spec: {url: "oci://example.org/redisha/redis-ha"}
            ---
            apiVersion: helm.toolkit.fluxcd.io/v2
            kind: HelmRelease
            metadata: {name: queue}
            spec: {chartRef: {kind: OCIRepository, name: chart}, values: {replicas: 3}}
            """);

    /**
     * @param args any argument adds commands with many more classes: a repository, and a mistake, which the validator of
     *     schemas explains
     */
    public static void main(String[] args) {
        byte[] manifests = run("", "render", "cache", "-n", "prod", "--set", "haproxy.enabled=true");
        run("replicas: 5\n", "render", "-f", "-", "--no-validate", "-o", "json");
        if (args.length > 0) {
            run(TYPO, "render", "-f", "-");
            try {
                validateRepository(manifests);
            } catch (IOException noTemporaryFolder) {
                // The archive still has the classes of the other commands.
            }
        }
        run("", "validate", "--profile", "redis-ha");
        run(new String(manifests, StandardCharsets.UTF_8), "validate", "-");
        run("", "capacity", "--nodes", "3");
        run("", "explain", "replicas");
        run("", "--help");
        run("", "nonsense");
    }

    private static void validateRepository(byte[] manifests) throws IOException {
        Path folder = Files.createTempDirectory("redisha");
        try {
            Files.write(folder.resolve("cache.yaml"), manifests);
            for (Map.Entry<String, String> file : REPOSITORY.entrySet()) {
                Files.writeString(folder.resolve(file.getKey()), file.getValue());
            }
            run("", "validate", folder.toString());
        } finally {
            for (Path file : Walk.of(folder, below -> false).files()) {
                Files.delete(file);
            }
            Files.delete(folder);
        }
    }

    private static byte[] run(String input, String... args) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Main.run(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(output, false, StandardCharsets.UTF_8),
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
                args);
        return output.toByteArray();
    }
}
