package redisha.pod.simulator;

/** A volume, with the files that volume.sh keeps on it. */
final class Disk {
    /** Null without data files. */
    Data data;

    /** The last second in which its Redis was a master or followed one. No guard sees this. */
    int currentUntil;

    int saved;
    int inSync;
    int epoch;
    int master = -1;
    boolean damaged;
    String history;

    /** The history of the master that Redis was started to copy. */
    String next;

    /** The hard links; null without them. */
    Disk held;

    Disk copy() {
        Disk copy = new Disk();
        copy.data = data;
        copy.currentUntil = currentUntil;
        copy.saved = saved;
        copy.inSync = inSync;
        copy.epoch = epoch;
        copy.master = master;
        copy.damaged = damaged;
        copy.history = history;
        copy.next = next;
        copy.held = held == null ? null : held.copy();
        return copy;
    }

    boolean holdsPresentFiles() {
        return held != null && held.data.equals(data);
    }

    boolean mayHoldOtherData() {
        return held != null && !holdsPresentFiles() && (held.epoch != epoch || held.master != master);
    }

    boolean counts() {
        return data != null && inSync != 0;
    }

    private String rank(int owner) {
        return epoch + ":" + (master == owner ? 1 : 0) + ":" + Math.min(saved, inSync + Settings.INTERVAL);
    }

    String history() {
        return history == null ? "release.first" : history;
    }

    /** As describe_copy prints it. */
    String describe(int owner) {
        return counts()
                ? "rank=" + rank(owner) + " until=" + (inSync + Settings.INTERVAL) + " files=appended synced=" + inSync
                        + " history=" + history() + " keys=" + (data.hasKeys() ? "yes" : "no")
                : "rank=0:0:0 keys=no";
    }
}
