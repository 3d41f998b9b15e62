package redisha.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.compare.GitRepository.LOGIN;
import static redisha.compare.GitRepository.TLS;
import static redisha.compare.GitRepository.argo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import redisha.support.Checkout;
import redisha.support.Checkout.Outcome;

/** The job of docs/validate.md, in a checkout such as GitLab's runner makes. */
@Tag("servers")
class GitLabJobTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"main", "feature"})
    void it_fails_for_tls_in_any_commit_of_a_push(String branch) throws Exception {
        GitRepository git = GitRepository.in(folder.resolve("origin"));
        git.commit("app.yaml", argo("cache", LOGIN));
        git.run("git tag before; git checkout -qB " + branch);
        git.commit("app.yaml", argo("cache", TLS));
        git.run("commit; git clone -q . ../job; git -C ../job checkout -q --detach");
        Path job = folder.resolve("job");
        new Checkout(Files.createDirectory(job.resolve(".redisha")));
        String yaml =
                Files.readString(Path.of("docs/validate.md")).replaceFirst("(?s).*?```yaml\n(redisha:.*?)```.*", "$1");
        Map<String, Map<String, List<String>>> jobs = new Yaml().load(yaml);
        List<String> script = jobs.get("redisha").get("script");

        Outcome outcome = Checkout.run(
                job,
                Map.of("CI_DEFAULT_BRANCH", "main", "CI_COMMIT_BRANCH", branch, "CI_COMMIT_BEFORE_SHA", "before"),
                new byte[0],
                List.of("sh", "-ec", String.join("\n", script.subList(1, script.size()))));

        assertThat(script.getFirst()).as("the line that this test replaces").startsWith("git clone");
        assertThat(outcome.exitCode()).as(outcome.toString()).isEqualTo(1);
        assertThat(job.resolve("redisha.xml")).content().contains("ha/change-splits-members");
    }
}
