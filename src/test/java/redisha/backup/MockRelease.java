package redisha.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import redisha.cluster.MockCluster;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.NamespaceClient.Output;
import redisha.command.Main;
import redisha.finding.UserError;
import redisha.live.LiveRelease;
import redisha.manifest.Field;
import redisha.redis.Await;
import redisha.redis.LocalRedis;
import redisha.yaml.JsonWriter;

/**
 * The release {@code cache} in the mock API server, with a real Redis for each member, and its user. A test gives the answers of the
 * scripts in the pods; ReplaceChecksTest and RestoreRequestChecksTest have the real ones.
 */
final class MockRelease implements Dialog, AutoCloseable {
    static final String MEMBER = "cache-redis-ha-server-";

    final MockCluster cluster;
    final List<LocalRedis> members;

    /** Each request to a script, as {@code POD WORDS}. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    final List<String> said = new ArrayList<>();

    boolean agrees = true;

    /** The file that a guard was sent. */
    volatile byte[] submitted;

    private final Map<String, Supplier<Output>> answers = new ConcurrentHashMap<>();
    private final Map<String, byte[]> files = new ConcurrentHashMap<>();

    /** The first member is the master and has one key, and the others copy it. */
    MockRelease(Path folder, int replicas, String... settings) {
        cluster = new MockCluster(folder);
        cluster.put(render(Stream.concat(Stream.of("replicas=" + replicas), Stream.of(settings))));
        members = Stream.generate(() -> new LocalRedis(folder)).limit(replicas).toList();
        members.getFirst().ask("SET key present");
        Field template = cluster.get(Kind.STATEFUL_SET, "cache-redis-ha-server")
                .orElseThrow()
                .at("spec", "template");
        for (int index = 0; index < replicas; index++) {
            putPod(
                    MEMBER + index,
                    JsonWriter.compact(template.at("metadata", "labels").tree()),
                    JsonWriter.compact(template.at("spec").tree()));
            cluster.forward(MEMBER + index, 6379, members.get(index).port());
            if (index > 0) {
                follow(index, members.getFirst());
            }
        }
        cluster.onStreams(this::exec);
    }

    private static String render(Stream<String> settings) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        String[] words = Stream.concat(
                        Stream.of("render cache -n redis --no-validate --set auth=false,haproxy.enabled=false"
                                .split(" ")),
                        settings.map(setting -> "--set=" + setting))
                .toArray(String[]::new);
        int exitCode = Main.run(
                InputStream.nullInputStream(),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                words);
        assertThat(exitCode).as(err.toString(UTF_8)).isZero();
        return out.toString(UTF_8);
    }

    void putPod(String name, String labels, String spec) {
        cluster.put(
                """
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "%s", "labels": %s}, "spec": %s,
                 "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
                """
                        .formatted(name, labels, spec));
    }

    void follow(int index, LocalRedis master) {
        LocalRedis member = members.get(index);
        member.ask("REPLICAOF " + LocalRedis.HOST + " " + master.port());
        LocalRedis.await("the member is linked", () -> member.info().isLinked());
    }

    /** It stays a replica, and gets no further write. */
    void cutLink(int index) {
        members.get(index).ask("CONFIG SET masteruser nobody masterauth wrong");
        members.get(index).ask("CLIENT KILL TYPE master");
    }

    /** @param request the first word of a request, which may follow the name of a pod: {@code free-kib} */
    void answer(String request, String text) {
        answer(request, () -> text);
    }

    void answer(String request, Supplier<String> text) {
        answers.put(request, () -> new Output(0, text.get(), ""));
    }

    void refuse(String request, String reason) {
        answers.put(request, () -> new Output(1, "", reason));
    }

    /** What a script prints for {@code cat NAME}. */
    void store(String name, byte[] bytes) {
        files.put(name, bytes);
    }

    private Output exec(String pod, String container, List<String> command, InputStream stdin, OutputStream stdout)
            throws IOException {
        if (command.getFirst().equals("cat")) {
            Files.copy(Path.of(command.get(1)), stdout);
            return answers.getOrDefault("cat", () -> new Output(0, "", "")).get();
        }
        List<String> words = command.subList(2, command.size());
        requests.add(pod + " " + String.join(" ", words));
        switch (words.getFirst()) {
            case "cat" -> stdout.write(files.get(words.get(1)));
            case "submit" -> submitted = stdin.readNBytes(Integer.parseInt(words.get(2)));
            default -> {}
        }
        Supplier<Output> ofAnyPod = answers.getOrDefault(words.getFirst(), () -> new Output(0, "", ""));
        return answers.getOrDefault(pod + " " + words.getFirst(), ofAnyPod).get();
    }

    LiveRelease live() {
        return LiveRelease.find(cluster.client(), "cache", Runnable::run);
    }

    /** Each pause takes a minute on this clock, and no real time. */
    static Await quickClock() {
        AtomicLong nanos = new AtomicLong();
        return new Await(nanos::get, _ -> nanos.addAndGet(60_000_000_000L));
    }

    @Override
    public void say(String line) {
        said.add(line);
    }

    @Override
    public void progress(String line) {}

    @Override
    public void confirm(String question) {
        if (!agrees) {
            throw new UserError("the user has said no", "");
        }
    }

    @Override
    public void close() {
        cluster.close();
        members.forEach(LocalRedis::close);
    }
}
