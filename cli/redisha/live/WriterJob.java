package redisha.live;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.drill.timeline.RunSettings.LoadPlan;
import redisha.finding.UserError;
import redisha.live.LivePod.Program;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Selector;
import redisha.redis.Connections;
import redisha.yaml.JsonWriter;

/**
 * The Job whose pod writes during a drill, with the image of Redis. The cluster ends and removes it when nobody else does. Pod
 * security "restricted" accepts it. It is never ready, so that no Service leads clients to it because of its labels.
 *
 * @param longest how long a run may take
 */
record WriterJob(
        NamespaceClient client, LiveRelease release, Connections connections, LoadPlan plan, Duration longest) {
    /** The label {@code app.kubernetes.io/name} of the writer, and the beginning of its name and of its keys. */
    static final String NAME = "redisha-drill";

    private static final String JSON =
            """
            {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "%1$s", "labels": %2$s},
             "spec": {"backoffLimit": 0, "ttlSecondsAfterFinished": 0, "activeDeadlineSeconds": %3$d,
              "template": {"metadata": {"labels": %2$s}, "spec": {
               "restartPolicy": "Never", "terminationGracePeriodSeconds": 1,
               "readinessGates": [{"conditionType": "redisha/never"}],
               "automountServiceAccountToken": false, "enableServiceLinks": false,
               "imagePullSecrets": %4$s, "nodeSelector": %5$s, "tolerations": %6$s, "volumes": %7$s,
               "securityContext": {"runAsNonRoot": true, "runAsUser": %8$s, "seccompProfile": {"type": "RuntimeDefault"}},
               "containers": [{"name": "writer", "image": "%9$s", "volumeMounts": %10$s, "env": %11$s,
                "command": ["sh", "-c", "exec \\"$(command -v bash || command -v sh)\\" -c \\"$0\\"", %12$s],
                "resources": {"requests": {"cpu": "50m", "memory": "32Mi"}, "limits": {"cpu": "1", "memory": "128Mi"}},
                "securityContext": {"allowPrivilegeEscalation": false, "readOnlyRootFilesystem": true,
                 "capabilities": {"drop": ["ALL"]}}}]}}}}""";

    /** Bytes of a value that its number and a colon take. */
    private static final int NUMBER = 17;

    /** Nobody, for images whose Redis runs as root. */
    private static final String NOBODY = "65534";

    private static final int KEYS_EXPIRE_SECONDS = 3600;

    /** @param keys how the names of its lists begin */
    String json(String name, String keys) {
        LivePod member = release.running(Program.REDIS).get(0);
        Container redis = member.container(Program.REDIS).orElseThrow();
        Map<String, String> labels = new TreeMap<>(clientLabels());
        labels.put("app.kubernetes.io/name", NAME);
        labels.put("app.kubernetes.io/managed-by", "redisha");
        boolean tls = speaksTls();
        List<Object> volumes = new ArrayList<>();
        List<Object> mounts = new ArrayList<>();
        if (tls) {
            for (Field volume : member.spec().volumes()) {
                redis.at("volumeMounts").items().stream()
                        .filter(mount -> volume.at("secret").exists()
                                && mount.at("name")
                                        .textOrEmpty()
                                        .equals(volume.at("name").textOrEmpty()))
                        .forEach(mount -> {
                            volumes.add(volume.tree());
                            mounts.add(mount.tree());
                        });
            }
        }
        return JSON.formatted(
                name,
                JsonWriter.compact(labels),
                longest.toSeconds(),
                ofPod(member, "imagePullSecrets", "[]"),
                ofPod(member, "nodeSelector", "{}"),
                ofPod(member, "tolerations", "[]"),
                JsonWriter.compact(volumes),
                Stream.of(
                                redis.at("securityContext", "runAsUser"),
                                member.spec().at("securityContext", "runAsUser"))
                        .map(Field::written)
                        .filter(user -> user.matches("[1-9]\\d*"))
                        .findFirst()
                        .orElse(NOBODY),
                redis.image(),
                JsonWriter.compact(mounts),
                JsonWriter.compact(environment(redis, keys, tls)),
                JsonWriter.compact(script()));
    }

    private static String ofPod(LivePod pod, String key, String otherwise) {
        Field field = pod.spec().at(key);
        return field.exists() ? JsonWriter.compact(field.tree()) : otherwise;
    }

    private static String script() {
        try (InputStream in = WriterJob.class.getResourceAsStream("writer.sh")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean hasProxies() {
        return !release.running(Program.HAPROXY).isEmpty();
    }

    /** A connection finds out whether its port speaks TLS. */
    private boolean speaksTls() {
        Program program = hasProxies() ? Program.HAPROXY : Program.REDIS;
        LivePod pod = release.running(program).get(0);
        try (Jedis jedis = connections.redis(pod.name(), pod.port(program))) {
            jedis.ping();
        } catch (JedisException e) {
            return false;
        }
        return connections.tlsPorts().getOrDefault(pod.name() + ":" + pod.port(program), false);
    }

    /** What {@code writer.sh} reads. Passwords stay in their Secret. */
    private List<Object> environment(Container redis, String keys, boolean tls) {
        Manifest service = release.endpoint()
                .orElseThrow(() -> new UserError(
                        release.name() + " has no Service through which clients write",
                        "The drill needs that of HAProxy or of the Sentinels."));
        String address = service.at("spec", "clusterIP").textOrEmpty();
        Map<String, Object> values = new TreeMap<>();
        values.put("HOST", address.matches("[\\d.a-f:]+") ? address : service.name());
        values.put(
                "PORT",
                service.at("spec", "ports").items().stream()
                        .filter(port ->
                                hasProxies() != port.at("name").textOrEmpty().contains("sentinel"))
                        .map(port -> port.at("port").written())
                        .findFirst()
                        .orElse("6379"));
        values.put("GROUP", hasProxies() ? "" : release.access().group());
        values.put("WRITERS", plan.connections());
        values.put("INTERVAL", (double) plan.connections() / plan.rate());
        values.put("TIMEOUT", Math.max(1, plan.timeout() / 1000));
        values.put("KEYS", keys);
        values.put("VALUE", "x".repeat(Math.max(0, plan.valueSize() - NUMBER)));
        values.put("EXPIRY", KEYS_EXPIRE_SECONDS);
        values.put("TLS", tls ? tlsOptions() : "");
        List<Object> variables = new ArrayList<>();
        values.forEach((name, value) -> variables.add(Map.of("name", name, "value", value.toString())));
        for (Program program : List.of(Program.REDIS, Program.SENTINEL)) {
            boolean sentinel = program == Program.SENTINEL;
            Container container =
                    release.running(Program.REDIS).get(0).container(program).orElse(redis);
            String password = LiveRelease.passwordVariable(container, sentinel);
            container.at("env").items().stream()
                    .filter(variable -> !password.isEmpty()
                            && variable.at("name").textOrEmpty().equals(password))
                    .forEach(variable -> {
                        Map<String, Object> copy = new HashMap<>();
                        variable.entries().forEach((key, value) -> copy.put(key, value.tree()));
                        copy.put("name", sentinel ? "SENTINEL_PASSWORD" : "REDISCLI_AUTH");
                        variables.add(copy);
                    });
        }
        return variables;
    }

    private String tlsOptions() {
        Map<String, String> settings = release.settings();
        return settings.containsKey("tls-key-file")
                ? "--tls --insecure --cert " + settings.get("tls-cert-file") + " --key " + settings.get("tls-key-file")
                : "--tls --insecure";
    }

    /** What the network policies of the endpoint ask of its clients; never labels by which something selects the release. */
    private Map<String, String> clientLabels() {
        List<LivePod> behind = release.running(hasProxies() ? Program.HAPROXY : Program.REDIS);
        List<Map<String, String>> accepted = client.list(Kind.NETWORK_POLICY).stream()
                .filter(policy -> behind.stream().anyMatch(pod -> Selector.of(policy.at("spec", "podSelector"))
                        .matches(pod.labels())))
                .flatMap(policy -> policy.at("spec", "ingress").items().stream())
                .flatMap(rule -> rule.at("from").items().stream())
                .map(peer -> peer.at("podSelector", "matchLabels").texts())
                .filter(labels -> Stream.concat(release.services().stream(), release.workloads().stream())
                        .map(object -> object.at("spec", "selector"))
                        .map(selector -> selector.at("matchLabels").exists() ? selector.at("matchLabels") : selector)
                        .noneMatch(selector -> Selector.ofLabels(selector).matches(labels)))
                .toList();
        return accepted.isEmpty() ? Map.of() : accepted.get(0);
    }
}
