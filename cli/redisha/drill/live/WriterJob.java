package redisha.drill.live;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redisha.cluster.Models;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.Permissions;
import redisha.drill.timeline.RunSettings.LoadPlan;
import redisha.finding.UserError;
import redisha.live.Credentials;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Selector;
import redisha.redis.Connections;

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

    /** Bytes of a value that its number and a colon take. */
    private static final int NUMBER = 17;

    /** Nobody, for images whose Redis runs as root. */
    private static final long NOBODY = 65_534;

    private static final int KEYS_EXPIRE_SECONDS = 3600;

    /** @param keys how the names of its lists begin */
    Job build(String name, String keys) {
        Map<String, String> labels = new TreeMap<>(clientLabels());
        labels.put("app.kubernetes.io/name", NAME);
        labels.put("app.kubernetes.io/managed-by", "redisha");
        return new JobBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(labels)
                .endMetadata()
                .withNewSpec()
                .withBackoffLimit(0)
                .withTtlSecondsAfterFinished(0)
                .withActiveDeadlineSeconds(longest.toSeconds())
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(labels)
                .endMetadata()
                .withSpec(pod(keys))
                .endTemplate()
                .endSpec()
                .build();
    }

    private PodSpec pod(String keys) {
        LivePod member = release.running(Program.REDIS).get(0);
        Container redis = member.container(Program.REDIS).orElseThrow();
        PodSpec model = Models.typed(member.manifest().at("spec"), PodSpec.class);
        boolean tls = speaksTls();
        List<EnvVar> variables = environment(redis, keys, tls);
        List<VolumeMount> mounts = redis.at("volumeMounts").items().stream()
                .map(mount -> Models.typed(mount, VolumeMount.class))
                .filter(mount -> hasPasswordFile(mount, variables)
                        || tls
                                && model.getVolumes().stream()
                                        .anyMatch(volume -> volume.getSecret() != null
                                                && volume.getName().equals(mount.getName())))
                .toList();
        List<String> mounted = mounts.stream().map(VolumeMount::getName).toList();
        return new PodSpecBuilder()
                .withRestartPolicy("Never")
                .withTerminationGracePeriodSeconds(1L)
                .addNewReadinessGate("redisha/never")
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withImagePullSecrets(model.getImagePullSecrets())
                .withNodeSelector(model.getNodeSelector())
                .withTolerations(model.getTolerations())
                .withVolumes(model.getVolumes().stream()
                        .filter(volume -> mounted.contains(volume.getName()))
                        .toList())
                .withNewSecurityContext()
                .withRunAsNonRoot(true)
                .withRunAsUser(user(member, redis))
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .endSecurityContext()
                .addNewContainer()
                .withName("writer")
                .withImage(redis.image())
                .withVolumeMounts(mounts)
                .withEnv(variables)
                .withCommand("sh", "-c", "exec \"$(command -v bash || command -v sh)\" -c \"$0\"", script())
                .withNewResources()
                .addToRequests("cpu", new Quantity("50m"))
                .addToRequests("memory", new Quantity("32Mi"))
                .addToLimits("cpu", new Quantity("1"))
                .addToLimits("memory", new Quantity("128Mi"))
                .endResources()
                .withNewSecurityContext()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .endSecurityContext()
                .endContainer()
                .build();
    }

    private static boolean hasPasswordFile(VolumeMount mount, List<EnvVar> variables) {
        return variables.stream()
                .filter(variable -> variable.getName().endsWith("_FILE"))
                .anyMatch(variable -> variable.getValue().startsWith(mount.getMountPath() + "/"));
    }

    private static long user(LivePod member, Container redis) {
        return Stream.of(redis.at("securityContext", "runAsUser"), member.spec().at("securityContext", "runAsUser"))
                .map(Field::written)
                .filter(user -> user.matches("[1-9]\\d*"))
                .map(Long::valueOf)
                .findFirst()
                .orElse(NOBODY);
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
    private List<EnvVar> environment(Container redis, String keys, boolean tls) {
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
        values.put("LOGIN", release.access().user());
        values.put("WRITERS", plan.connections());
        values.put("INTERVAL", (double) plan.connections() / plan.rate());
        values.put("TIMEOUT", Math.max(1, plan.timeout() / 1000));
        values.put("KEYS", keys);
        values.put("VALUE", "x".repeat(Math.max(0, plan.valueSize() - NUMBER)));
        values.put("EXPIRY", KEYS_EXPIRE_SECONDS);
        values.put("TLS", tls ? tlsOptions() : "");
        List<EnvVar> variables = new ArrayList<>();
        values.forEach((name, value) -> variables.add(new EnvVar(name, value.toString(), null)));
        for (Program program : List.of(Program.REDIS, Program.SENTINEL)) {
            boolean sentinel = program == Program.SENTINEL;
            Container container =
                    release.running(Program.REDIS).get(0).container(program).orElse(redis);
            String password = Credentials.passwordVariable(container, sentinel);
            container.at("env").items().stream()
                    .filter(variable -> !password.isEmpty()
                            && variable.at("name").textOrEmpty().equals(password))
                    .forEach(variable -> {
                        EnvVar copy = Models.typed(variable, EnvVar.class);
                        String name = sentinel ? "SENTINEL_PASSWORD" : "REDISCLI_AUTH";
                        copy.setName(Container.namesFile(variable) ? name + "_FILE" : name);
                        variables.add(copy);
                    });
        }
        return variables;
    }

    private String tlsOptions() {
        Map<String, String> settings = release.redisConf().settings();
        return settings.containsKey("tls-key-file")
                ? "--tls --insecure --cert " + settings.get("tls-cert-file") + " --key " + settings.get("tls-key-file")
                : "--tls --insecure";
    }

    /** What the network policies of the endpoint ask of its clients; never labels by which something selects the release. */
    private Map<String, String> clientLabels() {
        List<LivePod> behind = release.running(hasProxies() ? Program.HAPROXY : Program.REDIS);
        List<Manifest> policies = Permissions.optional().ask(() -> client.list(Kind.NETWORK_POLICY), List.of());
        List<Map<String, String>> accepted = policies.stream()
                .filter(policy -> behind.stream().anyMatch(pod -> Selector.of(policy.at("spec", "podSelector"))
                        .matches(pod.labels())))
                .flatMap(policy -> policy.at("spec", "ingress").items().stream())
                .flatMap(rule -> rule.at("from").items().stream())
                .map(peer -> peer.at("podSelector", "matchLabels").texts())
                .filter(labels -> Stream.concat(release.services().stream(), release.workloads().stream())
                        .map(object -> object.at("spec", "selector"))
                        .map(selector -> selector.at("matchLabels").exists() ? selector.at("matchLabels") : selector)
                        .noneMatch(selector -> Selector.ofLabels(selector).matches(labels)))
                .filter(labels -> !labels.isEmpty())
                .toList();
        // With networkPolicy.enabled, a policy of their own lets the test pods out, which matters in a namespace that
        // denies everything.
        return accepted.stream()
                .filter(labels -> labels.getOrDefault("app", "").endsWith("-test") && labels.containsKey("release"))
                .filter(labels -> policies.stream().anyMatch(policy -> policy.at("spec", "podSelector", "matchLabels")
                        .texts()
                        .equals(labels)))
                .findFirst()
                .orElse(accepted.isEmpty() ? Map.of() : accepted.get(0));
    }
}
