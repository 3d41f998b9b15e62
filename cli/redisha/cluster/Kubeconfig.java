package redisha.cluster;

import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.internal.CertUtils;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.finding.UserError;

/** Finds the address of a cluster and the credentials for it, as kubectl does. */
final class Kubeconfig {
    private static final int CONNECT_WITHIN_MILLIS = 5_000;

    /** The client would otherwise try ten times, for minutes. */
    private static final int MOST_RETRIES = 3;

    /**
     * The address of a cluster and the credentials for it.
     *
     * @param name how the user knows it: {@code context prod}
     */
    record ClusterAccess(String name, Config config) {

        /** Without a password that may be part of it. */
        String address() {
            return config.getMasterUrl().replaceFirst("//[^/@]*@", "//").replaceFirst("/$", "");
        }

        /** The client certificate, if it has expired. */
        Optional<X509Certificate> expiredCertificate() {
            if (config.getClientCertData() == null && config.getClientCertFile() == null) {
                return Optional.empty();
            }
            try (InputStream in =
                    CertUtils.getInputStreamFromDataOrFile(config.getClientCertData(), config.getClientCertFile())) {
                X509Certificate certificate = (X509Certificate)
                        CertificateFactory.getInstance("X.509").generateCertificate(in);
                return hasExpired(certificate) ? Optional.of(certificate) : Optional.empty();
            } catch (IOException | CertificateException e) {
                return Optional.empty();
            }
        }

        private static boolean hasExpired(X509Certificate certificate) throws CertificateException {
            try {
                certificate.checkValidity();
                return false;
            } catch (CertificateExpiredException e) {
                return true;
            }
        }
    }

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
            return access(context, Contexts.of(files));
        }
        if (!context.isEmpty() || !isInCluster()) {
            throw new UserError(
                    "there is no kubeconfig: no file " + String.join(", ", Config.getKubeconfigFilenames()),
                    "Name one with --kubeconfig." + otherWays);
        }
        return new ClusterAccess("the cluster around this pod", ready(Config.autoConfigure(null)));
    }

    private static List<File> usual() {
        return Config.getKubeconfigFilenames().stream()
                .map(File::new)
                .filter(File::isFile)
                .toList();
    }

    private static File existing(String path, String otherWays) {
        File file = new File(path);
        if (!file.isFile()) {
            throw new UserError(
                    "cannot read the kubeconfig " + path + ": "
                            + (file.isDirectory()
                                    ? "it is a folder"
                                    : file.exists() ? "it is a pipe or a device" : "no such file"),
                    "Name one with --kubeconfig." + otherWays);
        }
        return file;
    }

    private static boolean isInCluster() {
        return Utils.getSystemPropertyOrEnvVar(Config.KUBERNETES_SERVICE_HOST_PROPERTY) != null;
    }

    private static ClusterAccess access(String wanted, Contexts contexts) {
        String name = contexts.choose(wanted);
        Optional<ExecConfig> plugin = contexts.plugin(name);
        plugin.ifPresent(exec -> requireProgram(name, exec));
        Config config = Config.empty();
        try {
            KubeConfigUtils.merge(config, name, contexts.contents());
        } catch (KubernetesClientException | IllegalArgumentException e) {
            throw new UserError("the credentials of context " + name + " cannot be read", tryKubectl(name));
        }
        if (plugin.isPresent() && config.getAutoOAuthToken() == null && config.getClientCertData() == null) {
            throw new UserError(plugin(name, plugin.get()) + " gives no credentials", tryKubectl(name));
        }
        Config.configFromSysPropsOrEnvVars(config);
        return new ClusterAccess("context " + name, ready(config));
    }

    /** The client would continue without credentials. */
    private static void requireProgram(String name, ExecConfig plugin) {
        if (!isInstalled(plugin.getCommand())) {
            String hint = plugin.getInstallHint();
            throw new UserError(
                    plugin(name, plugin) + " is not installed",
                    Utils.isNullOrEmpty(hint) ? "Install it, or put it on the PATH." : hint.strip());
        }
    }

    /** A path relative to its kubeconfig is checked by the client. */
    private static boolean isInstalled(String command) {
        File file = new File(command);
        return command.contains(File.separator)
                ? !file.isAbsolute() || file.canExecute()
                : Stream.of(Utils.getSystemPathVariable().split(File.pathSeparator))
                        .anyMatch(folder -> new File(folder, command).canExecute());
    }

    private static Config ready(Config config) {
        config.setConnectionTimeout(CONNECT_WITHIN_MILLIS);
        config.setRequestTimeout(ApiServer.ANSWER_WITHIN_SECONDS * 1000);
        config.setRequestRetryBackoffLimit(Utils.getSystemPropertyOrEnvVar(
                Config.KUBERNETES_REQUEST_RETRY_BACKOFFLIMIT_SYSTEM_PROPERTY, MOST_RETRIES));
        config.setUserAgent("redisha");
        return config;
    }

    private static String plugin(String name, ExecConfig plugin) {
        return "the credential plugin '" + plugin.getCommand() + "' of context " + name;
    }

    private static String tryKubectl(String name) {
        return "See what 'kubectl get nodes --context " + name + "' says.";
    }
}
