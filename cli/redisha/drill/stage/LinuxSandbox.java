package redisha.drill.stage;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import redisha.drill.release.DrillWorkload.Volume;

/** The network namespace, the names and the volumes of one pod. */
final class LinuxSandbox implements ContainerRuntime.Sandbox {
    private static final int READABLE = 0644;

    private final int number;
    private final ContainerRuntime.SandboxPlan plan;
    private final LinuxRuntime runtime;
    private final Path folder;
    private final List<LinuxContainer> containers = new ArrayList<>();
    private int started;
    private boolean removed;

    /** @param number by which the pod's network is known */
    LinuxSandbox(int number, ContainerRuntime.SandboxPlan plan, LinuxRuntime runtime) {
        this.number = number;
        this.plan = plan;
        this.runtime = runtime;
        this.folder = LinuxRuntime.FOLDER.resolve("pods").resolve(Integer.toString(number));
        writeEtc("hostname", plan.name() + "\n");
        writeEtc("resolv.conf", "nameserver 127.0.0.1\noptions timeout:1 attempts:1\n");
        writeEtc("nsswitch.conf", "passwd: files\ngroup: files\nhosts: files\n");
        writeEtc("host.conf", "multi on\n");
        plan.volumes().forEach((name, volume) -> {
            Path made = Folders.make(volumeFolder(name));
            if (volume instanceof Volume.Files files) {
                files.files().forEach((file, content) -> Folders.write(made.resolve(file), content, files.mode()));
            }
        });
    }

    int number() {
        return number;
    }

    /** Names that the pod resolves from now on. */
    synchronized void resolve(Map<String, List<String>> addressesByName) {
        writeEtc("hosts", hosts(plan.name(), plan.address(), addressesByName));
    }

    /** The text of /etc/hosts, which replaces the cluster's name server and the search domains of a pod. */
    static String hosts(String pod, String address, Map<String, List<String>> addressesByName) {
        Map<String, List<String>> namesByAddress = new LinkedHashMap<>();
        addressesByName.forEach((name, addresses) -> addresses.forEach(each ->
                namesByAddress.computeIfAbsent(each, any -> new ArrayList<>()).addAll(shortForms(name))));
        StringBuilder text = new StringBuilder("127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n")
                .append(address + "\t" + pod + "\n");
        namesByAddress.forEach((each, names) -> text.append(each + "\t" + String.join(" ", names) + "\n"));
        return text.toString();
    }

    /** A pod finds {@code a.default.svc} as {@code a.default.svc.cluster.local}, {@code a.default} and {@code a} as well. */
    static List<String> shortForms(String name) {
        if (!name.endsWith(".svc")) {
            return List.of(name);
        }
        String withNamespace = name.substring(0, name.length() - ".svc".length());
        String service = withNamespace.substring(0, Math.max(0, withNamespace.lastIndexOf('.')));
        return Stream.of(name + ".cluster.local", name, withNamespace, service)
                .filter(form -> !form.isEmpty())
                .toList();
    }

    @Override
    public synchronized ContainerRuntime.Container start(ContainerRuntime.ContainerPlan container) {
        if (removed) {
            throw new IllegalStateException(plan.name() + " is gone");
        }
        Path root = folder.resolve("roots").resolve(Integer.toString(started++));
        Path log = runtime.logs().resolve(plan.name()).resolve(container.name() + ".log");
        LinuxContainer made = new ContainerLaunch(runtime, this, container, root, log).start();
        containers.add(made);
        return made;
    }

    String network() {
        return PodNetwork.namespace(number);
    }

    String hostName() {
        return plan.name();
    }

    /** The pod's own files of /etc. */
    Path etc() {
        return folder.resolve("etc");
    }

    /** Where a volume lies on the node. A claim outlives the pod: the next pod of the same name finds its files. */
    Path volumeFolder(String name) {
        Volume volume = plan.volumes().get(name);
        if (volume == null) {
            throw new IllegalArgumentException(
                    "no volume " + name + " in " + plan.volumes().keySet());
        }
        return volume instanceof Volume.Claim
                ? LinuxRuntime.FOLDER.resolve("claims").resolve(name + "-" + plan.name())
                : folder.resolve("volumes").resolve(name);
    }

    /** ConfigMaps and Secrets are mounted read-only even if the mount is not. */
    boolean isReadOnly(String volume) {
        return plan.volumes().get(volume) instanceof Volume.Files;
    }

    @Override
    public synchronized void wipe(String volume) {
        Folders.list(volumeFolder(volume)).forEach(Folders::remove);
    }

    @Override
    public synchronized Runnable snapshot(String volume) {
        Path files = volumeFolder(volume);
        Path copy = files.resolveSibling(files.getFileName() + ".snapshot");
        Folders.copy(files, Folders.make(copy));
        return () -> {
            wipe(volume);
            Folders.copy(copy, files);
            Folders.remove(copy);
        };
    }

    @Override
    public synchronized void remove() {
        if (removed) {
            return;
        }
        removed = true;
        containers.forEach(container -> container.signal(ContainerRuntime.Signal.KILL));
        containers.forEach(container -> container.ended().join());
        runtime.network().remove(number);
        Folders.remove(folder);
    }

    private void writeEtc(String name, String text) {
        if (!removed) {
            Folders.write(etc().resolve(name), text.getBytes(StandardCharsets.UTF_8), READABLE);
        }
    }
}
