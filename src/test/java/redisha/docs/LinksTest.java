package redisha.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.build.RepositoryTest.FILES;
import static redisha.build.RepositoryTest.text;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import redisha.compatibility.ReleasedVersion;

/** Every link leads somewhere: those of the pages, those that redisha prints, and those that released versions have printed. */
class LinksTest {
    /** Links to other sites are not looked at. */
    private static final Pattern LINK = Pattern.compile("]\\((?!\\w+:)([^)\\s]+)\\)");

    /** Messages, help texts and comments name pages without linking to them. */
    private static final Pattern NAME = Pattern.compile("(?:(?<![\\w/-])|(?<=/HEAD/))docs/[\\w/-]+\\.md(?:#[\\w-]+)?");

    private static final Path RELEASED = ReleasedVersion.DATA.resolve("links.txt");

    @Test
    void every_link_of_a_page_leads_to_its_file_and_section() {
        List<String> dead = new ArrayList<>();

        sources().filter(file -> file.toString().endsWith(".md")).forEach(page -> LINK.matcher(text(page))
                .results()
                .map(found -> found.group(1))
                .filter(target -> !exists(page, target))
                .forEach(target -> dead.add(page + ": " + target)));

        assertThat(dead).isEmpty();
    }

    @Test
    void every_page_that_a_file_names_exists() {
        assertThat(sources()
                        .flatMap(file ->
                                names(file).filter(name -> !exists(name)).map(name -> file + ": " + name)))
                .isEmpty();
    }

    @Test
    void what_released_versions_name_still_has_what_their_users_look_for() {
        assertThat(released()).isNotEmpty().allSatisfy(line -> {
            assertThat(line[0]).matches(LinksTest::exists);
            if (line.length > 1) {
                assertThat(text(Path.of(line[0])).contains(line[1]))
                        .as(line[0] + " has " + line[1])
                        .isTrue();
            }
        });
    }

    @Test
    void the_list_has_every_page_that_the_recorded_releases_name() {
        Stream<Path> recorded = FILES.stream()
                .filter(file -> file.getParent() != null
                        && ReleasedVersion.DATA.equals(file.getParent().getParent()));

        assertThat(recorded.flatMap(LinksTest::names).distinct())
                .isNotEmpty()
                .isSubsetOf(released().map(line -> line[0]).toList());
    }

    /** As GitHub makes them from headings. A comment in a block of code is no heading. */
    static List<String> anchors(Path page) {
        return text(page)
                .replaceAll("(?ms)^```.*?^```", "")
                .lines()
                .filter(line -> line.matches("#+ .*"))
                .map(line -> line.toLowerCase(Locale.ROOT)
                        .replaceAll("^#+ |[^\\p{L}\\d _-]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static boolean exists(String name) {
        return exists(Path.of("README.md"), name);
    }

    private static boolean exists(Path from, String target) {
        String[] parts = target.split("#", 2);
        Path file = parts[0].isEmpty() ? from : from.resolveSibling(parts[0]);
        return Files.exists(file) && (parts.length == 1 || anchors(file).contains(parts[1]));
    }

    private static Stream<String> names(Path file) {
        return NAME.matcher(text(file)).results().map(found -> found.group());
    }

    /** Test inputs may be anything. */
    private static Stream<Path> sources() {
        return FILES.stream().filter(file -> !file.startsWith("src/test/resources"));
    }

    private static Stream<String[]> released() {
        return text(RELEASED).lines().filter(line -> !line.startsWith("#")).map(line -> line.split(" +", 2));
    }
}
