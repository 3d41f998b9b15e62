package redisha.cluster;

import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import redisha.finding.UserError;
import redisha.redis.ClientTls;
import redisha.redis.RedisAccess;

/**
 * Connects the client to a cluster. The client's own reading of kubeconfigs and variables is not used, since it can lead to
 * another server, user or namespace than kubectl's.
 *
 * @param name how the user knows it: {@code context prod}
 */
record ClusterAccess(String name, Cluster cluster, String namespace, Login login, ProxyChoice proxies)
        implements HttpClient.Factory {
    static final String OTHER_ROUTE =
            "Use a context that reaches the server directly, through an HTTP proxy, or at the IP address of a tunnel.";

    private static final int CONNECT_WITHIN_SECONDS = 5;
    private static final int HTTP_PORT = 80;

    /** The client would otherwise try ten times, for minutes. */
    private static final int MOST_RETRIES = 3;

    /** Without a password that may be part of it. */
    String address() {
        String server = cluster.getServer();
        if (!server.contains("://")) {
            boolean tls = isInsecure()
                    || !authority(cluster).isEmpty()
                    || !login.tls("").key().isEmpty();
            server = (tls ? "https://" : "http://") + server;
        }
        return server.replaceFirst("//[^/@]*@", "//").replaceFirst("/$", "");
    }

    private URI server() {
        try {
            URI server = new URI(address());
            if (server.getHost() != null && String.valueOf(server.getScheme()).matches("https?")) {
                return server;
            }
        } catch (URISyntaxException e) {
            // It is refused below.
        }
        throw new UserError(this + ": this is no address of a server", "Correct the server in the kubeconfig.");
    }

    Config config() {
        Config config = Config.empty();
        config.setMasterUrl(server().toString());
        config.setNamespace(namespace);
        config.setRequestTimeout((int) TimeUnit.SECONDS.toMillis(ApiServer.ANSWER_WITHIN_SECONDS));
        config.setRequestRetryBackoffLimit(Utils.getSystemPropertyOrEnvVar(
                Config.KUBERNETES_REQUEST_RETRY_BACKOFFLIMIT_SYSTEM_PROPERTY, MOST_RETRIES));
        return config;
    }

    @Override
    public HttpClient.Builder newBuilder(Config config) {
        HttpClient.Builder http = newBuilder()
                .connectTimeout(CONNECT_WITHIN_SECONDS, TimeUnit.SECONDS)
                .followAllRedirects()
                .addOrReplaceInterceptor("login", login);
        http.tag(config.getRequestConfig());
        proxies.of(server(), cluster.getProxyUrl()).ifPresent(proxy -> {
            http.proxyAddress(
                    new InetSocketAddress(proxy.getHost(), proxy.getPort() < 0 ? HTTP_PORT : proxy.getPort()));
            if (proxy.getUserInfo() != null) {
                http.proxyAuthorization(HttpClientUtils.basicCredentials(proxy.getUserInfo()));
            }
        });
        try {
            RedisAccess.Tls tls = login.tls(authority(cluster));
            return http.sslContext(
                    ClientTls.keys(tls).getKeyManagers(),
                    isInsecure() || tls.authority().isEmpty()
                            ? SSLUtils.trustManagers(null, null, isInsecure(), null, null)
                            : ClientTls.trust(tls).getTrustManagers());
        } catch (GeneralSecurityException | IOException e) {
            throw new UserError(
                    name + ": its certificate-authority, client-certificate or client-key cannot be used: "
                            + e.getMessage(),
                    "Give them in PEM, and the key without a passphrase.");
        }
    }

    /** The JDK sends and checks another name than that of the address only when the address is numeric. */
    @Override
    public HttpClient.Builder newBuilder() {
        String serverName = cluster.getTlsServerName();
        if (Utils.isNullOrEmpty(serverName) || serverName.equalsIgnoreCase(server().getHost())) {
            return new JdkHttpClientFactory().newBuilder();
        }
        if (!ProxyChoice.IP.matcher(server().getHost()).matches()) {
            throw new UserError(
                    this + ": redisha can use tls-server-name only if the server is given as an IP address",
                    OTHER_ROUTE);
        }
        SSLParameters parameters = new SSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(serverName)));
        return new JdkHttpClientFactory() {
            @Override
            protected void additionalConfig(java.net.http.HttpClient.Builder builder) {
                builder.sslParameters(parameters);
            }
        }.newBuilder();
    }

    private boolean isInsecure() {
        return Boolean.TRUE.equals(cluster.getInsecureSkipTlsVerify());
    }

    static String authority(Cluster cluster) {
        return text("certificate-authority", cluster.getCertificateAuthorityData(), cluster.getCertificateAuthority());
    }

    /** A setting that is given in Base64 or as a file; empty when it is not given. */
    static String text(String setting, String data, String file) {
        try {
            if (Utils.isNotNullOrEmpty(data)) {
                return new String(Base64.getMimeDecoder().decode(data), StandardCharsets.UTF_8);
            }
            return file == null ? "" : Files.readString(Path.of(file), StandardCharsets.ISO_8859_1);
        } catch (IllegalArgumentException e) {
            throw new UserError(setting + "-data of the kubeconfig is not in Base64", "Fetch the kubeconfig again.");
        } catch (IOException e) {
            throw UserError.cannotRead("the kubeconfig's " + setting + " " + file, e);
        }
    }

    /** The client certificate, if it has expired. */
    Optional<X509Certificate> expiredCertificate() {
        X509Certificate certificate = null;
        try {
            certificate = (X509Certificate) ClientTls.certificates(login.tls("").certificate())
                    .iterator()
                    .next();
            certificate.checkValidity();
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            return Optional.ofNullable(e instanceof CertificateExpiredException ? certificate : null);
        }
    }

    /** {@code context prod (https://10.0.0.1:6443)}. */
    @Override
    public String toString() {
        return name + " (" + address() + ")";
    }
}
