package redisha.drill.stage;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.Await;
import redisha.drill.release.DrillRelease;
import redisha.drill.timeline.Recorder;
import redisha.manifest.ManifestReader;
import redisha.manifest.Manifests;

/** Runs inside namespaces: starts the manifests on its standard input and prints the roles of their pods. */
final class StageProgram {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private StageProgram() {}

    public static void main(String[] args) throws Exception {
        byte[] text = Namespaces.receivePlan(System.in).getBytes(StandardCharsets.UTF_8);
        Manifests manifests = new Manifests(ManifestReader.read("stdin", text).complete());
        Programs programs = Programs.find(List.of(), System.getenv("PATH"));
        Recorder recorder = new Recorder(System::nanoTime);
        try (Stage stage =
                ClusterStage.start(programs, DrillRelease.read(manifests, 1), Map.of(), recorder, System::nanoTime)) {
            System.out.println(said(stage));
        }
    }

    private static String said(Stage stage) {
        Await.seen(LIMIT, "ready ready ready ready", () -> all(stage)
                .map(pod -> pod.ready() ? "ready" : pod.name())
                .collect(Collectors.joining(" ")));
        Stage.Endpoint proxy = stage.endpoints("redis-ha-haproxy", "6379").get(0);
        String roles = stage.members().stream().map(pod -> role(pod)).sorted().collect(Collectors.joining(" "));
        return roles + ", through the proxy " + through(proxy);
    }

    private static Stream<StagePod> all(Stage stage) {
        return Stream.concat(stage.members().stream(), stage.proxies().stream());
    }

    private static String role(StagePod pod) {
        return exec(pod, "redis", List.of("redis-cli", "role"))
                .lines()
                .findFirst()
                .orElse("");
    }

    private static String through(Stage.Endpoint proxy) {
        List<String> command =
                List.of("redis-cli", "-h", proxy.address(), "-p", String.valueOf(proxy.port()), "set", "a", "b");
        return exec(proxy.pod(), "haproxy", command).strip();
    }

    private static String exec(StagePod pod, String container, List<String> command) {
        return ((PodRun) pod)
                .container(container)
                .process()
                .orElseThrow()
                .exec(command, LIMIT)
                .output();
    }

    /** What it printed. */
    static String output(InputStream output) throws Exception {
        return new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
    }
}
