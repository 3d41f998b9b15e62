package redisha.render;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.ManifestReader;
import redisha.manifest.Workload;
import redisha.support.CommandRun;
import redisha.support.DottedPath;
import redisha.support.RenderResult;

/** The values that fit a release into a cluster reach every pod and every container. */
@Tag("slow")
class PlatformValuesTest {
    static final String EVERY_FEATURE = "src/test/resources/every-object.yaml";

    private static final String MEMBERS = "StatefulSet/redis-ha-server";
    private static final String POD = "spec.template.spec.";

    @Test
    void every_pod_gets_the_settings_of_the_platform() {
        List<Workload> workloads = everyFeature(
                """
                global: {imagePullSecrets: [one, {name: two}]}
                enableServiceLinks: false
                runtimeClassName: runc
                dnsPolicy: ClusterFirst
                dnsConfig: {options: [{name: edns0}]}
                """);

        assertThat(workloads).hasSize(4).allSatisfy(workload -> assertThat(
                        DottedPath.cast(workload.spec().plain()))
                .containsEntry("imagePullSecrets", List.of(Map.of("name", "one"), Map.of("name", "two")))
                .containsEntry("enableServiceLinks", false)
                .containsEntry("runtimeClassName", "runc")
                .containsEntry("dnsPolicy", "ClusterFirst")
                .containsEntry("dnsConfig", Map.of("options", List.of(Map.of("name", "edns0")))));
    }

    @Test
    void pods_with_pull_secrets_of_their_own_keep_them() {
        RenderResult rendered = render("global: {imagePullSecrets: [shared]}", "imagePullSecrets: [{name: own}]");

        assertThat(rendered.at(MEMBERS, POD + "imagePullSecrets")).isEqualTo(List.of(Map.of("name", "own")));
        assertThat(rendered.at("Deployment/redis-ha-haproxy", POD + "imagePullSecrets[0].name"))
                .isEqualTo("shared");
        assertThat(render("global: {imagePullSecrets: {of: another-chart}}").at(MEMBERS, POD + "imagePullSecrets"))
                .isNull();
    }

    @Test
    void global_pull_secrets_in_the_forms_of_other_charts_are_left_to_them() {
        String others = "'{{ .Release.Name }}-pull', {registry: example.com, existingSecret: login}, {name: 1}";

        assertThat(render("global: {imagePullSecrets: [" + others + "]}").output())
                .doesNotContain("imagePullSecrets");
        assertThat(render("global: {imagePullSecrets: [" + others + ", {name: ours, note: a}]}")
                        .at(MEMBERS, POD + "imagePullSecrets"))
                .isEqualTo(List.of(Map.of("name", "ours")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    redis: {customArgs: [/own.conf, --hz, '5']} | 0 | sh /readonly-config/redis_start.sh redis-server /own.conf --hz 5
                    redis: {customArgs: [--hz, '5']}            | 0 | sh /readonly-config/redis_start.sh redis-server /data/conf/redis.conf --hz 5
                    redis: {customCommand: [valkey-server]}     | 0 | sh /readonly-config/redis_start.sh valkey-server /data/conf/redis.conf
                    redis: {customCommand: [/bin/bash]}         | 0 | /bin/bash /readonly-config/redis_start.sh
                    redis: {customArgs: [/own/start.sh]}        | 0 | sh /own/start.sh
                    redis: {customCommand: [a], customArgs: [b]} | 0 | a b
                    redis: {customCommand: [tini, --, /usr/bin/redis-server]} | 0 | sh /readonly-config/redis_start.sh tini -- /usr/bin/redis-server /data/conf/redis.conf
                    redis: {customCommand: [docker-entrypoint.sh]} | 0 | sh /readonly-config/redis_start.sh docker-entrypoint.sh /data/conf/redis.conf
                    redis: {customCommand: [sh, -c, 'exec redis-server "$0"']} | 0 | sh /readonly-config/redis_start.sh sh -c exec redis-server "$0" /data/conf/redis.conf
                    sentinel: {customArgs: [/own.conf]}         | 1 | redis-sentinel /own.conf
                    sentinel: {customArgs: [--hz, '5']}         | 1 | redis-sentinel /data/conf/sentinel.conf --hz 5
                    sentinel: {customCommand: [valkey-sentinel]} | 1 | valkey-sentinel /data/conf/sentinel.conf
                    """)
    void half_of_a_command_gets_the_other_half_that_fits(String values, int container, String command) {
        RenderResult rendered = render("auth: true", "existingSecret: own", values);
        String path = POD + "containers[" + container + "].";

        assertThat(List.of(rendered.at(MEMBERS, path + "command"), rendered.at(MEMBERS, path + "args"))
                        .toString()
                        .replaceAll("[\\[\\],]", ""))
                .isEqualTo(command);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "customCommand: [sh, -c, 'ulimit -n 65536; exec sh /readonly-config/redis_start.sh']",
                "customCommand: [sh, -c, 'exec redis-server /data/conf/redis.conf']",
                "customCommand: [sh, /readonly-config/redis_start.sh, redis-server]",
                "customCommand: [sh, -c, 'ulimit -n 65536; exec sh \"$@\"', redis-server]",
                "customCommand: [bash, -c, '. $1', redis-server]",
                "customCommand: [tini, --]",
                "customCommand: [numactl, --interleave=all, busybox, sh]",
                "customCommand: [env, A=b, bash, --norc, -o, pipefail]",
                "customCommand: [/own/start-redis-server]",
                "customCommand: [/own/docker-entrypoint.sh]",
                "customArgs: [/own/start]",
                "customArgs: [-x, /own/start.sh, /own.conf]",
                "customArgs: [--, /own/start.sh]",
                "customArgs: [--login, -c, /own/start]"
            })
    void half_of_a_command_that_may_run_a_script_gets_the_other_half_of_sh_and_the_script(String half) {
        RenderResult rendered =
                render("auth: true", "existingSecret: own", "redis: {" + half + "}", "sentinel: {" + half + "}");
        boolean isCommand = half.startsWith("customCommand");

        Map.of("redis", "/readonly-config/redis_start.sh", "sentinel", "/health/sentinel_start.sh")
                .forEach((container, script) -> {
                    String path = POD + "containers[" + container + "].";
                    assertThat(rendered.at(MEMBERS, path + (isCommand ? "args" : "command")))
                            .isEqualTo(List.of(isCommand ? script : "sh"));
                    assertThat(rendered.at(MEMBERS, path + (isCommand ? "command" : "args")))
                            .hasToString(half.replaceAll("^\\w+: |'", ""));
                });
    }

    @Test
    void every_default_image_names_its_registry_and_one_value_replaces_them_all() {
        assertThat(containers("")).extracting(Container::image).allMatch(image -> image.matches("[a-z]+\\.[a-z.]+/.*"));
        assertThat(containers("imageRegistry: registry.example.com"))
                .extracting(Container::image)
                .allMatch(image -> image.matches("registry\\.example\\.com/[^.]+:.*"));
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    example.com,       redis,                example.com/redis:8
                    example.com,       team/redis,           example.com/team/redis:8
                    example.com,       redis.patched,        example.com/redis.patched:8
                    example.com,       localhost/redis,      example.com/redis:8
                    example.com,       host:5000/team/redis, example.com/team/redis:8
                    example.com/cache/, a.io/a.io/redis,     example.com/cache/a.io/redis:8
                    """)
    void the_registry_takes_the_place_of_a_host(String registry, String repository, String image) {
        assertThat(render("imageRegistry: " + registry, "image: {tag: '8', repository: '" + repository + "'}")
                        .at(MEMBERS, POD + "containers[redis].image"))
                .isEqualTo(image);
    }

    @Test
    void with_an_image_for_its_init_container_the_proxy_needs_no_shell() {
        String proxies = "Deployment/redis-ha-haproxy";
        RenderResult rendered = render("haproxy: {image: {repository: bare, tag: one}, init: {image: {tag: dev}}}");

        assertThat(rendered.at(proxies, POD + "initContainers[0].image")).isEqualTo("bare:dev");
        assertThat(rendered.at(proxies, POD + "containers[0]"))
                .asString()
                .contains("image=bare:one", "command=[haproxy,", "lifecycle={preStop={sleep={seconds=3}}}");
    }

    @Test
    void claims_and_the_load_balancer_get_their_settings() {
        RenderResult rendered = render(
                "persistentVolumeClaimRetentionPolicy: {enabled: true, whenScaled: Delete}",
                "haproxy: {service: {type: LoadBalancer, loadBalancerClass: example.com/internal}}");

        assertThat(rendered.at(MEMBERS, "spec.persistentVolumeClaimRetentionPolicy"))
                .isEqualTo(Map.of("whenDeleted", "Retain", "whenScaled", "Delete"));
        assertThat(rendered.at("Service/redis-ha-haproxy", "spec.loadBalancerClass"))
                .isEqualTo("example.com/internal");
    }

    @Test
    void without_the_containers_that_run_as_root_every_pod_is_restricted_and_has_a_read_only_root() {
        String values = "{persistentVolume: {chown: false}, sysctlImage: {enabled: false}}";

        assertThat(containers(values)).allMatch(container -> container
                .at("securityContext", "readOnlyRootFilesystem")
                .isTrue());
        assertThat(CommandRun.of(everyFeatureText(values), "validate", "-", "-o", "json")
                        .output())
                .contains("findings")
                .doesNotContain("ha/pod-security-level");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    redis: {config: {unixsocket: /tmp/redis.sock}}                     | redis
                    redis: {customArgs: [/own/start.sh]}                               | redis
                    redis: {lifecycle: {postStart: {exec: {command: [touch, /tmp/a]}}}} | redis
                    redis: {lifecycle: {preStop: {exec: {command: [sh, -c, 'sh /readonly-config/trigger-failover-if-master.sh >/tmp/a']}}}} | redis
                    sentinel: {lifecycle: {preStop: {exec: {command: [sh, -c, 'date >/tmp/a; sh /health/sentinel_prestop.sh']}}}} | sentinel
                    {auth: false, sentinel: {customConfig: 'dir /tmp'}}                | sentinel
                    sentinel: {lifecycle: {preStop: {exec: {command: [touch, /tmp/a]}}}} | sentinel
                    splitBrainDetection: {livenessProbe: {periodSeconds: 9}}           | split-brain-fix
                    haproxy: {extraConfig: '# own'}                                    | haproxy
                    haproxy: {image: {repository: own/proxy}}                          | haproxy
                    haproxy: {containerSecurityContext: {readOnlyRootFilesystem: false}} | config-init haproxy
                    """)
    void a_container_that_may_write_elsewhere_keeps_a_writable_root(String values, String writable) {
        assertThat(workloads(render(values).output()).stream()
                        .flatMap(workload -> workload.spec().allContainers().stream())
                        .filter(container -> !container
                                .at("securityContext", "readOnlyRootFilesystem")
                                .isTrue())
                        .map(Container::name))
                .containsExactly(writable.split(" "));
    }

    @Test
    void the_volume_gets_its_owner_before_anything_writes_to_it() {
        RenderResult rendered = render(
                "persistentVolume: {chown: true}",
                "containerSecurityContext: {runAsUser: null}",
                "securityContext: {runAsUser: 7, fsGroup: 8}");

        assertThat(rendered.at(MEMBERS, POD + "initContainers[0].command"))
                .asString()
                .contains("find, /data", "chown, -h, 7:8");
        assertThat(render(
                                "persistentVolume: {chown: true}",
                                "global: {compatibility: {openshift: {adaptSecurityContext: force}}}")
                        .at(MEMBERS, POD + "initContainers[0].name"))
                .isEqualTo("config-init");
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    1Gi,       50, 0,     512mb
                    1.5Gi,     40, 0,     614mb
                    64Gi,      50, null,  32768mb
                    2G,        50, 0,     953mb
                    536870912, 25, 0,     128mb
                    1e9,       50, 0,     476mb
                    1Gi,       50, 100mb, 100mb
                    null,      50, 0,     0
                    """)
    void maxmemory_follows_the_limit_unless_it_is_set(String limit, int percent, String given, String maxmemory) {
        RenderResult rendered =
                render("redis: {resources: {limits: {memory: %s}}, maxmemoryPercent: %d, config: {maxmemory: %s}}"
                        .formatted(limit, percent, given));

        assertThat(rendered.lines("redis.conf"))
                .filteredOn(line -> line.startsWith("maxmemory "))
                .containsExactly("maxmemory " + maxmemory);
        assertThat(rendered.errors().contains("redis.maxmemoryPercent: has no effect"))
                .isEqualTo(maxmemory.equals(given));
    }

    @Test
    void a_limit_never_meets_a_default_request() {
        RenderResult rendered = render(
                "sentinel: {resources: {limits: {memory: 8Mi}}}",
                "splitBrainDetection: {resources: {limits: {cpu: 5m}}}");

        for (String container : List.of("sentinel", "split-brain-fix")) {
            String requests = POD + "containers[" + container + "].resources.requests";
            assertThat(rendered.at(MEMBERS, requests)).isNull();
            assertThat(render().at(MEMBERS, requests)).isNotNull();
        }
    }

    @ParameterizedTest
    @CsvSource({"istio, sidecar.istio.io/nativeSidecar", "linkerd, config.beta.linkerd.io/proxy-enable-native-sidecar"})
    void in_a_mesh_every_pod_asks_for_a_native_sidecar(String mesh, String annotation) {
        assertThat(everyFeature("serviceMesh: " + mesh)).allSatisfy(workload -> assertThat(
                        workload.template().at("metadata", "annotations").texts())
                .containsEntry(annotation, "true"));
        assertThat(everyFeatureText("")).doesNotContain(annotation);
    }

    @Test
    void a_mesh_knows_the_protocol_of_every_port() {
        List<Field> ports =
                ManifestReader.read(
                                "output", everyFeatureText("serviceMesh: istio").getBytes(UTF_8))
                        .manifests()
                        .stream()
                        .filter(object -> object.kind().equals("Service"))
                        .flatMap(service -> service.at("spec", "ports").items().stream())
                        .toList();
        RenderResult linkerd =
                render("serviceMesh: linkerd", "haproxy: {servicePort: 7000, readOnly: {enabled: true}}");
        String opaque = "metadata.annotations.'config.linkerd.io/opaque-ports'";

        assertThat(ports).isNotEmpty().allMatch(port -> port.at("appProtocol")
                .textOr(port.at("name").textOrEmpty())
                .matches("(tcp|http)(-.*)?"));
        assertThat(linkerd.at("Service/redis-ha-announce-0", opaque)).isEqualTo("6379,26379");
        assertThat(linkerd.at(MEMBERS, "spec.template." + opaque)).isEqualTo("6379,26379");
        assertThat(linkerd.at("Service/redis-ha-haproxy", opaque)).isEqualTo("7000,6380");
        assertThat(linkerd.at("Deployment/redis-ha-haproxy", "spec.template." + opaque))
                .isEqualTo("6379,6380");
    }

    private static RenderResult render(String... values) {
        return RenderResult.with("--profile", "recommended", "--no-validate").of(values);
    }

    private static String everyFeatureText(String values) {
        CommandRun run = CommandRun.of(
                values, "render", "-n", "shop", "--with-tests", "--no-validate", "-f", EVERY_FEATURE, "-f", "-");
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.output();
    }

    private static List<Workload> everyFeature(String values) {
        return workloads(everyFeatureText(values));
    }

    private static List<Container> containers(String values) {
        return everyFeature(values).stream()
                .flatMap(workload -> workload.spec().allContainers().stream())
                .toList();
    }

    static List<Workload> workloads(String manifests) {
        return ManifestReader.read("output", manifests.getBytes(UTF_8)).manifests().stream()
                .flatMap(object -> Workload.of(object).stream())
                .toList();
    }
}
