package redisha.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.compare.GitRepository.LOGIN;
import static redisha.compare.GitRepository.TLS;
import static redisha.compare.GitRepository.argo;
import static redisha.compare.GitRepository.flux;
import static redisha.compare.GitRepository.manifests;
import static redisha.compare.GitRepository.validate;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.command.Main;
import redisha.support.CommandRun;

/** {@code validate --base} and {@code --from}, in a real repository: what passes has been compared. */
@Tag("servers")
@Tag("gate")
class BaseComparisonTest {
    private static final String SPLITS = "[ha/change-splits-members]";
    private static final String NOT_COMPARED = "[update/not-compared]";
    private static final String GONE = "[update/release-gone]";

    @TempDir
    Path folder;

    private GitRepository git;

    @BeforeEach
    void repository() throws Exception {
        git = GitRepository.in(folder.resolve("my repository"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    LOGIN, tls: {enabled: true, secretName: a} | [ha/change-splits-members]
                    replicas: 3                                | [update/login-lost]
                    LOGIN, redis: {config: {hz: 11}}           |
                    """)
    void each_way_to_give_values_is_compared(String values, String finding) throws Exception {
        String changed = values.replace("LOGIN", LOGIN);
        git.write("apps/prod/flux.yaml", flux("queue", LOGIN));
        git.write("apps/staging/flux.yaml", flux("queue", LOGIN + ", persistentVolume: {size: 1Gi}"));
        git.write("apps/argo.yaml", argo("cache", LOGIN));
        git.commit("values/cache.yaml", "{" + LOGIN + "}");
        Path old = Files.copy(git.file("values/cache.yaml"), folder.resolve("old.yaml"));
        git.write("apps/prod/flux.yaml", flux("queue", changed));
        git.write("apps/argo.yaml", argo("cache", changed));
        Path file = git.write("values/cache.yaml", "{" + changed + "}");

        CommandRun declared = validate(git.file("apps"), "--base", "main");
        List<CommandRun> runs = List.of(
                declared,
                validate("-f", git.file("apps/argo.yaml"), "--base", "main"),
                validate("-f", file, "--base", "main"),
                validate("--release-from", git.file("values"), "--base", "main"),
                validate("-f", file, "--from", old));

        runs.forEach(run -> assertVerdict(run, finding == null ? 0 : 1, finding == null ? "was compared" : finding));
        assertThat(declared.output()).contains("prod/flux.yaml", "argo.yaml", "is as in main");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    replicas: 3                   | persistentVolume: {size: 20Gi}       | 1 | [api/stateful-set-field-changed]
                    replicas: 3                   | replicas: 0                          | 0 | was compared
                    replicas: 3                   | fullnameOverride: other              | 1 | [update/refused]
                    replicas: 3                   | haproxy: {enabled: false}            | 1 | [update/clients-cut-off]
                    replicas: 3                   | haproxy: {servicePort: 6380}         | 1 | Service from 6379 to 6380
                    replicas: 3                   | networkPolicy: {clients: [{namespace: a}]} | 0 | [update/clients-at-risk]
                    redis: {containerMemory: 4Gi} | redis: {containerMemory: 256Mi}      | 0 | from 4096 MiB to 256 MiB
                    redis: {containerMemory: 4Gi} | redis: {containerMemory: 3Gi}        | 0 | 1 note (
                    replicas: 3                   | redis: {config: {appenddirname: new}} | 0 | was compared
                    profile: single               | profile: single, redis: {config: {appenddirname: new}} | 1 | [update/data-left-behind]
                    HOST_PATH /srv}               | HOST_PATH /mnt}                      | 1 | change hostPath.path
                    networkPolicy: {enabled: true} | redis: {port: 6380}                 | 1 | [ha/change-splits-members]
                    replicas: many                | replicas: 3                          | 1 | [update/not-compared]
                    """)
    void a_change_gets_its_verdict(String before, String after, int exitCode, String text) throws IOException {
        String hostPath = "profile: single, persistentVolume: {enabled: false}, hostPath: {path:";
        Path old = git.write("old.yaml", "{" + LOGIN + ", " + before.replace("HOST_PATH", hostPath) + "}");
        Path now = git.write("now.yaml", "{" + LOGIN + ", " + after.replace("HOST_PATH", hostPath) + "}");

        assertVerdict(validate("-f", now, "--from", old), exitCode, text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "\uFEFFreplicas: 5\r\n"})
    void few_old_values_are_values(String old) throws IOException {
        assertVerdict(validate("--set", "redis.port=6380", "--from", git.write("old.yaml", old)), 1, SPLITS);
    }

    @Test
    void installed_objects_without_the_release_are_no_comparison() throws IOException {
        Path installed = git.write("installed.yaml", manifests("cache", LOGIN));

        assertVerdict(validate("--set", "replicas=3", "--from", git.write("empty.yaml", "")), 1, NOT_COMPARED);
        assertVerdict(validate("cache", "-n", "typo", "--set", "replicas=3", "--from", installed), 1, NOT_COMPARED);
    }

    @Test
    void tls_passes_after_a_commit_that_stops_the_release_and_accepts_what_clients_notice() throws Exception {
        git.commit("argo.yaml", argo("cache", LOGIN));
        git.commit("argo.yaml", argo("cache", LOGIN + ", replicas: 0"));
        git.commit("argo.yaml", argo("cache", TLS));
        assertVerdict(git.validateLastCommit(), 1, "ignoreChecks: {", "update/clients-cut-off: REASON");

        git.write("argo.yaml", argo("cache", TLS + ", ignoreChecks: {update/clients-cut-off: all have TLS}"));

        assertVerdict(git.validateLastCommit(), 0, "1 ignored");
        CommandRun inOneMerge = validate(git.top(), "--base", "HEAD~2");
        assertVerdict(inOneMerge, 1, "redis from clear text to TLS");
        assertThat(inOneMerge.output()).doesNotContain("6379 to 6379");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{update/clients-cut-off: a new port}, haproxy: {servicePort: %d}",
                "{ha/change-splits-members: planned}, redis: {masterGroupName: m%d}"
            })
    void a_line_that_accepts_a_finding_counts_only_in_the_change_that_brings_it(String values) throws Exception {
        String accepted = LOGIN + ", ignoreChecks: " + values;
        git.commit("argo.yaml", argo("cache", accepted.formatted(6380)));
        git.commit("argo.yaml", argo("cache", accepted.formatted(6381)));

        assertVerdict(git.validateLastCommit(), 1, "a new reason");
    }

    @Test
    void the_revert_of_a_stalled_change_passes_and_the_same_change_again_does_not() throws Exception {
        git.commit("argo.yaml", argo("cache", LOGIN));
        git.commit("argo.yaml", argo("cache", TLS));
        git.commit("argo.yaml", argo("cache", LOGIN));
        assertVerdict(git.validateLastCommit(), 0, "must have stalled");

        git.commit("argo.yaml", argo("cache", TLS));

        assertVerdict(git.validateLastCommit(), 1, SPLITS);
    }

    @Test
    void the_revert_of_a_change_that_had_its_downtime_needs_one_too() throws Exception {
        git.commit("argo.yaml", argo("cache", LOGIN));
        git.commit("argo.yaml", argo("cache", LOGIN + ", replicas: 0"));
        git.commit("argo.yaml", argo("cache", TLS));
        git.commit("argo.yaml", argo("cache", LOGIN));

        assertVerdict(git.validateLastCommit(), 1, "the revert of a change that has stalled");
    }

    @Test
    void a_new_environment_passes() throws Exception {
        git.write("common.yaml", "{" + LOGIN + "}");
        git.commit("apps/prod/flux.yaml", flux("queue", LOGIN));
        git.write("eu.yaml", "persistentVolume: {size: 50Gi}");
        git.commit("apps/test/flux.yaml", flux("queue", TLS));

        assertVerdict(validate(git.file("apps"), "--base", "HEAD^"), 0, "is new");
        assertVerdict(
                validate("-f", git.file("common.yaml"), "-f", git.file("eu.yaml"), "--base", "HEAD^"), 0, "is new");
    }

    @Test
    void a_file_that_git_does_not_track_makes_no_release_a_new_one() throws Exception {
        git.commit("values.yaml", "{" + LOGIN + "}");
        git.commit("values.yaml", "{" + TLS + "}");
        Path generated = git.write("decrypted.yaml", "replicas: 3");

        assertVerdict(validate("-f", git.file("values.yaml"), "-f", generated, "--base", "HEAD^"), 1, SPLITS);
        assertVerdict(validate("-f", generated, "--base", "HEAD^"), 1, NOT_COMPARED);
    }

    @Test
    void each_overlay_is_compared_with_itself_also_for_its_first_and_last_patch() throws Exception {
        String plain = "resources: [../base]\n";
        git.write("fleet/base/kustomization.yaml", "resources: [flux.yaml]\n");
        git.write("fleet/base/flux.yaml", flux("queue", LOGIN));
        git.write("fleet/a/kustomization.yaml", plain);
        git.commit("fleet/b/kustomization.yaml", plain);
        git.write("fleet/new/kustomization.yaml", plain + "patches: [{path: tls.yaml}]\n");
        git.commit("fleet/new/tls.yaml", flux("queue", TLS));
        assertVerdict(git.validateLastCommit(), 0, "is new");

        git.run("cp fleet/new/* fleet/a; commit");
        assertVerdict(git.validateLastCommit(), 1, "from clear text to TLS");

        git.run("cp fleet/b/* fleet/new; rm fleet/new/tls.yaml; commit");
        assertVerdict(git.validateLastCommit(), 1, "from TLS to clear text");
    }

    @Test
    void releases_of_one_name_are_compared_after_their_folders_have_moved() throws Exception {
        git.write("eu/app.yaml", flux("cache", "passwordSecret: eu"));
        git.commit("us/app.yaml", flux("cache", "passwordSecret: us"));
        git.run("mkdir prod; git mv eu us prod");
        git.write("prod/eu/app.yaml", flux("cache", "passwordSecret: eu, replicas: 5"));
        git.commit("prod/us/app.yaml", flux("cache", "passwordSecret: us, redis: {port: 6380}"));

        assertVerdict(validate(git.file("prod/eu"), "--base", "HEAD^"), 0, "was compared");
        assertVerdict(validate(git.file("prod"), "--base", "HEAD^"), 1, SPLITS);
    }

    @Test
    void a_renamed_release_is_gone_in_every_report_until_one_line_accepts_that() throws Exception {
        git.commit("app.yaml", argo("sessions", LOGIN));
        git.commit("app.yaml", argo("cache", LOGIN));

        for (String format : List.of("json", "junit", "sarif", "github", "tap")) {
            CommandRun run = validate(git.top(), "--base", "HEAD^", "-o", format);
            assertVerdict(run, 1, "release sessions in namespace shop");
            assertThat(run.output()).contains("app.yaml").doesNotContain("redisha-base");
        }
        CommandRun text = git.validateLastCommit();
        assertVerdict(text, 1, GONE);
        Path config = git.write(
                ".redisha.yaml", text.output().replaceFirst("(?s).*\\.redisha\\.yaml: ([^\n]*).*", "ignore:\n$1"));
        assertVerdict(validate(git.top(), "--base", "HEAD^", "--config", config), 0, "1 ignored");
        assertVerdict(validate(git.top(), "--config", config, "--fail-on", "warning"), 0, "Checked");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1.10.0 | 2.0.0 | in-cluster | 1 | defaults of version 1.10.0
                    2.0.0  | 2.x   | in-cluster | 0 | was compared
                    2.x    | 9.0.0 | in-cluster | 1 | [update/not-compared]
                    2.0.0  | 2.0.0 | other      | 1 | another cluster
                    """)
    void another_version_or_cluster_is_a_change(String from, String to, String cluster, int exitCode, String text)
            throws Exception {
        git.commit("app.yaml", argo("cache", from, "in-cluster", LOGIN));
        git.commit("app.yaml", argo("cache", to, cluster, LOGIN));

        assertVerdict(git.validateLastCommit(), exitCode, text);
    }

    @Test
    void old_values_have_the_defaults_of_their_version() throws Exception {
        git.commit("app.yaml", argo("cache", "2.0.0", "in-cluster", LOGIN));
        git.commit("app.yaml", argo("cache", "2.x", "in-cluster", LOGIN + ", image: {tag: custom}"));

        assertVerdict(git.validateLastCommit(), 0, "redis:8.12.0-alpine");
    }

    @Test
    void a_change_of_encrypted_values_is_not_compared() throws Exception {
        String secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: more, namespace: shop}\n"
                + "stringData: {values.yaml: 'ENC[AES256_GCM,data:%s]'}\nsops: {mac: 'ENC[a]', version: 3.9.0}\n";
        git.write("flux.yaml", flux("cache", LOGIN) + "  valuesFrom: [{kind: Secret, name: more}]\n");
        git.commit("secret.yaml", secret.formatted("a"));
        git.commit("README.md", "text");
        assertVerdict(git.validateLastCommit(), 0, "is as in");

        git.commit("secret.yaml", secret.formatted("b"));

        assertVerdict(git.validateLastCommit(), 1, "cannot read");
    }

    @Test
    void manifests_are_compared_too() throws Exception {
        git.commit("cache.yaml", manifests("cache", LOGIN));
        git.commit("cache.yaml", manifests("cache", LOGIN + ", replicas: 5"));
        assertVerdict(git.validateLastCommit(), 0, "was compared");

        git.commit("cache.yaml", manifests("cache", TLS + ", persistentVolume: {size: 20Gi}"));

        assertVerdict(git.validateLastCommit(), 1, SPLITS, "[api/stateful-set-field-changed]", "accept only TLS");
    }

    @Test
    void what_the_base_has_got_since_the_branch_left_it_is_no_change() throws Exception {
        git.commit("argo.yaml", argo("cache", LOGIN));
        git.run("git checkout -q -b change; echo text >README.md; commit; git checkout -q main");
        git.commit("argo.yaml", argo("cache", TLS));
        git.run("git checkout -q change; git clone -q --depth 1 --no-single-branch \"file://$PWD\" ../shallow");

        assertVerdict(validate(git.top(), "--base", "main"), 0, "is as in main");
        assertVerdict(validate(folder.resolve("shallow"), "--base", "origin/main"), 1, "git fetch --unshallow");
        git.run("test -z \"$(git status --porcelain)\"");
    }

    @Test
    void a_base_that_is_missing_or_is_the_change_itself_fails() throws Exception {
        git.commit("argo.yaml", argo("cache", LOGIN));
        git.run("git branch old");
        git.commit("argo.yaml", argo("cache", TLS));
        git.run("git clone -q --depth 1 \"file://$PWD\" ../shallow");

        assertVerdict(validate(folder.resolve("shallow"), "--base", "origin/old"), 1, "shallow clone has no commit");
        assertVerdict(validate(git.top(), "--base", "mian"), 1, "has no commit 'mian'");
        assertVerdict(validate(git.top(), "--base", "main", "--only", "schema"), 1, "from before the push");
        assertVerdict(validate(git.top(), "--base", ""), 1, NOT_COMPARED);
    }

    @Test
    void one_line_accepts_all_findings_of_a_change() throws Exception {
        git.commit("argo.yaml", argo("cache", LOGIN));
        git.commit("argo.yaml", argo("cache", TLS));
        String line = git.validateLastCommit().output().replaceFirst("(?s).*?(ignoreChecks: \\{[^\n]*).*", "$1");

        git.write("argo.yaml", argo("cache", TLS + ", " + line));

        assertVerdict(git.validateLastCommit(), 0, "ignored");
    }

    @Test
    void no_line_accepts_a_missing_base() throws Exception {
        git.commit("argo.yaml", argo("cache", LOGIN + ", ignoreChecks: {update/not-compared: it has moved}"));

        CommandRun run = validate(git.top(), "--base", "mian");

        assertVerdict(run, 1, NOT_COMPARED);
        assertThat(run.output()).doesNotContain("To accept it");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo 'resources: []' >prod/kustomization.yaml",
                "rm -r prod",
                "echo 'resources: []' >base/kustomization.yaml"
            })
    void a_release_that_its_overlay_no_longer_applies_does_not_pass(String change) throws Exception {
        git.write("base/kustomization.yaml", "resources: [flux.yaml]\n");
        git.write("base/flux.yaml", flux("queue", LOGIN));
        git.commit("prod/kustomization.yaml", "resources: [../base]\n");

        git.run(change + "; commit");

        assertVerdict(git.validateLastCommit(), 1, "prod/kustomization.yaml no longer applies it");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"prod | namespace: other | 1", "prod | namePrefix: eu- | 1", "test | namespace: test | 0"})
    void an_overlay_that_renames_the_objects_of_helm_charts_is_a_change(String overlay, String line, int exitCode)
            throws Exception {
        git.write(
                "base/kustomization.yaml",
                "helmCharts: [{name: redis-ha, repo: 'oci://a/redisha', releaseName: a, valuesInline: {%s}}]"
                        .formatted(LOGIN));
        git.commit("prod/kustomization.yaml", "resources: [../base]\nnamespace: shop");

        git.commit(overlay + "/kustomization.yaml", "resources: [../base]\n" + line);

        assertVerdict(git.validateLastCommit(), exitCode, exitCode == 0 ? "is new" : NOT_COMPARED);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "redis: {port: 6380} | 1 | [ha/change-splits-members]",
                "enabled: false      | 1 | [update/release-gone]",
                "replicas: 5         | 0 | was compared"
            })
    void the_first_section_in_a_values_file_of_a_parent_chart_is_a_change(String section, int exitCode, String text)
            throws Exception {
        git.write(
                "shop/Chart.yaml",
                "{apiVersion: v2, name: shop, version: 1.0.0, dependencies: [{name: redis-ha, version: 2.x,"
                        + " repository: 'oci://a/redisha', condition: redis-ha.enabled}]}");
        git.write("shop/values.yaml", "redis-ha: {enabled: true, " + LOGIN + "}");
        git.commit("shop/values-prod.yaml", "web: 3");

        git.commit("shop/values-prod.yaml", "web: 3\nredis-ha: {" + section + "}");

        assertVerdict(git.validateLastCommit(), exitCode, text);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void values_may_come_through_pipes() throws Exception {
        git.commit("old.yaml", "{" + LOGIN + "}");
        git.write("now.yaml", "{" + LOGIN + ", redis: {port: 6380}}");
        git.run("mkfifo old now");
        Process writer = new ProcessBuilder("sh", "-c", "cat old.yaml >old & cat now.yaml >now; wait")
                .directory(git.top().toFile())
                .start();
        InputStream piped = new BufferedInputStream(Files.newInputStream(git.file("now.yaml")));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        String old = git.file("old.yaml").toString();

        assertVerdict(validate("-f", git.file("now"), "--from", git.file("old")), 1, SPLITS);
        assertThat(writer.waitFor()).isZero();
        Main.run(piped, new PrintStream(output), new PrintStream(output), "validate", "-f", "-", "--from", old);
        assertThat(output.toString()).contains(SPLITS).doesNotContain("login-lost");
    }

    private static void assertVerdict(CommandRun run, int exitCode, String... texts) {
        assertThat(run.output()).as(run.toString()).contains(texts);
        assertThat(run.exitCode()).as(run.toString()).isEqualTo(exitCode);
    }
}
