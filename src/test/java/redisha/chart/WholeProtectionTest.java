package redisha.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.command.Main;

/** Values that ask for protection get all of it or are refused, by {@code render} and by the chart. */
class WholeProtectionTest {
    private static final String LOGIN = "{auth: true, existingSecret: old}";

    /** A fault of each kind, in values that work with DandyDeveloper's chart. */
    private static final String HALVES =
            """
            auth: false
            networkPolicy: {enabled: true, allowedClients: [shop]}
            haproxy: {enabled: true}
            redis: {containerMemroy: 4Gi}
            restore: {ssh: {source: 'me@host:/dump.rdb', key: k}}
            """;

    @TempDir
    private static Path folder;

    private static Installation chart;

    private record Run(int exitCode, String errors) {}

    @BeforeAll
    static void make() {
        chart = Installation.of(folder, Given.profile("recommended"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            networkPolicy: {client: [{namespace: shop}]}                    | networkPolicy.client: unknown key
            networkPolicy: {allowedClients: [{namespace: shop}]}            | networkPolicy.allowedClients: unknown key
            networkPolicy: {allowExternal: false}                           | networkPolicy.allowExternal: unknown key
            networkPolicy: {clients: [{}], ingressRules: [{from: [a]}]}     | ingressRules[0].from: unknown key
            haproxy: {networkPolicy: {clients: [{namespace: shop}]}}        | haproxy.networkPolicy.clients: unknown key
            haproxy: {clients: [{namespace: shop}]}                         | haproxy.clients: unknown key
            clients: [{namespace: shop}]                                    | clients: unknown key
            security: {networkPolicy: {enabled: true}}                      | security: unknown key
            security: {tls: {enabled: true}}                                | security: unknown key
            redis: {containerMemroy: 4Gi}                                   | redis.containerMemroy: unknown key
            prometheusOperater: {enabled: true}                             | prometheusOperater: unknown key
            standby: {enabled: please, host: east}                          | standby
            networkPolicy: {enabled: true}                                  | [open-proxy]
            haproxy: {networkPolicy: {enabled: true}}                       | [open-members]
            networkPolicy: {clients: [{}], enabled: false}, haproxy: {networkPolicy: {enabled: false}} | [open-members]
            networkPolicy: {ingressRules: [{selectors: [{podSelector: {}}]}]} | networkPolicy.ingressRules: has no effect
            networkPolicy: {clients: []}                                    | [empty-protection]
            networkPolicy: {clients: null}                                  | [empty-protection]
            networkPolicy: {enabled: null}                                  | [empty-protection]
            networkPolicy: {clients: [{podLabels: {app: null}}]}            | podLabels
            auth: null, existingSecret: null                                | [empty-protection]
            tls: {enabled: ""}                                              | [empty-protection]
            persistentVolume: {enabled: null}                               | [empty-protection]
            tls: {enabled: true, secretName: t}, redis: {port: 6379, tlsPort: null}, sentinel: {port: 26379, tlsPort: null}, haproxy: {enabled: false} | [unused-tls]
            restore: {ssh: {source: 'me@host:/dump.rdb', key: k}}           | [unchecked-host]
            passwordSecret: new                                             | [two-secrets]
            passwordSecret: old, auth: false                                | [unused-password]
            """)
    void both_refuse_what_would_protect_less_than_it_asks_for(String values, String message) throws IOException {
        Given given = given(LOGIN, "{replicas: 3, hardAntiAffinity: true, " + values + "}");

        Run render = render(given);

        assertThat(render.exitCode()).as(render.errors()).isEqualTo(2);
        assertThat(render.errors()).contains(message);
        assertThatThrownBy(() -> chart.template("cache", given)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{networkPolicy: {enabled: true}, ignoreChecks: {open-proxy: a mesh guards it}}",
                "{networkPolicy: {enabled: true}, haproxy: {networkPolicy: {enabled: false}}}",
                "{networkPolicy: {enabled: true}, haproxy: {enabled: false}}",
                "{networkPolicy: {enabled: false, clients: [], ingressRules: [{}]}, passwordSecret: old}",
                "{global: {networkPolicy: {create: true}, clients: [a]}, worker: {networkPolicy: {enabled: false}},"
                        + " replicas: 3, hardAntiAffinity: true}",
                "{clients: &c [{namespace: shop}], containerMemory: &m 1Gi, networkPolicy: {clients: *c},"
                        + " redis: {containerMemory: *m, config: {maxmemory-policy: noeviction}}}",
                "{shared: &s {networkPolicy: {clients: [{namespace: shop}]}}, <<: *s, replicas: 3}"
            })
    void both_accept_a_decision_an_anchor_and_the_keys_of_a_parent(String values) throws IOException {
        Given given = given(LOGIN, values);

        Run render = render(given);

        assertThat(render.exitCode()).as(render.errors()).isZero();
        assertThat(chart.template("cache", given)).containsKey("StatefulSet/cache-redis-ha-server");
    }

    @Test
    void under_the_profile_redis_ha_the_faults_are_warnings() throws IOException {
        Given given = given(HALVES + "profile: redis-ha");

        Run render = render(given);

        assertThat(render.exitCode()).as(render.errors()).isZero();
        assertWarns(render.errors());
        assertWarns(Installation.removeWarnings(chart.template("cache", given)));
    }

    @Test
    void in_a_chart_that_adopts_the_faults_are_warnings(@TempDir Path own) throws IOException {
        Installation adopting = generated(own, HALVES, "--adopt", "redis-ha");

        assertWarns(Installation.removeWarnings(adopting.template("cache", given(HALVES))));
    }

    private static void assertWarns(String text) {
        assertThat(text).contains("[open-proxy]", "[unchecked-host]", "allowedClients", "containerMemroy");
    }

    @Test
    void a_frozen_short_key_holds_what_it_sets(@TempDir Path own) throws IOException {
        Installation frozen = generated(
                own,
                "{passwordSecret: pw, tls: {enabled: true, secretName: t}, networkPolicy: {clients: [{}]}}",
                "--freeze",
                "passwordSecret,tls.enabled,networkPolicy");

        assertThat(frozen.template("cache", given("{authKey: other, tls: {secretName: mine}}")))
                .containsKey("StatefulSet/cache-redis-ha-server");
        assertThatThrownBy(
                        () -> frozen.template(
                                "cache",
                                given(
                                        "{sentinel: {auth: false}, haproxy: {tls: {enabled: false}, networkPolicy: {enabled: false}}}")))
                .hasMessageContainingAll(
                        "sentinel.auth is frozen",
                        "without --freeze passwordSecret.",
                        "haproxy.tls.enabled is frozen",
                        "haproxy.networkPolicy.enabled is frozen");
    }

    @Test
    void an_empty_value_does_not_remove_the_protection_of_a_generated_chart(@TempDir Path own) throws IOException {
        Installation generated = generated(own, "{passwordSecret: pw, tls: {enabled: true, issuerRef: {name: ca}}}");

        assertThatThrownBy(() -> generated.template("cache", given("tls: {enabled: null, issuerRef: {name: ''}}")))
                .hasMessageContaining("[empty-protection]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            argo-cd  | {passwordSecret: mine}
            redis-ha | {passwordSecret: p, networkPolicy: {clients: [{}]}, prometheusOperator: {enabled: true}}
            redis-ha | {passwordSecret: p, networkPolicy: {clients: [{}], monitoring: false}, prometheusOperator: {enabled: true}}
            home-lab | {passwordSecret: p, redis: {containerMemory: 1Gi}}
            home-lab | {passwordSecret: p, sentinel: {resources: {limits: {memory: 1Gi}}}}
            """)
    void short_keys_win_over_the_profile_of_a_generated_chart(String profile, String values, @TempDir Path own)
            throws IOException {
        Given given = given(values);

        Map<String, Object> installed =
                Installation.of(own, Given.profile(profile)).template("cache", given);

        Installation.assertSame(
                installed, Given.file(profile, given.files().get(0)).render("cache", "prod"));
    }

    private static Installation generated(Path own, String values, String... options) throws IOException {
        Run run = run(Stream.concat(
                Stream.of(
                        "chart",
                        "-d",
                        own.toString(),
                        "-f",
                        given(values).files().get(0)),
                Stream.of(options)));
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return new Installation(own.resolve("redis-ha"));
    }

    private static Run render(Given given) {
        return run(Stream.concat(Stream.of("render"), given.files().stream().flatMap(file -> Stream.of("-f", file))));
    }

    private static Run run(Stream<String> arguments) {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int exitCode = Main.run(
                InputStream.nullInputStream(),
                new PrintStream(new ByteArrayOutputStream(), false, UTF_8),
                new PrintStream(errors, true, UTF_8),
                arguments.toArray(String[]::new));
        return new Run(exitCode, errors.toString(UTF_8));
    }

    private static Given given(String... texts) throws IOException {
        String[] files = new String[texts.length];
        for (int i = 0; i < texts.length; i++) {
            files[i] = Files.writeString(Files.createTempFile(folder, "values", ".yaml"), texts[i])
                    .toString();
        }
        return new Given(List.of(), List.of(files), "", List.of());
    }
}
