package redisha.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code redisha validate} on the forms that people and other tools write. In the tables, a tilde ends a line. */
@Tag("slow")
class OtherManifestsTest {
    private static final Path FOLDER = Path.of("src/test/resources/other-manifests");

    @ParameterizedTest
    @CsvSource(
            delimiterString = " : ",
            textBlock =
                    """
            false : f() {~  WRITE~}
            false : f() { WRITE; }
            false : function f {~  WRITE~}
            false : f()~{~  WRITE~}~g() {~  f~}
            false : f() {~  WRITE~}~if [ $N = 2 ]; then~  f~fi
            false : [ $N = 2 ] && WRITE
            false : case $N in~2) WRITE ;;~esac
            true  : WRITE
            true  : cd /data && WRITE
            true  : f() {~  WRITE~}~g() { f; }~g
            """)
    void priority_0_counts_when_every_pod_writes_it(boolean found, String script) throws IOException {
        String written = script.replace("WRITE", "echo \"replica-priority 0\" >> /data/redis.conf");
        assertThat(release("", written, "").contains("[ha/replica-never-promoted]"))
                .isEqualTo(found);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " : ",
            quoteCharacter = '^',
            textBlock =
                    """
            false : redis-bound-to-loopback : ^^ : f() {~  echo "bind 127.0.0.1" >> /data/redis.conf~}
            true  : redis-bound-to-loopback : ^^ : on_a() {~  echo "bind 127.0.0.1" >> /data/redis.conf~}~on_$1
            true  : literal-password : ^^ : REDIS_PASSWORD=hunter2
            true  : literal-password : ^^ : export REDISCLI_AUTH='hunter2'
            true  : literal-password : ^^ : P="hunter2"~echo "requirepass $P" >> /data/redis.conf
            true  : literal-password : ^^ : redis-cli -a hunter2 ping
            false : literal-password : ^^ : PASSWORD=$(cat /secret)~AUTH="-a $PASSWORD"~USE_AUTH=true
            true  : password-not-expanded : requirepass ${PASSWORD} : true
            true  : password-not-expanded : masterauth "$(PASSWORD)" : sed -i s/a/b/ /data/redis.conf
            true  : password-not-expanded : ^^ : echo 'requirepass $PASSWORD' >> /data/redis.conf
            false : password-not-expanded : ^^ : echo "requirepass $PASSWORD" >> /data/redis.conf
            false : password-not-expanded : requirepass $PASSWORD : sed -i "s/.PASSWORD/$P/" /data/redis.conf
            """)
    void scripts_are_read_as_the_shell_runs_them(boolean found, String rule, String conf, String script)
            throws IOException {
        String report = release(conf, script, "");
        assertThat(report.contains("[ha/" + rule + "]")).as(report).isEqualTo(found);
        assertThat(report).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " : ",
            textBlock =
                    """
            true  : master or not : backend b~server-template r 3 kv:6379 check
            true  : trusts every server : backend b~ROLE~server-template r 0-2 _redis._tcp.kv check
            true  : asked on port 6380 : listen b~ROLE~server r ipv4@kv:6380 check
            true  : asked on port 6380 : backend b~ROLE~server r kv:6379 check port 6380
            true  : former master : backend b~ROLE~server-template r 3 kv:6379 check
            false : former master : backend b from closing~ROLE~server-template r 3 kv:6379 check
            true  : 1 votes of 3 : backend v~VOTE~server-template s 9 kv:26379 check~frontend f~acl a nbsrv(v) ge 1
            false : votes of : backend v~VOTE~server-template s 9 kv:26379 check~frontend f~acl a nbsrv(v) ge 2
            """)
    void haproxy_rules_see_every_server(boolean found, String message, String config) throws IOException {
        String report = release(
                "",
                "",
                config.replace("ROLE", "tcp-check expect string role:master")
                        .replace("VOTE", "tcp-check send 'SENTINEL get-master-addr-by-name kv'"));
        assertThat(report.contains(message)).as(report).isEqualTo(found);
    }

    @Test
    void an_announce_service_of_pods_without_probes_is_a_warning() throws IOException {
        assertThat(release("", "", "")).containsPattern("warning .*announce-service-hides-unready");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            v1 | watts: 5    | exit 0
            v1 | watts: null | exit 0
            v1 | watts: 0    | schema/range
            v1 | wats: 5     | schema/unknown-key
            v0 | watts: 5    | does not serve v0
            v2 | a: b        | schema/no-schema
            """)
    void definitions_in_the_input_are_used(String version, String field, String expected) throws IOException {
        String lamp = "{apiVersion: example.com/%s, kind: Lamp, metadata: {name: a, namespace: b}, %s}"
                .formatted(version, field);
        assertThat(validate(lamp + "\n---\n" + Files.readString(FOLDER.resolve("definition.yaml")), "-"))
                .contains(expected);
    }

    @Test
    void the_core_group_may_be_written_with_a_slash() {
        String map = "{apiVersion: /v1, kind: ConfigMap, metadata: {name: a}, %s: {}}";
        assertThat(validate(map.formatted("data"), "-")).contains("exit 0");
        assertThat(validate(map.formatted("dta"), "-")).contains("schema/unknown-key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n"})
    void a_kustomization_alone_passes(String head, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("kustomization.yaml"), head + "resources: [a.yaml]\n");
        Files.writeString(folder.resolve("a.yaml"), "{apiVersion: v1, kind: Namespace, metadata: {name: a}}");
        assertThat(validate("", file.toString())).contains("0 objects", "exit 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1, kind: ConfigMap, metadata: {name: %s}", "a.b/v1, kind: %s, metadata: {name: a}"})
    void a_name_cannot_begin_a_line_of_the_report(String object) {
        assertThat(validate("{apiVersion: " + object.formatted("\"a\\n```\\e[2J\"") + "}", "-"))
                .contains("a\\u000a...")
                .doesNotContain("\n```", Character.toString(27));
    }

    private static String release(String conf, String script, String proxy) throws IOException {
        String report = validate(
                Files.readString(FOLDER.resolve("release.yaml"))
                        .replace("#CONF", conf)
                        .replace("#SCRIPT", script.replace("~", "\n          "))
                        .replace("#PROXY", proxy.replace("~", "\n    ")),
                "-");
        assertThat(report).contains("8 objects");
        return report;
    }

    private static String validate(String stdin, String path) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes);
        int exitCode = Main.run(
                new ByteArrayInputStream(stdin.getBytes(StandardCharsets.UTF_8)),
                out,
                out,
                "validate",
                "--strict",
                path);
        return bytes.toString(StandardCharsets.UTF_8) + "exit " + exitCode;
    }
}
