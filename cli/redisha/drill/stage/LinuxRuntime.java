package redisha.drill.stage;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import redisha.drill.stage.ContainerRuntime.CommandResult;
import redisha.drill.stage.ContainerRuntime.Sandbox;
import redisha.drill.stage.ContainerRuntime.SandboxPlan;
import redisha.drill.stage.Programs.Program;

/**
 * Pods made of Linux namespaces. It has to run in {@link Namespaces}: nothing that it mounts, starts or routes is seen
 * outside, and nothing outlives them. All of its files are in memory, below /run.
 */
final class LinuxRuntime implements ContainerRuntime {
    static final Path FOLDER = Path.of("/run/redisha");
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** The node forwards packets of pods, even those whose answers take another way (rp_filter). */
    private static final String NODE =
            """
            set -eu
            mount -t tmpfs -o mode=755 stage /run
            echo 1 >/proc/sys/net/ipv4/ip_forward
            for filter in /proc/sys/net/ipv4/conf/all/rp_filter /proc/sys/net/ipv4/conf/default/rp_filter; do
                echo 0 >"$filter"
            done
            host=$1
            shift
            for folder do
                mkdir -p "$host/$folder"
                mount --rbind "/$folder" "$host/$folder"
                [ "$folder" = dev ] || mount -o remount,bind,ro "$host/$folder" || :
            done
            """;

    private final Programs programs;
    private final LocalImage image;
    private final PodNetwork network;
    private final Map<String, List<String>> names = new LinkedHashMap<>();
    private final Set<LinuxSandbox> sandboxes = new LinkedHashSet<>();
    private int made;

    private LinuxRuntime(Programs programs) {
        this.programs = programs;
        this.image = new LocalImage(programs, FOLDER.resolve("image"));
        this.network = new PodNetwork(programs);
    }

    /** Prepares this namespace to be a node. */
    static LinuxRuntime open(Programs programs) {
        LinuxRuntime runtime = new LinuxRuntime(programs);
        List<String> node = new ArrayList<>(List.of(
                programs.required(Program.SH),
                "-c",
                NODE,
                "node",
                runtime.image.host().toString()));
        LocalImage.folders().forEach(node::add);
        CommandResult result = Processes.run(node, programs.environment(), "", LIMIT);
        if (result.failed()) {
            throw new IllegalStateException("the node of the stage: " + result.output());
        }
        runtime.image.make();
        runtime.network.open();
        return runtime;
    }

    @Override
    public synchronized Sandbox sandbox(SandboxPlan plan) {
        int number = made++;
        network.add(number, plan.address());
        LinuxSandbox sandbox = new LinuxSandbox(number, plan, this);
        sandbox.resolve(names);
        sandboxes.add(sandbox);
        return sandbox;
    }

    @Override
    public synchronized void names(Map<String, List<String>> addressesByName) {
        names.clear();
        names.putAll(addressesByName);
        sandboxes.forEach(sandbox -> sandbox.resolve(names));
    }

    @Override
    public void route(String address, Sandbox sandbox) {
        network.route(address, sandbox == null ? null : ((LinuxSandbox) sandbox).number());
    }

    @Override
    public void cut(Set<Sandbox> minority) {
        network.cut(minority.stream()
                .map(sandbox -> ((LinuxSandbox) sandbox).number())
                .collect(Collectors.toSet()));
    }

    @Override
    public void startRedisWith(Map<String, String> settings) {
        image.startRedisWith(settings);
    }

    @Override
    public Path logs() {
        return FOLDER.resolve("logs");
    }

    Programs programs() {
        return programs;
    }

    LocalImage image() {
        return image;
    }

    PodNetwork network() {
        return network;
    }

    /** Ends all containers; everything else ends with the namespaces. */
    @Override
    public synchronized void close() {
        List.copyOf(sandboxes).forEach(LinuxSandbox::remove);
        sandboxes.clear();
    }
}
