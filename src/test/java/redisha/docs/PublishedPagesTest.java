package redisha.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import redisha.build.RepositoryTest;
import redisha.support.Checkout;
import redisha.support.Checkout.Outcome;

/** What a release makes of the pages as they are today. {@code dist/address-pages} lists the conventions that they must follow. */
class PublishedPagesTest {
    private static final String CHART = "oci://ghcr.io/somebody/charts/redis-ha --version ";

    @Test
    void the_pages_install_the_newest_published_chart_and_keep_no_placeholder(@TempDir Path copy) throws Exception {
        List<Path> pages = RepositoryTest.FILES.stream()
                .filter(file -> file.toString()
                        .matches("(README.*|SECURITY|CONTRIBUTING|docs/.*|examples/.*)[.]md|dist/argocd/.*"))
                .toList();
        for (Path page : pages) {
            Files.createDirectories(copy.resolve(page).getParent());
            Files.copy(page, copy.resolve(page));
        }

        run(copy, "", "dist/address-pages", "Somebody/redisha", "98.0.0");
        run(copy, "", "dist/address-pages", "Somebody/redisha", "99.0.0");

        for (String page : List.of("README.md", "README.ja.md", "docs/install.md")) {
            assertThat(copy.resolve(page)).content(UTF_8).contains("helm install cache " + CHART + "99.0.0 ");
        }
        for (Path page : pages) {
            if (!page.endsWith("CONTRIBUTING.md")) {
                assertThat(Files.readAllLines(copy.resolve(page)))
                        .as("%s: see dist/address-pages", page)
                        .noneMatch(line -> line.matches(".*(\\bOWNER\\b|<!-- unpublished|98[.]0[.]0).*"))
                        .noneMatch(line -> line.matches(".*(redisha@|rev: )main.*"))
                        .noneMatch(line -> line.matches(".*helm (install|upgrade|template) [^`]* charts/redis-ha.*"));
            }
        }
    }

    @Test
    void artifact_hub_gets_the_first_sentence_of_each_change_as_plain_text() throws Exception {
        String changelog =
                """
                ## 1.3.0

                * Later.

                ## 1.2.0

                **Fixed**

                * **The guard's `log`: quiet.** It was loud.
                * A [page](a.md#b) and
                  [another](c.md) have "quotes" and a # sign.
                * It keeps `cp a/. **`. It used to hide it.

                ## 1.1.0

                * Earlier.
                """;

        Map<String, String> annotations = new Yaml().load(run(Path.of("."), changelog, "dist/changes", "1.2.0-rc1"));

        assertThat(new Yaml().<List<String>>load(annotations.get("artifacthub.io/changes")))
                .containsExactly(
                        "The guard's log: quiet.",
                        "A page and another have \"quotes\" and a # sign.",
                        "It keeps cp a/. **.");
    }

    /** {@code dist/package} adds the changes there. */
    @Test
    void the_annotations_are_the_last_key_of_the_chart() throws Exception {
        Map<String, Object> chart = new Yaml().load(Files.readString(Path.of("charts/redis-ha/Chart.yaml")));

        assertThat(List.copyOf(chart.keySet())).endsWith("annotations");
    }

    private static String run(Path folder, String input, String script, String... arguments) throws Exception {
        List<String> command =
                new ArrayList<>(List.of(Path.of(script).toAbsolutePath().toString()));
        command.addAll(List.of(arguments));
        Outcome outcome = Checkout.run(folder, Map.of(), input.getBytes(UTF_8), command);
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        return outcome.out();
    }
}
