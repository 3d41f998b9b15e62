package redisha.status;

import java.io.IOException;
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
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redis.clients.jedis.exceptions.JedisException;
import redisha.capacity.schedule.ClusterSource;
import redisha.capacity.schedule.Node;
import redisha.capacity.schedule.ProxyZones;
import redisha.cluster.ApiFailure;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.NamespaceClient.Permission;
import redisha.cluster.Permissions;
import redisha.finding.UserError;
import redisha.live.BackupSchedule;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.manifest.Manifest;
import redisha.status.Observation.NoNode;
import redisha.status.PodQuestions.Question;

/** Asks everything of a release at the same time. It only reads. */
public final class Observer implements AutoCloseable {
    /** A look does not wait longer for a pod; the next one takes its answer. */
    private static final int LOOK_MILLIS = 2000;

    /** Seconds for which the answer before counts while a pod is slow. */
    private static final int RECENT = 4;

    /** Seconds. To ask how full a volume is starts a process in the pod. */
    private static final int VOLUME_AGE = 60;

    /** Seconds. A cluster can have thousands. */
    private static final int NODES_AGE = 300;

    private static final Pattern SILENT = Pattern.compile("no (answer|connection).* within .*|.*[Tt]imed out.*");

    private final NamespaceClient client;
    private final ClusterSource source;
    private final OwnerSearch owners;
    private final DiskWaits diskWaits = new DiskWaits();
    private final FailedHandshakes handshakes = new FailedHandshakes();
    private final ExecutorService parallel = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("observer").daemon().factory());

    /** The last questions, by pod and program. */
    private final Map<String, Asked> asked = new HashMap<>();

    private final Permissions permissions = Permissions.optional();
    private String roles = "";
    private long rolesSince;
    private List<Node> nodes = List.of();
    private long nodesUntil;

    /** @param source the whole cluster, which is read when a pod finds no node */
    public Observer(NamespaceClient client, ClusterSource source) {
        this.client = client;
        this.source = source;
        this.owners = new OwnerSearch(client);
    }

    public NamespaceClient client() {
        return client;
    }

    public Executor parallel() {
        return parallel;
    }

    @Override
    public void close() {
        parallel.shutdownNow();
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
        PodQuestions catalogue = new PodQuestions(client, permissions, release, handshakes);
        Map<String, Map<String, Asked>> questions = new LinkedHashMap<>();
        // Volumes first, since a process has to start for them.
        release.pods().stream()
                .sorted(Comparator.comparing(pod -> !pod.runs(Program.REDIS)))
                .forEach(pod -> questions.put(pod.name(), ask(pod, catalogue.of(pod, now), now)));
        CompletableFuture<Void> all = CompletableFuture.allOf(questions.values().stream()
                        .flatMap(ofPod -> ofPod.values().stream())
                        .map(Asked::answer)
                        .toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        Map<String, NoNode> noNode = new TreeMap<>();
        Map<String, String> lost = new TreeMap<>();
        for (LivePod pod : release.pods()) {
            if (pod.condition("PodScheduled").at("reason").textOrEmpty().equals("Unschedulable")) {
                noNode.put(pod.name(), new PendingPods(source).explain(release, pod));
            } else if (!pod.ready() && !pod.node().isEmpty()) {
                permissions
                        .ask(() -> client.get(Kind.NODE, pod.node()), Optional.<Manifest>empty())
                        .filter(node -> !LivePod.of(node).ready())
                        .ifPresent(node -> lost.put(pod.name(), pod.node()));
            }
        }
        Map<String, String> warnings = warnings(release);
        List<Node> zoned = nodes(release, now);
        Optional<BackupSchedule> backups = backups(release);
        Map<String, Manifest> claims = claims(release);
        all.join();
        Map<String, Answers> answers = new LinkedHashMap<>();
        questions.forEach((pod, ofPod) -> answers.put(pod, answers(ofPod, now)));
        String seen = answers.values().stream()
                        .map(each ->
                                each.redis("role") + each.redis("master_host") + each.redis("run_id") + each.named())
                        .toList()
                        .toString()
                + release.workloads().stream().map(release::missingPods).toList();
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
        Observation observation = new Observation(
                release,
                answers,
                noNode,
                lost,
                warnings,
                zoned,
                claims,
                backups,
                Map.of(),
                missing,
                now,
                now - rolesSince);
        return observation.with(owners.of(StrangerStates.unknownAddresses(observation), now));
    }

    /** The role of the user may not read claims, and only advice depends on them. */
    private Map<String, Manifest> claims(LiveRelease release) {
        Map<String, Manifest> claims = new TreeMap<>();
        release.running(Program.REDIS).stream()
                .flatMap(pod -> pod.claim().stream())
                .forEach(name -> Permissions.optional()
                        .ask(() -> client.get(Kind.VOLUME_CLAIM, name), Optional.<Manifest>empty())
                        .ifPresent(claim -> claims.put(name, claim)));
        return claims;
    }

    /** Many who may read a namespace may not list nodes, and only a warning depends on them. */
    private List<Node> nodes(LiveRelease release, long now) {
        if (release.endpoint().filter(ProxyZones::keepsClientsInZone).isPresent() && now >= nodesUntil) {
            nodesUntil = now + NODES_AGE;
            nodes = Permissions.optional().ask(() -> client.list(Kind.NODE), List.<Manifest>of()).stream()
                    .map(Node::of)
                    .toList();
        }
        return nodes;
    }

    /** Roles that were written before there were backups may not read CronJobs or Jobs. */
    private Optional<BackupSchedule> backups(LiveRelease release) {
        Permissions optional = Permissions.optional();
        return optional.ask(() -> BackupSchedule.of(client, release), Optional.<BackupSchedule>empty())
                .map(schedule -> schedule.with(optional.ask(() -> client.list(Kind.JOB), List.of())));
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
        if (silent || !pod.ready()) {
            questions.putAll(diskWaits.questions(client, pod, now));
        }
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
            Throwable cause = cause(e);
            String message = String.valueOf(cause.getMessage());
            return isTimeout(e)
                    ? null
                    : answers -> answers.failures()
                            .put(what, cause instanceof ApiFailure ? Answers.NOT_ASKED + message : message);
        }
    }

    static boolean isTimeout(Throwable failure) {
        return SILENT.matcher(String.valueOf(cause(failure).getMessage())).matches();
    }

    static Throwable cause(Throwable failure) {
        return failure.getCause() == null ? failure : cause(failure.getCause());
    }

    /** Events are read only while a pod is not ready or missing. A successful creation ends a failed one. */
    private Map<String, String> warnings(LiveRelease release) {
        Map<String, String> warnings = new TreeMap<>();
        if (release.pods().stream().allMatch(LivePod::ready)
                && release.workloads().stream().allMatch(each -> release.missingPods(each) == 0)) {
            return warnings;
        }
        List<Manifest> objects = Stream.concat(
                        release.pods().stream().map(LivePod::manifest), release.workloads().stream())
                .toList();
        Redaction redaction = new Redaction(release);
        permissions.ask(() -> client.list(Kind.EVENT), List.<Manifest>of()).stream()
                .filter(event -> !event.at("reason").textOrEmpty().matches("BackOff|FailedScheduling"))
                .sorted(Comparator.comparing(event -> event.at("lastTimestamp").textOrEmpty()))
                .forEach(event -> objects.stream()
                        .filter(object -> object.at("metadata", "uid")
                                .textOrEmpty()
                                .equals(event.at("involvedObject", "uid").textOrEmpty()))
                        .forEach(object -> {
                            String reason = event.at("reason").textOrEmpty();
                            if (event.at("type").textOrEmpty().equals("Warning")) {
                                warnings.put(
                                        object.name(),
                                        redaction.message(reason + ": "
                                                + event.at("message").textOrEmpty()));
                            } else if (reason.equals("SuccessfulCreate")) {
                                warnings.remove(object.name());
                            }
                        }));
        return warnings;
    }
}
