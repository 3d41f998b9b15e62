package redisha.render.random;

import static java.util.stream.Collectors.toCollection;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import redisha.support.DottedPath;

/** Takes the contradictions out of a random values tree, as someone who knows what the keys mean would not write them. */
final class ConsistentValues {
    private static final List<String> PORTS = List.of(
            "redis.port",
            "redis.tlsPort",
            "sentinel.port",
            "sentinel.tlsPort",
            "exporter.port",
            "haproxy.containerPort",
            "haproxy.readOnly.port",
            "haproxy.metrics.port");
    private static final List<String> TEMPLATED = List.of(
            "hostPath.path",
            "existingSecret",
            "sentinel.existingSecret",
            "tls.secretName",
            "haproxy.tls.secretName",
            "redis.customConfig",
            "sentinel.customConfig",
            "haproxy.globalConfig",
            "haproxy.customConfig");
    private static final List<String> OBJECT_NAMES = List.of(
            "existingSecret",
            "sentinel.existingSecret",
            "tls.secretName",
            "haproxy.tls.secretName",
            "persistentVolume.storageClass");
    private static final Set<Integer> TAKEN = Set.of(6379, 6380, 26379, 9121, 9101, 8888);

    private final Map<String, Object> values;
    private final Random random;
    private final RandomText text;

    ConsistentValues(Map<String, Object> values, Random random, RandomText text) {
        this.values = values;
        this.random = random;
        this.text = text;
    }

    void settle() {
        // A stop is refused for many of the other values. StoppedReleaseTest has its cases.
        if (replicas() == 0) {
            values.put("replicas", 3L);
        }
        if (replicas() > 9 && random.nextInt(20) != 0) {
            values.put("replicas", 1L + replicas() % 9);
        }
        if (replicas() == 1 || !isEmpty("ro_replicas")) {
            replaceText("join.host", "");
        }
        shortKeys();
        names();
        texts();
        ports();
        users();
        passwords();
        certificates();
        counts();
        directives("redis.config");
        directives("sentinel.config");
        budget("podDisruptionBudget");
        budget("haproxy.podDisruptionBudget");
        strategies();
        restores();
        backups();
        switches();
        standby();
        // Keys that are drawn one by one seldom give a whole protection.
        put("allowHalfProtection", true);
        for (String path : List.of("affinity", "haproxy.affinity")) {
            if (get(path) instanceof String block && !block.isEmpty()) {
                put(path, RandomYaml.write(new RandomSchema(random, text).fragmentMap(0), random));
            }
        }
        // With some options an exporter has no user of its own, and then needs the variable.
        if (on("passwordsAsFiles") && on("exporter.enabled")) {
            put("passwordsAsFiles", false);
        }
        // Without a command, the guard's check of the data takes the place of the whole action.
        if (get("redis.readinessProbe.override") != null
                && get("splitBrainDetection.readinessProbe.exec.command") == null) {
            DottedPath.remove(values, "splitBrainDetection.readinessProbe.exec");
        }
    }

    long replicas() {
        return values.get("replicas") instanceof Long replicas ? replicas : 3;
    }

    /** What these keys set would contradict the other random values. {@code ShortKeysTest} draws them with values of its own. */
    private void shortKeys() {
        Stream.of("tls.enabled", "prometheusOperator.enabled").filter(this::on).forEach(path -> put(path, false));
        replaceText("passwordSecret", "");
        replaceText("redis.containerMemory", "");
        if (on("haproxy.readOnly.tls") && !on("haproxy.tls.enabled")) {
            put("haproxy.readOnly.tls", false);
        }
    }

    /** The standby gives way to what it cannot be combined with, so that those keys are drawn as often as without it. */
    private void standby() {
        if (!on("standby.enabled")) {
            return;
        }
        boolean hasOwnCommand = Stream.of("redis.customCommand", "redis.customArgs")
                .anyMatch(path -> get(path) instanceof List<?> words && !words.isEmpty());
        boolean hasNoVolume = Boolean.FALSE.equals(get("persistentVolume.enabled")) && isEmpty("hostPath.path");
        if (replicas() == 1 || !isEmpty("ro_replicas") || !isEmpty("join.host") || hasOwnCommand || hasNoVolume) {
            put("standby.enabled", false);
        }
        if (!isPort("redis.tlsPort")) {
            put("standby.tls", false);
        }
        if (Stream.of("s3", "ssh", "redis").anyMatch(kind -> !isEmpty("restore." + kind + ".source"))) {
            put("standby.startAs", "source");
        }
    }

    private void names() {
        for (String path : List.of("nameOverride", "fullnameOverride", "redis.masterGroupName")) {
            replaceText(path, text.name().replace('.', '-'));
        }
        for (String path : TEMPLATED) {
            if (random.nextInt(4) == 0) {
                replaceText(path, text.expression());
            }
        }
        if ("".equals(get("redis.masterGroupName")) || random.nextInt(4) == 0) {
            put("redis.masterGroupName", text.name());
        }
        if (random.nextInt(4) == 0) {
            replaceText("redis.masterGroupName", "{{ .Release.Name }}_" + text.name());
        }
    }

    private void texts() {
        // The default image is no Valkey.
        if (on("redis.availabilityZone.enabled") && isEmpty("image.repository")) {
            put("redis.availabilityZone.enabled", false);
        }
        for (String path : OBJECT_NAMES) {
            boolean isNoClass = path.endsWith("Class") && "-".equals(get(path));
            if (!isNoClass && !String.valueOf(get(path)).matches("[a-z0-9]+([-.][a-z0-9]+)*|(x-)?\\{\\{ .* }}-\\d+")) {
                replaceText(path, "1e3");
            }
        }
        if (get("ignoreChecks") instanceof Map<?, ?> reasons) {
            reasons.values().removeIf(reason -> String.valueOf(reason).isBlank());
        }
        oneLine("redisPassword");
        oneLine("sentinel.password");
        if (on("haproxy.tls.enabled")) {
            require("haproxy.tls.secretName", text.name());
            require("haproxy.tls.keyName", text.fileName());
        }
    }

    private void ports() {
        List<Long> pool = random.ints(1024, 65536)
                .filter(port -> !TAKEN.contains(port))
                .distinct()
                .limit(20)
                .mapToObj(Long::valueOf)
                .collect(toCollection(ArrayList::new));
        for (String path : PORTS) {
            if (get(path) instanceof Long port && port != 0) {
                put(path, pool.remove(0));
            }
        }
        boolean encrypted = on("sentinel.tlsReplication")
                || Stream.of("redis.port", "sentinel.port")
                        .anyMatch(path -> Long.valueOf(0).equals(get(path)));
        for (String path : List.of("redis.tlsPort", "sentinel.tlsPort")) {
            if (encrypted && !isPort(path)) {
                put(path, pool.remove(0));
            }
        }
        if (get("haproxy.additionalPorts") instanceof List<?> ports) {
            ports.forEach(port -> DottedPath.cast(port).put("containerPort", pool.remove(0)));
        }
        if (isPort("redis.tlsPort") || isPort("sentinel.tlsPort")) {
            require("tls.secretName", text.name());
            if (values.get("tls") instanceof Map<?, ?> tls && tls.containsKey("caCertFile")) {
                require("tls.caCertFile", text.fileName());
            }
        }
        if (on("exporter.sslEnabled") && !isPort("redis.tlsPort")) {
            put("exporter.sslEnabled", false);
        }
        if (on("join.tls") && !isPort("redis.tlsPort")) {
            put("join.tls", false);
        }
    }

    private void passwords() {
        if (on("auth") && isEmpty("existingSecret")) {
            require("redisPassword", line(text.line()));
        }
        if (on("sentinel.auth") && isEmpty("sentinel.existingSecret")) {
            require("sentinel.password", line(text.line()));
        }
        if (!Boolean.FALSE.equals(get("auth"))) {
            begin("redis.customConfig", "requirepass replace-default-auth\nmasterauth replace-default-auth\n");
            begin("sentinel.customConfig", "sentinel auth-pass mymaster replace-default-auth\n");
        }
        if (on("sentinel.auth")) {
            begin("sentinel.customConfig", "requirepass replace-default-sentinel-auth\n");
        }
    }

    private void begin(String path, String lines) {
        replaceText(path, lines + get(path));
    }

    private void users() {
        if (get("acl.users") instanceof List<?> users && !users.isEmpty()) {
            put("auth", true);
            for (int i = 0; i < users.size(); i++) {
                DottedPath.cast(users.get(i))
                        .putAll(Map.of(
                                "name",
                                "user" + i,
                                "rules",
                                "~$a`b`:* &c\\d +@all (%R~* +get)",
                                "existingSecret",
                                text.name()));
            }
        } else if (get("acl.defaultUser") != null) {
            put("acl.defaultUser", true);
        }
    }

    private void certificates() {
        if (!isPort("redis.tlsPort")) {
            replaceText("tls.issuerRef.name", "");
        }
        if (isEmpty("tls.issuerRef.group")) {
            replaceText("tls.issuerRef.kind", "ClusterIssuer");
        }
        if (!isPort("redis.tlsPort") || !on("haproxy.tls.enabled")) {
            replaceText("haproxy.tls.authClients", "no");
        }
    }

    private void counts() {
        limit("sentinel.quorum", replicas());
        limit("redis.config.min-replicas-to-write", replicas() - 1);
        if (get("redis.disableCommands") instanceof List<?> commands) {
            put(
                    "redis.disableCommands",
                    commands.stream().map(command -> text.name()).collect(toCollection(ArrayList::new)));
        }
    }

    private void directives(String path) {
        if (get(path) instanceof Map<?, ?> map) {
            Map<String, Object> settled = new LinkedHashMap<>();
            map.values().removeIf(value -> value instanceof List<?> none && none.isEmpty());
            map.forEach((key, value) -> settled.put(
                    line(key.toString()),
                    value instanceof List<?> items
                            ? items.stream().map(ConsistentValues::lineOrElse).collect(toCollection(ArrayList::new))
                            : lineOrElse(value)));
            put(path, null);
            put(path, settled);
        }
    }

    private void budget(String path) {
        if (get(path) instanceof Map<?, ?> map && !map.isEmpty()) {
            Map<String, Object> budget = new LinkedHashMap<>();
            budget.put(text.pick(List.of("minAvailable", "maxUnavailable")), text.pick(List.of("50%", 1, "1e3%")));
            budget.put("unhealthyPodEvictionPolicy", text.any());
            put(path, null);
            put(path, budget);
        }
    }

    private void strategies() {
        if ("OnDelete".equals(get("redis.updateStrategy.type"))) {
            DottedPath.remove(values, "redis.updateStrategy.rollingUpdate");
        }
        if ("Recreate".equals(get("haproxy.deploymentStrategy.type"))) {
            DottedPath.remove(values, "haproxy.deploymentStrategy.rollingUpdate");
        }
    }

    /** A password, certificate, folder or key is refused when the switch that it needs is forgotten. */
    private void switches() {
        decide("auth", false, "redisPassword", "existingSecret");
        decide("sentinel.auth", false, "sentinel.password", "sentinel.existingSecret");
        decide("redis.tlsPort", 0L, "redis.tlsReplication", "tls.secretName");
        decide("haproxy.tls.enabled", false, "haproxy.tls.secretName");
        decide("haproxy.enabled", true, "haproxy.tls.enabled");
        decide(
                "persistentVolume.enabled",
                true,
                "hostPath.path",
                "emptyDir",
                "persistentVolume.size",
                "persistentVolume.storageClass");
        decide("restore.s3.source", "", "restore.s3.access_key", "restore.s3.secret_key");
        decide("restore.s3.source", "", "restore.s3.endpoint", "restore.s3.existingSecret");
        decide("backup.s3.destination", "", "backup.s3.endpoint", "backup.s3.existingSecret");
        decide("backup.enabled", false, "backup.existingClaim", "backup.s3.destination");
        decide("restore.ssh.source", "", "restore.ssh.key", "restore.ssh.knownHosts");
    }

    private void decide(String path, Object value, String... dependents) {
        if (get(path) == null && Stream.of(dependents).anyMatch(each -> get(each) != null)) {
            put(path, value);
        }
    }

    private void backups() {
        replaceText("backup.s3.destination", "s3://bucket/" + text.line());
        for (String path :
                List.of("backup.s3.endpoint", "backup.s3.region", "restore.s3.endpoint", "restore.s3.region")) {
            if (get(path) instanceof String given) {
                put(path, given.replaceAll("\\p{Cc}", "-"));
            }
        }
        if (on("backup.enabled")) {
            put("backup.schedule", text.pick(List.of("*/5 1,13 * * MON-FRI", "@daily")));
            put("backup.existingClaim", isEmpty("backup.s3.destination") ? text.name() : "");
        }
        if (on("prometheusRule.alerts")) {
            put("prometheusRule.enabled", true);
            put("exporter.enabled", true);
        }
    }

    private void restores() {
        replaceText("restore.s3.source", "s3://bucket/" + text.line());
        replaceText("restore.ssh.source", "me@host:" + text.line());
        replaceText("restore.redis.source", "redis://me:secret@old.example:6380/3");
        for (String path : List.of("restore.s3.access_key", "restore.s3.secret_key", "restore.ssh.key")) {
            if (DottedPath.get(values, path) == null) {
                DottedPath.remove(values, path);
            }
        }
        boolean any = List.of("s3", "ssh", "redis").stream()
                .anyMatch(kind -> get("restore." + kind + ".source") instanceof String source && !source.isEmpty());
        if (any && on("restore.existingSecret")) {
            require("existingSecret", text.name());
        }
    }

    private static Object lineOrElse(Object value) {
        return value instanceof String text ? line(text) : value;
    }

    /** Without line breaks and other control characters. */
    static String line(String text) {
        return text.replaceAll("[\\p{Cntrl}\\x80-\\x9f]", "_");
    }

    private void oneLine(String path) {
        if (get(path) instanceof String there) {
            put(path, line(there));
        }
    }

    private void limit(String path, long most) {
        if (get(path) instanceof Long number && number > most) {
            put(path, most);
        }
    }

    private void replaceText(String path, String value) {
        if (!isEmpty(path)) {
            put(path, value);
        }
    }

    private void require(String path, String value) {
        if (isEmpty(path)) {
            put(path, value);
        }
    }

    private boolean isEmpty(String path) {
        return !(get(path) instanceof String there) || there.isEmpty();
    }

    private boolean isPort(String path) {
        return get(path) instanceof Long port && port != 0;
    }

    private boolean on(String path) {
        return Boolean.TRUE.equals(get(path));
    }

    private Object get(String path) {
        return DottedPath.get(values, path);
    }

    private void put(String path, Object value) {
        DottedPath.put(values, path, value);
    }
}
