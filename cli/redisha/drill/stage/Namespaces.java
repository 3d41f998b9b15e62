package redisha.drill.stage;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import redisha.drill.stage.Programs.Program;

/**
 * A Java program that runs as root of a user namespace, with network, mount and process namespaces of its own. When it ends,
 * or this object is closed, or the program that holds this object ends in any way, the kernel removes everything that was
 * started, mounted or routed inside.
 *
 * <p>Standard input ties both programs together: it brings a text first, the plan, and then stays open without a word for as
 * long as the program outside lives.
 */
public record Namespaces(Process process) implements AutoCloseable {
    /** Process 1 has to reap orphans, as a waiting shell does. The input is passed on, since a background command would get /dev/null. */
    private static final String INIT =
            """
            exec 3<&0
            "$@" <&3 3<&- &
            exec 3<&- </dev/null
            wait $!
            """;

    private static final String TRIAL =
            """
            set -e
            mount -t tmpfs trial /run
            echo 1 >/proc/sys/net/ipv4/ip_forward
            "$1" netns add trial
            "$1" link add trial type veth peer name eth0 netns trial
            """;

    /** Without files in /tmp, and for a fast start rather than a fast program. */
    private static final List<String> JAVA = List.of("-XX:-UsePerfData", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    private static final Duration END_LIMIT = Duration.ofSeconds(5);

    /** The exit code of the program inside when the one outside has ended. */
    private static final int ABANDONED = 143;

    /**
     * Starts a class of this program's class path.
     *
     * @param main its main method calls {@link #receivePlan} first
     * @param errors takes each line of its standard error, from another thread
     */
    public static Namespaces start(
            Programs programs, String main, List<String> arguments, String plan, Consumer<String> errors) {
        String classPath = ManagementFactory.getRuntimeMXBean().getClassPath();
        List<String> command = new ArrayList<>(java(classPath, main));
        command.addAll(arguments);
        return start(programs, command, plan, errors);
    }

    static Namespaces start(Programs programs, List<String> program, String plan, Consumer<String> errors) {
        List<String> command = new ArrayList<>(unshare(programs));
        command.addAll(List.of(programs.required(Program.SH), "-c", INIT, "init"));
        command.addAll(program);
        Process process = Processes.startWithPipes(command, programs.environment());
        Processes.inBackground(
                () -> process.errorReader(StandardCharsets.UTF_8).lines().forEach(errors));
        try {
            byte[] bytes = plan.getBytes(StandardCharsets.UTF_8);
            DataOutputStream input = new DataOutputStream(process.getOutputStream());
            input.writeInt(bytes.length);
            input.write(bytes);
            input.flush();
        } catch (IOException e) {
            // It ended before it read its plan; its errors and its exit code say more.
        }
        return new Namespaces(process);
    }

    /**
     * Reads the plan from the standard input of the program inside, and ends that program at once when its input ends.
     *
     * @throws IOException when the input ends before the plan does
     */
    public static String receivePlan(InputStream input) throws IOException {
        String plan = readPlan(input);
        Thread.ofPlatform().name("end of input").daemon().start(() -> {
            Processes.copy(input, OutputStream.nullOutputStream());
            Processes.halt(ABANDONED);
        });
        return plan;
    }

    static String readPlan(InputStream input) throws IOException {
        DataInputStream data = new DataInputStream(input);
        return new String(data.readNBytes(data.readInt()), StandardCharsets.UTF_8);
    }

    /** Does in short what the stage does, to see whether it is allowed. */
    static ContainerRuntime.CommandResult trial(Programs programs) {
        List<String> command = new ArrayList<>(unshare(programs));
        command.addAll(List.of(programs.required(Program.SH), "-c", TRIAL, "trial", programs.required(Program.IP)));
        return Processes.run(command, programs.environment(), "", END_LIMIT);
    }

    /** To be put before a command that is to run as root of new namespaces. */
    static List<String> unshare(Programs programs) {
        return List.of(
                programs.required(Program.UNSHARE),
                "--user",
                "--map-root-user",
                "--net",
                "--mount",
                "--pid",
                "--fork",
                "--kill-child",
                "--mount-proc");
    }

    /** The Java that runs this program runs another class. */
    static List<String> java(String classPath, String main) {
        String java = ProcessHandle.current().info().command().orElse("java");
        return Stream.of(List.of(java), JAVA, List.of("-cp", classPath, main))
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public void close() {
        Processes.closeInput(process);
        if (!Processes.await(process.onExit(), END_LIMIT)) {
            Processes.kill(process);
        }
    }
}
