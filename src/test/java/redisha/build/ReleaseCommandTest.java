package redisha.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.compatibility.ReleasedVersion;
import redisha.support.Checkout;
import redisha.support.Checkout.Outcome;
import redisha.support.Sandbox;

/** {@code dist/release} in a small repository, with the real git. Maven and Java only leave a file where they would write. */
@Tag("servers")
class ReleaseCommandTest {
    private static final String RELEASED = ReleasedVersion.DATA + "/";
    private static final String PROJECT = "cli/redisha/model/Project.java";
    private static final String README = "helm install cache charts/redis-ha --wait\n";

    @TempDir
    private Path folder;

    private Path checkout;

    @BeforeEach
    void repository() throws Exception {
        checkout = Files.createDirectories(folder.resolve("a checkout/dist")).getParent();
        for (String script : List.of("dist/release", "dist/changes", "dist/address-pages")) {
            Files.copy(Path.of(script), checkout.resolve(script));
        }
        write("pom.xml", "  <version>1.9.0-SNAPSHOT</version>\n    <version>3.5.0</version>\n");
        write("dist/images.txt", "- image.tag redis:8.1\n- exporter.tag exporter:1\nvalkey image.tag valkey:9.0\n");
        write("schemas/earlier-defaults.yaml", "\"1.8\": {}\n");
        write("plugin.yaml", "version: 1.9.0\n");
        write(PROJECT, "String VERSION = \"1.9.0\";\n");
        write("CHANGELOG.md", "# Changelog\n\n## 1.9.0\n\n* New.\n\n## 1.8.1\n\n* Fixed.\n");
        write(RELEASED + "versions.txt", "# Versions\n1.8.0  0123abcd\n");
        write(RELEASED + "links.txt", "docs/install.md  a text\n");
        for (String page : List.of(
                "README.md",
                "SECURITY.md",
                "CONTRIBUTING.md",
                "docs/install.md",
                "examples/a.md",
                "dist/argocd/a.md")) {
            write(page, README);
        }
        Sandbox.executable(folder.resolve("bin/mvn"), "cp plugin.yaml generated\n");
        Sandbox.executable(
                folder.resolve("bin/java"),
                "mkdir %1$s$5 && echo 'docs/install.md docs/runbook.md#two-masters' >%1$s$5/default.yaml\n"
                        .formatted(RELEASED));
        shell(
                """
                git init -q -b main && git config user.name Somebody && git config user.email somebody@example.org
                git remote add origin git@github.com:Somebody/redisha.git && git add -A && git commit -q -m Begin
                """);
    }

    @Test
    void the_tag_has_the_version_and_the_address_and_the_branch_goes_on() throws Exception {
        assertThat(shell("dist/release 1.9.0")).endsWith("git push --atomic origin main v1.9.0\n");

        assertThat(shell("git show v1.9.0:pom.xml v1.9.0:README.md"))
                .isEqualTo(
                        """
                          <version>1.9.0</version>
                            <version>3.5.0</version>
                        helm install cache oci://ghcr.io/somebody/charts/redis-ha --version 1.9.0 --wait
                        """);
        assertThat(shell("cat pom.xml plugin.yaml generated CHANGELOG.md " + PROJECT))
                .contains("<version>1.10.0-SNAPSHOT<", "version: 1.10.0\nversion: 1.10.0\n", "VERSION = \"1.10.0\";")
                .contains("# Changelog\n\n## 1.10.0\n\n## 1.9.0\n");
        assertThat(checkout.resolve(RELEASED + "versions.txt"))
                .content()
                .endsWith("1.9.0  " + shell("git rev-parse --short=8 'v1.9.0^{commit}'"));
        assertThat(checkout.resolve("schemas/earlier-defaults.yaml"))
                .hasContent(
                        "\"1.8\": {}\n\"1.9\":\n  default:\n    image.tag: 8.1\n  profile valkey:\n    image.tag: 9.0\n");
        assertThat(checkout.resolve(RELEASED + "links.txt"))
                .hasContent("docs/install.md  a text\ndocs/runbook.md#two-masters\n");
        assertThat(shell("git status --porcelain")).isEmpty();
    }

    @Test
    void an_urgent_fix_gets_its_own_version_everywhere() throws Exception {
        shell("dist/release 1.8.1");

        assertThat(shell("git show v1.8.1:plugin.yaml v1.8.1:generated")).isEqualTo("version: 1.8.1\n".repeat(2));
        assertThat(shell("cat plugin.yaml; grep '^## ' CHANGELOG.md"))
                .isEqualTo("version: 1.9.0\n## 1.9.0\n## 1.8.1\n");
    }

    @Test
    void the_next_version_gets_no_second_heading() throws Exception {
        write("CHANGELOG.md", "## 1.8.1\n\n* Fixed.\n\n## 1.9.0\n");

        shell("git commit -q -a -m Fix && dist/release 1.8.1");

        assertThat(shell("grep '^## ' CHANGELOG.md")).isEqualTo("## 1.8.1\n## 1.9.0\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"https://GitHub.com/Somebody/redisha/", "ssh://git@ssh.github.com:443/Somebody/redisha.git"})
    void a_dry_run_shows_the_address_that_it_has_read_from_the_origin(String origin) throws Exception {
        assertThat(shell("git remote set-url origin " + origin + " && dist/release --dry-run 1.9.0"))
                .contains("https://github.com/Somebody/redisha ");
    }

    @Test
    void an_expected_output_may_change_only_in_its_version() throws Exception {
        String golden = "src/test/resources/golden/output.txt";
        write(golden, "exit 0\nversion: 1.9.0\n");
        shell("git add -A && git commit -q -m Golden");

        Sandbox.executable(folder.resolve("bin/mvn"), "{ echo exit 2; cat plugin.yaml; } >" + golden + "\n");
        Outcome refused = run("dist/release 1.9.0");
        Sandbox.executable(folder.resolve("bin/mvn"), "{ echo exit 0; cat plugin.yaml; } >" + golden + "\n");
        shell("dist/release 1.9.0");

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).contains("+exit 2", "more than the version");
        assertThat(checkout.resolve(golden)).hasContent("exit 0\nversion: 1.10.0\n");
    }

    @Test
    void a_pre_release_changes_only_the_version_of_its_tag() throws Exception {
        shell("dist/release 1.9.0-rc1");

        assertThat(shell("git show v1.9.0-rc1:pom.xml")).contains("<version>1.9.0-rc1<");
        assertThat(shell("git diff --name-only HEAD~2 v1.9.0-rc1")).isEqualTo("pom.xml\n");
        assertThat(shell("git diff HEAD~2")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    :                              | --dry-run 1.9.0 | 0 | Release 1.9.0
                    echo 'exit 1' >>../bin/mvn     | 1.9.0           | 2 | Maven has failed
                    echo 'exit 1' >>../bin/java    | 1.9.0           | 1 | Recording
                    :                              | v1.9.0          | 2 | give one version
                    :                              | 1.9.0-SNAPSHOT  | 2 | give one version
                    :                              | 1.8.0           | 2 | 1.8.0 is released already
                    :                              | 2.0.0           | 2 | lists no change under '## 2.0.0'
                    git tag v1.9.0                 | 1.9.0           | 2 | the tag v1.9.0 exists
                    touch mine                     | 1.9.0           | 2 | the checkout has changes
                    git remote remove origin       | 1.9.0           | 2 | git remote add origin
                    git remote set-url origin ../a | 1.9.0           | 2 | git remote set-url origin
                    git checkout -q --detach       | 1.9.0           | 2 | no branch
                    """)
    void a_dry_run_and_a_failure_change_nothing(String before, String arguments, int exitCode, String message)
            throws Exception {
        String state = "git for-each-ref; git status --porcelain --ignored";
        String earlier = shell(before + "; " + state);

        Outcome outcome = run("dist/release " + arguments);

        assertThat(outcome.exitCode()).as(outcome.err()).isEqualTo(exitCode);
        assertThat(outcome.out() + outcome.err()).contains(message);
        assertThat(shell(state)).isEqualTo(earlier);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(checkout.resolve(file).getParent());
        Files.writeString(checkout.resolve(file), text);
    }

    private String shell(String script) throws Exception {
        Outcome outcome = run(script);
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        return outcome.out();
    }

    private Outcome run(String script) throws Exception {
        Map<String, String> variables = Map.of(
                "PATH",
                folder.resolve("bin") + ":" + System.getenv("PATH"),
                "JAVA_HOME",
                folder.toString(),
                "GIT_CONFIG_GLOBAL",
                "/dev/null");
        return Checkout.run(checkout, variables, new byte[0], List.of("sh", "-ec", script));
    }
}
