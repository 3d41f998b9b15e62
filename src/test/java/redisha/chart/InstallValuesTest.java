package redisha.chart;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.finding.UserError;
import redisha.manifest.KubeVersion;

/** What the real Helm takes at the install, and what it refuses. */
@Tag("slow")
class InstallValuesTest {
    private static final Given DEFAULTS = Given.profile("recommended");

    @TempDir
    private static Path folder;

    private static Installation chart;

    @BeforeAll
    static void make() {
        chart = Installation.of(folder, DEFAULTS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{replicas: 5, haproxy: {enabled: true}, exporter: {enabled: true}, redis: {config: {maxmemory: 1gb}}}",
                "haproxy: {resources: {limits: {memory: 32Mi}}}",
                "{haproxy: {resources: {}, lifecycle: {preStop: {sleep: {seconds: 3}}}}, redis: {resources: null}}",
                "sentinel: {lifecycle: {postStart: {sleep: {seconds: 3}}}}",
                "configmapTest: {image: {tag: v1}}",
                "redis: {config: {hz: 10.0}}",
                "{auth: false, existingSecret: a, redis: {tlsPort: null}, tls: {secretName: b}, persistentVolume: {size: '1e9'}}",
                "{replicas: null, image: null, redis: {port: null, config: null}, global: null, hardAntiAffinity: null}",
                "{replicas: '5', auth: 'false', standardLabels: 0, affinity: [], tolerations: {}, image: {tag: 8}}",
                "{redis: {config: {maxmemory: 4294967296}}, securityContext: {runAsUser: 1000660000}, labels: {a: 20240101}}",
                "{redis: {terminationGracePeriodSeconds: 0, minReadySeconds: 0}, haproxy: {replicas: 0}}",
                "{podDisruptionBudget: {minAvailable: 2}, haproxy: {deploymentStrategy: {type: Recreate}}}",
                "exporter: {enabled: true, port: 9000, livenessProbe: {httpGet: {port: 9121}}}",
                "splitBrainDetection: {livenessProbe: {periodSeconds: 9, timeoutSeconds: null}}",
                "haproxy: {metrics: {enabled: true}, service: {type: NodePort}}",
                "{ignoreChecks: {unknown-command: test}, redis: {disableCommands: [\"a b\\\"\\nport 1\"]}, restore: {redis: {source: 'redis://me:a%40''$+b@old:7000'}}}",
                "{enabled: true, global: {imageRegistry: example.com}, fullNameOverride: a, x-note: 1, redis: {}}",
            })
    void where_helm_differs_the_objects_are_those_of_redisha(String values) throws IOException {
        chart.assertRenders(given(values), "cache");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            replcas: 5                                    | replcas: unknown key. Did you mean 'replicas'?
            image: {tga: x}                               | Did you mean 'image.tag'?
            haproxy: {service: {typ: x}}                  | Did you mean 'haproxy.service.type'?
            redis: {hard_anti_afinity: false}             | Did you mean 'hardAntiAffinity'?
            {persistentVolume: null, size: 1Gi}           | Did you mean 'persistentVolume.size'?
            usePassword: true                             | usePassword: unknown key
            extraObjects: [{apiVersion: v1, kind: A, metadata: {name: '{{ include "redis-ha.address" . }}'}}] | docs/reference/scripts.md lists as stable
            haproxy: {replicas: three}                    | /haproxy/replicas
            image: {pullPolicy: Sometimes}                | /image/pullPolicy
            persistentVolume: {size: big}                 | /persistentVolume/size
            {auth: true, redisPassword: 1234}             | /redisPassword
            replicas: '100'                               | replicas: 100 is out of range
            {auth: true, redisPassword: "a\\nb"}          | redisPassword: holds a line break
            fullnameOverride: Cache                       | would begin with 'Cache'
            redis: {masterGroupName: a b}                 | 'a ...' is not a name
            redis: {port: 0}                              | nothing would listen
            redis: {port: 26379}                          | redis.port: wants port 26379, which sentinel.port
            haproxy: {containerPort: 8888}                | haproxy.containerPort: wants port 8888
            redis: {tlsPort: 6385}                        | tls.secretName: names no Secret
            redis: {port: 0, tlsPort: 6385}               | Give sentinel.tlsPort a port
            {redis: {tlsPort: 1}, tls: {caCertFile: ''}}  | tls.caCertFile: is empty
            haproxy: {tls: {enabled: true}}               | haproxy.tls.secretName
            exporter: {enabled: true, sslEnabled: true}   | Redis has no TLS port
            sentinel: {quorum: 4}                         | more than the 3 Sentinels
            redis: {config: {min-replicas-to-write: 3}}   | Give it at most 2
            redis: {config: {dir: /tmp}}                  | redis.config.dir
            redis: {config: {hz: "1\\nport 1"}}           | redis.config.hz: holds a line break
            tls: {secretName: x}                          | Set tls.enabled to true, or remove this key
            redis: {config: {replicaof: old 6379}}        | join.host starts a release
            {auth: false, redis: {config: {requirepass: x}}} | the rest of the release does not know
            image: {tag: 5.0.6-alpine}                    | need Redis 6.2
            haproxy: {image: {tag: 2.0.4}}                | need HAProxy 2.6
            {auth: true, existingSecret: a, redis: {customConfig: dir /data}} | sets no password
            {auth: , redisPassword: x}                    | auth: is empty
            sentinel: {config: {quorum: 2}}               | and sentinel.quorum
            {auth: true, existingSecret: a, redis: {config: {user: default on nopass ~* &* +@all}}} | switches the password off
            {auth: true, existingSecret: a, sentinel: {customConfig: dir /data}} | no password for the master
            ro_replicas: 1;2                              | ro_replicas: is not a list
            {replicas: 1, join: {host: old}}              | is for a release of several members
            affinity: text                                | affinity is not a YAML map
            restore: {ssh: {source: 'a@b:c', key: null}}  | restore.ssh.key: is missing
            restore: {redis: {source: 'rediss://old'}}    | nothing would be restored
            podDisruptionBudget: {minAvailable: 1, maxUnavailable: 2} | Kubernetes allows one of the two
            """)
    void what_redisha_refuses_is_refused_with_the_fix(String values, String message) throws IOException {
        Given given = given(values);
        assertThatThrownBy(given::check).isInstanceOf(UserError.class);
        assertThatThrownBy(() -> chart.template("cache", given)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis-ha: {replicas: 5}",
                "cache: {auth: true}",
                "{apiVersion: a, kind: HelmRelease, spec: {values: {}}}"
            })
    void values_inside_of_something_else_are_refused(String values) {
        assertThatThrownBy(() -> chart.template("cache", given(values)))
                .hasMessageContaining("Put them at the top level");
    }

    @Test
    void a_frozen_key_accepts_only_its_value(@TempDir Path own) throws IOException {
        Set<String> keys = Set.of("replicas", "sentinel", "haproxy.resources");
        ChartRequest request =
                new ChartRequest("cache", "1.0.0", "", DEFAULTS.merged(), keys, KubeVersion.NEWEST, false);
        Installation frozen = new Installation(own, ChartMaker.make(request, new ArrayList<>()));

        frozen.assertRenders(
                given("{replicas: 3, sentinel: {port: 26379, auth: false, password: x}, haproxy: {replicas: 2}}"),
                "shop");
        for (String other : List.of("replicas: 5", "sentinel: {config: {a: b}}", "haproxy: {resources: null}")) {
            assertThatThrownBy(() -> frozen.template("shop", given(other)))
                    .hasMessageContaining("is frozen in this chart at");
        }
    }

    @Test
    void two_aliases_have_their_own_names_and_values(@TempDir Path parent) throws IOException {
        Installation.of(parent.resolve("charts"), DEFAULTS);
        Files.writeString(
                parent.resolve("Chart.yaml"),
                """
                apiVersion: v2
                name: app
                version: 1.0.0
                dependencies:
                  - {name: redis-ha, version: "*", condition: redis-ha.enabled}
                  - {name: redis-ha, version: "*", alias: queue}
                """);
        Files.writeString(
                parent.resolve("values.yaml"),
                """
                global: {priorityClassName: "", domain: example.com}
                redis-ha: {enabled: true, auth: true, existingSecret: p}
                queue: {replicas: 5}
                """);

        Map<String, Object> both =
                DEFAULTS.with("auth", true).with("existingSecret", "p").render("app", "prod");
        both.putAll(DEFAULTS.with("replicas", 5L).with("nameOverride", "queue").render("app", "prod"));
        Installation.assertSame(new Installation(parent).template("app", given("{}")), both);
    }

    /** With --reuse-values, Helm replaces values.yaml by that of the installed chart. */
    @Test
    void the_few_values_of_an_earlier_chart_are_completed(@TempDir Path own) throws IOException {
        Given given = Given.profile("argo-cd").with("redis.config.hz", 20L);
        Installation upgraded = Installation.of(own, given);
        Files.writeString(own.resolve("redis-ha/values.yaml"), "haproxy: {replicas: 2}");

        Installation.assertSame(
                upgraded.template("cache", "prod", Map.of()),
                given.with("haproxy.replicas", 2L).render("cache", "prod"));
    }

    private static Given given(String values) throws IOException {
        return Given.file(
                "recommended",
                Files.writeString(folder.resolve("values.yaml"), values).toString());
    }
}
