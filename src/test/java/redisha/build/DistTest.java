package redisha.build;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.yaml.snakeyaml.Yaml;
import redisha.support.Checkout;
import redisha.support.Checkout.Outcome;
import redisha.support.Programs;
import redisha.support.Sandbox;
import redisha.support.Sandbox.Shell;
import redisha.support.YamlFile;

/** What dist/ hands to kubectl, krew, Argo CD and shells, run as they would. What the build makes is seen by dist/check. */
@Tag("servers")
class DistTest {

    @TempDir
    private Path folder;

    private Checkout checkout;

    @BeforeEach
    void checkout() throws IOException {
        checkout = new Checkout(folder);
    }

    @Test
    void kubectl_finds_redisha_by_name_and_hands_everything_on() throws Exception {
        Path bin = plugin();
        Path krew = Files.createDirectories(folder.resolve("krew"));
        Files.createSymbolicLink(krew.resolve("kubectl-redisha"), bin.resolve("kubectl-redisha"));

        Outcome outcome = run(krew.resolve("kubectl-redisha").toString(), "explain", "replicas");

        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out()).startsWith("replicas\n").contains("Number of members");
    }

    @Test
    void without_one_beside_it_kubectl_takes_the_redisha_on_path() throws Exception {
        Path bin = plugin();
        Files.delete(bin.resolve("redisha"));

        assertThat(run(bin.resolve("kubectl-redisha").toString(), "profiles").out())
                .startsWith("NAME");
    }

    @Test
    void kubectl_completes() throws Exception {
        Outcome outcome = run(plugin().resolve("kubectl_complete-redisha").toString(), "validate", "--fail-on", "w");

        assertThat(outcome.out()).isEqualTo("warning\n:4\n");
    }

    @Test
    void argo_cd_gets_manifests_and_nothing_else() throws Exception {
        Map<String, Object> plugin = yaml(Path.of("dist/argocd/plugin.yaml"));
        Map<String, Object> spec = map(plugin.get("spec"));
        Map<String, Object> generate = map(spec.get("generate"));
        List<String> command = new ArrayList<>(strings(generate.get("command")));
        command.addAll(strings(generate.get("args")));
        Path example = Path.of("dist/argocd/example").toAbsolutePath();
        Map<String, String> variables = new LinkedHashMap<>(path());
        variables.put("ARGOCD_APP_NAME", "cache");
        variables.put("ARGOCD_APP_NAMESPACE", "team-a");
        variables.put("KUBE_VERSION", "v1.31.4");
        variables.put("ARGOCD_ENV_PROFILE", "fast-failover");

        Outcome outcome = Checkout.run(example, variables, new byte[0], command);

        assertThat(plugin).containsEntry("kind", "ConfigManagementPlugin");
        assertThat(map(spec.get("discover"))).containsEntry("fileName", "redisha.yaml");
        assertThat(example.resolve("redisha.yaml")).exists();
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        Outcome same = run(
                checkout.redisha().toString(),
                "render",
                "cache",
                "-n",
                "team-a",
                "--kube-version",
                "1.31",
                "--profile",
                "fast-failover",
                "-f",
                example.resolve("redisha.yaml").toString());
        assertThat(outcome.out()).isEqualTo(same.out()).contains("storage: 20Gi");
        assertThat(Checkout.run(example, variables, new byte[0], command).out()).isEqualTo(outcome.out());

        variables.put("ARGOCD_ENV_PROFILE", "home-lab");
        String older = Checkout.run(example, variables, new byte[0], command).out();
        variables.put("KUBE_VERSION", "v1.99.2+k3s1");
        String ownNode = "  trafficDistribution: PreferSameNode\n";
        String newest = Checkout.run(example, variables, new byte[0], command).out();
        assertThat(newest).containsOnlyOnce(ownNode);
        assertThat(newest.replace(ownNode, "")).isEqualTo(older);
    }

    @Test
    void argo_cd_passes_on_the_apis_of_the_cluster_for_an_application_in_any_namespace() throws Exception {
        Map<String, Object> generate =
                map(map(yaml(Path.of("dist/argocd/plugin.yaml")).get("spec")).get("generate"));
        List<String> command = new ArrayList<>(strings(generate.get("command")));
        command.addAll(strings(generate.get("args")));
        Files.writeString(folder.resolve("redisha.yaml"), "exporter: {enabled: true, serviceMonitor: {enabled: true}}");
        Map<String, String> variables = new LinkedHashMap<>(path());
        variables.put("ARGOCD_APP_NAME", "team-a_cache");
        variables.put("ARGOCD_APP_NAMESPACE", "shop");
        variables.put(
                "KUBE_API_VERSIONS", "v1,v1/Pod,apps/v1/Deployment,monitoring.coreos.com/v1,security.openshift.io/v1");

        Outcome outcome = Checkout.run(folder, variables, new byte[0], command);

        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        assertThat(outcome.out())
                .contains("name: cache-redis-ha-server", "kind: ServiceMonitor")
                .doesNotContain("runAsUser");
    }

    @Test
    void nothing_is_published_before_the_tests_have_passed() throws IOException {
        Map<String, Object> jobs =
                map(yaml(Path.of(".github/workflows/release.yml")).get("jobs"));

        assertThat(strings(map(jobs.get("publish")).get("needs"))).contains("tests", "build");
        assertThat(Path.of(map(jobs.get("tests")).get("uses").toString()))
                .content()
                .contains("workflow_call:", ".ci/run");
        assertThat(map(map(jobs.get("tests")).get("with"))).containsEntry("whole", true);
    }

    @Test
    void the_application_for_argo_cd_leads_to_the_example() throws IOException {
        Map<String, Object> source = map(
                map(yaml(Path.of("dist/argocd/application.yaml")).get("spec")).get("source"));

        assertThat(Path.of(source.get("path").toString()).resolve("redisha.yaml"))
                .exists();
        assertThat(map(source.get("plugin"))).containsEntry("name", "redisha");
    }

    /** The rules of krew's developer guide. */
    @Test
    void krew_finds_what_it_asks_for() throws Exception {
        String checksums =
                """
                aa  redisha-1.2.0-darwin-arm64.tar.gz
                bb  redisha-1.2.0-image-amd64.tar
                cc  redisha-1.2.0-linux-amd64.tar.gz
                dd  redisha-1.2.0.jar
                """;
        Map<String, String> github = Map.of("GITHUB_REPOSITORY", "somebody/redisha");
        Map<String, Object> manifest = new Yaml()
                .load(Checkout.run(Path.of("."), github, checksums.getBytes(UTF_8), List.of("dist/krew", "1.2.0"))
                        .out());
        Map<String, Object> spec = map(manifest.get("spec"));

        assertThat(manifest).containsEntry("apiVersion", "krew.googlecontainertools.github.com/v1alpha2");
        assertThat(map(manifest.get("metadata"))).containsEntry("name", "redisha");
        assertThat(spec.get("version")).isEqualTo("v1.2.0");
        assertThat((String) spec.get("shortDescription"))
                .hasSizeLessThanOrEqualTo(50)
                .doesNotEndWith(".")
                .doesNotContainIgnoringCase("kubectl");
        List<Map<String, Object>> platforms = YamlFile.maps(spec.get("platforms"));
        assertThat(platforms)
                .extracting(platform -> map(platform.get("selector")).get("matchLabels"))
                .containsExactly(Map.of("os", "darwin", "arch", "arm64"), Map.of("os", "linux", "arch", "amd64"));
        assertThat(platforms.get(1))
                .containsEntry("sha256", "cc")
                .containsEntry("bin", "bin/kubectl-redisha")
                .containsEntry(
                        "uri",
                        "https://github.com/somebody/redisha/releases/download/v1.2.0/redisha-1.2.0-linux-amd64.tar.gz");
    }

    /** As pre-commit and the GitHub action run it. */
    @ParameterizedTest
    @EnumSource
    void a_checkout_of_a_release_runs_the_release_and_without_one_builds(Shell shell) throws Exception {
        Sandbox sandbox = new Sandbox(folder, shell)
                .copy("dist/redisha")
                .file("pom.xml", "  <version>1.2.0</version>\n")
                .program("git", "echo https://github.com/somebody/redisha.git\n")
                .program("uname", "[ $1 = -s ] && echo Linux || echo aarch64\n")
                .program("sha256sum", "exec sha256sum \"$@\"\n")
                .program("tar", "exec tar \"$@\"\n")
                .program("curl", "echo \"$4\" >>\"$SANDBOX/log\"; exec cp \"$SANDBOX/${4##*/}\" \"$3\"\n");
        Sandbox.executable(sandbox.root().resolve("redisha"), "echo \"built: $*\"\n");
        Sandbox.executable(sandbox.root().resolve("redisha-1.2.0/bin/redisha"), "echo \"released: $*\"\n");
        String archive = "redisha-1.2.0-linux-arm64.tar.gz";
        Checkout.run(sandbox.root(), Map.of(), new byte[0], List.of("tar", "-czf", archive, "redisha-1.2.0"));

        sandbox.file("checksums.txt", "0".repeat(64) + "  " + archive + "\n");
        Sandbox.Outcome outcome = sandbox.run("dist/redisha", "validate", "a b");
        assertThat(outcome.out()).isEqualTo("built: validate a b\n");
        assertThat(outcome.err())
                .isEqualTo("redisha: there is no release 1.2.0 for this machine; it is built instead.\n");

        String sum = Checkout.run(sandbox.root(), Map.of(), new byte[0], List.of("sha256sum", archive))
                .out();
        sandbox.file("checksums.txt", sum);
        assertThat(sandbox.run("dist/redisha", "validate"))
                .isEqualTo(new Sandbox.Outcome(0, "released: validate\n", ""));
        assertThat(sandbox.log()).endsWith("https://github.com/somebody/redisha/releases/download/v1.2.0/" + archive);

        sandbox.without("curl");
        assertThat(sandbox.run("dist/redisha", "render").out()).isEqualTo("released: render\n");
        sandbox.file("pom.xml", "  <version>1.3.0-SNAPSHOT</version>\n");
        assertThat(sandbox.run("dist/redisha", "render")).isEqualTo(new Sandbox.Outcome(0, "built: render\n", ""));
    }

    @Test
    void bash_completes_verbs_and_options() throws Exception {
        Path script = completion("bash");

        assertThat(run(
                                Programs.path("bash").toString(),
                                "-c",
                                """
                                . "$0"
                                COMP_WORDS=(redisha validate --fail-) COMP_CWORD=2
                                _complete_redisha
                                echo "${COMPREPLY[*]}"
                                """,
                                script.toString())
                        .out())
                .contains("--fail-on");
    }

    @Test
    void zsh_reads_the_script() throws Exception {
        Outcome outcome = run(
                Programs.path("zsh").toString(),
                "-fc",
                "autoload -U compinit; compinit -u -D; . \"$0\"; print $_comps[redisha]",
                completion("zsh").toString());

        assertThat(outcome.out()).contains("_complete_redisha");
    }

    @Test
    void fish_completes_verbs_values_and_files() throws Exception {
        Path script = completion("fish");
        Files.writeString(folder.resolve("values.yaml"), "");

        assertThat(fish(script, "redisha rend")).startsWith("render\tRender the Kubernetes manifests");
        assertThat(fish(script, "redisha validate --fail-on w")).isEqualTo("warning\n");
        assertThat(fish(script, "redisha render -f val")).isEqualTo("values.yaml\n");
    }

    private String fish(Path script, String line) throws Exception {
        return run(
                        Programs.path("fish").toString(),
                        "--no-config",
                        "-c",
                        "source " + script + "; complete -C '" + line + "'")
                .out();
    }

    private Path completion(String shell) throws Exception {
        Outcome outcome = run(checkout.redisha().toString(), "completion", shell);
        return Files.writeString(folder.resolve("completion." + shell), outcome.out());
    }

    /** The scripts of kubectl beside a redisha. */
    private Path plugin() throws IOException {
        Path bin = Files.createDirectories(folder.resolve("bin"));
        for (String script : List.of("kubectl-redisha", "kubectl_complete-redisha")) {
            Files.copy(Path.of("dist/kubectl", script), bin.resolve(script));
        }
        Files.createSymbolicLink(bin.resolve("redisha"), checkout.redisha());
        return bin;
    }

    private Outcome run(String... command) throws Exception {
        return Checkout.run(folder, path(), new byte[0], List.of(command));
    }

    private Map<String, String> path() {
        return Map.of("PATH", checkout.folder() + ":" + System.getenv("PATH"), "HOME", folder.toString());
    }

    private static Map<String, Object> yaml(Path file) throws IOException {
        return new Yaml().load(Files.readString(file, UTF_8));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(Object value) {
        return (Map<String, Object>) value;
    }

    private static List<String> strings(Object value) {
        return ((List<?>) value).stream().map(Object::toString).toList();
    }
}
