package redisha.model;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The label sets of a release. Selectors hold {@code app}, {@code release} and, for HAProxy, {@code component}: they are
 * those of the chart, and a label of the user never replaces one of them.
 *
 * @param extra labels that every object carries
 * @param ofRedis what the values add to the Redis pods
 * @param ofHaproxy what they add to the HAProxy pods
 * @param standard whether objects carry the app.kubernetes.io labels, too
 * @param componentInSelector false in releases that began with redis-ha 4.34.0 or older
 */
public record Labels(
        Names names,
        Map<String, String> extra,
        Map<String, String> ofRedis,
        Map<String, String> ofHaproxy,
        boolean standard,
        boolean componentInSelector) {
    private static final String HAPROXY = "haproxy";

    /** What selects the Redis pods. */
    public Map<String, String> redisSelector() {
        return labels("release", names.release(), "app", names.app());
    }

    /** What the anti-affinity of the Redis pods looks for: the selector and the label that test pods lack. */
    public Map<String, String> redisMembers() {
        return labels("release", names.release(), "app", names.app(), names.full(), "replica");
    }

    /** What selects the HAProxy pods in a Deployment, a budget or a policy. */
    public Map<String, String> haproxySelector() {
        return componentInSelector ? haproxyMembers() : haproxyService();
    }

    /** What selects the HAProxy pods in their Service. */
    public Map<String, String> haproxyService() {
        return labels("app", names.haproxyApp(), "release", names.release());
    }

    /** On objects around the Redis pods. */
    public Map<String, String> object() {
        return completed(ofObject(names.app()), "redis");
    }

    /** On objects around HAProxy. */
    public Map<String, String> haproxyObject() {
        Map<String, String> labels = ofObject(names.app());
        labels.put("component", HAPROXY);
        return completed(labels, HAPROXY);
    }

    /** On the accounts and ConfigMaps, whose {@code app} is the full name. */
    public Map<String, String> shared() {
        return completed(ofObject(names.full()), "redis");
    }

    /** The same on the account of HAProxy. */
    public Map<String, String> haproxyShared() {
        return completed(ofObject(names.full()), HAPROXY);
    }

    /** What the network policies know test pods by. */
    public Map<String, String> testSelector() {
        return labels("app", names.app() + "-test", "release", names.release());
    }

    /** On test pods, which no Service or workload of ours may select. */
    public Map<String, String> testPod() {
        return completed(ofObject(names.app() + "-test"), "test");
    }

    /** What selects the pods of scheduled backups. */
    public Map<String, String> backupSelector() {
        return labels("app", names.full() + "-backup", "release", names.release());
    }

    /** On those pods and their CronJob. */
    public Map<String, String> backup() {
        return completed(ofObject(names.full() + "-backup"), "backup");
    }

    /** On the StatefulSet. */
    public Map<String, String> statefulSet() {
        Map<String, String> labels = object();
        labels.put(names.full(), "replica");
        return labels;
    }

    /** On the Redis pods, with what the values add. */
    public Map<String, String> redisPods() {
        return ofPods(redisMembers(), ofRedis, "redis");
    }

    /** On the HAProxy pods, with what the values add. */
    public Map<String, String> haproxyPods() {
        return ofPods(haproxyMembers(), ofHaproxy, HAPROXY);
    }

    private Map<String, String> haproxyMembers() {
        return labels("app", names.haproxyApp(), "release", names.release(), "component", HAPROXY);
    }

    private Map<String, String> ofObject(String app) {
        return labels("app", app, "heritage", "redisha", "release", names.release());
    }

    private Map<String, String> ofPods(Map<String, String> selector, Map<String, String> own, String component) {
        own.forEach(selector::putIfAbsent);
        return completed(selector, component);
    }

    /** Adds what all objects carry, as far as these labels do not say otherwise. */
    private Map<String, String> completed(Map<String, String> labels, String component) {
        extra.forEach(labels::putIfAbsent);
        if (standard) {
            labels.putIfAbsent("app.kubernetes.io/name", names.app());
            labels.putIfAbsent("app.kubernetes.io/instance", names.release());
            labels.putIfAbsent("app.kubernetes.io/component", component);
            labels.putIfAbsent("app.kubernetes.io/managed-by", "redisha");
        }
        return labels;
    }

    private static Map<String, String> labels(String... keysAndValues) {
        Map<String, String> labels = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            labels.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return labels;
    }
}
