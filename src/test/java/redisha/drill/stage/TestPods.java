package redisha.drill.stage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import redisha.drill.release.DrillContainer;
import redisha.drill.release.DrillWorkload.Volume;

/** The pods of one test, with addresses that no other test has. Closing removes them. */
final class TestPods implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(10);

    private static int made;

    private final List<ContainerRuntime.Sandbox> pods = new ArrayList<>();

    static String address(int number) {
        return "10.42.%d.10".formatted(number);
    }

    /** The address of the pod that was made last. */
    static String address() {
        return address(made);
    }

    static String service() {
        return "10.43.0.%d".formatted(made);
    }

    /** How many pods were made so far. */
    static int count() {
        return made;
    }

    ContainerRuntime.Sandbox pod(String name, Map<String, Volume> volumes) {
        made++;
        ContainerRuntime.Sandbox pod =
                NamespaceRunner.stage().sandbox(new ContainerRuntime.SandboxPlan(name, address(), volumes));
        pods.add(pod);
        return pod;
    }

    ContainerRuntime.Sandbox pod(String name) {
        return pod(name, Map.of());
    }

    /** A container that runs a shell script. */
    static ContainerRuntime.Container script(
            ContainerRuntime.Sandbox pod, String script, DrillContainer.Mount... mounts) {
        return container(pod, List.of("sh", "-c", script), mounts);
    }

    static ContainerRuntime.Container container(
            ContainerRuntime.Sandbox pod, List<String> command, DrillContainer.Mount... mounts) {
        return pod.start(new ContainerRuntime.ContainerPlan(
                "main", command, Map.of("GIVEN", "a b"), List.of(mounts), "/", false, false));
    }

    /** A container that sleeps while commands are tried in it. */
    static ContainerRuntime.Container idle(ContainerRuntime.Sandbox pod, DrillContainer.Mount... mounts) {
        return script(pod, "exec sleep 1000", mounts);
    }

    /** What a shell script in a container prints, without its last line break. */
    static String said(ContainerRuntime.Container container, String script) {
        return container.exec(List.of("sh", "-c", script), LIMIT).output().strip();
    }

    /** What a Redis at an address says to a ping, where an answer or an error is expected. */
    static String ping(ContainerRuntime.Container from, String address) {
        return said(from, "redis-cli -h " + address + " ping");
    }

    /** The same where silence is expected; empty when nothing came within a second. */
    static String briefPing(ContainerRuntime.Container from, String address) {
        return from.exec(List.of("redis-cli", "-h", address, "ping"), Duration.ofSeconds(1))
                .output()
                .strip();
    }

    @Override
    public void close() {
        pods.forEach(ContainerRuntime.Sandbox::remove);
    }
}
