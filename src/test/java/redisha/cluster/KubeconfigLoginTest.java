package redisha.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.cluster.NamespaceClient.Kind;
import redisha.finding.UserError;
import redisha.redis.ClientTls;
import redisha.redis.RedisAccess;

/** What an API server with TLS receives for each setting of a kubeconfig. It rejects the token {@code expired}. */
@Tag("slow")
@Tag("gate")
class KubeconfigLoginTest {
    private static final String PLUGIN = "exec: {apiVersion: client.authentication.k8s.io/v1, command: ./login%s}";
    private static final String TRUST = "certificate-authority: ca.crt";

    @TempDir
    private Path folder;

    private HttpsServer server;
    private volatile Headers headers;
    private volatile String path;
    private volatile SSLSession session;

    @BeforeEach
    void start() throws Exception {
        String trusted = "";
        for (String algorithm : List.of("EC", "Ed25519")) {
            TestCertificate user = TestCertificate.of(algorithm, algorithm, "2999-01-01");
            write(algorithm + ".crt", user.certificate());
            write(algorithm + ".key", user.key());
            trusted += user.certificate();
        }
        TestCertificate own = TestCertificate.of("EC", "localhost", "2999-01-01");
        write("ca.crt", own.certificate());
        RedisAccess.Tls tls = new RedisAccess.Tls(trusted, own.certificate(), own.key());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(ClientTls.keys(tls).getKeyManagers(), ClientTls.trust(tls).getTrustManagers(), null);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters ssl = context.getDefaultSSLParameters();
                ssl.setWantClientAuth(true);
                parameters.setSSLParameters(ssl);
            }
        });
        server.createContext("/", exchange -> {
            headers = exchange.getRequestHeaders();
            path = exchange.getRequestURI().getPath();
            session = ((HttpsExchange) exchange).getSSLSession();
            exchange.sendResponseHeaders("Bearer expired".equals(headers.getFirst("Authorization")) ? 401 : 200, 0);
            exchange.getResponseBody().write("{\"kind\": \"PodList\"}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        write("token", "from-file\n");
        write(
                        "login",
                        """
    #!/bin/sh
    cd "${0%/*}"
    echo "Please open your browser" >&2
    printf %s "$KUBERNETES_EXEC_INFO" >info
    printf '{"apiVersion": "client.authentication.k8s.io/v1", "status": {"token": "%s"}}' "${1:-$(cat token)}$MORE"
    echo renewed >token
    """)
                .toFile()
                .setExecutable(true);
    }

    @AfterEach
    void stop() {
        server.stop(0);
        System.clearProperty("kubeconfig");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
    tokenFile: token                     | Authorization           | Bearer from-file
    tokenFile: token, token: other       | Authorization           | Bearer from-file
    token: own, exec: {command: absent}  | Authorization           | Bearer own
    username: a, password: b             | Authorization           | Basic YTpi
    auth-provider: {name: oidc, config: {id-token: id}} | Authorization | Bearer id
    as: reader                           | Impersonate-User        | reader
    as: r, as-uid: u                     | Impersonate-Uid         | u
    as: r, as-groups: [a, b]             | Impersonate-Group       | a,b
    as: r, as-user-extra: {a/b: [c]}     | Impersonate-Extra-a%2Fb | c
    """)
    void the_user_is_that_of_kubectl(String user, String header, String value) throws IOException {
        list(config("localhost", TRUST, user));

        assertThat(headers.get(header)).containsExactly(value.split(","));
    }

    @ParameterizedTest
    @CsvSource({"EC", "Ed25519"})
    void keys_in_pkcs8_are_used(String algorithm) throws IOException {
        list(config("localhost", TRUST, "client-certificate: %1$s.crt, client-key: %1$s.key".formatted(algorithm)));

        assertThat(session.getPeerPrincipal().getName()).isEqualTo("CN=" + algorithm);
    }

    @Test
    void the_certificate_is_checked_against_the_server_name() throws IOException {
        assertThatThrownBy(() -> list(config("127.0.0.1", TRUST, ""))).hasMessageContaining("does not fit");

        list(config("127.0.0.1", TRUST + ", tls-server-name: localhost", ""));
        list(config("127.0.0.1", "insecure-skip-tls-verify: true", ""));
    }

    @Test
    void a_plugin_gets_its_arguments_as_they_are_and_knows_the_cluster() throws IOException {
        list(
                config(
                        "localhost",
                        TRUST + ", extensions: [{name: client.authentication.k8s.io/exec, extension: {audience: x}}]",
                        PLUGIN.formatted(
                                ", args: [$HOME], env: [{name: MORE, value: '!'}], provideClusterInfo: true, interactiveMode: Never")));

        assertThat(headers.get("Authorization")).containsExactly("Bearer $HOME!");
        assertThat(folder.resolve("info"))
                .content()
                .contains("ExecCredential", "\"interactive\":false", "https://localhost:", "\"audience\":\"x\"");
    }

    @Test
    void a_token_is_renewed_when_the_user_is_in_another_file() throws IOException {
        write("token", "expired");
        Path users = write("users", "users: [{name: u, user: {" + PLUGIN.formatted("") + "}}]");
        System.setProperty("kubeconfig", users + ":" + write("empty", "") + ":" + config("localhost", TRUST, ""));

        list("");

        assertThat(headers.get("Authorization")).containsExactly("Bearer renewed");
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
    proxy-url: "socks5://me:secret@localhost:PORT" | '' | proxy-url
    proxy-url: "https://localhost:PORT"            | '' | proxy-url
    tls-server-name: other                         | '' | tls-server-name
    '' | auth-provider: {name: azure}                   | auth-provider
    '' | tokenFile: absent                              | tokenFile
    '' | as-groups: [admins]                            | as-groups
    '' | token: "secret\\nmore"                         | token
    """)
    void what_cannot_be_honoured_is_refused_by_name(String cluster, String user, String name) {
        assertThatThrownBy(() -> list(config(
                        "localhost",
                        TRUST + ", "
                                + cluster.replace(
                                        "PORT", "" + server.getAddress().getPort()),
                        user)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining(name)
                .hasMessageNotContaining("secret");
        assertThat(path).isNull();
    }

    /** In a process of its own, which has an environment and a standard error. */
    @Test
    void the_command_shows_a_prompt_uses_the_proxy_and_ignores_variables_that_kubectl_ignores() throws Exception {
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<String> tunnel = new FutureTask<>(() -> tunnel(proxy));
            new Thread(tunnel).start();
            ProcessBuilder command = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    "redisha.command.Main",
                    "status",
                    "--kubeconfig",
                    config(
                            "localhost",
                            TRUST + ", proxy-url: 'http://a:b@127.0.0.1:" + proxy.getLocalPort() + "'",
                            PLUGIN.formatted("")));
            command.environment()
                    .putAll(Map.of(
                            "KUBERNETES_MASTER",
                            "https://localhost:" + server.getAddress().getPort() + "/other",
                            "KUBERNETES_NAMESPACE",
                            "other",
                            "NO_PROXY",
                            "*.x"));

            assertThat(command.start().getErrorStream())
                    .asString(StandardCharsets.UTF_8)
                    .contains("Please open your browser", "no pod runs Redis");
            assertThat(path).isEqualTo("/api/v1/namespaces/shop/pods");
            assertThat(tunnel.get(1, TimeUnit.MINUTES)).contains("CONNECT localhost:", "Basic YTpi");
        }
    }

    private String tunnel(ServerSocket proxy) throws IOException {
        try (Socket client = proxy.accept();
                Socket api = new Socket(
                        InetAddress.getLoopbackAddress(), server.getAddress().getPort())) {
            String request = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .collect(Collectors.joining("\n"));
            client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            new Thread(new FutureTask<>(() -> api.getInputStream().transferTo(client.getOutputStream()))).start();
            // The command may end with a reset.
            new FutureTask<>(() -> client.getInputStream().transferTo(api.getOutputStream())).run();
            return request;
        }
    }

    private static void list(String kubeconfig) {
        try (NamespaceClient client = NamespaceClient.connect("", kubeconfig, "")) {
            assertThat(client.list(Kind.POD)).isEmpty();
        }
    }

    private String config(String host, String cluster, String user) throws IOException {
        return write(
                        "config",
                        """
    current-context: dev
    contexts: [{name: dev, context: {cluster: c, user: u, namespace: shop}}]
    clusters: [{name: c, cluster: {server: "https://%s:%d", %s}}]
    users: [{name: u, user: {%s}}]
    """
                                .formatted(host, server.getAddress().getPort(), cluster, user))
                .toString();
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }
}
