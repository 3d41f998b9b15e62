package redisha.move;

import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Output;
import redisha.finding.UserError;
import redisha.live.Guard;
import redisha.live.LivePod;

/** What a move asks of the guard beside a member, through the files that join.sh looks for. */
record JoinRequests(NamespaceClient client, LivePod pod) {
    static final String TAKE_OVER =
            "touch /data/conf/switch; while [ -e /data/conf/switch ]; do sleep 0.1; done; [ -e /data/last-master ]";
    static final String SETTLE = "i=0; while [ -e /data/conf/switch ] && [ $((i += 1)) -lt 250 ]; do sleep 0.1; done;"
            + " [ ! -e /data/conf/switch ] || { rm -f /data/conf/switch; echo 'it is still busy with the switch' >&2; exit 1; }";
    static final String LEAVE = "mkdir -p /data/moved-back";

    private static final int TIMEOUT = 60_000;

    static boolean hasGuard(LivePod pod) {
        return pod.spec().runningContainers().stream()
                .anyMatch(container -> container.name().equals(Guard.CONTAINER));
    }

    /**
     * The guard does the switch, so that it does not depend on the connection from here.
     *
     * @return false if the guard decided against it
     * @throws UserError when the result is not known
     */
    boolean takeOver() {
        return run(TAKE_OVER, 1) == 0;
    }

    /** Why it did not take over. */
    String reason() {
        String mark = "did not take over: ";
        return client.log(pod.name(), Guard.CONTAINER, 20)
                .lines()
                .filter(line -> line.contains(mark))
                .map(line -> line.substring(line.indexOf(mark) + mark.length()))
                .reduce((earlier, later) -> later)
                .orElse("the log of container " + Guard.CONTAINER + " in " + pod.name() + " gives no reason");
    }

    /** Waits for the end of a switch that an interrupted command asked for. */
    void settle() {
        run(SETTLE, 0);
    }

    /** From now on it lets the old server take writes, also after a restart. */
    void leaveOldServer() {
        run(LEAVE, 0);
    }

    private int run(String script, int highestExitCode) {
        Output output = client.exec(pod.name(), Guard.CONTAINER, TIMEOUT, "sh", "-c", script);
        if (output.exitCode() < 0 || output.exitCode() > highestExitCode) {
            throw new UserError(
                    "a command for the guard of " + pod.name() + " ended with " + output.exitCode() + ": "
                            + output.err().strip(),
                    "Run the same command again.");
        }
        return output.exitCode();
    }
}
