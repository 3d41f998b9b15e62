package redisha.pod.simulator;

import java.util.ArrayList;
import java.util.List;

/** An acknowledged write or deletion. It also stands for the data that it leaves, with all changes before it. No guard sees this. */
final class Data {
    static final Data NONE = new Data(null, 0, 0, 0);

    final int acknowledgedAt;
    final int keys;

    /** Of all its changes in the replication stream. */
    final long bytes;

    private final Data before;

    private Data(Data before, int acknowledgedAt, int keys, long bytes) {
        this.before = before;
        this.acknowledgedAt = acknowledgedAt;
        this.keys = keys;
        this.bytes = bytes;
    }

    Data change(int now, int keysLeft, int size) {
        return new Data(this, now, keysLeft, bytes + size);
    }

    boolean hasKeys() {
        return keys > 0;
    }

    boolean deletes() {
        return keys < before.keys;
    }

    /** The append-only files show it as they show a key that expires. */
    boolean deletesOneKey() {
        return keys == before.keys - 1;
    }

    /** The changes that the other lacks. */
    List<Data> beyond(Data other) {
        List<Data> changes = new ArrayList<>();
        Data ours = this;
        Data theirs = other;
        while (ours != theirs) {
            if (ours.bytes >= theirs.bytes) {
                changes.add(ours);
                ours = ours.before;
            } else {
                theirs = theirs.before;
            }
        }
        return changes;
    }

    boolean includes(Data other) {
        return other.beyond(this).isEmpty();
    }
}
