package redisha.drill.fault;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import redisha.drill.stage.Platform;
import redisha.drill.stage.Stage;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.RunSettings.Timers;

/** The release under load that a fault breaks. Everything a fault does is recorded in the timeline of the run. */
public interface FaultTarget {
    /** An error begins with a word in capitals; other answers are one word or a number. */
    String ERROR = "(?s)[A-Z]+ .*";

    Platform platform();

    /** This machine, for faults that are not possible in a cluster. */
    default Stage stage() {
        return (Stage) platform();
    }

    Timers timers();

    /** Counted from 1; a fault that has several variants takes them in turn. */
    int run();

    /** The member that most Sentinels name as master. */
    StagePod master();

    /** The other members, by ordinal. */
    List<StagePod> replicas();

    /** A proxy that clients use. */
    StagePod proxy();

    /** From 0 to below the bound; the same for the same run and seed. */
    int random(int bound);

    /** The numbers of {@link #random}, from the first one on. */
    IntUnaryOperator choices();

    /** The name of the member that was last seen as the master. Unlike {@link #master}, it needs no Sentinel that answers. */
    String lastMaster();

    /** Starts something that may block, so that other faults can strike meanwhile. */
    CompletableFuture<Void> inBackground(Runnable work);

    /** What the Redis of a member answers to a command, lists as lines; errors are answers, too. */
    String redis(StagePod member, String... command);

    /** What the Sentinel of a member answers to a command about its master, such as {@code RESET}. */
    String sentinel(StagePod member, String command);

    /**
     * Starts a client that finds replicas through Sentinel, and reads a key that all of them have.
     *
     * @return stops it before the end of the run
     */
    Runnable readOldKey(String key);

    /**
     * Runs a command of Redis without which there is no fault.
     *
     * @throws redisha.finding.UserError when Redis refuses it or does not answer
     */
    void command(StagePod member, String... command);

    /** Makes Sentinel prefer that replica at the next failover, until the end of the run. */
    void prefer(StagePod replica);

    /** Gives the Sentinel of that member another quorum, until the repair. */
    void setQuorum(StagePod member, int quorum);

    /** Makes that member the master, and waits until the release is healthy. */
    void promote(StagePod member);

    void recordFault(StagePod pod, String what);

    void recordRepair(StagePod pod, String what);

    void recordNote(StagePod pod, String what);

    /** Records that a person has ordered this member to stop being the master. */
    void recordDeposal(String member);

    /** Deletes a key on that master. The run is judged by whether it stays deleted. */
    void delete(StagePod master, String key);

    /** Records that a key has left database 0 in another way. The run is judged in the same way. */
    void recordDeletion(String key);

    /**
     * Records that a member can no longer reach its replicas. Call it after the fault has struck.
     *
     * @return records the end, and is to be called before the repair; not needed for a Redis that is dead
     */
    Runnable recordAbsence(StagePod pod);

    /** Registers a repair, which is made and recorded when the fault has lasted long enough or the run fails; the last one first. */
    void repairLater(StagePod pod, String what, Runnable repair);

    /** The pod's node is lost, and back at the repair. In a cluster its Redis is killed instead, and the kubelet restarts it. */
    default void loseNode(StagePod pod) {
        if (!(platform() instanceof Stage)) {
            recordFault(pod, "its Redis is killed");
            platform().crash(pod, Fault.REDIS);
            return;
        }
        recordFault(pod, "its node is lost");
        repairLater(pod, "its node is back", () -> stage().recover(pod));
        stage().lose(pod);
        recordAbsence(pod);
    }

    /** The pod's Sentinel is stopped until the repair. */
    default void haltSentinel(StagePod pod, String what) {
        recordFault(pod, what);
        repairLater(pod, "its Sentinel is back", () -> stage().resume(pod, Fault.SENTINEL));
        stage().halt(pod, Fault.SENTINEL);
    }

    /** Waits until every client that writes is served again. */
    void awaitWrites();

    /** Waits until every member and proxy is in its place again. */
    void awaitHealthy();

    /** Waits until each of these members has a new pod that is ready, which is all that Kubernetes waits for. */
    void awaitReplaced(List<StagePod> members);

    /**
     * Waits until nothing is missing.
     *
     * @param missing what is seen instead; empty when all is as expected
     * @throws redisha.redis.Await.TimedOut at the limit, which fails the run
     */
    void await(String expected, Duration limit, Supplier<String> missing);

    void sleep(Duration time);
}
