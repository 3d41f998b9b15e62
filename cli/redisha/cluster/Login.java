package redisha.cluster;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import io.fabric8.kubernetes.client.utils.OpenIDConnectionUtils;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.File;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import redisha.finding.UserError;
import redisha.redis.RedisAccess;

/** The user of a kubeconfig: adds the credentials to each request, and renews a token that the server rejects. */
final class Login implements Interceptor {
    private static final String AUTHORIZATION = "Authorization";

    private final String context;
    private final Cluster cluster;
    private final Supplier<AuthInfo> current;
    private final Supplier<Config> openId;
    private final Map<String, List<String>> impersonation = new TreeMap<>();
    private String certificate;
    private String key;
    private volatile String authorization;

    /**
     * Runs the credential plugin, if there is one.
     *
     * @param current reads the user again
     * @param openId the context as the client needs it to renew a token of OpenID Connect
     */
    Login(String context, Cluster cluster, AuthInfo user, Supplier<AuthInfo> current, Supplier<Config> openId) {
        this.context = context;
        this.cluster = cluster;
        this.current = current;
        this.openId = openId;
        impersonate(user);
        logIn(user);
    }

    private void impersonate(AuthInfo user) {
        impersonation.put(
                "Impersonate-User",
                Stream.of(user.getAs()).filter(Utils::isNotNullOrEmpty).toList());
        impersonation.put(
                "Impersonate-Uid",
                Stream.of(user.getAsUid()).filter(Utils::isNotNullOrEmpty).toList());
        impersonation.put("Impersonate-Group", user.getAsGroups());
        if (user.getAsUserExtra() != null) {
            user.getAsUserExtra()
                    .forEach((name, values) -> impersonation.put(
                            "Impersonate-Extra-"
                                    + URLEncoder.encode(name, StandardCharsets.UTF_8)
                                            .replace("+", "%20"),
                            values));
        }
        impersonation.values().removeIf(values -> values == null || values.isEmpty());
        if (!impersonation.isEmpty() && Utils.isNullOrEmpty(user.getAs())) {
            throw new UserError(
                    "context " + context + " has as-groups, as-uid or as-user-extra, but no user to act as",
                    "Add 'as' in the kubeconfig.");
        }
        impersonation
                .values()
                .forEach(values -> values.forEach(value -> sendable("the user or group to act as", value)));
    }

    /** As in kubectl, a plugin is asked only when there are no other credentials. */
    private void logIn(AuthInfo user) {
        certificate =
                ClusterAccess.text("client-certificate", user.getClientCertificateData(), user.getClientCertificate());
        key = ClusterAccess.text("client-key", user.getClientKeyData(), user.getClientKey());
        String token = token(user);
        boolean basic = token.isEmpty() && Utils.isNotNullOrEmpty(user.getUsername());
        if (token.isEmpty() && !basic && key.isEmpty() && user.getExec() != null) {
            Config.ExecCredentialStatus given = new CredentialPlugin(context, cluster, user.getExec()).run();
            token = Objects.toString(given.token, "");
            certificate = Objects.toString(given.clientCertificateData, "");
            key = Objects.toString(given.clientKeyData, "");
        }
        authorization = basic
                ? HttpClientUtils.basicCredentials(user.getUsername(), Objects.toString(user.getPassword(), ""))
                : bearer(token);
    }

    private String token(AuthInfo user) {
        String token = Objects.toString(user.getToken(), "");
        if (user.getTokenFile() != null && (token.isEmpty() || new File(user.getTokenFile()).canRead())) {
            return ClusterAccess.text("tokenFile", null, user.getTokenFile());
        }
        if (!token.isEmpty() || user.getAuthProvider() == null) {
            return token;
        }
        Map<String, String> stored =
                Objects.requireNonNullElse(user.getAuthProvider().getConfig(), Map.of());
        // Without a token, OpenID Connect gets one after the first rejection.
        token = isOpenId(user) ? stored.getOrDefault("id-token", "none") : stored.get("access-token");
        if (token == null) {
            throw new UserError(
                    "context " + context + " has the auth-provider "
                            + user.getAuthProvider().getName() + ", with which redisha cannot log in",
                    "Use the credential plugin of your cloud, as kubectl does since 1.26.");
        }
        return token;
    }

    private static boolean isOpenId(AuthInfo user) {
        return user.getAuthProvider() != null
                && "oidc".equals(user.getAuthProvider().getName());
    }

    private String bearer(String token) {
        return token.isBlank() ? "" : "Bearer " + sendable("the token", token.strip());
    }

    /** The JDK would quote the value in its error, or send other characters. */
    private String sendable(String what, String value) {
        if (value == null || !value.matches("[ -~]*")) {
            throw new UserError(
                    "context " + context + ": " + what + " has a line break, or a character outside ASCII",
                    "Correct it in the kubeconfig.");
        }
        return value;
    }

    /** The value of the header; empty when there is none. */
    String authorization() {
        return authorization;
    }

    /** The client certificate and its key, which may be empty, with the certificates to trust. */
    synchronized RedisAccess.Tls tls(String authority) {
        return new RedisAccess.Tls(authority, certificate, key);
    }

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        builder.setHeader("User-Agent", "redisha");
        if (!authorization.isEmpty()) {
            builder.setHeader(AUTHORIZATION, authorization);
        }
        impersonation.forEach((name, values) -> values.forEach(value -> builder.header(name, value)));
    }

    @Override
    public CompletableFuture<Boolean> afterFailure(BasicBuilder builder, HttpResponse<?> response, RequestTags tags) {
        boolean again = response.code() == HttpURLConnection.HTTP_UNAUTHORIZED
                && renew(Objects.toString(response.request().header(AUTHORIZATION), ""));
        if (again) {
            builder.setHeader(AUTHORIZATION, authorization);
        }
        return CompletableFuture.completedFuture(again);
    }

    /** Whether there is another token now. Requests that fail together ask the user once. */
    private synchronized boolean renew(String rejected) {
        if (!rejected.isEmpty() && authorization.equals(rejected)) {
            AuthInfo user = current.get();
            logIn(user);
            if (authorization.equals(rejected) && isOpenId(user)) {
                String token = OpenIDConnectionUtils.resolveOIDCTokenFromAuthConfig(
                                openId.get(),
                                user.getAuthProvider().getConfig(),
                                new JdkHttpClientFactory().newBuilder())
                        .orTimeout(ApiServer.ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS)
                        .join();
                authorization = token == null ? rejected : bearer(token);
            }
        }
        return !authorization.isEmpty() && !authorization.equals(rejected);
    }
}
