package redisha.scripts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.support.RenderResult;
import redisha.support.Sandbox;

/**
 * A pod of a release with the scripts that were rendered for it. The shell and its tools are real; the
 * servers and the cluster's DNS are played, and time passes at once. The announce Service of member i has the address
 * 10.96.0.(i + 1).
 */
public final class SimulatedPod {
    /** What the pod has mounted, and what its kernel tells. */
    private static final Pattern FOLDER = Pattern.compile(
            "(?<![\\w.])/(?=(?:readonly-config|readonly|health|data|tls-certs|run/redisha/store|proc|etc)[/} ;\n])");

    private static final String DNS =
            """
            case $2 in *-announce-*) ;; *) exit 2 ;; esac
            index=${2##*-announce-}
            echo "10.96.0.$((${index%%.*} + 1)) $2"
            """;

    private final Sandbox sandbox;
    private final RenderResult rendered;

    public SimulatedPod(Path folder, Sandbox.Shell shell, RenderResult rendered, int member) throws IOException {
        this.rendered = rendered;
        String name = fullName();
        sandbox = new Sandbox(Files.createDirectories(folder), shell)
                .program("getent", DNS)
                .program("sleep", "")
                .file("proc/sys/kernel/hostname", name + "-server-" + member + "\n")
                .file("etc/resolv.conf", "search ns1.svc.cluster.local svc.cluster.local\n")
                .file("data/old", "");
        for (String tool : "chmod cut df env ln mkfifo redis-server sha256sum stat sync tee".split(" ")) {
            sandbox.program(tool, "exec " + tool + " \"$@\"\n");
        }
        mount(rendered.files(), "readonly-config", "readonly", "health");
        for (int i = 0; rendered.objects().containsKey("Service/" + name + "-announce-" + i); i++) {
            sandbox.set("SENTINEL_ID_" + i, "%040x".formatted(i));
        }
    }

    public SimulatedPod set(String variable, String value) {
        sandbox.set(variable, value);
        return this;
    }

    public SimulatedPod program(String name, String script) throws IOException {
        sandbox.program(name, script);
        return this;
    }

    /** What servers answer: arms of a shell's {@code case}, for words such as {@code localhost info replication}. */
    public SimulatedPod servers(String arms) throws IOException {
        sandbox.program(
                "redis-cli",
                """
                printf '%s\\n' "$*" >>"$SANDBOX/arguments"
                while [ "$1" != -h ]; do shift; done
                host=$2
                shift 2
                echo "$host $*" >>"$SANDBOX/log"
                printf '%s\\n' "$host ${REDISCLI_AUTH-}" >>"$SANDBOX/passwords"
                case "$host $*" in
                """
                        + arms + "esac\n");
        return this;
    }

    /** Runs a script by its place in the pod. */
    public Sandbox.Outcome run(String script) throws IOException, InterruptedException {
        return sandbox.run(script.substring(1));
    }

    /** Runs a script that stands in a manifest. */
    public Sandbox.Outcome runText(String script) throws IOException, InterruptedException {
        sandbox.file("script", inSandbox(script));
        return sandbox.run("script");
    }

    /** What the servers were asked, in order: {@code HOST COMMAND...}. */
    public List<String> asked() throws IOException {
        return sandbox.log();
    }

    public Path path(String inPod) {
        return sandbox.root().resolve(inPod.substring(1));
    }

    public String file(String inPod) throws IOException {
        return Files.readString(path(inPod));
    }

    private String fullName() {
        return rendered.objects().keySet().stream()
                .filter(id -> id.startsWith("StatefulSet/"))
                .map(id -> id.replaceFirst("StatefulSet/(.*)-server", "$1"))
                .findFirst()
                .orElseThrow();
    }

    private void mount(Map<String, String> files, String... folders) throws IOException {
        for (String folder : folders) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                sandbox.file(folder + "/" + file.getKey(), inSandbox(file.getValue()));
            }
        }
    }

    /** Relative, so that the blanks in the sandbox's own path do not matter; pods have none in theirs. */
    private static String inSandbox(String script) {
        return FOLDER.matcher(script).replaceAll(Matcher.quoteReplacement("./"));
    }
}
