package redisha.status;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redisha.cluster.ApiFailure;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.Permissions;
import redisha.live.Credentials;
import redisha.live.Guard;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.live.Side;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.redis.Connections;
import redisha.redis.RedisConf;
import redisha.redis.RedisInfo;

/** What is asked of each pod. Nothing of it changes anything. */
final class PodQuestions {
    private static final Pattern VOTE = Pattern.compile(
            "(?m)^haproxy_server_status\\{proxy=\"check_if_redis_is_master_(\\d+)\",[^}]*state=\"UP\"} 1$");

    private static final Pattern CLIENTS = Pattern.compile("(?m)^(\\d+) of (\\d+)$");

    private static final List<String> ALWAYS_ASKED = List.of(
            "min-replicas-to-write",
            "masterauth",
            "masteruser",
            "replica-announce-ip",
            "client-output-buffer-limit",
            Side.TITLE);

    private static final Pattern SYNC =
            Pattern.compile("MASTER|SYNC|sync|output buffer|No space|short write|SSL|TLS|RDB format");

    /** The lines in which Redis gives the reason of a failed dump, append or rewrite. */
    static final Pattern FAILED_SAVE = Pattern.compile(
            ResourceStates.DISK_ERROR.pattern()
                    + "|Permission denied|Failed opening|Error (writing|moving)|[Ww]rite error|Short write|fork:|terminated by signal");

    private static final int LINES = 100;

    /** A standby pauses for up to 10 minutes after a failed full sync, and its Redis logs a refused login every second. */
    private static final int LINES_BETWEEN_SYNCS = 10_000;

    private static final int DEFAULT_MAXCLIENTS = 10_000;

    /**
     * The copies that were set aside, also by released versions, the records of the guard, and then how full the volume is.
     * A round must be overdue by both clocks: the time of day can jump, and with lxcfs each container has its own uptime.
     */
    private static final String VOLUME =
            """
            for copy in "$0"/set-aside/*Z-* "$0"/damaged/*Z; do
                [ -d "$copy" ] || continue
                echo "copy $copy"
                free=$(df -kP "$0" | awk 'END { print $(NF - 2) }')
                echo "file $copy:kilobytes=$(du -sk "$copy" | cut -f 1) free=$free $(grep -s . "$copy/facts")"
            done
            (cd "$0" && grep -sH . %s %s) | sed 's/^/file /'
            (cd "$0" && grep -sH -m 1 ^ %s %s %s) | sed 's/^/file /'
            for mark in "$0"/%s "$0"/%s "$0"/%s "$0"/%s*; do [ ! -e "$mark" ] || echo "file ${mark#"$0"/}:yes"; done
            if [ -s "$0"/%10$s ] && read -r due allowed <"$0"/%10$s && since=$(stat -c %%Y "$0"/%10$s) && read -r now _ </proc/uptime; then
                age=$(($(date +%%s) - since))
                [ "${now%%.*}" -le "$due" ] || [ "$age" -le "$allowed" ] || echo "file %10$s:$age"
            fi
            df -kP "$0"
            """
                    .formatted(
                            SettingStates.LIVE,
                            Answers.TLS_REFUSED,
                            Answers.SIDE,
                            Answers.SIDE_NOTE,
                            Answers.RAISED,
                            Answers.DIVERGED,
                            Answers.COMPARED,
                            Answers.PROMOTED,
                            SettingStates.HELD,
                            Answers.ROUND_DUE);

    private static final Pattern FILE_LINE = Pattern.compile("(?m)^file ([\\w./-]+):(.*\n)");

    /** For each answer. Then the question is asked again. */
    static final int ANSWER_MILLIS = 5000;

    /** What may fail for a reason that the report names. The result writes the answer down. */
    interface Question {
        Consumer<Answers> ask() throws IOException;
    }

    private final NamespaceClient client;
    private final Permissions permissions;
    private final LiveRelease release;
    private final Connections connections;
    private final Redaction redaction;
    private final FailedHandshakes handshakes;
    private final Map<String, Optional<Manifest>> secrets = new ConcurrentHashMap<>();

    PodQuestions(NamespaceClient client, Permissions permissions, LiveRelease release, FailedHandshakes handshakes) {
        this.client = client;
        this.handshakes = handshakes;
        this.permissions = permissions;
        this.release = release;
        this.connections = release.connections(client, ANSWER_MILLIS);
        this.redaction = new Redaction(release);
    }

    /** By what is asked. */
    Map<String, Question> of(LivePod pod, long now) {
        Map<String, Question> questions = new LinkedHashMap<>();
        List<ContainerStatus> telling = ContainerStatus.of(pod).stream()
                .filter(each -> each.hasStarted() && (each.restores() || !pod.ready() && !each.isDone()))
                .toList();
        if (!telling.isEmpty() && !pod.state().equals("Terminating")) {
            questions.put("log", () -> logs(pod, telling));
        }
        if (pod.followsPasswords() && pod.runs(Program.REDIS)) {
            questions.put("passwords", () -> missingKeys(pod));
        }
        // While one container crashes, the others still answer.
        if (!pod.manifest().at("status", "phase").textOrEmpty().equals("Running")) {
            questions.put("redis", () -> answers -> answers.failures().put("redis", pod.state()));
            return questions;
        }
        if (pod.runs(Program.REDIS)) {
            questions.put("volume", () -> volume(pod));
            questions.put("redis", () -> server(pod, Program.REDIS, () -> redis(pod)));
        } else if (pod.runs(Program.HAPROXY)) {
            questions.put("redis", () -> throughProxy(pod));
            questions.put("votes", () -> votes(pod));
            portWith(pod, "stats uri /handshakes")
                    .ifPresent(port -> questions.put("handshakes", () -> handshakes(pod, port, now)));
            portWith(pod, "{ path /clients }").ifPresent(port -> questions.put("clients", () -> clients(pod, port)));
        }
        if (pod.runs(Program.SENTINEL)) {
            questions.put("sentinel", () -> server(pod, Program.SENTINEL, () -> sentinel(pod)));
        }
        return questions;
    }

    /** A standby counts as a good replica of its source, so INFO alone does not show that the source refuses writes. */
    private Consumer<Answers> throughProxy(LivePod pod) {
        try (Jedis jedis = connections.redis(pod.name(), pod.port(Program.HAPROXY))) {
            String info = jedis.info();
            Map<String, String> needs =
                    release.config(Side.SETTINGS).isEmpty() ? Map.of() : config(jedis, Answers.NEEDS);
            return certificate(pod, Program.HAPROXY).andThen(answers -> {
                answers.redis().putAll(RedisInfo.parse(info).fields());
                answers.config().putAll(needs);
            });
        }
    }

    /** At maxclients, a reset can overtake the reply, and a port with TLS gives none. Then the count of the clients decides. */
    private Consumer<Answers> server(LivePod pod, Program program, Question question) throws IOException {
        try {
            return question.ask().andThen(certificate(pod, program)).andThen(open(pod, program));
        } catch (JedisException e) {
            String what = program.name().toLowerCase(Locale.ROOT);
            Throwable cause = Observer.cause(e);
            String message = String.valueOf(cause.getMessage());
            boolean hasSaidSo = message.startsWith(Answers.FULL);
            boolean isClosed = e instanceof JedisConnectionException
                    && !(cause instanceof ApiFailure)
                    && !Observer.isTimeout(e)
                    && !message.startsWith("nothing listens");
            Map<String, Integer> clients = hasSaidSo || isClosed ? ClientCount.of(client, pod, program) : Map.of();
            long most = RedisConf.parse(release.config(what + ".conf"))
                    .number("maxclients")
                    .orElse(DEFAULT_MAXCLIENTS);
            if (!hasSaidSo && clients.values().stream().reduce(0, Integer::sum) < most) {
                throw e;
            }
            return answers -> {
                answers.failures().put(what, Answers.FULL);
                answers.clients().put(what, clients);
            };
        }
    }

    /** Only this check needs the Secrets of users, so it is left out for those that may not be read. */
    private Consumer<Answers> missingKeys(LivePod pod) {
        Map<String, String> missing = new TreeMap<>();
        for (Field source : pod.passwordSources()) {
            String name = source.at("name").textOrEmpty();
            Field item = source.at("items").items().get(0);
            String key = item.at("key").textOrEmpty();
            String lack = Permissions.optional()
                    .ask(
                            () -> secrets.computeIfAbsent(name, each -> client.get(Kind.SECRET, each))
                                    .map(secret -> secret.at("data", key).exists() ? "" : "key")
                                    .orElse("secret"),
                            "");
            if (!lack.isEmpty() && !source.at("optional").isTrue()) {
                missing.put(LoginStates.MISSING + item.at("path").textOrEmpty(), lack);
            }
        }
        return answers -> answers.failures().putAll(missing);
    }

    private Consumer<Answers> redis(LivePod pod) {
        Map<String, String> redis;
        Map<String, String> config;
        try (Jedis jedis = connections.redis(pod.name(), pod.port(Program.REDIS))) {
            redis = RedisInfo.parse(jedis.info()).fields();
            config = config(jedis, "*");
        }
        String replicas = String.valueOf(release.running(Program.REDIS).size() - 1);
        boolean complete = redis.getOrDefault("role", "").equals("master")
                ? redis.getOrDefault("connected_slaves", replicas).equals(replicas)
                : !redis.getOrDefault("master_link_status", "").equals("down");
        boolean saves = Answers.SAVES.stream().noneMatch(field -> "err".equals(redis.get(field)));
        List<String> log;
        if (!saves) {
            log = lines(pod, FAILED_SAVE, LINES);
        } else if (Side.parse(config.getOrDefault(Side.TITLE, "")).failedSyncs() > 0) {
            log = lines(pod, StandbyStates.FAILED_SYNC, LINES_BETWEEN_SYNCS);
        } else {
            log = complete ? List.of() : lines(pod, SYNC, LINES);
        }
        return answers -> {
            answers.redis().putAll(redis);
            answers.config().putAll(config);
            answers.log().addAll(log);
        };
    }

    /** Whether a program answers without a login, where any member of redisha has a password for it. */
    private Consumer<Answers> open(LivePod pod, Program program) {
        boolean hasPassword = release.running(program).stream()
                .filter(LivePod::followsPasswords)
                .map(each -> each.container(program).orElseThrow())
                .anyMatch(container -> !Credentials.passwordVariable(container, program == Program.SENTINEL)
                        .isEmpty());
        return hasPassword && connections.answersWithoutLogin(pod.name(), pod.port(program))
                ? answers ->
                        answers.config().put(LoginStates.OPEN + program.name().toLowerCase(Locale.ROOT), "yes")
                : answers -> {};
    }

    /** After a question. That went to the port without TLS, if the program has both. */
    private Consumer<Answers> certificate(LivePod pod, Program program) {
        int port = pod.ports(program, false).stream()
                .filter(each -> each.name().endsWith("-tls"))
                .map(each -> (int) each.number().orElse(0))
                .findFirst()
                .orElse(pod.port(program));
        Optional<Instant> expiry = connections.expiry(pod.name(), port, port != pod.port(program));
        return answers -> expiry.ifPresent(
                end -> answers.certificates().put(program.name().toLowerCase(Locale.ROOT), end));
    }

    private Consumer<Answers> sentinel(LivePod pod) {
        try (Jedis jedis = connections.sentinel(pod.name(), pod.port(Program.SENTINEL))) {
            Map<String, String> master =
                    jedis.sentinelMasters().stream().findFirst().orElse(Map.of());
            String group = master.getOrDefault("name", "");
            List<Map<String, String>> peers = new ArrayList<>(jedis.sentinelReplicas(group));
            peers.addAll(jedis.sentinelSentinels(group));
            // An outside replica or a backup, which has told no port. Sentinel never reaches it, and it counts for
            // nothing.
            peers.removeIf(peer -> "0".equals(peer.get("port")));
            return answers -> {
                answers.sentinel().putAll(master);
                answers.peers().addAll(peers);
            };
        }
    }

    /** The settings that redis.conf names, those that members share, and those that decide whether writes are taken. */
    private Map<String, String> config(Jedis jedis, String pattern) {
        Map<String, String> config;
        try {
            config = new TreeMap<>(jedis.configGet(pattern));
        } catch (JedisException e) {
            // The command may be renamed.
            return Map.of();
        }
        Set<String> names = Settings.of(release).keySet();
        config.keySet()
                .removeIf(name -> !names.contains(name) && !ALWAYS_ASKED.contains(name) && !Settings.isShared(name));
        String right = release.access().password();
        config.computeIfPresent(
                "masterauth", (name, password) -> right.isEmpty() ? "" : password.equals(right) ? "right" : "wrong");
        return config;
    }

    /** The last lines of Redis about a subject, newest first. */
    private List<String> lines(LivePod pod, Pattern subject, int tail) {
        String container = pod.container(Program.REDIS).orElseThrow().name();
        return log(pod, container, false, tail)
                .lines()
                .filter(subject.asPredicate())
                .toList()
                .reversed();
    }

    private Consumer<Answers> volume(LivePod pod) throws IOException {
        String container = pod.container(Program.REDIS).orElseThrow().name();
        NamespaceClient.Output output = client.exec(
                pod.name(),
                container,
                ANSWER_MILLIS,
                "sh",
                "-c",
                VOLUME,
                pod.dataMount().at("mountPath").textOr("/data"));
        String[] fields = output.out().strip().replaceFirst("(?s).*\n", "").split("\\s+");
        if (output.exitCode() != 0 || fields.length < 6) {
            throw new IOException(
                    output.err().isEmpty() ? "df has no answer" : output.err().strip());
        }
        List<String> copies = output.out()
                .lines()
                .filter(line -> line.matches("copy [\\w./-]+"))
                .map(line -> line.substring("copy ".length()))
                .toList();
        return answers -> {
            answers.volumes().put(fields[5], Integer.parseInt(fields[4].replace("%", "")));
            answers.setAside().addAll(copies);
            FILE_LINE.matcher(output.out()).results().forEach(line -> answers.files()
                    .merge(line.group(1), line.group(2), String::concat));
        };
    }

    /** HAProxy counts a Sentinel as a server that is up if it names the member. */
    private Consumer<Answers> votes(LivePod pod) throws IOException {
        Optional<Integer> port = pod.metricsPort();
        if (port.isEmpty()) {
            throw new IOException("HAProxy shows no statistics (haproxy.metrics.enabled)");
        }
        Matcher vote = VOTE.matcher(page(pod, port.get(), "/metrics?scope=server"));
        Map<String, Integer> votes = new TreeMap<>();
        while (vote.find()) {
            votes.merge(vote.group(1), 1, Integer::sum);
        }
        return answers -> answers.votes().putAll(votes);
    }

    private Consumer<Answers> handshakes(LivePod pod, int port, long now) throws IOException {
        Map<String, String> settings =
                handshakes.note(pod.name(), Handshakes.in(page(pod, port, "/handshakes;csv")), now);
        return answers -> answers.config().putAll(settings);
    }

    /** Empty unless haproxy.cfg has the line of a page. */
    private Optional<Integer> portWith(LivePod pod, String line) {
        return pod.ports(Program.HAPROXY, true).stream()
                .filter(port -> port.name().equals("probe"))
                .filter(port -> release.configs().values().stream().anyMatch(text -> text.contains(line)))
                .map(port -> (int) port.number().orElse(0))
                .findFirst();
    }

    /** A pod that an update has not replaced yet gives another answer. */
    private Consumer<Answers> clients(LivePod pod, int port) throws IOException {
        Matcher count = CLIENTS.matcher(page(pod, port, "/clients"));
        Map<String, String> numbers =
                count.find() ? Map.of("clients", count.group(1), "maxconn", count.group(2)) : Map.of();
        return answers -> answers.config().putAll(numbers);
    }

    private String page(LivePod pod, int port, String path) throws IOException {
        try (Socket socket = client.connect(pod.name(), port, ANSWER_MILLIS)) {
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.0\r\nHost: haproxy\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    /** Of a container that runs again after a crash, the run before has the cause. */
    private Consumer<Answers> logs(LivePod pod, List<ContainerStatus> containers) {
        Map<String, String> logs = new TreeMap<>();
        containers.forEach(container -> logs.put(
                container.name(), log(pod, container.name(), container.isRunning() && container.fails(), LINES)));
        if (containers.stream().anyMatch(each -> each.name().equals(Guard.CONTAINER) && each.isRunning())) {
            try {
                logs.put(Answers.WAITING, redaction.message(new Guard(client, pod).waitsFor(ANSWER_MILLIS)));
            } catch (ApiFailure e) {
                permissions.note(e);
            }
        }
        return answers -> answers.containerLogs().putAll(logs);
    }

    /** A log only explains, so the report goes on without it. */
    private String log(LivePod pod, String container, boolean previous, int tail) {
        try {
            return redaction.message(
                    previous
                            ? client.previousLog(pod.name(), container, tail)
                            : client.log(pod.name(), container, tail));
        } catch (ApiFailure e) {
            permissions.note(e);
            return "(the log cannot be read)";
        }
    }
}
