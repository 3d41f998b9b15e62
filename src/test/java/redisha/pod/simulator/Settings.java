package redisha.pod.simulator;

import java.util.List;

/** What the guards know about their release. */
record Settings(int members, List<Integer> readOnly, boolean restores) {
    static final int INTERVAL = 10;

    int majority() {
        return members / 2 + 1;
    }

    /** Comes before an observation; see {@link Rules}. */
    String line() {
        return members + "|" + majority() + "|" + restores + "|" + readOnly + "\n";
    }
}
