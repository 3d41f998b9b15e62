package redisha.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import redisha.redis.Await;
import redisha.yaml.JsonWriter;

/** A new namespace in the cluster of the current kubeconfig, and kubectl in it. Closing it deletes all that it holds. */
public final class Namespace implements AutoCloseable {
    private static final String MANIFEST =
            """
            apiVersion: v1
            kind: Namespace
            metadata:
              generateName: redisha-test-
              labels:
                redisha-test: "true"
            """;
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final String START_LIMIT = " --timeout=5m";

    private final String name;

    private Namespace(String name) {
        this.name = name;
    }

    /** Creates it, or fails with what is missing. */
    public static Namespace create() {
        try {
            if (nodes().isEmpty()) {
                throw new AssertionError("'kubectl get nodes' shows no node without a taint");
            }
            return new Namespace(run(MANIFEST, "kubectl create -f - -o jsonpath={.metadata.name}"));
        } catch (AssertionError missing) {
            throw new AssertionError(
                    "These tests need kubectl on PATH, a cluster that it reaches (KUBECONFIG or ~/.kube/config) with at"
                            + " least one node, and the rights of cluster-admin: "
                            + missing.getMessage(),
                    missing);
        }
    }

    /** The host names of the nodes that take pods without a toleration. */
    public static List<String> nodes() {
        return run(
                        "",
                        "kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.labels.kubernetes\\.io/hostname}"
                                + "{range .spec.taints[*]} {.effect}{end}{\"\\n\"}{end}'")
                .lines()
                .filter(node -> !node.contains(" NoSchedule") && !node.contains(" NoExecute"))
                .map(node -> node.split(" ")[0])
                .toList();
    }

    public static String run(String stdin, String commandLine) {
        return run(stdin, GoldenRun.words(commandLine));
    }

    /** What a command prints on standard output; the test fails with both outputs when the exit code is not 0. */
    public static String run(String stdin, List<String> command) {
        try {
            Checkout.Outcome outcome = Checkout.run(Path.of("."), Map.of(), stdin.getBytes(UTF_8), command);
            if (outcome.exitCode() != 0) {
                throw new AssertionError("exit code " + outcome.exitCode() + " of " + String.join(" ", command) + "\n"
                        + outcome.out() + outcome.err());
            }
            return outcome.out();
        } catch (IOException e) {
            throw new AssertionError(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /** Looks again and again until nothing is missing; {@code missing} says what is, with an empty text for nothing. */
    public static void await(String expected, Supplier<String> missing) {
        // A look is a call of kubectl, so it happens less often than a drill looks.
        new Await(System::nanoTime, step -> LockSupport.parkNanos(PAUSE.toNanos())).until(expected, LIMIT, missing);
    }

    @Override
    public String toString() {
        return name;
    }

    public String kubectl(String arguments) {
        return run("", "kubectl -n " + name + " " + arguments);
    }

    /** Waits for the UIDs to go, since kubectl's own wait can miss the end of a pod whose name is taken again at once. */
    public void deletePods(String pods, String... options) {
        String uids = " --no-headers -o custom-columns=UID:.metadata.uid";
        List<String> old = kubectl("get pod " + pods + uids).lines().toList();
        kubectl("delete pod --wait=false " + pods + " " + String.join(" ", options));
        await(
                "the pods " + pods + " have ended",
                () -> kubectl("get pod" + uids).lines().anyMatch(old::contains) ? "one of them is still there" : "");
    }

    public void apply(String manifests) {
        run(manifests, "kubectl -n " + name + " apply -f -");
    }

    public void secret(String secret, Map<String, String> keys) {
        apply(JsonWriter.compact(
                Map.of("apiVersion", "v1", "kind", "Secret", "metadata", Map.of("name", secret), "stringData", keys)));
    }

    /** Copies ca.crt and front.pem to /tmp of the client. */
    public void giveClient(Map<String, String> files) {
        for (String file : List.of("ca.crt", "front.pem")) {
            run(files.get(file), "kubectl -n " + name + " exec -i client -- tee /tmp/" + file);
        }
    }

    /** Applies manifests, and starts the client from which {@link #redis} connects. */
    public void install(String manifests) {
        apply(manifests);
        startClient("");
    }

    /** The same for manifests that wait for their Secret: runs the command that they name, and gives the client the password. */
    public void installWithAwaitedSecret(String manifests) {
        apply(manifests);
        run(
                kubectl(
                        "get statefulset -o 'jsonpath={.items[0].metadata.annotations.redisha\\.dev/create-redis-secret}'"),
                "sh -e");
        startClient(
                " --env=REDISCLI_AUTH=" + kubectl("get secret redis-ha -o 'go-template={{base64decode .data.auth}}'"));
    }

    private void startClient(String options) {
        String image = kubectl("get statefulset -o jsonpath={.items[0].spec.template.spec.containers[0].image}");
        kubectl("run client --image=" + image + options + " --command -- sleep 86400");
        kubectl("wait --for=condition=Ready pod/client" + START_LIMIT);
        awaitReady();
    }

    /** Waits until every pod of every workload is Ready. */
    public void awaitReady() {
        try {
            kubectl("get statefulset,deployment,daemonset -o name")
                    .lines()
                    .forEach(workload -> kubectl("rollout status " + workload + START_LIMIT));
        } catch (AssertionError late) {
            throw new AssertionError(
                    late.getMessage()
                            + kubectl("get pods -o wide")
                            + kubectl("get events --field-selector type=Warning"),
                    late);
        }
    }

    /** What a client in the cluster gets from a host for a command; an error is an answer too. */
    public String redis(String host, String command) {
        return kubectl("exec client -- sh -c 'timeout 10 redis-cli -h " + host + " " + command + " 2>&1 || true'")
                .strip();
    }

    /** Runs a script in a container, where {@code "$@"} is the given command. */
    public String shell(String pod, String container, String script, List<String> command) {
        List<String> words = new ArrayList<>(List.of("kubectl", "-n", name, "exec", pod, "-c", container, "--"));
        words.addAll(List.of("sh", "-c", script, "sh"));
        words.addAll(command);
        return run("", words);
    }

    /** Does not wait for the end of the pods. */
    @Override
    public void close() {
        run("", "kubectl delete namespace --wait=false " + name);
    }
}
