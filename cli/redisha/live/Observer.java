package redisha.live;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redisha.capacity.schedule.Cluster;
import redisha.capacity.schedule.ClusterSource;
import redisha.capacity.schedule.ClusterState;
import redisha.capacity.schedule.Node;
import redisha.capacity.schedule.Pod;
import redisha.capacity.schedule.PodPlacement;
import redisha.capacity.schedule.Scheduler;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.NamespaceClient.Permission;
import redisha.cluster.Permissions;
import redisha.finding.UserError;
import redisha.live.LivePod.Program;
import redisha.live.Observation.NoNode;
import redisha.manifest.Manifest;
import redisha.redis.Connections;
import redisha.redis.RedisInfo;

/** Asks everything of a release at the same time. It only reads. */
public final class Observer implements AutoCloseable {
    /** A look does not wait longer for a pod; the next one takes its answer. */
    private static final int LOOK_MILLIS = 2000;

    /** For each answer. Then the question is asked again. */
    private static final int ANSWER_MILLIS = 5000;

    /** Seconds for which the answer before counts while a pod is slow. */
    private static final int RECENT = 4;

    /** Seconds. To ask how full a volume is starts a process in the pod. */
    private static final int VOLUME_AGE = 60;

    private static final Pattern SILENT = Pattern.compile("no (answer|connection).* within .*|.*[Tt]imed out.*");

    private static final Pattern VOTE = Pattern.compile(
            "(?m)^haproxy_server_status\\{proxy=\"check_if_redis_is_master_(\\d+)\",[^}]*state=\"UP\"} 1$");

    private static final List<String> ALWAYS_ASKED =
            List.of("min-replicas-to-write", "masterauth", "replica-announce-ip");

    private static final Pattern SYNC = Pattern.compile("MASTER|SYNC|sync|output buffer|No space|short write|SSL|TLS");
    private static final int LINES = 100;

    private final NamespaceClient client;
    private final ClusterSource source;
    private final ExecutorService parallel = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "observer");
        thread.setDaemon(true);
        return thread;
    });

    /** The last questions, by pod and program. */
    private final Map<String, Asked> asked = new HashMap<>();

    private final Permissions permissions = Permissions.optional();
    private String roles = "";
    private long rolesSince;

    /** @param source the whole cluster, which is read when a pod finds no node */
    public Observer(NamespaceClient client, ClusterSource source) {
        this.client = client;
        this.source = source;
    }

    public NamespaceClient client() {
        return client;
    }

    Executor parallel() {
        return parallel;
    }

    @Override
    public void close() {
        parallel.shutdownNow();
    }

    /** What may fail for a reason that the report names. The result writes the answer down. */
    private interface Question {
        Consumer<Answers> ask() throws IOException;
    }

    /**
     * A question that was asked.
     *
     * @param since when it was first asked without an answer, in seconds since 1970
     * @param again whether it was asked in vain before
     * @param before the answer to the question before; null when there is none
     * @param answer null when none came in time
     */
    private record Asked(
            long since, boolean again, Consumer<Answers> before, CompletableFuture<Consumer<Answers>> answer) {
        boolean isSilent() {
            return answer.getNow(null) == null;
        }
    }

    /**
     * Looks at a release once.
     *
     * @param now seconds since 1970
     */
    public Observation look(String wanted, long now) {
        LiveRelease release = LiveRelease.find(client, wanted, parallel, permissions);
        Connections connections = release.connections(client, ANSWER_MILLIS);
        Map<String, Map<String, Asked>> questions = new LinkedHashMap<>();
        // Volumes first, since a process has to start for them.
        release.pods().stream()
                .sorted(Comparator.comparing(pod -> !pod.runs(Program.REDIS)))
                .forEach(pod -> questions.put(pod.name(), ask(pod, questions(release, connections, pod), now)));
        CompletableFuture<Void> all = CompletableFuture.allOf(questions.values().stream()
                        .flatMap(ofPod -> ofPod.values().stream())
                        .map(Asked::answer)
                        .toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        Map<String, NoNode> noNode = new TreeMap<>();
        Map<String, String> lost = new TreeMap<>();
        for (LivePod pod : release.pods()) {
            if (pod.condition("PodScheduled").at("reason").textOrEmpty().equals("Unschedulable")) {
                noNode.put(pod.name(), noNode(release, pod));
            } else if (!pod.ready() && !pod.node().isEmpty()) {
                permissions
                        .ask(() -> client.get(Kind.NODE, pod.node()), Optional.<Manifest>empty())
                        .filter(node -> !LivePod.of(node).ready())
                        .ifPresent(node -> lost.put(pod.name(), pod.node()));
            }
        }
        all.join();
        Map<String, Answers> answers = new LinkedHashMap<>();
        questions.forEach((pod, ofPod) -> answers.put(pod, answers(ofPod, now)));
        String seen = answers.values().stream()
                .map(each -> each.redis("role") + each.redis("master_host") + each.redis("run_id") + each.named())
                .toList()
                .toString();
        if (!seen.equals(roles)) {
            roles = seen;
            rolesSince = now;
        }
        Set<Permission> missing = permissions.missing();
        if (release.access().password().isEmpty()
                && answers.values().stream()
                        .anyMatch(each ->
                                each.failures().getOrDefault("redis", "").startsWith("NOAUTH"))) {
            missing.add(new Permission("read", "the password of Redis"));
        }
        return new Observation(release, answers, noNode, lost, missing, now, now - rolesSince);
    }

    private static Answers answers(Map<String, Asked> questions, long now) {
        Answers answers = Answers.none();
        questions.forEach((what, asked) -> {
            if (asked.isSilent() && asked.before() != null && now - asked.since() < RECENT) {
                asked.before().accept(answers);
            } else if (asked.isSilent()) {
                int seconds = asked.again() ? (int) (now - asked.since()) : 0;
                answers.silence().put(what, seconds);
                answers.failures().put(what, seconds == 0 ? "no answer yet" : "no answer for " + seconds + " s");
            } else {
                asked.answer().join().accept(answers);
            }
        });
        return answers;
    }

    /** Asks what has no question open from an earlier look. */
    private Map<String, Asked> ask(LivePod pod, Map<String, Question> questions, long now) {
        String id = pod.name() + " " + pod.created() + " ";
        boolean silent = Stream.of("redis", "sentinel")
                .map(what -> asked.get(id + what))
                .anyMatch(last -> last != null && last.isSilent());
        Map<String, Asked> all = new TreeMap<>();
        questions.forEach((what, question) -> {
            Asked last = asked.get(id + what);
            boolean open = last != null && !last.answer().isDone();
            boolean known = what.equals("volume") && !silent && last != null && now - last.since() < VOLUME_AGE;
            if (!open && !known) {
                boolean again = last != null && last.isSilent();
                last = new Asked(
                        again ? last.since() : now,
                        again,
                        last == null
                                ? null
                                : again ? last.before() : last.answer().join(),
                        CompletableFuture.supplyAsync(() -> answer(what, question), parallel));
                asked.put(id + what, last);
            }
            all.put(what, last);
        });
        return all;
    }

    /** Null when there is none in time. */
    private Consumer<Answers> answer(String what, Question question) {
        try {
            return question.ask();
        } catch (IOException | JedisException | UserError e) {
            permissions.note(e);
            Throwable cause = Stream.iterate((Throwable) e, each -> each != null, Throwable::getCause)
                    .reduce((outer, inner) -> inner)
                    .orElse(e);
            String message = String.valueOf(cause.getMessage());
            return SILENT.matcher(message).matches()
                    ? null
                    : answers -> answers.failures().put(what, message);
        }
    }

    private Map<String, Question> questions(LiveRelease release, Connections connections, LivePod pod) {
        if (!pod.state().equals("Running") && !pod.state().equals("Terminating")) {
            return Map.of("redis", () -> answers -> answers.failures().put("redis", pod.state()));
        }
        Map<String, Question> questions = new LinkedHashMap<>();
        if (pod.runs(Program.REDIS)) {
            questions.put("volume", () -> volume(pod));
            questions.put("redis", () -> redis(release, connections, pod));
        } else if (pod.runs(Program.HAPROXY)) {
            questions.put("redis", () -> {
                try (Jedis jedis = connections.redis(pod.name(), pod.port(Program.HAPROXY))) {
                    String info = jedis.info();
                    return answers ->
                            answers.redis().putAll(RedisInfo.parse(info).fields());
                }
            });
            questions.put("votes", () -> votes(pod));
        }
        if (pod.runs(Program.SENTINEL)) {
            questions.put("sentinel", () -> sentinel(connections, pod));
        }
        return questions;
    }

    private Consumer<Answers> redis(LiveRelease release, Connections connections, LivePod pod) {
        Map<String, String> redis;
        Map<String, String> config;
        try (Jedis jedis = connections.redis(pod.name(), pod.port(Program.REDIS))) {
            redis = RedisInfo.parse(jedis.info()).fields();
            config = config(jedis, release);
        }
        String replicas = String.valueOf(release.running(Program.REDIS).size() - 1);
        boolean complete = redis.getOrDefault("role", "").equals("master")
                ? redis.getOrDefault("connected_slaves", replicas).equals(replicas)
                : !redis.getOrDefault("master_link_status", "").equals("down");
        List<String> log = complete ? List.of() : syncLines(pod);
        return answers -> {
            answers.redis().putAll(redis);
            answers.config().putAll(config);
            answers.log().addAll(log);
        };
    }

    private static Consumer<Answers> sentinel(Connections connections, LivePod pod) {
        try (Jedis jedis = connections.sentinel(pod.name(), pod.port(Program.SENTINEL))) {
            Map<String, String> master =
                    jedis.sentinelMasters().stream().findFirst().orElse(Map.of());
            String group = master.getOrDefault("name", "");
            List<Map<String, String>> peers = new ArrayList<>(jedis.sentinelReplicas(group));
            peers.addAll(jedis.sentinelSentinels(group));
            return answers -> {
                answers.sentinel().putAll(master);
                answers.peers().addAll(peers);
            };
        }
    }

    /** The settings that redis.conf names, and those that decide whether writes are taken. */
    private static Map<String, String> config(Jedis jedis, LiveRelease release) {
        Map<String, String> config;
        try {
            config = new TreeMap<>(jedis.configGet("*"));
        } catch (JedisException e) {
            // The command may be renamed.
            return Map.of();
        }
        Set<String> names = Settings.of(release).keySet();
        config.keySet().removeIf(name -> !names.contains(name) && !ALWAYS_ASKED.contains(name));
        String right = release.access().password();
        config.computeIfPresent(
                "masterauth", (name, password) -> right.isEmpty() ? "" : password.equals(right) ? "right" : "wrong");
        return config;
    }

    /** The last lines about the copy of the data, newest first. */
    private List<String> syncLines(LivePod pod) {
        String container = pod.container(Program.REDIS).orElseThrow().name();
        List<String> lines = new ArrayList<>(permissions
                .ask(() -> client.log(pod.name(), container, LINES), "")
                .lines()
                .filter(line -> SYNC.matcher(line).find())
                .toList());
        Collections.reverse(lines);
        return lines;
    }

    private Consumer<Answers> volume(LivePod pod) throws IOException {
        String container = pod.container(Program.REDIS).orElseThrow().name();
        NamespaceClient.Output output = client.exec(
                pod.name(),
                container,
                ANSWER_MILLIS,
                "df",
                "-kP",
                pod.dataMount().at("mountPath").textOr("/data"));
        String[] fields = output.out().strip().replaceFirst("(?s).*\n", "").split("\\s+");
        if (output.exitCode() != 0 || fields.length < 6) {
            throw new IOException(
                    output.err().isEmpty() ? "df has no answer" : output.err().strip());
        }
        return answers -> answers.volumes().put(fields[5], Integer.parseInt(fields[4].replace("%", "")));
    }

    /** HAProxy counts a Sentinel as a server that is up if it names the member. */
    private Consumer<Answers> votes(LivePod pod) throws IOException {
        Optional<Integer> port = pod.metricsPort();
        if (port.isEmpty()) {
            throw new IOException("HAProxy shows no statistics (haproxy.metrics.enabled)");
        }
        try (Socket socket = client.connect(pod.name(), port.get(), ANSWER_MILLIS)) {
            socket.getOutputStream()
                    .write("GET /metrics?scope=server HTTP/1.0\r\nHost: haproxy\r\n\r\n".getBytes(US_ASCII));
            Matcher vote = VOTE.matcher(new String(socket.getInputStream().readAllBytes(), US_ASCII));
            Map<String, Integer> votes = new TreeMap<>();
            while (vote.find()) {
                votes.merge(vote.group(1), 1, Integer::sum);
            }
            return answers -> answers.votes().putAll(votes);
        }
    }

    /** Asks the scheduler of {@code redisha capacity}, which also knows whether opening a node would help. */
    private NoNode noNode(LiveRelease release, LivePod pod) {
        String said = pod.condition("PodScheduled").at("message").textOrEmpty();
        try {
            Cluster cluster = source.read(null).cluster();
            String id = release.namespace() + "/" + pod.name();
            Optional<Pod> waiting =
                    cluster.pods().stream().filter(each -> each.id().equals(id)).findFirst();
            if (waiting.isEmpty()) {
                return new NoNode(said, "");
            }
            Cluster others = cluster.withPods(cluster.pods().stream()
                    .filter(each -> each != waiting.get())
                    .toList());
            PodPlacement now = place(others, waiting.get());
            String opened = cluster.nodes().stream()
                    .filter(Node::unschedulable)
                    .map(Node::name)
                    .filter(node ->
                            place(opened(others, node), waiting.get()).node().equals(node))
                    .findFirst()
                    .orElse("");
            return new NoNode(now.isPlaced() ? said : now.sentence(), opened);
        } catch (UserError e) {
            return new NoNode(said, "");
        }
    }

    private static PodPlacement place(Cluster cluster, Pod pod) {
        return new Scheduler(new ClusterState(cluster)).find(pod, node -> 0);
    }

    private static Cluster opened(Cluster cluster, String name) {
        return cluster.withNodes(cluster.nodes().stream()
                .map(node -> node.name().equals(name) ? node.uncordoned() : node)
                .toList());
    }
}
