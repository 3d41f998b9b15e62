package redisha.pod.simulator;

import java.util.List;
import java.util.stream.Collectors;

/** What the guards know about their release. */
record Settings(int members, List<Integer> readOnly, boolean restores) {
    static final int PATIENCE = 15;
    static final int INTERVAL = 10;

    int majority() {
        return members / 2 + 1;
    }

    String variables() {
        String never = readOnly.stream().map(index -> " " + index).collect(Collectors.joining());
        return "REPLICAS=%d MAJORITY=%d PATIENCE=%d RESTORES=%s NEVER_MASTER='%s '"
                .formatted(members, majority(), PATIENCE, restores, never);
    }
}
