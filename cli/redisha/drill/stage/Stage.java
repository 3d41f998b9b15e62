package redisha.drill.stage;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import redisha.drill.timeline.Event.ProcessCount;

/**
 * A release that runs on this machine as a cluster would run it: pods with networks and file systems of their own; probes,
 * hooks and restarts as the kubelet does them; Services that follow readiness. Closing ends every process.
 */
public interface Stage extends Platform {

    /** Each pod has a node of its own, and its new pod comes to another one. */
    @Override
    default void drain(StagePod pod) {
        delete(pod);
    }

    @Override
    default void reopen() {
        // Nodes of this machine are never closed.
    }

    /** The server that the release copies until it takes over; empty when it began without one. */
    Optional<StagePod> old();

    /** Starts a plain Redis that is no member and follows the Service of the proxies, until it is deleted. */
    StagePod addOutsideReplica();

    /** The same, but it follows this member. */
    StagePod addOutsideReplica(StagePod member);

    /** Starts a pod of another release, which runs until it is deleted. */
    StagePod addNeighbour(Neighbour neighbour);

    /** From now on the announce Service of a member leads to another pod. Returns what ends that. */
    Runnable misroute(StagePod member, StagePod other);

    /** The names of the containers of a pod, without init containers. */
    List<String> containers(StagePod pod);

    /** Runs a command in a container, as {@code kubectl exec} does, for at most a minute; returns what it printed. */
    String exec(StagePod pod, String container, String... command);

    /** Where connections to a port of a Service lead now: one endpoint for each ready pod behind it. */
    List<Endpoint> endpoints(String service, String port);

    /** The nodes of these pods are lost at the same moment: their processes are killed, and nothing restarts them. */
    void lose(StagePod... pods);

    /** A lost node comes back; the containers of its pod start again, init containers first, on the volumes they had. */
    void recover(StagePod pod);

    /** Kills the main process of one container and keeps it down until {@link #resume}, even if its node reboots. */
    void halt(StagePod pod, String container);

    /** Starts a halted container again; if its pod does not run now, together with the others. */
    void resume(StagePod pod, String container);

    /** Removes every file on the volume claims of a pod. */
    void wipe(StagePod pod);

    /** Copies the volume claims of a pod that is frozen. Returns what puts that copy in their place, for when the pod is lost. */
    Runnable snapshot(StagePod pod);

    /** Stops the processes of these containers where they are (SIGSTOP), without names those of the whole pod. */
    void freeze(StagePod pod, String... containers);

    /** Continues them. */
    void thaw(StagePod pod, String... containers);

    /** From now on packets between these pods and all others are lost; the drill's clients reach both sides. A second cut
     * replaces the first, and one of no pods ends it. */
    void cut(Set<StagePod> minority);

    /** Changes the number of members as {@code kubectl scale} does. Returns when those that are too many are gone; new ones
     * start one after another, or all at once where the StatefulSet's podManagementPolicy is Parallel. */
    void scale(int members);

    /** Each Redis that starts from now on gets these settings as its last arguments. */
    void startRedisWith(Map<String, String> settings);

    /** Runs the commands of all probes so many times, in addition to what the kubelet does. */
    void callProbes(int times);

    /** How many processes each container has now. */
    List<ProcessCount> processes();

    /** A folder for each pod, with a file for each container, to which later containers of the same name append. */
    Path logs();

    /** An address in the stage's network that the drill's own process reaches. */
    record Endpoint(StagePod pod, String address, int port) {}
}
