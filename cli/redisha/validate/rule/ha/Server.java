package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Reference;
import redisha.manifest.Selector;
import redisha.manifest.Workload;

/**
 * The pods of a workload that run Redis, or those that run Sentinel.
 *
 * @param services the Services that select at least one of its pods
 * @param budgets the PodDisruptionBudgets that select its pods
 * @param conf its configuration: files, what scripts write, environment variables and the command line
 * @param scripts what its pods can read from ConfigMaps
 */
record Server(
        Workload workload,
        Container container,
        boolean isSentinel,
        List<Manifest> services,
        List<Manifest> budgets,
        Directives conf,
        Scripts scripts) {
    private static final Pattern RUNS_SENTINEL = Pattern.compile(
            "(?<!-h )(^|[\\s/;&|])(redis|valkey|keydb)-sentinel(\\s|$)|(redis|valkey|keydb)-server\\b.*--sentinel",
            Pattern.MULTILINE);
    private static final Pattern RUNS_REDIS =
            Pattern.compile("(^|[\\s/;&|])(redis|valkey|keydb)-server([\\s;]|$)", Pattern.MULTILINE);

    /** An image that runs a server by itself. */
    private static final Pattern IMAGE =
            Pattern.compile("(?:.*/)?(?:redis|valkey|keydb)(-sentinel|-stack|-stack-server)?(?:[:@].*)?");

    /** The file that a server is started with. */
    private static final Pattern FILE =
            Pattern.compile("-(?:server|sentinel)\\s+(?:--sentinel\\s+)?[\"']?(/[^\\s;|&\"')$]+)(?=[\\s;|&\"')]|$)");

    private static final Pattern NAMES = Pattern.compile("redis|valkey|keydb");
    private static final Pattern WRITES = Pattern.compile(">|(^|[\\s;&|])(cp|sed|tee) ");

    /** Images of Bitnami make this of their environment variables. */
    private static final String BITNAMI_REDIS =
            """
            dir /bitnami/redis/data
            port ${REDIS_PORT_NUMBER:-6379}
            requirepass $REDIS_PASSWORD
            masterauth $REDIS_MASTER_PASSWORD
            replicaof $REDIS_MASTER_HOST ${REDIS_MASTER_PORT_NUMBER:-6379}
            """;

    private static final String BITNAMI_SENTINEL =
            """
            port ${REDIS_SENTINEL_PORT_NUMBER:-26379}
            requirepass $REDIS_SENTINEL_PASSWORD
            sentinel resolve-hostnames ${REDIS_SENTINEL_RESOLVE_HOSTNAMES:-yes}
            sentinel announce-ip $REDIS_SENTINEL_ANNOUNCE_IP
            sentinel monitor ${REDIS_MASTER_SET:-mymaster} ${REDIS_MASTER_HOST:-redis} ${REDIS_MASTER_PORT_NUMBER:-6379} ${REDIS_SENTINEL_QUORUM:-2}
            sentinel auth-pass ${REDIS_MASTER_SET:-mymaster} $REDIS_MASTER_PASSWORD
            sentinel down-after-milliseconds ${REDIS_MASTER_SET:-mymaster} ${REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS:-60000}
            sentinel failover-timeout ${REDIS_MASTER_SET:-mymaster} ${REDIS_SENTINEL_FAILOVER_TIMEOUT:-180000}
            """;

    /** The servers that the pods of a workload run: Redis, Sentinel, both or none. */
    static List<Server> of(Workload workload, List<ConfigText> texts, List<Manifest> services, List<Manifest> budgets) {
        List<Container> containers = workload.spec().runningContainers();
        if (workload.replicas() == 0
                || !workload.manifest().kind().matches("StatefulSet|Deployment|ReplicaSet|Pod")
                || containers.stream().allMatch(each -> each.image().contains("haproxy"))
                || containers.stream().noneMatch(Server::mayRun)
                        && texts.stream().noneMatch(text -> text.text().contains("-server"))) {
            return List.of();
        }
        Scripts scripts = Scripts.of(texts, containers);
        Optional<Container> watching = find(containers, true, scripts);
        Optional<Container> storing = find(without(watching, containers), false, scripts);
        // In a StatefulSet whose pods run both, a port is enough to know the other one.
        Optional<Container> sentinel = watching.or(() -> withPort(without(storing, containers), 26379, "sentinel"));
        Optional<Container> redis = storing.or(() -> withPort(without(sentinel, containers), 6379, "redis"));
        boolean both = sentinel.isPresent()
                && redis.isPresent()
                && (workload.isStatefulSet() || watching.isPresent() && storing.isPresent());
        List<Server> servers = new ArrayList<>();
        for (boolean isSentinel : List.of(false, true)) {
            Optional<Container> found = isSentinel ? both ? sentinel : watching : both ? redis : storing;
            found.ifPresent(each -> {
                Directives conf = conf(workload, each, isSentinel, both, texts, scripts);
                servers.add(new Server(workload, each, isSentinel, services, budgets, conf, scripts));
            });
        }
        return servers;
    }

    private static boolean mayRun(Container container) {
        return NAMES.matcher(container.image() + container.words()).find()
                || container.ports().stream().anyMatch(port -> port.number().orElse(0) == 6379);
    }

    private static List<Container> without(Optional<Container> taken, List<Container> containers) {
        return containers.stream()
                .filter(each -> !each.equals(taken.orElse(null)))
                .toList();
    }

    /** The first container that runs the program, itself or in a script, or whose image does. */
    private static Optional<Container> find(List<Container> containers, boolean sentinel, Scripts scripts) {
        Pattern program = sentinel ? RUNS_SENTINEL : RUNS_REDIS;
        // The guard starts a server only for a moment, to try a certificate.
        return containers.stream()
                .filter(container -> !container.name().equals("split-brain-fix"))
                .filter(container -> program.matcher(String.join(" ", container.words()))
                                .find()
                        || scripts.run(commandLine(container)).stream().anyMatch(script -> script.startsServer(program))
                        || runsByItself(container, sentinel))
                .findFirst();
    }

    private static boolean runsByItself(Container container, boolean sentinel) {
        Matcher image = IMAGE.matcher(container.image());
        List<String> args = container.args();
        boolean options =
                args.isEmpty() || args.get(0).startsWith("-") || args.get(0).endsWith(".conf");
        return image.matches()
                && container.command().isEmpty()
                && options
                && "-sentinel".equals(image.group(1)) == sentinel;
    }

    private static Optional<Container> withPort(List<Container> containers, long port, String name) {
        return containers.stream()
                .filter(container -> !container.image().contains("exporter"))
                .filter(container -> container.ports().stream()
                        .anyMatch(each ->
                                each.number().orElse(0) == port || each.name().startsWith(name)))
                .findFirst();
    }

    private static Directives conf(
            Workload pods,
            Container container,
            boolean sentinel,
            boolean both,
            List<ConfigText> texts,
            Scripts scripts) {
        List<ConfigText> files =
                ConfigText.ofKind(sentinel ? ConfigText.TextKind.SENTINEL_CONF : ConfigText.TextKind.REDIS_CONF, texts);
        List<Field> prepared = pods.spec().initContainers().stream()
                .flatMap(each -> commandLine(each).stream())
                .toList();
        List<Directives.Directive> all = new ArrayList<>();
        if (container.image().contains("bitnami") && container.words().isEmpty()) {
            all.addAll(Scripts.filledLines(sentinel ? BITNAMI_SENTINEL : BITNAMI_REDIS, container));
        }
        // Of several files a script may choose one for each pod.
        List<ConfigText> named = files.stream()
                .filter(file -> container.words().stream().anyMatch(word -> word.endsWith("/" + file.key())))
                .toList();
        Directives.of(named.isEmpty() ? files : named, List.of())
                .all()
                .forEach(line -> all.add(named.isEmpty() && files.size() > 1 ? line.inSomePods() : line));
        all.addAll(scripts.written(prepared, commandLine(container), sentinel, both));
        all.addAll(Directives.of(List.of(), commandLine(container)).all());
        return new Directives(all);
    }

    /** The words that a container is started with. */
    static List<Field> commandLine(Container container) {
        return Stream.concat(container.at("command").items().stream(), container.at("args").items().stream())
                .toList();
    }

    int replicas() {
        return workload.replicas();
    }

    /** What the server's container runs. */
    List<Script> run() {
        return runBy(container);
    }

    /** What a container of its pods runs. */
    List<Script> runBy(Container any) {
        return scripts.run(commandLine(any));
    }

    /** What a hook runs; empty when there is no hook that runs a command. */
    List<Script> hook(Container any, String hook) {
        return scripts.run(any.at("lifecycle", hook, "exec", "command").items());
    }

    /** What its pods run before and as the server. */
    Stream<Script> starting() {
        return Stream.concat(workload.spec().initContainers().stream(), Stream.of(container))
                .flatMap(each -> runBy(each).stream());
    }

    /** Some script of its pods, or a command, contains these characters. */
    boolean mentions(String characters) {
        return scripts.all().stream().anyMatch(script -> script.uses(characters))
                || starting().anyMatch(script -> script.uses(characters));
    }

    /** The line that names the master, if some of its pods have one. */
    Optional<Directives.Directive> follows() {
        return conf.last("replicaof");
    }

    /** It may be known by another address than that of its pod. */
    boolean announcesAddress() {
        return mentions("announce-ip")
                || conf.all().stream().anyMatch(line -> line.name().endsWith("announce-ip"))
                || workload.spec().at("hostNetwork").isTrue();
    }

    /** An operator made the workload; it also decides at run time who follows whom. */
    boolean isOperated() {
        return workload.manifest().at("metadata", "ownerReferences").items().stream()
                .map(owner -> owner.at("apiVersion").textOrEmpty())
                .anyMatch(version -> version.contains(".") && !version.contains("k8s.io/"));
    }

    /** Whether the input has all that the server is configured by: no program, script or file that only the image has. */
    boolean isKnown() {
        Pattern program = isSentinel ? RUNS_SENTINEL : RUNS_REDIS;
        List<Script> run = run();
        boolean started = runsByItself(container, isSentinel)
                || program.matcher(String.join(" ", container.words())).find()
                || run.stream().anyMatch(script -> script.startsServer(program));
        boolean scripted = run.stream().filter(Script::isCommand).anyMatch(word -> word.text()
                .matches("(?s).*\\.sh\\b.*"));
        return started
                && !isOperated()
                && !(scripted && run.stream().allMatch(Script::isCommand))
                && file().filter(path -> conf.all().isEmpty() || !isMade(path)).isEmpty();
    }

    /** Whether a file is in a ConfigMap, or a script that the input has writes it. */
    private boolean isMade(String path) {
        return !Reference.configMapsOf(volume(mount(path))).isEmpty()
                || writing(path).findAny().isPresent();
    }

    /** The scripts and commands that write a file before the server starts. */
    Stream<String> writing(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        return Stream.concat(
                        Stream.concat(workload.spec().initContainers().stream(), Stream.of(container))
                                .map(each -> String.join(" ", each.words())),
                        starting().filter(script -> !script.isCommand()).map(Script::text))
                .filter(text -> (text.contains(name) || text.contains("*"))
                        && WRITES.matcher(text).find());
    }

    /** The configuration file that the server is started with, when the input tells. */
    Optional<String> file() {
        List<String> words = container.words();
        if (!words.isEmpty() && words.get(0).startsWith("/") && words.get(0).endsWith(".conf")) {
            return Optional.of(words.get(0));
        }
        return FILE.matcher(String.join(" ", words))
                .results()
                .findFirst()
                .or(() -> run().stream()
                        .flatMap(script -> script.matches(FILE).stream())
                        .findFirst())
                .map(file -> file.group(1));
    }

    /** The mount that holds a file or folder of the container. */
    Optional<Field> mount(String path) {
        return container.at("volumeMounts").items().stream()
                .filter(mount -> (path + "/")
                        .startsWith(mount.at("mountPath").textOrEmpty().replaceAll("/$", "") + "/"))
                .max(Comparator.comparingInt(
                        mount -> mount.at("mountPath").textOrEmpty().length()));
    }

    /** The volume or claim template behind a mount; an absent field when there is none. */
    Field volume(Optional<Field> mount) {
        String name = mount.map(each -> each.at("name").textOrEmpty()).orElse("");
        return Stream.concat(
                        workload.claimTemplates().stream().filter(claim -> claim.at("metadata", "name")
                                .textOrEmpty()
                                .equals(name)),
                        workload.spec().volumes().stream()
                                .filter(volume ->
                                        volume.at("name").textOrEmpty().equals(name)))
                .findFirst()
                .orElse(container.at("dataVolume"));
    }

    /** The Services that lead to a single pod, by the pod's number. */
    Map<Integer, List<Manifest>> announceServices() {
        Map<Integer, List<Manifest>> byIndex = new LinkedHashMap<>();
        List<Map<String, String>> pods = workload.pods();
        for (Manifest service : services) {
            Selector selector = Selector.ofLabels(service.at("spec", "selector"));
            boolean ofOnePod = selector.labels().containsKey("statefulset.kubernetes.io/pod-name")
                    || selector.labels().containsKey("apps.kubernetes.io/pod-index");
            for (int index = 0; ofOnePod && index < pods.size(); index++) {
                if (selector.matches(pods.get(index))) {
                    byIndex.computeIfAbsent(index, key -> new ArrayList<>()).add(service);
                }
            }
        }
        return byIndex;
    }

    /** The number at the end of the pod's name that a Service is named for: {@code cache-announce-2}. */
    static OptionalInt lastNumber(String name) {
        String digits = name.substring(name.lastIndexOf('-') + 1);
        return digits.matches("\\d{1,4}") ? OptionalInt.of(Integer.parseInt(digits)) : OptionalInt.empty();
    }
}
