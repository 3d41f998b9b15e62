package redisha.cluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.manifest.Manifest;
import redisha.yaml.Tree;

/**
 * Lists the objects of a running cluster, page by page. A cluster that changes meanwhile gives each object as it was when
 * its page was read.
 */
public final class ApiServer implements AutoCloseable {
    static final int ANSWER_WITHIN_SECONDS = 60;

    /** As many as kubectl asks for at a time. */
    private static final int PAGE = 500;

    /** A list expires after some minutes; one that expires again and again is never read to its end. */
    private static final int MOST_EXPIRIES = 3;

    private static final int ROUNDS_WHEN_BUSY = 3;
    private static final int LONGEST_MESSAGE = 300;

    /** A relay in front of the API server may lose the sixth at the same moment, which costs a second (socat takes five). */
    private static final Semaphore OPENING = new Semaphore(5);

    /** Milliseconds. A pod that is going away may take seconds to answer, and others need not wait for it. */
    private static final int TURN = 300;

    private final ClusterAccess access;
    private final KubernetesClient kubernetes;
    private final HttpClient client;
    private final Executor tasks = Executors.newCachedThreadPool(Utils.daemonThreadFactory(ApiServer.class));

    private ApiServer(ClusterAccess access) {
        this.access = access;
        this.kubernetes = new KubernetesClientBuilder()
                .withConfig(access.config())
                .withKubernetesSerialization(Models.JSON)
                .withHttpClientFactory(access)
                .withTaskExecutor(tasks)
                .build();
        this.client = kubernetes.getHttpClient();
    }

    /**
     * A list of the Kubernetes API.
     *
     * @param group empty for the core group
     * @param plural {@code persistentvolumes}, as in a role
     */
    public record ApiList(String group, String plural) {
        private String path() {
            return (group.isEmpty() ? "api/v1/" : "apis/" + group + "/v1/") + plural;
        }
    }

    /**
     * Why a list was not read.
     *
     * @param reason a clause
     * @param forbidden the user lacks the permission, so there may be such objects
     */
    public record NotListed(String reason, String hint, boolean forbidden) {}

    /** @param code of HTTP */
    record Answer(int code, byte[] body) {
        private static final int UNAUTHORIZED = 401;
        static final int FORBIDDEN = 403;
        static final int NOT_FOUND = 404;
        private static final int BUSY = 429;

        /** The list that a page belongs to is no longer kept. */
        private static final int EXPIRED = 410;

        boolean isFine() {
            return code / 100 == 2;
        }
    }

    /**
     * The cluster of a kubeconfig.
     *
     * @param context empty for the current one
     * @param kubeconfig empty for the usual places
     * @param otherWays what the user can do without one: a sentence after a space, or nothing
     * @throws UserError when the kubeconfig names no server, or its credentials cannot be used
     */
    public static ApiServer connect(String context, String kubeconfig, String otherWays) {
        return of(Kubeconfig.access(context, kubeconfig, otherWays));
    }

    static ApiServer of(ClusterAccess access) {
        try {
            return new ApiServer(access);
        } catch (KubernetesClientException | IllegalArgumentException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new UserError(
                    access.name() + ": its certificates or its proxy cannot be used: " + cause.getMessage(),
                    "Correct them in the kubeconfig, or HTTPS_PROXY and NO_PROXY.");
        }
    }

    /**
     * Reads a list.
     *
     * @param objects takes each object, and each page of the list after its items
     * @throws UserError when it cannot be read
     */
    public void list(ApiList list, Consumer<Manifest> objects) {
        pages(list, objects).ifPresent(answer -> {
            throw refusal(list, answer);
        });
    }

    /**
     * Reads a list if the user may do so.
     *
     * @return why it was not read, empty when it was
     * @throws UserError when it cannot be read for another reason
     */
    public Optional<NotListed> listIfAllowed(ApiList list, Consumer<Manifest> objects) {
        return pages(list, objects).map(answer -> switch (answer.code()) {
            case Answer.FORBIDDEN -> new NotListed("they may not be listed", grant("them"), true);
            case Answer.NOT_FOUND -> new NotListed("the server does not have them", "", false);
            default -> throw refusal(list, answer);
        });
    }

    /** Reads all pages; the answer of the first that is refused. */
    private Optional<Answer> pages(ApiList list, Consumer<Manifest> objects) {
        int expiries = 0;
        String next = "";
        do {
            Answer answer = get(list, next);
            while (answer.code() == Answer.EXPIRED && expiries++ < MOST_EXPIRIES) {
                // The server may offer to continue with what is there now; otherwise the list starts again.
                answer = get(list, continuation(parsed(list, answer, object -> {})));
            }
            if (!answer.isFine()) {
                return Optional.of(answer);
            }
            Manifest page = parsed(list, answer, objects);
            if (!page.kind().endsWith("List")) {
                throw new UserError(
                        this + " gives no list of " + list.plural() + " at " + list.path(),
                        "Is this the address of a Kubernetes API server, and no login page before it?");
            }
            next = continuation(page);
        } while (!next.isEmpty());
        return Optional.empty();
    }

    private static String continuation(Manifest page) {
        return page.at("metadata", "continue").textOrEmpty();
    }

    private Answer get(ApiList list, String next) {
        String more = next.isEmpty() ? "" : "&continue=" + URLEncoder.encode(next, StandardCharsets.UTF_8);
        return get(list.path() + "?limit=" + PAGE + more);
    }

    /**
     * Reads what is at a path, without the model classes. A busy server is asked about as often as kubectl asks it.
     *
     * @param path below the address of the server, without a slash in front
     * @throws UserError when there is no answer
     */
    Answer get(String path) {
        Answer answer = send(path);
        for (int round = 1; answer.code() == Answer.BUSY && round < ROUNDS_WHEN_BUSY; round++) {
            answer = send(path);
        }
        return answer;
    }

    private Answer send(String path) {
        try {
            HttpRequest request = client.newHttpRequestBuilder()
                    .uri(address(path))
                    .header("Accept", "application/json")
                    .header(
                            "Accept-Encoding",
                            Boolean.TRUE.equals(access.cluster().getDisableCompression()) ? "identity" : "gzip")
                    .timeout(ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS)
                    .build();
            HttpResponse<byte[]> response =
                    client.sendAsync(request, byte[].class).get(2L * ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS);
            return new Answer(response.code(), response.body());
        } catch (ExecutionException | TimeoutException | CancellationException e) {
            throw ConnectionFault.of(toString(), e);
        } catch (IllegalArgumentException e) {
            throw new UserError(this + ": this is no address of a server", "Correct the server in the kubeconfig.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError(this + ": the reading was interrupted", "");
        }
    }

    /**
     * An answer that is read while the server still writes it.
     *
     * @throws IOException when there is none
     */
    InputStream stream(String path) throws IOException {
        try {
            HttpResponse<InputStream> response = client.sendAsync(
                            client.newHttpRequestBuilder()
                                    .uri(address(path))
                                    .forStreaming()
                                    .build(),
                            InputStream.class)
                    .get(ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS);
            if (!response.isSuccessful()) {
                response.body().close();
                throw new IOException("the server answers " + response.code());
            }
            return response.body();
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("no answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** The last document of an answer: the list, or the status that explains a refusal. */
    private Manifest parsed(ApiList list, Answer answer, Consumer<Manifest> objects) {
        String source = this + " " + list.path();
        Manifest[] last = {new Manifest(source, Tree.Mapping.empty(Position.of(source)))};
        try {
            new ObjectReader(source, object -> {
                        objects.accept(object);
                        last[0] = object;
                    })
                    .read(new ByteArrayInputStream(answer.body()));
        } catch (IOException e) {
            throw new UserError(source + ": the answer cannot be unpacked: " + e.getMessage(), "Try again.");
        }
        return last[0];
    }

    private UserError refusal(ApiList list, Answer answer) {
        String message = message(list, answer);
        return switch (answer.code()) {
            case Answer.UNAUTHORIZED -> unauthorized();
            case Answer.FORBIDDEN ->
                new UserError(
                        this + " does not allow to list " + list.plural() + " (403)" + message, grant(list.plural()));
            case Answer.NOT_FOUND ->
                new UserError(
                        this + " has no " + list.path() + " (404)", "Is this the address of a Kubernetes API server?");
            case Answer.EXPIRED ->
                new UserError(
                        this + " changes faster than its " + list.plural() + " can be read (410)" + message,
                        "Try again.");
            default ->
                new UserError(
                        this + " does not list its " + list.plural() + " (" + answer.code() + ")" + message,
                        "Try again when the API server is well: kubectl get --raw /readyz.");
        };
    }

    private static String grant(String what) {
        return "Without the right to list " + what + ", give the cluster as a file that somebody else made: "
                + KubectlFiles.COMMAND + ".";
    }

    /** What the server says about a refusal, after a colon; empty when the answer is no Kubernetes status. */
    String message(ApiList list, Answer answer) {
        try {
            return detail(parsed(list, answer, object -> {}).at("message").textOrEmpty());
        } catch (UserError e) {
            return "";
        }
    }

    /** A server's text after a colon, short and safe for a terminal; empty when there is none. */
    static String detail(String text) {
        String message = Objects.toString(text, "").replaceAll("\\p{Cntrl}+", " ");
        return message.isEmpty() ? "" : ": " + message.substring(0, Math.min(message.length(), LONGEST_MESSAGE));
    }

    UserError unauthorized() {
        return new UserError(
                this + " does not accept the credentials (401)" + expiredCertificate(),
                "Log in again; 'kubectl get nodes' must work with the same context.");
    }

    private String expiredCertificate() {
        return access.expiredCertificate()
                .map(certificate -> ": the client certificate expired on "
                        + certificate.getNotAfter().toInstant())
                .orElse("");
    }

    /** Opens the channels of exec or port-forward. */
    CompletableFuture<WebSocket> webSocket(String path, WebSocket.Listener listener) {
        CompletableFuture<Object> turn = new CompletableFuture<>();
        OPENING.acquireUninterruptibly();
        turn.completeOnTimeout(null, TURN, TimeUnit.MILLISECONDS).thenRun(OPENING::release);
        CompletableFuture<WebSocket> opening = client.newWebSocketBuilder()
                .uri(address(path))
                .subprotocol("v4.channel.k8s.io")
                .buildAsync(listener);
        opening.whenComplete((opened, failure) -> turn.complete(null));
        return opening;
    }

    private URI address(String path) {
        return URI.create(access.address() + "/" + path);
    }

    KubernetesClient client() {
        return kubernetes;
    }

    Executor tasks() {
        return tasks;
    }

    /** The namespace of the context, {@code default} when it has none. */
    String namespace() {
        return access.namespace();
    }

    /** {@code context prod}. */
    public String name() {
        return access.name();
    }

    @Override
    public void close() {
        kubernetes.close();
    }

    /** {@code context prod (https://10.0.0.1:6443)}. */
    @Override
    public String toString() {
        return access.toString();
    }
}
