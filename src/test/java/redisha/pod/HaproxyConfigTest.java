package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import redisha.render.ConfigFiles;
import redisha.support.Programs;

/** haproxy.cfg as HAProxy reads it, and what it must say. */
class HaproxyConfigTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(Variant.class)
    @Tag("servers")
    @Tag("gate")
    void haproxyAcceptsTheConfigurationOfEveryKindOfRelease(Variant variant) throws Exception {
        String certificates = Path.of("src/test/resources/tls").toRealPath().toString();
        String conf = text(variant.release())
                .replace("/tls-certs", certificates)
                .replaceAll("/usr/local/etc/haproxy(?=/[\\w?]+\\.lua)", "templates/scripts/haproxy")
                .replace("/usr/local/etc/haproxy", certificates);
        if (variant != Variant.ONE_MEMBER) {
            // One is enough to see that a name need not resolve; where DNS does not answer each costs seconds.
            conf = conf.replaceAll("cache-announce-\\d+[.]prod[.]svc:", "127.0.0.1:");
        }
        Path file = Files.writeString(folder.resolve("haproxy.cfg"), conf);

        Process check = new ProcessBuilder(Programs.path("haproxy").toString(), "-c", "-f", file.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(check.getInputStream().readAllBytes(), UTF_8);

        assertThat(check.waitFor()).as(said).isZero();
    }

    /** HAProxy's resolver would give the address to one of them, and the loss of that member would stop all clients. */
    @Test
    void the_servers_that_lead_to_the_source_may_share_its_address() {
        TestValues values = new TestValues().with("standby: {enabled: true, host: source.example}");

        assertThat(text(values.release())).containsSubsequence("backend bk_source", "allow-dup-ip", "server source_0");
    }

    @Test
    void thePortsAreThoseOfTheValues() {
        TestValues values = new TestValues();
        values.with("{redis: {port: 7000}, sentinel: {port: 26400}, haproxy: {containerPort: 7001}}");

        assertThat(text(values.release()).lines().map(String::strip))
                .contains(
                        "server R0 cache-announce-0.prod.svc:26400",
                        "server R0 cache-announce-0.prod.svc:7000",
                        "bind :7001")
                .noneMatch(line -> line.contains("26379") || line.contains("6379"));
    }

    @Test
    void aMajorityOfTheMembersElects() {
        assertThat(text(Variant.TWELVE_MEMBERS.release()))
                .contains("setenv ELECTED_11 \"{ srv_is_up(bk_redis_master/R11) }"
                        + " { nbsrv(check_if_redis_is_master_11) ge 7 }")
                .containsOnlyOnce("nbsrv(check_if_redis_is_master_11)")
                .contains("use-server R11 if \"${ELECTED_11[*]}\"");
    }

    @Test
    void whereMembersHaveNamesTheAnswerIsKnownBeforehand() {
        assertThat(text(Variant.HOST_NAMES.release()))
                .contains("set-var proc.address_0 str(cache-announce-0.prod.svc)")
                .doesNotContain("bc_dst");
    }

    @Test
    void aVoteIsLostAndWonAtOnce() {
        assertThat(text(Variant.PLAIN.release()).lines().filter(line -> line.strip()
                        .startsWith("default-server fall 1 rise 1")))
                .hasSize(3);
    }

    @Test
    void aVoteHasAWholeCheckIntervalToConnect() {
        assertThat(text(Variant.PLAIN.release()))
                .contains("default-server fall 1 rise 1 downinter \"$REDISHA_RECHECK_INTERVAL\"\n")
                .doesNotContain(" inter 250ms");
    }

    /** HAProxy 3.5 would move into an empty folder. Older versions do not start with this line unless they run as root. */
    @Test
    void lua_keeps_its_sockets_and_secrets_in_reach() {
        assertThat(text(Variant.PLAIN.release()).lines().filter(line -> !line.contains("#")))
                .containsSequence(".if feature(LUA) && version_atleast(3.5)", "  chroot /", ".endif");
    }

    /** HAProxy 3.4 refuses 'track' together with 'init-state', and the tests would not see a line that 2.6 skips. */
    @Test
    void everyVersionReadsTheSameLines() {
        assertThat(text(new TestValues()
                        .with("{join: {host: old}, haproxy: {maxThreads: null}}")
                        .release()))
                .contains(" track ")
                .doesNotContain("init-state", "\n.if version");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {}                                     | 4
                    {maxThreads: 16}                       | 16
                    {maxThreads: null}                     | ''
                    {extraConfig: "global\\n  nbthread 8"} | ''
                    """)
    void threadsAreBoundedUnlessTheUserChoosesTheirNumber(String haproxy, String most) {
        assertThat(arguments("haproxy: " + haproxy, "thread-hard-limit")).isEqualTo(most);
    }

    @ParameterizedTest
    @CsvSource({"50ms, 50", "200000us, 200", "10us, 1", "2s, 2000", "null, 1000"})
    void luaGetsItsTimesInMilliseconds(String interval, String used) {
        String yaml = "haproxy: {checkInterval: 1s, voteInterval: " + interval + "}";

        assertThat(arguments(yaml, "setenv REDISHA_VOTE_INTERVAL")).isEqualTo(used);
    }

    @Test
    void theFileIsPlain() {
        assertThat(text(Variant.PLAIN.release()).lines())
                .noneMatch(line -> line.contains("regsub") || line.length() > 160);
    }

    @ParameterizedTest
    @CsvSource({"null, 300s, 100s", "60, 60s, 20s", "'\"2\"', 2s, 1s", "0, '', ''"})
    void clientsGetTheKeepAliveOfRedis(String setting, String idle, String interval) {
        String yaml = "redis: {config: {tcp-keepalive: " + setting + "}}";

        assertThat(arguments(yaml, "clitcpka-idle")).isEqualTo(idle);
        assertThat(arguments(yaml, "clitcpka-intvl")).isEqualTo(interval);
    }

    @ParameterizedTest
    @CsvSource({"3, 250ms, 5, 6", "1, null, 3, 4", "100, 2s, 126, 127"})
    void a_connection_to_a_member_outlasts_each_silence_that_the_checks_bear(
            int fall, String fast, int idle, String count) {
        String yaml = "haproxy: {checkInterval: 1s, checkFall: %d, checkFastInterval: %s}".formatted(fall, fast);

        assertThat(arguments(yaml, "srvtcpka-idle")).isEqualTo(idle + "s");
        assertThat(arguments(yaml, "srvtcpka-cnt")).isEqualTo(count);
    }

    /** Of the last line with a keyword, which is the one that counts; empty when there is none. */
    private static String arguments(String yaml, String keyword) {
        return text(new TestValues().with(yaml).release())
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith(keyword + " "))
                .map(line -> line.substring(keyword.length() + 1))
                .reduce("", (first, second) -> second);
    }

    /** HAProxy's 'date' and Lua's 'os.time' follow the clock of the node, which can step back. */
    @Test
    void routingDoesNotReadTheWallClock() {
        Map<String, String> files = ConfigFiles.of(Variant.PLAIN.release()).mounted();

        files.keySet().removeIf(name -> !name.matches("haproxy.*[.](cfg|lua)"));

        assertThat(String.join("", files.values())).contains("core.now()").doesNotContain("date(", "os.time");
    }

    @Test
    void textOfTheUserEndsOrReplacesTheFile() throws IOException {
        TestValues values = new TestValues();
        values.with("haproxy: {extraConfig: \"frontend mine\\n  bind :7777\\n\"}");
        assertThat(text(values.release()).strip()).endsWith("frontend mine\n  bind :7777");

        values.with("haproxy: {customConfig: \"defaults\\n  mode tcp\\n\"}");
        assertThat(text(values.release()).strip()).isEqualTo("defaults\n  mode tcp");
    }

    private static String text(redisha.model.Release release) {
        return ConfigFiles.of(release).mounted().get("haproxy.cfg");
    }
}
