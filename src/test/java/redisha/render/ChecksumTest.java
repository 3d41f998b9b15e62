package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.manifest.KubeVersion;
import redisha.manifest.Manifest;
import redisha.manifest.Workload;
import redisha.model.Release;
import redisha.model.Target;
import redisha.values.Layer;
import redisha.values.MergedValues;
import redisha.values.ValuesSchema;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** Which pods a change restarts. {@code ChartEqualsRenderingTest} holds the chart to the same checksums. */
class ChecksumTest {
    private static final ValuesSchema SCHEMA = ValuesSchema.load();
    private static final String WITH_PROXIES = "{fullnameOverride: cache, haproxy: {enabled: true}}";
    private static final String PASSWORDS =
            "{auth: true, redisPassword: first, sentinel: {auth: true, password: second}}";
    private static final Map<String, String> RELEASES = Map.of(
            "plain", "{}",
            "live", "liveSettings: true",
            "passwords", PASSWORDS,
            "custom", PASSWORDS + "\n---\nhaproxy: {customConfig: defaults}",
            "exporter", "exporter: {enabled: true, script: return 1}",
            "standby", "standby: {enabled: true, host: east}",
            "backup", "backup: {enabled: true, s3: {destination: 's3://backups/redis', existingSecret: bucket}}");

    /** Columns: the release, a change of its values, the pods that restart. */
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    plain     | redis: {config: {maxmemory: 1gb}} | members
                    plain     | redis: {config: {appendonly: 'no'}} | members
                    plain     | sentinel: {config: {parallel-syncs: 2}} | members
                    plain     | sentinel: {quorum: 3} | members proxies
                    plain     | redis: {masterGroupName: other} | members proxies
                    plain     | liveSettings: true | members
                    plain     | haproxy: {timeout: {client: 77s}} | proxies
                    plain     | haproxy: {maxconn: 9000} | proxies
                    plain     | haproxy: {holdSeconds: 0} | proxies
                    plain     | haproxy: {readOnly: {enabled: true}} | proxies
                    plain     | haproxy: {metrics: {enabled: true}} | proxies
                    plain     | haproxy: {extraConfig: '# mine'} | proxies
                    plain     | haproxy: {replicas: 5} |
                    plain     | podDisruptionBudget: {maxUnavailable: 1} |
                    plain     | networkPolicy: {clients: [{}]} |
                    live      | redis: {config: {maxmemory: 1gb, maxmemory-policy: allkeys-lru, maxmemory-samples: 7, maxmemory-clients: 5%, repl-backlog-size: 9mb}} |
                    live      | redis: {config: {lfu-decay-time: 2, lfu-log-factor: 5, active-expire-effort: 2, hz: 20, timeout: 9, repl-timeout: 90, busy-reply-threshold: 900}} |
                    live      | redis: {config: {maxclients: 99, loglevel: verbose, slowlog-log-slower-than: 9, slowlog-max-len: 9, latency-monitor-threshold: 9}} |
                    live      | sentinel: {config: {down-after-milliseconds: 9000, failover-timeout: 90000, parallel-syncs: 2}} |
                    live      | redis: {config: {appendonly: 'no'}} | members
                    live      | redis: {config: {save: 60 1}} | members
                    live      | redis: {config: {min-replicas-to-write: 2}} | members
                    live      | redis: {config: {maxmemory-eviction-tenacity: 20}} | members
                    passwords | redisPassword: other |
                    passwords | sentinel: {password: other} |
                    passwords | authOverlapSeconds: 77 | members proxies
                    custom    | redisPassword: other | proxies
                    custom    | sentinel: {password: other} | proxies
                    custom    | haproxy: {customConfig: global} | proxies
                    exporter  | exporter: {script: return 2} | members
                    standby   | standby: {takeOver: 1} |
                    standby   | standby: {host: west, port: 7000} | proxies
                    backup    | backup: {schedule: '0 5 * * *'} |
                    """)
    void a_change_restarts_the_pods_that_read_it_at_their_start(String name, String change, String restarted) {
        Map<String, Object> before = templates(release(RELEASES.get(name)));
        Map<String, Object> after = templates(release(RELEASES.get(name), change));

        assertThat(before.keySet().stream().filter(pods -> !before.get(pods).equals(after.get(pods))))
                .containsExactly(restarted == null ? new String[0] : restarted.split(" "));
    }

    /** A new version of redisha changes scripts, and a pod runs those that it found at its start. */
    @Test
    void members_restart_for_each_file_that_they_mount_and_read_only_at_their_start() {
        Release release = withEverything();

        assertThat(ignored(release, "StatefulSet", files -> Mounts.of(release, files)
                        .members()
                        .checksum()))
                .filteredOn(file -> !isForAdoptedPods(file))
                .containsExactly("configmap/haproxy.cfg", "configmap/standby_settings.sh");
    }

    @Test
    void proxies_restart_for_each_file_that_they_mount_but_those_of_the_members() {
        Release release = withEverything();

        assertThat(ignored(release, "Deployment", files -> Mounts.of(release, files)
                        .proxies()
                        .checksum()))
                .filteredOn(file -> !isForAdoptedPods(file))
                .containsExactly(
                        "configmap/live_list.sh",
                        "configmap/redis.conf",
                        "configmap/secret_settings.sh",
                        "configmap/sentinel.conf",
                        "configmap/standby_settings.sh");
    }

    /** Every pod could otherwise be restarted by a new version for a script that it does not have. */
    @Test
    void each_kind_of_pod_mounts_the_scripts_of_its_features_and_no_others() {
        Release plain = release("{auth: false}");

        assertThat(mounted(plain, "StatefulSet"))
                .containsExactlyInAnyOrder("configmap", "health-configmap", "scripts-guard", "scripts-member");
        assertThat(mounted(plain, "Deployment")).containsExactlyInAnyOrder("configmap", "scripts-proxy");
        assertThat(mounted(withEverything(), "StatefulSet"))
                .contains("scripts-secrets", "scripts-live-settings", "scripts-join", "scripts-standby")
                .doesNotContain("scripts-proxy", "scripts-backup");
        assertThat(mounted(withEverything(), "Deployment"))
                .containsExactlyInAnyOrder("configmap", "scripts-proxy", "scripts-secrets");
    }

    private static Release withEverything() {
        return release(
                "{auth: true, existingSecret: passwords, liveSettings: true, join: {host: old}}",
                RELEASES.get("standby"),
                RELEASES.get("backup"));
    }

    private static boolean isForAdoptedPods(String file) {
        return FileTable.load().main().contains(file.replaceFirst("^configmap/", "scripts/adopted/"));
    }

    /** The files that the pods mount, and whose text does not count for the checksum. */
    private static Set<String> ignored(Release release, String kind, Function<ConfigFiles, String> checksum) {
        ConfigFiles files = ConfigFiles.of(release);
        Map<String, Map<String, String>> byConfigMap = new LinkedHashMap<>();
        byConfigMap.put("configmap", files.main());
        byConfigMap.put("health-configmap", files.health());
        files.scripts().forEach((purpose, scripts) -> byConfigMap.put("scripts-" + purpose, scripts));
        // Short texts make the many checksums quick.
        byConfigMap.values().forEach(texts -> texts.replaceAll((file, text) -> file));
        Set<String> ignored = new TreeSet<>();
        for (String name : mounted(release, kind)) {
            for (Map.Entry<String, String> file : byConfigMap.get(name).entrySet()) {
                String before = checksum.apply(files);
                file.setValue("changed");
                if (checksum.apply(files).equals(before)) {
                    ignored.add(name + "/" + file.getKey());
                }
            }
        }
        return ignored;
    }

    private static List<String> mounted(Release release, String kind) {
        return Workload.of(object(new Renderer().render(release, false), kind)).orElseThrow().references().stream()
                .filter(reference -> reference.kind().equals("ConfigMap"))
                .map(reference -> reference.name().textOrEmpty().replaceFirst("^cache-", ""))
                .distinct()
                .toList();
    }

    private static Map<String, Object> templates(Release release) {
        List<Manifest> objects = new Renderer().render(release, false);
        Map<String, Object> templates = new LinkedHashMap<>();
        templates.put(
                "members", object(objects, "StatefulSet").at("spec", "template").plain());
        templates.put(
                "proxies", object(objects, "Deployment").at("spec", "template").plain());
        return templates;
    }

    private static Manifest object(List<Manifest> objects, String kind) {
        return objects.stream()
                .filter(each -> each.kind().equals(kind))
                .findFirst()
                .orElseThrow();
    }

    private static Release release(String... values) {
        List<Layer> layers = new ArrayList<>();
        for (Tree file : YamlReader.read("values.yaml", WITH_PROXIES + "\n---\n" + String.join("\n---\n", values))) {
            layers.add(new Layer.Values("values.yaml", (Tree.Mapping) file));
        }
        Target target = new Target("cache", "prod", KubeVersion.NEWEST, Set.of());
        return Derivation.release(target, MergedValues.of(SCHEMA, layers), new ArrayList<>());
    }
}
