package redisha.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.command.Main;
import redisha.yaml.JsonWriter;

/** The warnings and the signals to the pods when logins change. {@link UpdatesTest} has the refusals. */
@Tag("slow")
@Tag("gate")
class LostLoginsTest {
    private static final String SET = "StatefulSet/cache-redis-ha-server";
    static final Map<String, String> WORDS = Map.of(
            "REDIS", "auth: true, existingSecret: s",
            "SENTINEL", "sentinel: {auth: true, existingSecret: s}",
            "USERS", "acl: {defaultUser: false, users: [{name: app, rules: +ping, existingSecret: s}]}");

    @TempDir
    private Path folder;

    @Test
    void from_warns_of_lost_tls_and_of_the_open_port_while_a_password_is_switched_on() throws IOException {
        Path installed = installed("{auth: false, redis: {tlsPort: 6380}, tls: {secretName: t}}");

        assertThat(redisha("render", "cache", "--set=auth=true,existingSecret=s", "--from", installed.toString()))
                .startsWith("exit 0")
                .containsOnlyOnce("switch off redis.tlsPort of")
                .contains("stays open to clients without the password until 900 s");
    }

    @Test
    void a_chart_may_leave_the_password_to_its_installation() throws IOException {
        String from = installed("{REDIS}").toString();

        assertThat(redisha(
                        "chart",
                        "cache",
                        "--from",
                        from,
                        "-d",
                        folder.resolve("out").toString()))
                .startsWith("exit 0")
                .containsPattern("warning: .*StatefulSet cache-redis-ha-server has a login");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {REDIS, sentinel: {openToChanges: true}}              | true
                    {REDIS}                                               | false
                    {REDIS, SENTINEL}                                     | false
                    {REDIS, sentinel: {openToChanges: true, auth: false}} | false
                    {auth: false}                                         | false
                    """)
    void a_sentinel_that_is_open_to_changes_beside_a_redis_with_a_password_is_a_warning(String yaml, boolean warns)
            throws IOException {
        String said = redisha("render", "-f", given("values.yaml", yaml).files().get(0));

        assertThat(said).startsWith("exit 0");
        assertThat(said.contains("Sentinel has no password")).as(said).isEqualTo(warns);
    }

    @Test
    void the_exporter_mounts_its_own_login_and_no_other() throws IOException {
        Path set = installed("{REDIS, USERS, exporter: {enabled: true}}");

        assertThat(Files.readString(set).replaceFirst("(?s).*\"name\": \"redis-exporter\"(.*)\"volumes\".*", "$1"))
                .containsOnlyOnce("\"mountPath\"")
                .contains("\"subPath\": \"exporter.json\"")
                .doesNotContain("secretKeyRef");
    }

    private Path installed(String yaml) throws IOException {
        Object set = given("before.yaml", yaml).render("cache", "prod").get(SET);
        return Files.writeString(folder.resolve("installed.json"), JsonWriter.compact(set));
    }

    private Given given(String name, String yaml) throws IOException {
        String text = yaml;
        for (Map.Entry<String, String> word : WORDS.entrySet()) {
            text = text.replace(word.getKey(), word.getValue());
        }
        return new Given(
                List.of(), List.of(Files.writeString(folder.resolve(name), text).toString()), "", List.of());
    }

    /** The exit code and standard error. */
    private static String redisha(String... arguments) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = Main.run(
                InputStream.nullInputStream(),
                new PrintStream(OutputStream.nullOutputStream()),
                new PrintStream(err, true, UTF_8),
                Stream.concat(Stream.of(arguments), Stream.of("-n", "prod")).toArray(String[]::new));
        return "exit " + code + "\n" + err.toString(UTF_8);
    }
}
