package redisha.gitops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.CommandRun;

/** What a declared release takes from the Secrets of its repository. */
class ValuesFromAndSecretsTest {
    private static final String FLUX =
            "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: cache,"
                    + " namespace: data}, spec: {chart: {spec: {chart: redisha/redis-ha}}, %s}}";
    private static final String ARGO = "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: cache},"
            + " spec: {destination: {namespace: data}, source: {chart: redisha/redis-ha, helm: {valuesObject: {%s}}}}}";
    private static final String GENERATED = "dataFrom: [{sourceRef: {generatorRef: {kind: Password, name: any}}}]";

    @TempDir
    Path top;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    redisPassword | first-second    |                 |
                    redisPassword | first,second    |                 | Flux cannot read this value
                    redisPassword | first,second=2  |                 | gets another password
                    redisPassword | first\\second   |                 | gets another password
                    redisPassword | 'first,second'  |                 | Flux cannot read this value
                    redisPassword | {first\\,second | , literal: true |
                    replicas      | 2               |                 | [ha/
                    """)
    void a_value_with_a_target_path_is_read_as_flux_reads_it(String path, String value, String more, String finding)
            throws IOException {
        write(
                "release.yaml",
                FLUX.formatted("valuesFrom: [{kind: Secret, name: login, valuesKey: value, targetPath: " + path
                        + (more == null ? "" : more) + "}]"));
        write(
                "secret.yaml",
                "{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: data}, data: {value: "
                        + Base64.getEncoder().encodeToString(value.getBytes(UTF_8)) + "}}");

        assertFinding(finding);
        assertThat(validate().toString()).doesNotContain("first", "second=");
    }

    @Test
    void an_optional_key_that_the_repository_lacks_is_left_out() throws IOException {
        write("release.yaml", FLUX.formatted("valuesFrom: [{kind: ConfigMap, name: more, optional: true}]"));
        write("map.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: more, namespace: data}, data: {a: b}}");

        assertFinding(null);
    }

    @Test
    void argo_cd_needs_the_secret_that_flux_generates() throws IOException {
        write("release.yaml", FLUX.formatted("values: {}"));
        assertFinding(null);

        write("release.yaml", ARGO.formatted(""));
        assertFinding("the pods wait for the Secret 'cache-redis-ha' in namespace data");

        write(
                "secret.yaml",
                externalSecret("name: cache-redis-ha, namespace: data", "dataFrom: [{extract: {key: a}}]"));
        assertFinding(null);
        assertThat(CommandRun.of("", "validate", top.resolve("release.yaml")).output())
                .as("beside the input")
                .doesNotContain("missing-secret");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    name: login, namespace: data | data: [{secretKey: auth}]              |
                    name: other, namespace: data | data: [{secretKey: auth}]              |
                    name: login, namespace: shop | data: [{secretKey: auth}]              | name only in shop
                    name: login, namespace: shop | target: {template: {metadata: {annotations: {replicator.v1.mittwald.de/replicate-to: data}}}} |
                    name: login, namespace: data | GENERATED                              | changes by itself
                    name: login, namespace: data | GENERATED, refreshInterval: 0s         |
                    name: login, namespace: data | GENERATED, refreshPolicy: CreatedOnce  |
                    """)
    void a_named_secret_is_in_the_namespace_of_the_release_and_stays_as_it_is(
            String metadata, String spec, String finding) throws IOException {
        write("release.yaml", ARGO.formatted("passwordSecret: login"));
        write("secret.yaml", externalSecret(metadata, spec.replace("GENERATED", GENERATED)));

        assertFinding(finding);
    }

    @Test
    void so_does_one_of_extra_objects() throws IOException {
        write(
                "release.yaml",
                ARGO.formatted(
                        "passwordSecret: login, extraObjects: [" + externalSecret("name: login", GENERATED) + "]"));

        assertFinding("changes by itself");
    }

    @Test
    void a_generator_of_kustomize_must_keep_the_name() throws IOException {
        String kustomization = "{resources: [release.yaml], secretGenerator: [{name: login, literals: [auth=a]%s}]}";
        write("release.yaml", FLUX.formatted("values: {passwordSecret: login}"));
        write("kustomization.yaml", kustomization.formatted(""));
        assertFinding("adds a hash");

        write("kustomization.yaml", kustomization.formatted(", options: {disableNameSuffixHash: true}"));
        assertFinding(null);
    }

    private static String externalSecret(String metadata, String spec) {
        return "{apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: {%s}, spec: {%s}}"
                .formatted(metadata, spec);
    }

    /** @param finding null for a repository that passes */
    private void assertFinding(String finding) throws IOException {
        Files.createDirectories(top.resolve(".git"));
        CommandRun run = validate();
        assertThat(run.output()).contains(finding == null ? "1 release checked" : finding);
        assertThat(run.exitCode()).as(run.toString()).isEqualTo(finding == null ? 0 : 1);
    }

    private CommandRun validate() {
        return CommandRun.of("", "validate", top, "--fail-on", "warning", "--skip", "schema/no-schema");
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(top.resolve(name), text + "\n");
    }
}
