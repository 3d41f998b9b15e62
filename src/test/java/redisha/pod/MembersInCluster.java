package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import redisha.cluster.MockCluster;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.NamespaceClient.Output;
import redisha.command.Main;
import redisha.live.Guard;
import redisha.manifest.Field;
import redisha.model.Release;
import redisha.render.Renderer;
import redisha.support.Await;
import redisha.yaml.JsonWriter;

/** Real members behind the mock API server, so that whole commands reach them. It restarts Redis as the kubelet does. */
final class MembersInCluster implements AutoCloseable {
    private static final String POD =
            """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "%s", "labels": %s}, "spec": %s,
             "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
            """;

    final Members members;

    private final Path folder;
    private final MockCluster cluster;

    MembersInCluster(Path folder, TestValues values, Shell shell) throws IOException {
        this.folder = folder;
        members = new Members(folder, values.with("haproxy: {enabled: false}"), shell);
        cluster = new MockCluster(folder);
        Release release = members.release();
        new Renderer().render(release, false).forEach(cluster::put);
        Field template = cluster.get(Kind.STATEFUL_SET, release.names().full() + "-server")
                .orElseThrow()
                .at("spec", "template");
        for (int index : release.indexes()) {
            String pod = release.names().member().get(index);
            cluster.put(POD.formatted(
                    pod,
                    JsonWriter.compact(template.at("metadata", "labels").tree()),
                    JsonWriter.compact(template.at("spec").tree())));
            for (int port : List.of(
                    release.redis().ports().plain(), release.sentinel().ports().plain())) {
                cluster.forward(pod, port, new InetSocketAddress(members.address(index), port));
            }
        }
        cluster.onStreams(this::exec);
    }

    /** Each Redis runs as a master, and no Sentinel does. The container of the guard only serves the commands. */
    void startWithoutGuards() throws IOException {
        for (int index : members.release().indexes()) {
            Members.executable(members.home(index).resolve("readonly-config/fix-split-brain.sh"), "exec sleep 600\n");
            Path processes = Files.createDirectories(members.data(index).resolve("conf/processes"));
            Files.createFile(processes.resolve("job-record_position.pid"));
            members.guard(index);
            members.redisAlone(index);
        }
    }

    /** Everything runs in the guard's container, which has the same files as the others and does not restart. */
    private Output exec(String pod, String container, List<String> command, InputStream stdin, OutputStream stdout)
            throws IOException {
        Path in = Files.createTempFile(folder, "stdin", "");
        Path out = Files.createTempFile(folder, "stdout", "");
        if (container.equals(Guard.CONTAINER) && command.contains("submit")) {
            Files.write(in, stdin.readNBytes(Integer.parseInt(command.get(command.indexOf("submit") + 2))));
        }
        List<String> line = new ArrayList<>(List.of("sh", "-c", "\"$@\" <'" + in + "' >'" + out + "'", "sh"));
        command.forEach(word -> line.add(word.startsWith(folder.toString()) ? asInPod(word) : word));
        int index = Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
        Members.Outcome outcome = members.exec("guard", index, line.toArray(String[]::new));
        Files.copy(out, stdout);
        return new Output(outcome.code(), "", outcome.output());
    }

    private static String asInPod(String pathOfRedis) {
        return pathOfRedis.substring(pathOfRedis.lastIndexOf("/data"));
    }

    /** Runs a command line, and returns all that it has printed. */
    String redisha(int exitCode, String arguments) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, UTF_8);
        String[] words = Stream.concat(
                        Stream.of(arguments.split(" ")), Stream.of("--kubeconfig=" + cluster.kubeconfig()))
                .toArray(String[]::new);
        CompletableFuture<Integer> command = CompletableFuture.supplyAsync(
                () -> Main.run(InputStream.nullInputStream(), out, out, words), task -> new Thread(task).start());
        Await.seen("the end of redisha " + arguments, () -> {
            members.restartEndedRedis();
            return command.isDone() ? "the end of redisha " + arguments : said.toString(UTF_8);
        });
        assertThat(command.join()).as(said.toString(UTF_8)).isEqualTo(exitCode);
        return said.toString(UTF_8);
    }

    @Override
    public void close() {
        cluster.close();
        members.close();
    }
}
