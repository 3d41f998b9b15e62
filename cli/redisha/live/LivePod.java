package redisha.live;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.PodSpec;
import redisha.manifest.Quantity;

/** A pod of a release as the API server describes it. */
public record LivePod(Manifest manifest, PodSpec spec) {
    private static final Pattern EXPORTER = Pattern.compile("exporter|metrics");
    private static final Pattern METRICS = Pattern.compile("metrics|exporter|prometheus");
    private static final Pattern OTHER_PORT = Pattern.compile("probe|health|metrics|stats|readonly|exporter|http");

    /** The name of a container, a port or an image of a server, but not of a tool such as redis-commander. */
    private static final Pattern SERVER_NAME = Pattern.compile(
            "(.*[-_])?(redis|valkey|keydb)(-?(server|sentinel|stack|bundle|master|primary|slave|replica|node|ha|tls|fips|alpine|\\d+))*|sentinel(-tls)?");

    /** A server in the place of a command, not in that of an argument. */
    private static final Pattern SERVER_COMMAND = Pattern.compile(
            "(?m)(^|[;&]|\\bexec | -\\w*c | -- )\\s*(/\\S*/)?(redis|valkey|keydb)-(server|sentinel)(\\s|$)");

    /** What a container runs, as far as its name, image, command and ports tell. */
    public enum Program {
        REDIS("redis|valkey|keydb", 6379),
        SENTINEL("sentinel", 26379),
        HAPROXY("haproxy", 6379);

        private final Pattern name;
        private final int port;

        Program(String name, int port) {
            this.name = Pattern.compile(name);
            this.port = port;
        }
    }

    public static LivePod of(Manifest pod) {
        return new LivePod(pod, new PodSpec(pod.at("spec")));
    }

    public String name() {
        return manifest.name();
    }

    /** Empty while it has none. */
    public String node() {
        return manifest.at("spec", "nodeName").textOrEmpty();
    }

    public String address() {
        return manifest.at("status", "podIP").textOrEmpty();
    }

    /** With IPv4 and IPv6, a pod has two. */
    public List<String> addresses() {
        return Stream.concat(
                        manifest.at("status", "podIP").text().stream(),
                        manifest.at("status", "podIPs").items().stream()
                                .map(each -> each.at("ip").textOrEmpty()))
                .toList();
    }

    public Map<String, String> labels() {
        return manifest.at("metadata", "labels").texts();
    }

    /** {@code Running}, or what kubectl shows instead: {@code Pending}, {@code Terminating}, {@code CrashLoopBackOff}. */
    public String state() {
        if (manifest.at("metadata", "deletionTimestamp").exists()) {
            return "Terminating";
        }
        return Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(key -> manifest.at("status", key).items().stream())
                .map(status -> status.at("state", "waiting", "reason").textOrEmpty())
                .filter(reason -> !reason.isEmpty() && !reason.equals("PodInitializing"))
                .findFirst()
                .orElse(manifest.at("status", "phase").textOrEmpty());
    }

    /** Evicted, or a job that is done: it never runs again. */
    public boolean isOver() {
        return state().matches("Succeeded|Failed");
    }

    public boolean ready() {
        return condition("Ready").at("status").textOrEmpty().equals("True");
    }

    /** Such as {@code PodScheduled}, with {@code status}, {@code reason} and {@code message}. */
    public Field condition(String type) {
        return manifest.at("status", "conditions").items().stream()
                .filter(each -> each.at("type").textOrEmpty().equals(type))
                .findFirst()
                .orElse(manifest.at("status", "conditions", type));
    }

    /** It belongs to its node: a drain leaves it there. */
    public boolean isOfDaemonSet() {
        return manifest.at("metadata", "ownerReferences").items().stream()
                .anyMatch(owner -> owner.at("kind").textOrEmpty().equals("DaemonSet"));
    }

    public String created() {
        return manifest.at("metadata", "creationTimestamp").textOrEmpty();
    }

    /** Of its Redis, in bytes; 0 when there is none. */
    public long memoryLimit() {
        return container(Program.REDIS)
                .flatMap(container -> Quantity.at(container.at("resources", "limits", "memory")))
                .map(Quantity::whole)
                .orElse(0L);
    }

    /** Of all its containers. */
    public int restarts() {
        return manifest.at("status", "containerStatuses").items().stream()
                .mapToInt(status -> status.at("restartCount").integerOr(0))
                .sum();
    }

    /** The container that runs a program. A container without ports of its own may be a script that calls the program. */
    public Optional<Container> container(Program program) {
        List<Container> running = spec.runningContainers().stream()
                .filter(each -> !EXPORTER.matcher(each.image() + each.name()).find())
                .filter(each -> program(each).filter(program::equals).isPresent())
                .toList();
        return running.stream()
                .filter(each -> !each.ports().isEmpty())
                .findFirst()
                .or(() -> running.stream()
                        .filter(each -> program.name.matcher(each.name()).find())
                        .findFirst());
    }

    private static Optional<Program> program(Container container) {
        String text = container.name() + " " + container.image() + " " + String.join(" ", container.words())
                + container.ports().stream().map(Container.Port::name).toList();
        String image = container.image().replaceFirst(".*/", "").replaceFirst("[:@].*", "");
        String own = container.name() + " " + image + " "
                + container.words().stream()
                        .findFirst()
                        .filter(word -> !word.startsWith("-"))
                        .orElse("");
        if (Program.HAPROXY.name.matcher(own).find()) {
            return Optional.of(Program.HAPROXY);
        }
        // An application names Redis too, in its options.
        boolean server = Stream.concat(
                                Stream.of(container.name(), image),
                                container.ports().stream().map(Container.Port::name))
                        .anyMatch(SERVER_NAME.asMatchPredicate())
                || SERVER_COMMAND.matcher(String.join(" ", container.words())).find()
                || container.ports().stream()
                        .mapToLong(port -> port.number().orElse(0))
                        .anyMatch(port -> port == Program.REDIS.port || port == Program.SENTINEL.port);
        return Stream.of(Program.SENTINEL, Program.REDIS)
                .filter(each -> server && each.name.matcher(text).find())
                .findFirst();
    }

    /** Whether it loads changed passwords while it runs, as the pods of redisha do. */
    public boolean followsPasswords() {
        return spec.volumes().stream()
                .anyMatch(volume -> volume.at("name").textOrEmpty().equals("redisha-passwords"));
    }

    /** The Secrets behind those passwords, each with its {@code name} and one of {@code items}. */
    public List<Field> passwordSources() {
        return spec.volumes().stream()
                .filter(volume -> volume.at("name").textOrEmpty().equals("redisha-passwords"))
                .flatMap(volume -> volume.at("projected", "sources").items().stream())
                .map(source -> source.at("secret"))
                .filter(secret -> !secret.at("items").items().isEmpty())
                .toList();
    }

    public boolean runs(Program program) {
        return container(program).isPresent();
    }

    /** Where clients of a program connect, in clear text if that is possible. */
    public int port(Program program) {
        List<Container.Port> ports = ports(program, false);
        return ports.stream()
                .filter(port -> !port.name().endsWith("-tls"))
                .findFirst()
                .or(() -> ports.stream().findFirst())
                .map(port -> (int) port.number().orElse(program.port))
                .orElse(program.port);
    }

    public boolean listensOn(Program program, long number) {
        return number == port(program)
                || ports(program, false).stream().anyMatch(each -> each.number().orElse(0) == number);
    }

    /** The ports of a program that are for its clients, or the others, such as those for probes and statistics. */
    public List<Container.Port> ports(Program program, boolean others) {
        return container(program).stream()
                .flatMap(container -> container.ports().stream())
                .filter(port -> OTHER_PORT.matcher(port.name()).find() == others)
                .toList();
    }

    /** Where HAProxy serves its metrics; empty when it does not. */
    public Optional<Integer> metricsPort() {
        return ports(Program.HAPROXY, true).stream()
                .filter(port -> METRICS.matcher(port.name()).find())
                .findFirst()
                .map(port -> (int) port.number().orElse(0));
    }

    /** Where Redis has its data: the mount at {@code /data}, or else that of a volume such as {@code redis-data}. */
    public Field dataMount() {
        Field mounts = container(Program.REDIS).orElseThrow().at("volumeMounts");
        return mounts.items().stream()
                .filter(mount -> mount.at("mountPath").textOrEmpty().equals("/data"))
                .findFirst()
                .or(() -> mounts.items().stream()
                        .filter(mount -> mount.at("name").textOrEmpty().endsWith("data"))
                        .findFirst())
                .orElse(mounts.at("data"));
    }

    private Stream<Field> dataVolume() {
        String volume = dataMount().at("name").textOrEmpty();
        return spec.volumes().stream()
                .filter(each -> each.at("name").textOrEmpty().equals(volume))
                .limit(1);
    }

    /** The claim of its data; empty when they are on an emptyDir. */
    public Optional<String> claim() {
        return dataVolume()
                .flatMap(each -> each.at("persistentVolumeClaim", "claimName").text().stream())
                .findFirst();
    }

    /** Whether its data are on an emptyDir in memory, which has a size of its own. */
    public boolean isInMemory() {
        return dataVolume()
                .anyMatch(each -> each.at("emptyDir", "medium").textOrEmpty().equals("Memory"));
    }
}
