package redisha.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.compare.GitRepository.LOGIN;
import static redisha.compare.GitRepository.TLS;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.support.Cases;
import redisha.support.CommandRun;

/** No fatal change passes, whatever moves or is renamed with it, and however much of the history the clone has. */
@Tag("servers")
@Tag("gate")
@Tag("cases")
class RandomChangesTest {
    private static final List<String> FATAL = List.of(
            TLS,
            LOGIN + ", redis: {port: 6380}",
            LOGIN + ", redis: {masterGroupName: other}",
            LOGIN + ", persistentVolume: {size: 20Gi}",
            LOGIN + ", haproxy: {enabled: false}",
            LOGIN + ", fullnameOverride: other");

    @TempDir
    Path folder;

    private enum Form {
        FLUX,
        ARGO_CD,
        VALUES,
        RELEASE_FROM,
        MANIFESTS;

        String text(String name, String cluster, String values) {
            return switch (this) {
                case FLUX -> GitRepository.flux(name, values);
                case ARGO_CD -> GitRepository.argo(name, "2.x", cluster, values);
                case VALUES, RELEASE_FROM -> "{" + values + "}\n";
                case MANIFESTS -> GitRepository.manifests(name, values);
            };
        }

        List<Object> input(Path top, Path file, Random random) {
            return switch (this) {
                case VALUES -> List.of("-f", file);
                case RELEASE_FROM -> List.of("--release-from", random.nextBoolean() ? file : file.getParent());
                case FLUX, ARGO_CD ->
                    pick(random, List.of(List.of(top), List.of(file.getParent()), List.of(file), List.of("-f", file)));
                case MANIFESTS -> List.of(pick(random, List.of(top, file.getParent(), file)));
            };
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, Cases.of(8, 300));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void a_fatal_change_never_passes(int seed) throws Exception {
        Random random = new Random(seed * 7919L);
        Form form = Form.values()[seed % Form.values().length];
        GitRepository git = GitRepository.in(folder.resolve("origin"));
        List<String> clusters = List.of("eu", "us", "asia").subList(0, 1 + random.nextInt(3));
        for (String cluster : clusters) {
            git.write("apps/" + cluster + "/cache.yaml", form.text("cache", cluster, LOGIN));
        }
        git.run("commit; git checkout -q -b change");

        String changed = "";
        String fatal = pick(random, clusters);
        for (String cluster : clusters) {
            String name = random.nextInt(4) == 0 ? "renamed" : "cache";
            String file = pick(random, List.of("apps/", "apps/prod-", "clusters/")) + cluster + "/"
                    + pick(random, List.of("cache", name, name)) + ".yaml";
            // With so many new lines, Git no longer sees that the file has moved.
            String comments =
                    "# A line that says why this release is needed.\n".repeat(random.nextInt(3) == 0 ? 50 : 0);
            Files.delete(git.file("apps/" + cluster + "/cache.yaml"));
            git.write(file, comments + form.text(name, cluster, cluster.equals(fatal) ? pick(random, FATAL) : LOGIN));
            changed = cluster.equals(fatal) ? file : changed;
        }
        git.run("commit" + "; commit".repeat(random.nextInt(3)));
        String ofMain = pick(random, List.of("true", "commit; commit", "git merge -q --ff-only change"));
        String depth = pick(
                random, List.of("", "", "--depth 1", "--depth 1 --no-single-branch", "--depth 3 --no-single-branch"));
        git.run("git checkout -q main; " + ofMain + "; git clone -q -b change " + depth + " \"file://$PWD\" ../clone");

        Path clone = folder.resolve("clone");
        List<Object> arguments = new ArrayList<>(form.input(clone, clone.resolve(changed), random));
        arguments.addAll(List.of("--base", "origin/main"));
        CommandRun run = GitRepository.validate(arguments.toArray());

        assertThat(run.exitCode()).as("%s%n%s", arguments, run).isEqualTo(1);
        assertThat(run.output()).containsPattern("error .*\\[(update/|ha/change-splits|api/stateful-set-field)");
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
