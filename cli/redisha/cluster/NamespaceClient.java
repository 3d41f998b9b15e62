package redisha.cluster;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.cluster.ApiFailure.Reason;
import redisha.finding.UserError;
import redisha.manifest.Manifest;
import redisha.yaml.JsonWriter;

/**
 * The objects of one namespace, and connections to its pods. A request that fails throws an {@link ApiFailure}, so
 * an empty answer always means that there is nothing.
 */
public final class NamespaceClient implements AutoCloseable {
    private static final String CONTEXT = "context ";

    /** A WebSocket begins with a GET; newer API servers also ask for the right to create. */
    private static final String STREAM = "get and create";

    private final ApiServer server;
    private final String namespace;
    private final String kubeconfig;

    private NamespaceClient(ApiServer server, String namespace, String kubeconfig) {
        this.server = server;
        this.namespace = namespace;
        this.kubeconfig = kubeconfig;
    }

    /** The kinds that a release has to do with. */
    public enum Kind {
        POD("v1", "Pod"),
        SERVICE("v1", "Service"),
        SECRET("v1", "Secret"),
        CONFIG_MAP("v1", "ConfigMap"),
        EVENT("v1", "Event"),
        VOLUME_CLAIM("v1", "PersistentVolumeClaim"),
        STATEFUL_SET("apps/v1", "StatefulSet"),
        DEPLOYMENT("apps/v1", "Deployment"),
        DAEMON_SET("apps/v1", "DaemonSet"),
        ENDPOINT_SLICE("discovery.k8s.io/v1", "EndpointSlice"),
        JOB("batch/v1", "Job"),
        CRON_JOB("batch/v1", "CronJob"),
        NETWORK_POLICY("networking.k8s.io/v1", "NetworkPolicy"),
        NODE("v1", "Node");

        final ResourceType type;

        Kind(String apiVersion, String kind) {
            this.type = new ResourceType(apiVersion, kind);
        }
    }

    /** What a role has to allow: {@code get pods/log}. */
    public record Permission(String verb, String resource) implements Comparable<Permission> {
        @Override
        public int compareTo(Permission other) {
            return toString().compareTo(other.toString());
        }

        @Override
        public String toString() {
            return verb + " " + resource;
        }
    }

    /** The result of a command that has ended. */
    public record Output(int exitCode, String out, String err) {}

    /**
     * Connects with a kubeconfig, without a request yet.
     *
     * @param context empty for the current one
     * @param kubeconfig empty for the usual places
     * @param namespace empty for that of the context
     * @throws UserError when the kubeconfig cannot be used
     */
    public static NamespaceClient connect(String context, String kubeconfig, String namespace) {
        ApiServer server = ApiServer.connect(context, kubeconfig, "");
        return new NamespaceClient(server, namespace.isEmpty() ? server.namespace() : namespace, kubeconfig);
    }

    public String namespace() {
        return namespace;
    }

    /** {@code context prod}. */
    public String cluster() {
        return server.name();
    }

    /** How to call kubectl for the same namespace: {@code kubectl --context prod -n redis}. */
    public String kubectl() {
        return "kubectl" + options();
    }

    /** The options, each after a space, with which kubectl and redisha reach the same namespace. */
    public String options() {
        String context = server.name().startsWith(CONTEXT)
                ? " --context " + quoted(server.name().substring(CONTEXT.length()))
                : "";
        return (kubeconfig.isEmpty() ? "" : " --kubeconfig " + quoted(kubeconfig)) + context + " -n " + namespace;
    }

    /** One word for a shell. */
    public static String quoted(String word) {
        return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** The version of the API server: {@code v1.36.1}. */
    public String version() {
        return object(request("get", "/version", ""), "version", "gitVersion")
                .at("gitVersion")
                .textOrEmpty();
    }

    /** The APIs that the cluster serves: {@code v1}, {@code monitoring.coreos.com/v1}. */
    public Set<String> apiVersions() {
        Set<String> versions = new TreeSet<>(Set.of("v1"));
        object(request("get", "/apis", ""), "apis", "groups").at("groups").items().stream()
                .flatMap(group -> group.at("versions").items().stream())
                .forEach(version -> versions.add(version.at("groupVersion").textOrEmpty()));
        return versions;
    }

    /** All objects of a kind, in the order of their names. */
    public List<Manifest> list(Kind kind) {
        return list(kind, kind.type.path(namespace));
    }

    /**
     * The objects of a kind in all namespaces.
     *
     * @param fields a field selector; empty for all
     */
    public List<Manifest> listInCluster(Kind kind, String fields) {
        return list(kind, kind.type.path("") + "?fieldSelector=" + URLEncoder.encode(fields, StandardCharsets.UTF_8));
    }

    private List<Manifest> list(Kind kind, String path) {
        Request request = request("list", kind.type.plural(), "");
        List<Manifest> objects = request.objects(path);
        if (objects.isEmpty() || !objects.getLast().kind().endsWith("List")) {
            throw request.unknown("the answer is not a list of Kubernetes");
        }
        return objects.subList(0, objects.size() - 1);
    }

    /** One object; empty only when the server says that there is none. */
    public Optional<Manifest> get(Kind kind, String name) {
        try {
            return Optional.of(object(
                    request("get", kind.type.plural(), name),
                    kind.type.path(namespace) + "/" + URLEncoder.encode(name, StandardCharsets.UTF_8),
                    "metadata"));
        } catch (ApiFailure e) {
            if (e.reason() == Reason.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** @param field tells the expected answer from a login page */
    private static Manifest object(Request request, String path, String field) {
        return request.objects(path).stream()
                .filter(object -> object.at(field).exists())
                .findFirst()
                .orElseThrow(() -> request.unknown("the answer is not an object of Kubernetes"));
    }

    /** Creates an object that does not exist yet, and returns it as it is stored. */
    public Manifest create(HasMetadata object) {
        return Models.manifest(write("create", Models.manifest(object), Resource::create));
    }

    /** Changes an object unless it has changed since it was read, and returns it as it is stored. */
    public <T extends HasMetadata> Manifest change(Manifest read, Class<T> type, Consumer<T> edit) {
        T before = Models.typed(read, type);
        T after = Models.typed(read, type);
        edit.accept(after);
        // This makes the version a part of the patch, and the server compares it.
        before.getMetadata().setResourceVersion(null);
        String patch = Models.patch(before, after);
        return Models.manifest(
                write("patch", read, object -> object.patch(PatchContext.of(PatchType.JSON_MERGE), patch)));
    }

    /**
     * Creates an object or changes it to what is given, as {@code kubectl apply --server-side} does.
     *
     * @param dryRun the server checks it and changes nothing
     */
    public void apply(Manifest manifest, boolean dryRun) {
        PatchContext apply = new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager("redisha")
                .withForce(true)
                .withDryRun(dryRun ? List.of("All") : null)
                .build();
        write("patch", manifest, object -> object.patch(apply, JsonWriter.compact(manifest.tree())));
    }

    /** Deletes an object unless it has changed since it was read. One that is gone already is no failure. */
    public void delete(Manifest read) {
        write("delete", read, object -> object.lockResourceVersion(
                        read.at("metadata", "resourceVersion").textOrEmpty())
                .delete());
    }

    /** Deletes whatever has the name, and what belongs to it. Returns before they are gone. */
    public void delete(Kind kind, String name) {
        request("delete", kind.type.plural(), name)
                .send(() -> kind.type.in(server, namespace).withName(name).delete());
    }

    private <T> T write(String verb, Manifest object, Function<Resource<GenericKubernetesResource>, T> call) {
        ResourceType type = ResourceType.of(object);
        return request(verb, type.plural(), object.name())
                .send(() -> call.apply(type.in(server, object.namespaceOr(namespace))
                        .resource(Models.typed(object, GenericKubernetesResource.class))));
    }

    /** Deletes a pod; false when its disruption budget does not allow that now. */
    public boolean evict(String pod) {
        Eviction eviction = new EvictionBuilder()
                .withNewMetadata()
                .withName(pod)
                .withNamespace(namespace)
                .endMetadata()
                .build();
        return request("create", "pods/eviction", pod).send(() -> server.client()
                .pods()
                .inNamespace(namespace)
                .withName(pod)
                .evict(eviction));
    }

    /** The last lines that a container wrote. */
    public String log(String pod, String container, int lines) {
        return log(pod, container, "&tailLines=" + lines);
    }

    /** The same of its run before the last restart. */
    public String previousLog(String pod, String container, int lines) {
        return log(pod, container, "&previous=true&tailLines=" + lines);
    }

    private String log(String pod, String container, String query) {
        return new String(
                request("get", "pods/log", pod).bytes(path(pod) + "/log?container=" + container + query),
                StandardCharsets.UTF_8);
    }

    /**
     * What a container writes, until it ends.
     *
     * @param fromNow without what it has written so far
     */
    public InputStream follow(String pod, String container, boolean fromNow) throws IOException {
        return server.stream(path(pod) + "/log?follow=true&container=" + container + (fromNow ? "&tailLines=0" : ""));
    }

    /** Reports all objects of a kind and then every change, also across broken connections, until it is closed. */
    public Closeable watch(Kind kind, Consumer<Manifest> seen, Consumer<Manifest> deleted) {
        ResourceEventHandler<GenericKubernetesResource> handler = new ResourceEventHandler<>() {
            @Override
            public void onAdd(GenericKubernetesResource object) {
                seen.accept(Models.manifest(object));
            }

            @Override
            public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource object) {
                onAdd(object);
            }

            @Override
            public void onDelete(GenericKubernetesResource object, boolean missed) {
                deleted.accept(Models.manifest(object));
            }
        };
        return request("list and watch", kind.type.plural(), "")
                .send(() -> kind.type.in(server, namespace).inform(handler))::close;
    }

    /**
     * A connection to a port of a pod, as {@code kubectl port-forward} makes it.
     *
     * @param millis to wait for the connection, and later for each answer
     * @throws IOException when there is none; its cause is an {@link ApiFailure} if the API server has failed
     */
    public Socket connect(String pod, int port, int millis) throws IOException {
        return ForwardedSocket.open(
                request(STREAM, "pods/portforward", pod), path(pod) + "/portforward?ports=" + port, millis);
    }

    /**
     * Runs a command in a container to its end.
     *
     * @param millis to wait for the end
     * @throws ApiFailure when it is not known how the command has ended
     */
    public Output exec(String pod, String container, int millis, String... command) {
        return PodCommand.run(request(STREAM, "pods/exec", pod), execPath(pod, container, command), millis);
    }

    /**
     * The same for much data. Every failure of the command has the exit code 1.
     *
     * @throws IOException of the given input or output
     */
    public Output stream(String pod, String container, PodStream.Input in, OutputStream out, String... command)
            throws IOException {
        return new PodStream(request(STREAM, "pods/exec", pod), out)
                .run(execPath(pod, container, command) + "&stdin=true", in);
    }

    private String execPath(String pod, String container, String... command) {
        String query = Stream.of(command)
                .map(word -> "&command=" + URLEncoder.encode(word, StandardCharsets.UTF_8))
                .collect(Collectors.joining());
        return path(pod) + "/exec?stdout=true&stderr=true&container=" + container + query;
    }

    private String path(String pod) {
        return Kind.POD.type.path(namespace) + "/" + pod;
    }

    private Request request(String verb, String resource, String name) {
        return new Request(server, namespace, new Permission(verb, resource), name);
    }

    @Override
    public void close() {
        server.close();
    }
}
