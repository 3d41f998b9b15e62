package redisha.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.mockwebserver.MockWebServer;
import io.fabric8.mockwebserver.http.Dispatcher;
import io.fabric8.mockwebserver.http.MockResponse;
import io.fabric8.mockwebserver.http.RecordedRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ToIntFunction;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.NamespaceClient.Output;
import redisha.manifest.Manifest;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An API server that stores objects, checks their versions, connects to local programs, and fails on demand. */
public final class MockCluster implements AutoCloseable {
    public static final String NAMESPACE = "redis";

    private static final Pattern OF_POD = Pattern.compile(".*/pods/([^/]+)/(log|exec|portforward)");
    private static final Pattern LIST = Pattern.compile("(api/v1|apis/[^/]+/[^/]+)(/namespaces/[^/]+)?/[^/]+");

    /** Helm asks for the name of a kind's resource before it looks an object up. */
    private static final Map<String, List<String>> KINDS = Map.of(
            "api/v1", List.of("ConfigMap", "Pod", "Secret", "Service"),
            "apis/apps/v1", List.of("ControllerRevision", "DaemonSet", "Deployment", "StatefulSet"),
            "apis/networking.k8s.io/v1", List.of("NetworkPolicy"));

    /** Kept in a field: a logger that nobody holds forgets its level. */
    private static final Logger REQUEST_LOG = Logger.getLogger(MockWebServer.class.getName());

    private final MockWebServer server = new MockWebServer();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, ObjectNode> objects = new ConcurrentSkipListMap<>();
    private final Map<String, InetSocketAddress> ports = new ConcurrentHashMap<>();
    private final Map<String, String> logs = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Path kubeconfig;
    private volatile List<String> apis = List.of("apps/v1");
    private volatile ToIntFunction<String> interceptor = request -> 0;
    private volatile StreamingCommands commands =
            (pod, container, command, stdin, stdout) -> new Output(127, "", "not found");
    private NamespaceClient client;
    private int version;

    /** Runs the commands of exec. Null breaks the connection. */
    public interface Commands {
        Output run(String pod, String container, List<String> command);
    }

    /** The same for commands that read their standard input or print bytes. */
    public interface StreamingCommands {
        Output run(String pod, String container, List<String> command, InputStream stdin, OutputStream stdout)
                throws IOException;
    }

    public MockCluster(Path folder) {
        REQUEST_LOG.setLevel(Level.WARNING);
        server.setHttp2ClearTextEnabled(false);
        server.setDispatcher(new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
                String line = request.getMethod() + " " + request.getPath();
                requests.add(line);
                int code = interceptor.applyAsInt(line);
                MockResponse response = code > 0 ? null : serve(request);
                return code == 0 ? response : status(Math.abs(code));
            }
        });
        server.start();
        try {
            kubeconfig = Files.writeString(
                    folder.resolve("kubeconfig"),
                    """
    current-context: mock
    clusters: [{name: mock, cluster: {server: "http://127.0.0.1:%d"}}]
    contexts: [{name: mock, context: {cluster: mock, namespace: %s}}]
    """
                            .formatted(server.getPort(), NAMESPACE));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Path kubeconfig() {
        return kubeconfig;
    }

    /** It is closed with the cluster. */
    public NamespaceClient client() {
        if (client == null) {
            client = NamespaceClient.connect("", kubeconfig.toString(), "");
        }
        return client;
    }

    /** Creates or replaces objects, with their status. */
    public void put(String yaml) {
        Models.read("mock", yaml.getBytes(StandardCharsets.UTF_8)).forEach(this::put);
    }

    public void put(HasMetadata object) {
        put(Models.manifest(object));
    }

    public void put(Manifest object) {
        store(ResourceType.of(object).path(NAMESPACE) + "/" + object.name(), Models.typed(object, ObjectNode.class));
    }

    public Optional<Manifest> get(Kind kind, String name) {
        return Optional.ofNullable(objects.get(kind.type.path(NAMESPACE) + "/" + name))
                .map(object -> Models.read("mock", object.toString().getBytes(StandardCharsets.UTF_8))
                        .get(0));
    }

    public void remove(Kind kind, String name) {
        objects.remove(kind.type.path(NAMESPACE) + "/" + name);
    }

    /** Replaces all objects with these, which are in the given namespace. */
    public void reset(String namespace, List<ObjectNode> all) {
        objects.clear();
        for (ObjectNode object : all) {
            String api = object.path("apiVersion").asString();
            objects.put(
                    "%s/%s/namespaces/%s/%s/%s"
                            .formatted(
                                    api.contains("/") ? "apis" : "api",
                                    api,
                                    namespace,
                                    plural(object.path("kind").asString()),
                                    object.at("/metadata/name").asString()),
                    object);
        }
    }

    private static String plural(String kind) {
        return kind.toLowerCase(Locale.ROOT) + "s";
    }

    public void forward(String pod, int podPort, int localPort) {
        forward(pod, podPort, new InetSocketAddress(InetAddress.getLoopbackAddress(), localPort));
    }

    public void forward(String pod, int podPort, InetSocketAddress local) {
        ports.put(pod + "/" + podPort, local);
    }

    public void onExec(Commands given) {
        onStreams((pod, container, command, stdin, stdout) -> given.run(pod, container, command));
    }

    public void onStreams(StreamingCommands given) {
        commands = given;
    }

    public void log(String pod, String container, String text) {
        logs.put(pod + "/" + container, text);
    }

    public void apis(String... groupVersions) {
        apis = List.of(groupVersions);
    }

    /** @param given gets {@code GET /api/...}; 0 serves it, 503 answers that instead, -503 does both */
    public void intercept(ToIntFunction<String> given) {
        interceptor = given;
    }

    /** All so far; a test may clear the list. */
    public List<String> requests() {
        return requests;
    }

    private synchronized MockResponse serve(RecordedRequest request) {
        String path = URI.create(request.getPath()).getPath().substring(1);
        Matcher pod = OF_POD.matcher(path);
        if (pod.matches()) {
            return ofPod(pod.group(1), pod.group(2), request);
        }
        if (request.getMethod().equals("GET")) {
            return read(path);
        }
        ObjectNode body = Models.JSON.unmarshal(request.getUtf8Body(), ObjectNode.class);
        if (request.getMethod().equals("POST")) {
            if (body.at("/metadata/generateName").isString()) {
                body.withObject("/metadata")
                        .put("name", body.at("/metadata/generateName").asString() + "x");
            }
            String created = path + "/" + body.at("/metadata/name").asString();
            return objects.containsKey(created) ? status(409) : json(store(created, body));
        }
        ObjectNode old = objects.get(path);
        if (old == null && !request.getHeader("Content-Type").contains("apply")) {
            return status(404);
        }
        JsonNode expected = body == null ? null : body.findValue("resourceVersion");
        if (old != null && expected != null && !expected.equals(old.at("/metadata/resourceVersion"))) {
            return status(409);
        }
        if (request.getMethod().equals("DELETE")) {
            return json(objects.remove(path));
        }
        return json(query(request, "dryRun").isEmpty() ? store(path, merged(old, body)) : body);
    }

    private MockResponse read(String path) {
        if (path.equals("version")) {
            return json(Map.of("gitVersion", "v1.36.1"));
        }
        if (path.equals("apis")) {
            return json(Map.of(
                    "groups",
                    apis.stream()
                            .map(api -> Map.of("versions", List.of(Map.of("groupVersion", api))))
                            .toList()));
        }
        if (KINDS.containsKey(path)) {
            return json(Map.of(
                    "groupVersion",
                    path.substring(path.indexOf('/') + 1),
                    "resources",
                    KINDS.get(path).stream()
                            .map(kind -> Map.of("kind", kind, "name", plural(kind), "namespaced", true))
                            .toList()));
        }
        if (LIST.matcher(path).matches()) {
            String own = "/namespaces/" + NAMESPACE;
            return json(Map.of(
                    "apiVersion",
                    "v1",
                    "kind",
                    "List",
                    "items",
                    objects.entrySet().stream()
                            .filter(each -> each.getKey().replace(own, "").startsWith(path.replace(own, "") + "/"))
                            .map(Map.Entry::getValue)
                            .toList()));
        }
        return objects.containsKey(path) ? json(objects.get(path)) : status(404);
    }

    private MockResponse ofPod(String pod, String subresource, RecordedRequest request) {
        if (!objects.containsKey(Kind.POD.type.path(NAMESPACE) + "/" + pod)) {
            return status(404);
        }
        String container = String.join("", query(request, "container"));
        MockResponse response = new MockResponse().setResponseCode(200);
        return switch (subresource) {
            case "log" -> response.setBody(logs.getOrDefault(pod + "/" + container, ""));
            case "exec" ->
                response.withWebSocketUpgrade(MockPods.exec(
                        (stdin, stdout) -> commands.run(pod, container, query(request, "command"), stdin, stdout),
                        threads));
            default ->
                response.withWebSocketUpgrade(MockPods.forward(
                        ports.get(pod + "/" + query(request, "ports").get(0)), threads));
        };
    }

    private static List<String> query(RecordedRequest request, String name) {
        return Stream.of(request.getPath().split("[?&]"))
                .filter(each -> each.startsWith(name + "="))
                .map(each -> URLDecoder.decode(each.substring(name.length() + 1), StandardCharsets.UTF_8))
                .toList();
    }

    private synchronized ObjectNode store(String path, ObjectNode object) {
        version++;
        ObjectNode metadata = object.withObjectProperty("metadata").put("resourceVersion", "" + version);
        metadata.putIfAbsent("uid", metadata.stringNode("uid-" + version));
        if (path.contains("/namespaces/")) {
            metadata.put("namespace", NAMESPACE);
        }
        objects.put(path, object);
        return object;
    }

    private static ObjectNode merged(JsonNode old, ObjectNode patch) {
        ObjectNode result = old instanceof ObjectNode object ? object.deepCopy() : patch.objectNode();
        patch.forEachEntry((name, value) -> {
            if (value.isNull()) {
                result.remove(name);
            } else {
                result.set(name, value instanceof ObjectNode part ? merged(result.get(name), part) : value);
            }
        });
        return result;
    }

    private static MockResponse json(Object body) {
        return new MockResponse().setResponseCode(200).setBody(Models.JSON.asJson(body));
    }

    private static MockResponse status(int code) {
        return json(new StatusBuilder()
                        .withCode(code)
                        .withMessage("mock answer")
                        .build())
                .setResponseCode(code);
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
        server.shutdown();
        threads.shutdownNow();
    }
}
