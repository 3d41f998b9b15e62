package redisha.pod.simulator;

import java.util.Set;
import redisha.pod.simulator.Simulator.Run;

/** What still goes wrong after rare faults, as docs/reference/rare-failures.md states it. None of them erases a copy. */
enum KnownLimit {
    SNAPSHOT_BRINGS_DELETED_KEYS_BACK(90_003_416, Event.Kind.ROLL_BACK),
    DUMP_WITHOUT_POSITION_UNDOES_A_FLUSH(90_008_513, Event.Kind.FLUSH),
    COPY_OF_ANOTHER_STREAM_UNDOES_A_FLUSH(80_001_070, Event.Kind.FLUSH);

    /** It shows the limit if pods stop within a second. */
    final long seed;

    private final Event.Kind cause;

    KnownLimit(long seed, Event.Kind cause) {
        this.seed = seed;
        this.cause = cause;
    }

    boolean explains(Run run) {
        return run.violations().equals(Set.of(Judge.UNDELETED))
                && run.plan().events().stream()
                        .anyMatch(event -> event.kind() == cause && event.second() < run.seconds());
    }
}
