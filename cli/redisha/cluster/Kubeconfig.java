package redisha.cluster;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.AuthInfoBuilder;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.ClusterBuilder;
import io.fabric8.kubernetes.api.model.Context;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import redisha.finding.UserError;

/** Finds the address of a cluster and the credentials for it, as kubectl does. */
final class Kubeconfig {
    private static final String NOT_FOR_PROXIES = "jdk.http.auth.tunneling.disabledSchemes";

    private Kubeconfig() {}

    /**
     * How to reach a cluster.
     *
     * @param context empty for the current one
     * @param path empty for the usual places, and, when there is no file, for the cluster in which redisha runs
     * @param otherWays a sentence for the hint when there is no file, after a space; may be empty
     */
    static ClusterAccess access(String context, String path, String otherWays) {
        List<File> files = path.isEmpty() ? usual() : List.of(existing(path, otherWays));
        if (!files.isEmpty()) {
            return access(context, files);
        }
        if (!context.isEmpty() || !isInCluster()) {
            throw new UserError("there is no kubeconfig: " + whyNone(), "Name one with --kubeconfig." + otherWays);
        }
        return aroundThisPod();
    }

    private static List<File> usual() {
        return Config.getKubeconfigFilenames().stream()
                .map(File::new)
                .filter(file -> file.isFile() && file.length() > 0)
                .toList();
    }

    private static String whyNone() {
        return Config.getKubeconfigFilenames().stream()
                .filter(name -> new File(name).isFile())
                .findFirst()
                .map(empty -> empty + " is empty")
                .orElse("no file " + String.join(", ", Config.getKubeconfigFilenames()));
    }

    private static File existing(String path, String otherWays) {
        File file = new File(path);
        if (!file.isFile() || file.length() == 0) {
            throw new UserError(
                    "cannot read the kubeconfig " + path + ": " + whyUnusable(file),
                    "Name one with --kubeconfig." + otherWays);
        }
        return file;
    }

    private static String whyUnusable(File file) {
        if (file.isFile()) {
            return "it is empty";
        }
        if (file.isDirectory()) {
            return "it is a folder";
        }
        return file.exists() ? "it is a pipe or a device" : "no such file";
    }

    private static ClusterAccess access(String wanted, List<File> files) {
        Contexts contexts = Contexts.of(files);
        String name = contexts.choose(wanted);
        Context context = contexts.context(name).orElseThrow();
        Cluster cluster = contexts.cluster(context).orElseThrow();
        Login login = new Login(
                name, cluster, contexts.user(context), () -> Contexts.of(files).user(context), () -> Contexts.of(files)
                        .merged(name));
        return access("context " + name, cluster, context.getNamespace(), login);
    }

    private static ClusterAccess aroundThisPod() {
        String host = Utils.getSystemPropertyOrEnvVar(Config.KUBERNETES_SERVICE_HOST_PROPERTY);
        Path authority = accountToken().resolveSibling("ca.crt");
        Cluster cluster = new ClusterBuilder()
                .withServer("https://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                        + Utils.getSystemPropertyOrEnvVar(Config.KUBERNETES_SERVICE_PORT_PROPERTY, "443"))
                .withCertificateAuthority(Files.exists(authority) ? authority.toString() : null)
                .build();
        AuthInfo account =
                new AuthInfoBuilder().withTokenFile(accountToken().toString()).build();
        return access(
                "the cluster around this pod",
                cluster,
                null,
                new Login("of this pod", cluster, account, () -> account, Config::empty));
    }

    private static ClusterAccess access(String name, Cluster cluster, String namespace, Login login) {
        // Otherwise the JDK silently leaves out the password that the address of a proxy has.
        System.getProperties().putIfAbsent(NOT_FOR_PROXIES, "");
        return new ClusterAccess(
                name,
                cluster,
                Utils.isNullOrEmpty(namespace) ? defaultNamespace() : namespace,
                login,
                new ProxyChoice(System.getenv()));
    }

    /** In a pod, kubectl takes the pod's own, also with a kubeconfig. */
    private static String defaultNamespace() {
        if (!isInCluster()) {
            return "default";
        }
        String given = System.getenv("POD_NAMESPACE");
        try {
            return Utils.isNullOrEmpty(given)
                    ? Files.readString(accountToken().resolveSibling("namespace"))
                            .strip()
                    : given;
        } catch (IOException e) {
            return "default";
        }
    }

    private static boolean isInCluster() {
        return Utils.getSystemPropertyOrEnvVar(Config.KUBERNETES_SERVICE_HOST_PROPERTY) != null
                && Files.isRegularFile(accountToken());
    }

    private static Path accountToken() {
        return Path.of(Utils.getSystemPropertyOrEnvVar(
                Config.KUBERNETES_AUTH_SERVICEACCOUNT_TOKEN_FILE_SYSTEM_PROPERTY,
                Config.KUBERNETES_SERVICE_ACCOUNT_TOKEN_PATH));
    }
}
