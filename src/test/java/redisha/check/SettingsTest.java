package redisha.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.command.Main;
import redisha.support.Checkout;
import redisha.support.GoldenFile;
import redisha.support.Programs;
import redisha.support.RenderResult;

/** Settings of Redis and Sentinel in values: redisha and the real servers agree on which are wrong. */
class SettingsTest {
    private static final Path FOLDER = Path.of("src/test/resources/settings");
    private static final String REFUSED = "FATAL CONFIG FILE ERROR";
    private static final String IMAGE = "image: {tag: 7.0.15-alpine}";

    @TempDir
    private Path folder;

    @Test
    @Tag("servers")
    void wrong_settings_are_refused_before_anything_is_rendered() throws Exception {
        StringBuilder messages = new StringBuilder();
        List<String> settings = Files.readAllLines(FOLDER.resolve("wrong.txt")).stream()
                .filter(line -> !line.startsWith(" "))
                .toList();
        for (String setting : settings) {
            String[] words = setting.split(" ", 3);
            RenderResult refused =
                    RenderResult.of(IMAGE, words[0] + ":", "  config:", "    " + words[1] + ": " + quoted(words[2]));
            assertThat(refused.refusal()).isNotEmpty();
            messages.append(setting).append("\n  ").append(refused.errors().replace("<stdin>:", ""));
            assertThat(started(words[0], List.of(line(words[0], words[1], words[2]))))
                    .as(setting)
                    .contains(REFUSED);
        }

        assertThat(settings).hasSizeGreaterThanOrEqualTo(40);
        GoldenFile.holds(FOLDER.resolve("wrong.txt"), messages.toString());
    }

    @Test
    @Tag("servers")
    void right_settings_are_accepted() throws Exception {
        List<List<String>> rows = Files.readAllLines(FOLDER.resolve("right.txt")).stream()
                .filter(row -> !row.startsWith("#"))
                .map(row -> List.of(row.split(" \\| ")))
                .toList();
        int settings = 0;
        for (String server : List.of("redis", "sentinel")) {
            List<String> lines = new ArrayList<>();
            for (int column = 2; column < 12; column++) {
                List<String> values = new ArrayList<>(List.of(IMAGE, server + ":", "  config:"));
                List<String> expected = new ArrayList<>();
                for (List<String> row : rows) {
                    if (row.get(0).equals(server) && row.size() > column) {
                        values.add("    " + row.get(1) + ": " + quoted(row.get(column)));
                        expected.add(line(server, row.get(1), row.get(column))
                                .replace(
                                        ">secret",
                                        "#2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b"));
                    }
                }
                if (!expected.isEmpty()) {
                    RenderResult rendered = RenderResult.of(values.toArray(String[]::new));
                    assertThat(rendered.exitCode()).as(rendered.errors()).isZero();
                    assertThat(rendered.errors()).doesNotContain("unknown");
                    assertThat(Main.run(
                                    new ByteArrayInputStream(rendered.output().getBytes(UTF_8)),
                                    System.out,
                                    System.out,
                                    "validate",
                                    "-",
                                    "--only",
                                    "ha/directive-refused",
                                    "--fail-on",
                                    "warning"))
                            .isZero();
                    assertThat(rendered.lines(server + ".conf")).containsAll(expected);
                }
                lines.addAll(expected);
            }
            assertThat(started(server, lines)).doesNotContain(REFUSED).contains("not listen anywhere");
            settings += lines.size();
        }
        assertThat(settings).isGreaterThanOrEqualTo(400);
    }

    @Test
    void a_name_that_may_be_newer_than_redisha_is_a_warning() {
        String unknown = " is unknown to redisha; Redis does not start with it, unless it is new or of a module.";

        RenderResult foreign = RenderResult.of(IMAGE, "redis: {config: {brand-new-setting: 1}}");
        assertThat(foreign.exitCode()).isZero();
        assertThat(foreign.errors()).contains("<stdin>:2:18: warning: redis.config.brand-new-setting:" + unknown);
        for (String values : List.of(
                "{image: {tag: 99.1.0}, redis: {config: {maxmemroy: 1gb}}}",
                "redis: {config: {loadmodule: /a.so, maxmemroy: 1gb}}")) {
            RenderResult newer = RenderResult.of(values);
            assertThat(newer.exitCode()).as(newer.errors()).isZero();
            assertThat(newer.errors()).contains("redis.config.maxmemroy:" + unknown + " Did you mean 'maxmemory'?");
        }
        assertThat(RenderResult.of("{image: {tag: '5'}, redis: {config: {maxmemory: 1gb}}}")
                        .errors())
                .as("an image older than the table")
                .doesNotContain("maxmemory");
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** As sentinel.conf has it; a wrong name is taken for one that is about a master. */
    private static String line(String server, String name, String value) {
        boolean ofServer = server.equals("redis") || name.matches("loglevel|maxclients?");
        boolean ofSentinel = name.matches("announce-.*|resolve-.*|sentinel-.*|deny-.*");
        return (ofServer ? "" : "sentinel ") + name + (ofServer || ofSentinel ? " " : " mymaster ") + value;
    }

    /** What a real server says of these lines before it ends, because it has nowhere to listen. */
    private String started(String server, List<String> lines) throws Exception {
        Path conf = folder.resolve(server + ".conf");
        List<String> all = new ArrayList<>(lines);
        if (server.equals("sentinel")) {
            all.add(0, "sentinel monitor mymaster 127.0.0.1 1 1");
        }
        all.add("port 0");
        Files.write(conf, all);
        Checkout.Outcome outcome = Checkout.run(
                folder,
                Map.of(),
                new byte[0],
                List.of(
                        Programs.path(server.equals("redis") ? "redis-server" : "redis-sentinel")
                                .toString(),
                        conf.toString()));
        return outcome.out() + outcome.err();
    }
}
