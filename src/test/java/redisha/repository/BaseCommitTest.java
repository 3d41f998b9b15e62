package redisha.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.Checkout;
import redisha.support.CommandRun;

/** {@code validate --base} and {@code --from} with old values, in a real repository. */
@Tag("servers")
@Tag("gate")
class BaseCommitTest {
    private static final String FLUX =
            """
            apiVersion: helm.toolkit.fluxcd.io/v2
            kind: HelmRelease
            metadata: {name: queue, namespace: shop}
            spec:
              chart: {spec: {chart: ./charts/redis-ha, sourceRef: {kind: GitRepository, name: platform}}}
              values: {profile: recommended, %s}
            """;
    private static final String ARGO =
            """
            apiVersion: argoproj.io/v1alpha1
            kind: Application
            metadata: {name: cache, namespace: argocd}
            spec:
              destination: {namespace: shop}
              source: {path: charts/redis-ha, helm: {valuesObject: {profile: recommended, %s}}}
            """;
    private static final String LOGIN = "passwordSecret: login";
    private static final String TLS = LOGIN + ", tls: {enabled: true, secretName: certificates}";

    @TempDir
    Path folder;

    private Path top;

    @BeforeEach
    void repository() throws Exception {
        top = Files.createDirectory(folder.resolve("my repository"));
        write("apps/prod/flux.yaml", FLUX.formatted(LOGIN));
        write("apps/staging/flux.yaml", FLUX.formatted(LOGIN + ", persistentVolume: {size: 1Gi}"));
        write("apps/argo.yaml", ARGO.formatted(LOGIN));
        write("values/cache.yaml", "{" + LOGIN + "}");
        git("git init -q -b main && commit && git checkout -q -b change");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    LOGIN, tls: {enabled: true, secretName: a} | [ha/change-splits-members]
                    LOGIN, persistentVolume: {size: 20Gi}      | [api/stateful-set-field-changed]
                    hardAntiAffinity: true                     | has a login that these values lack
                    LOGIN, redis: {config: {hz: 11}}           |
                    LOGIN, replicas: 0                         |
                    """)
    void each_way_to_give_values_is_compared(String values, String finding) throws IOException {
        String changed = values.replace("LOGIN", LOGIN);
        Path old = Files.copy(top.resolve("values/cache.yaml"), folder.resolve("old.yaml"));
        write("apps/prod/flux.yaml", FLUX.formatted(changed));
        write("apps/argo.yaml", ARGO.formatted(changed));
        Path file = write("values/cache.yaml", "{" + changed + "}");

        CommandRun declared = validate(top.resolve("apps"), "--base", "main");
        List<CommandRun> runs = List.of(
                declared,
                validate("-f", top.resolve("apps/argo.yaml"), "--base", "main"),
                validate("-f", file, "--base", "main"),
                validate("--release-from", top.resolve("values"), "--base", "main"),
                validate("-f", file, "--from", old));

        assertThat(runs).allSatisfy(run -> {
            assertThat(run.exitCode() == 0).as(run.toString()).isEqualTo(finding == null);
            assertThat(run.output() + run.errors())
                    .contains(finding == null ? "Checked: " : finding)
                    .doesNotContain("not compared");
        });
        if (finding != null) {
            assertThat(declared.output())
                    .contains("prod/flux.yaml", "argo.yaml")
                    .doesNotContain("staging");
        }
    }

    @Test
    void tls_passes_after_a_commit_that_stops_the_release() throws Exception {
        write("apps/argo.yaml", ARGO.formatted(LOGIN + ", replicas: 0"));
        git("commit");
        write("apps/argo.yaml", ARGO.formatted(TLS));

        assertThat(validate(top.resolve("apps"), "--base", "HEAD").exitCode()).isZero();
        assertThat(validate(top.resolve("apps"), "--base", "main").exitCode())
                .as("in one merge")
                .isEqualTo(1);
    }

    @Test
    void a_new_release_is_not_compared_with_one_of_the_same_name_and_a_moved_one_is() throws Exception {
        write("apps/test/flux.yaml", FLUX.formatted(TLS));
        CommandRun added = validate(top.resolve("apps"), "--base", "main");
        Files.delete(top.resolve("apps/argo.yaml"));
        write("apps/moved.yaml", ARGO.formatted(TLS));

        assertThat(added.exitCode()).isZero();
        assertThat(added.errors())
                .contains("test/flux.yaml: release queue was not compared with main, because it is new");
        assertThat(validate(top.resolve("apps"), "--base", "main").output())
                .contains("moved.yaml", "change-splits-members");
    }

    @Test
    void each_overlay_is_compared_with_itself_also_for_its_first_and_last_patch() throws Exception {
        String plain = "resources: [../base]\n";
        write("fleet/base/kustomization.yaml", "resources: [flux.yaml]\n");
        write("fleet/base/flux.yaml", FLUX.formatted(LOGIN));
        write("fleet/a/kustomization.yaml", plain);
        write("fleet/b/kustomization.yaml", plain);
        git("commit");
        write("fleet/new/kustomization.yaml", plain + "patches: [{path: tls.yaml}]\n");
        write("fleet/new/tls.yaml", FLUX.formatted(TLS));
        CommandRun added = validate(top.resolve("fleet"), "--base", "HEAD");
        git("commit && cp fleet/new/* fleet/a");
        CommandRun firstPatch = validate(top.resolve("fleet"), "--base", "HEAD");
        git("commit && cp fleet/b/* fleet/a && rm fleet/a/tls.yaml");
        CommandRun lastPatch = validate(top.resolve("fleet"), "--base", "HEAD");

        assertThat(added.exitCode()).isZero();
        assertThat(added.errors()).contains("fleet/new/kustomization.yaml: release queue was not compared");
        assertThat(firstPatch.output()).contains("from 6379 to 6379 with TLS");
        assertThat(lastPatch.output()).contains("from 6379 with TLS to 6379");
    }

    @Test
    void a_renamed_file_is_compared_and_a_deleted_release_is_named() throws Exception {
        write("values/cache.yaml", "passwordSecret: a-long-name-by-which-git-knows-the-file\n");
        git(
                "commit && git mv values/cache.yaml new.yaml && echo 'redis: {port: 6380}' >>new.yaml && rm apps/argo.yaml");

        assertThat(validate("-f", top.resolve("new.yaml"), "--base", "HEAD").exitCode())
                .isEqualTo(1);
        assertThat(validate(top.resolve("apps"), "--base", "HEAD").errors())
                .contains("apps/argo.yaml: release cache of HEAD is gone");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "replicas: 3", "\uFEFFreplicas: 5\r\n"})
    void few_old_values_are_values(String old) throws IOException {
        assertThat(validate("--set", "redis.port=6380", "--from", write("old.yaml", old))
                        .output())
                .contains("change-splits-members");
    }

    @Test
    void what_the_base_has_got_since_the_branch_left_it_is_no_change() throws Exception {
        git("git checkout -q main");
        write("apps/argo.yaml", ARGO.formatted(TLS));
        git("commit && git checkout -q change");

        assertThat(validate(top.resolve("apps"), "--base", "main").exitCode()).isZero();
        git("test -z \"$(git status --porcelain)\"");
    }

    @Test
    void a_missing_base_is_a_note_in_a_shallow_clone_and_an_error_in_a_complete_one() throws Exception {
        write("apps/argo.yaml", ARGO.formatted(TLS));
        git("commit && git clone -q --depth 1 \"file://$PWD\" ../shallow");

        CommandRun shallow = validate(folder.resolve("shallow/apps"), "--base", "origin/main");
        CommandRun misspelt = validate(top.resolve("apps"), "--base", "mian");

        assertThat(shallow.exitCode()).isZero();
        assertThat(shallow.errors()).contains("nothing was compared with a base");
        assertThat(misspelt.exitCode()).isEqualTo(2);
        assertThat(misspelt.errors()).contains("has no commit 'mian'");
    }

    private static CommandRun validate(Object... arguments) {
        return CommandRun.of(
                "",
                Stream.concat(Stream.of("validate", "--skip", "schema/no-schema"), Stream.of(arguments))
                        .toArray());
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(top.resolve(name).getParent());
        return Files.writeString(top.resolve(name), text);
    }

    private void git(String commands) throws Exception {
        String commit = "commit() { git add . && git -c user.name=a -c user.email=a@b commit -qm change; }; ";
        assertThat(Checkout.run(top, Map.of(), new byte[0], List.of("sh", "-c", commit + commands))
                        .exitCode())
                .isZero();
    }
}
