package redisha.drill.stage;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import redisha.drill.release.DrillContainer;
import redisha.drill.release.DrillWorkload.Volume;

/**
 * What a container runtime, a network plugin and kube-proxy do for the kubelet. Everything that uses this interface can be
 * tested without processes.
 */
interface ContainerRuntime extends AutoCloseable {

    /** Makes the network, the host name and the volumes of a pod. Claims have the files of an earlier pod of the same name. */
    Sandbox sandbox(SandboxPlan plan);

    /** Names that every pod resolves, from now on: {@code redis-ha-announce-0.default.svc} and its shorter forms. */
    void names(Map<String, List<String>> addressesByName);

    /** Leads the address of a Service to a sandbox; with null, connections to it fail, but not at once. */
    void route(String address, Sandbox sandbox);

    /** Packets between these sandboxes and all others are lost; an empty set ends it. */
    void cut(Set<Sandbox> minority);

    /** Each Redis that starts from now on gets these settings, which are single words, as its last arguments. */
    void startRedisWith(Map<String, String> settings);

    /** A folder for each pod by name, with a file {@code NAME.log} for each container. */
    Path logs();

    @Override
    void close();

    /** @param name the host name of the pod */
    record SandboxPlan(String name, String address, Map<String, Volume> volumes) {}

    /** The network and the volumes of one pod. */
    interface Sandbox {
        /** Starts a container's command as process 1 of its own process namespace. Its output goes to the log. */
        Container start(ContainerPlan plan);

        /** Deletes all files of a volume claim. */
        void wipe(String volume);

        /** Returns what puts the present files of a volume back, once. */
        Runnable snapshot(String volume);

        /** Ends all containers at once and takes the network away; claims stay. */
        void remove();
    }

    /**
     * @param command with arguments, and with what an image would provide
     * @param environment all but PATH
     * @param busyBox it has BusyBox's shell and tools instead of this machine's
     * @param reaped its process 1 is another one, which reaps all others
     */
    record ContainerPlan(
            String name,
            List<String> command,
            Map<String, String> environment,
            List<DrillContainer.Mount> mounts,
            String workingDirectory,
            boolean busyBox,
            boolean reaped) {}

    interface Container {
        /** Completes with the exit code, 128 and the signal's number for one that was killed. */
        CompletableFuture<Integer> ended();

        /** Runs a command in the container. One that takes too long is killed; process 1 inherits the processes that it leaves. */
        CommandResult exec(List<String> command, Duration limit);

        /** Sends a signal to process 1; STOP and CONT go to every process of the container. */
        void signal(Signal signal);

        /** A letter for the state of each of its processes, as in proc(5): {@code Z} has ended and was not reaped. */
        List<String> processStates();

        /** Where its output goes. */
        Path log();
    }

    /**
     * How a command ended.
     *
     * @param code of its exit; empty when it was killed because it took too long
     * @param output standard output and standard error
     */
    record CommandResult(OptionalInt code, String output) {
        boolean failed() {
            return code.orElse(-1) != 0;
        }
    }

    enum Signal {
        TERM,
        KILL,
        /** The stop signal of HAProxy's image. */
        USR1,
        STOP,
        CONT
    }
}
