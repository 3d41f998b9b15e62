package redisha.drill.live;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redisha.cluster.ApiFailure;
import redisha.cluster.ApiFailure.Reason;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.Permissions;
import redisha.drill.RunningRelease;
import redisha.drill.load.HealthCheck;
import redisha.drill.load.Load;
import redisha.drill.load.MemberReplies;
import redisha.drill.load.Roles;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.Attempt;
import redisha.drill.timeline.Attempt.Route;
import redisha.drill.timeline.Recorder;
import redisha.live.LivePod;
import redisha.manifest.Manifest;
import redisha.redis.Await;

/**
 * Clients in a pod of the cluster, so that nothing else is between them and Redis. The log of the pod is their record.
 *
 * @see WriterJob
 */
final class LiveClients implements RunningRelease.Clients {
    private static final Duration START_LIMIT = Duration.ofMinutes(2);
    private static final Duration END_LIMIT = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(300);
    private static final double SECOND = 1000;
    private static final Pattern LINE = Pattern.compile("(\\d+) (\\d+\\.\\d+) (.*)");
    private static final Pattern ACKNOWLEDGED = Pattern.compile("([0-9a-f]{40}) (\\d{16,17})");

    /** Before Redis 7, the error of a script contains that of its command. */
    private static final Pattern ERROR = Pattern.compile("(?:.* -)?([A-Z]+)\\b.*");

    private final NamespaceClient client;
    private final LiveStage stage;
    private final WriterJob job;
    private final Recorder recorder;
    private final Await await;
    private final Await patient;
    private final Executor parallel;
    private final String name;
    private int runs;
    private volatile String lastError = "";

    /** The name of the Job that writes now; empty when there is none. */
    private volatile String writer = "";

    /**
     * Connects to nothing yet.
     *
     * @param await ends all waiting when the drill is interrupted
     * @param name of the writers, which get a number
     */
    LiveClients(LiveStage stage, WriterJob job, Recorder recorder, Await await, Executor parallel, String name) {
        this.client = job.client();
        this.stage = stage;
        this.job = job;
        this.recorder = recorder;
        this.await = await;
        this.patient = new Await(await::nanos);
        this.parallel = parallel;
        this.name = name;
    }

    @Override
    public Runnable start(Set<StagePod> minority) {
        Roles roles = new Roles(job.connections(), stage::members, recorder, patient);
        runs++;
        writer = name + "-" + runs;
        lastError = "";
        try {
            createWriter();
            parallel.execute(new Log(writer, roles));
            String service = job.release().endpoint().orElseThrow().name();
            await.until("the writer is served through the Service " + service, START_LIMIT, () -> {
                int served = recorder.acknowledged(Route.PROXY, 0).size();
                return served >= job.plan().connections() ? "" : lastError.isEmpty() ? podState() : lastError;
            });
        } catch (RuntimeException e) {
            stop(roles);
            throw e;
        }
        return () -> stop(roles);
    }

    /** Without an answer, the Job may exist. */
    private void createWriter() {
        try {
            client.create(job.build(writer, keys(runs)));
        } catch (ApiFailure e) {
            if (e.reason() == Reason.FORBIDDEN) {
                writer = "";
            }
            throw e;
        }
    }

    private void stop(Roles roles) {
        roles.close();
        removeWriter();
    }

    /** Returns when its pod is gone, so that nothing is written any more. */
    void removeWriter() {
        if (!writer.isEmpty()) {
            client.delete(Kind.JOB, writer);
            patient.until("the writer is gone", END_LIMIT, () -> {
                if (pod(writer).isEmpty() && client.get(Kind.JOB, writer).isEmpty()) {
                    return "";
                }
                patient.sleep(PAUSE);
                return writer + " still exists";
            });
            writer = "";
        }
    }

    /** What is left in the namespace; empty when nothing is. */
    String writer() {
        return writer;
    }

    private Optional<Manifest> pod(String job) {
        return client.list(Kind.POD).stream()
                .filter(pod ->
                        pod.at("metadata", "labels", "job-name").textOrEmpty().equals(job))
                .findFirst();
    }

    /** Why the writer does not write yet. */
    private String podState() {
        patient.sleep(PAUSE);
        return pod(writer)
                .map(pod -> "its pod is " + LivePod.of(pod).state())
                .orElseGet(() -> Permissions.optional().ask(() -> client.list(Kind.EVENT), List.<Manifest>of()).stream()
                        .filter(event ->
                                event.at("involvedObject", "name").textOrEmpty().equals(writer))
                        .map(event -> event.at("message").textOrEmpty())
                        .reduce("it has no pod", (first, last) -> last));
    }

    private String keys(int run) {
        return name + "-" + run + ":";
    }

    private Stream<String> lists(int run) {
        return IntStream.range(0, job.plan().connections()).mapToObj(writer -> keys(run) + writer);
    }

    @Override
    public Map<String, List<Long>> written(StagePod master) {
        Map<String, List<Long>> written = new LinkedHashMap<>();
        Load.written(job.connections(), master, lists(runs).toList(), job.plan().valueSize())
                .forEach((list, numbers) -> written.put(list.replace(keys(runs), "writer-"), numbers));
        return written;
    }

    /** Deletes what all runs wrote, and returns when no member has any of it: a failover may still go on. */
    void deleteLists() {
        if (runs == 0) {
            return;
        }
        List<String> lists =
                IntStream.rangeClosed(1, runs).boxed().flatMap(this::lists).toList();
        patient.until("the keys of the drill are deleted", END_LIMIT, () -> {
            List<StagePod> members = stage.members();
            if (members.isEmpty()) {
                return "no member runs";
            }
            members.forEach(member -> redis(member, command("DEL", lists)));
            return members.stream()
                    .filter(member -> !redis(member, command("EXISTS", lists)).equals(List.of("0")))
                    .map(member -> member.name() + " still has some")
                    .collect(Collectors.joining(", "));
        });
    }

    private static String[] command(String name, List<String> arguments) {
        return Stream.concat(Stream.of(name), arguments.stream()).toArray(String[]::new);
    }

    @Override
    public List<String> redis(StagePod member, String... command) {
        return MemberReplies.ofRedis(job.connections(), member, command);
    }

    @Override
    public List<String> sentinel(StagePod member, String question, String... more) {
        return MemberReplies.ofSentinel(job.connections(), member, question, more);
    }

    /** Takes a while, since every question is one to the API server. */
    @Override
    public String problems() {
        await.sleep(PAUSE);
        return HealthCheck.problems(
                job.connections(), stage.members(), stage.expectedMembers(), stage.proxies(), stage.expectedProxies());
    }

    /** Reads what the writer prints. */
    private final class Log implements Runnable {
        private final String job;
        private final Roles roles;
        private final double interval;
        private final Map<String, Double> last = new HashMap<>();

        /** From the clock of the writer's node to that of the recorder. No line arrives before it is written. */
        private double offset = Double.MAX_VALUE;

        private int read;

        Log(String job, Roles roles) {
            this.job = job;
            this.roles = roles;
            this.interval = SECOND
                    * LiveClients.this.job.plan().connections()
                    / LiveClients.this.job.plan().rate();
        }

        /** Begins again when the connection breaks, and skips the lines that it has. */
        @Override
        public void run() {
            try {
                while (job.equals(writer)) {
                    try {
                        pod(job).ifPresent(pod -> read(pod.name()));
                    } catch (ApiFailure e) {
                        lastError = e.getMessage();
                    }
                    patient.sleep(PAUSE);
                }
            } catch (CancellationException e) {
                // The process ends.
            }
        }

        private void read(String pod) {
            int number = 0;
            try (BufferedReader lines = new BufferedReader(
                    new InputStreamReader(client.follow(pod, "writer", false), StandardCharsets.UTF_8))) {
                for (String line = lines.readLine(); line != null && job.equals(writer); line = lines.readLine()) {
                    if (++number > read) {
                        read = number;
                        add(line);
                    }
                }
            } catch (IOException e) {
                // The container does not run yet, or the connection broke.
            }
        }

        private void add(String text) {
            Matcher line = LINE.matcher(text);
            if (!line.matches()) {
                return;
            }
            String client = "writer-" + line.group(1);
            double printed = Double.parseDouble(line.group(2)) * SECOND;
            offset = Math.min(offset, recorder.now() - printed);
            Matcher answer = ACKNOWLEDGED.matcher(line.group(3));
            boolean acknowledged = answer.matches();
            // redis-cli prints an answer after the interval, and then sends the next command.
            double end = Math.max(0, printed + offset - (acknowledged ? interval : 0));
            double start = Math.min(end, last.getOrDefault(client, end));
            last.put(client, printed + offset);
            lastError = acknowledged ? "" : line.group(3);
            recorder.record(new Attempt(
                    client,
                    Route.PROXY,
                    true,
                    acknowledged ? Long.parseLong(answer.group(2)) : 0,
                    start,
                    end,
                    acknowledged ? roles.podOf(answer.group(1)) : "",
                    acknowledged ? "" : errorClass(line.group(3))));
        }
    }

    /** In the words of the drill on one machine. */
    static String errorClass(String answer) {
        String lower = answer.toLowerCase(Locale.ROOT);
        for (String phrase : List.of("connection refused", "connection reset", "no route")) {
            if (lower.contains(phrase)) {
                return phrase;
            }
        }
        if (lower.contains("closed")) {
            return "connection closed";
        }
        Matcher error = ERROR.matcher(answer);
        return answer.equals("no answer") ? "read timed out" : error.matches() ? error.group(1) : "connection failed";
    }
}
