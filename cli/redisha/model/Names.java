package redisha.model;

import redisha.values.MergedValues;

/**
 * The names of a release's objects.
 *
 * @param release the release name
 * @param namespace the namespace of every object but those that monitoring sends elsewhere
 * @param app the value of the label {@code app} on the Redis pods
 * @param full the stem of every object name; also the name of the headless Service
 * @param serviceAccount the account of the Redis pods
 * @param haproxyServiceAccount the account of the HAProxy pods
 */
public record Names(
        String release,
        String namespace,
        String app,
        String full,
        String serviceAccount,
        String haproxyServiceAccount) {
    private static final int LONGEST_NAME = 63;

    static Names of(Target target, MergedValues values) {
        String name = text(values, "nameOverride", Release.CHART_NAME);
        String release = target.release();
        String full = cut(text(values, "fullnameOverride", release.contains(name) ? release : release + "-" + name));
        String account = text(values, "serviceAccount.name", values.flag("serviceAccount.create") ? full : "default");
        String haproxyAccount = values.flag("haproxy.serviceAccount.create")
                ? account + "-haproxy"
                : text(values, "haproxy.serviceAccountName", "default");
        return new Names(release, target.namespace(), cut(name), full, account, haproxyAccount);
    }

    public String haproxyApp() {
        return app + "-haproxy";
    }

    public String haproxy() {
        return full + "-haproxy";
    }

    /** The StatefulSet. */
    public String server() {
        return full + "-server";
    }

    /** The pod with this index. */
    public String member(int index) {
        return server() + "-" + index;
    }

    /** The announce Service of the pod with this index. */
    public String announce(int index) {
        return full + "-announce-" + index;
    }

    /** The DNS name of an announce Service, as pods of any namespace can resolve it. */
    public String announceHost(int index) {
        return announce(index) + "." + namespace + ".svc";
    }

    public String configMap() {
        return full + "-configmap";
    }

    public String healthConfigMap() {
        return full + "-health-configmap";
    }

    public String exporterScriptConfigMap() {
        return full + "-exporter-script-configmap";
    }

    public String restoreSecret() {
        return full + "-secret";
    }

    private static String text(MergedValues values, String path, String fallback) {
        String text = values.text(path);
        return text.isEmpty() ? fallback : text;
    }

    private static String cut(String name) {
        String cut = name.length() > LONGEST_NAME ? name.substring(0, LONGEST_NAME) : name;
        return cut.endsWith("-") ? cut.substring(0, cut.length() - 1) : cut;
    }
}
