package redisha.drill.load;

import java.util.ArrayList;
import java.util.List;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Recorder;
import redisha.redis.RedisInfo;

/** Compares the offsets of masters and replicas, and records up to which moment a master's writes were seen on a replica. */
final class ReplicationProgress {
    private final Recorder recorder;

    /** Those that no replica has reached yet, the oldest first. */
    private final List<MasterOffset> ahead = new ArrayList<>();

    /** The offset includes every write that the member had acknowledged when it was asked. */
    private record MasterOffset(String member, double asked, String history, long offset) {}

    ReplicationProgress(Recorder recorder) {
        this.recorder = recorder;
    }

    /** @param asked a moment before the member was sent INFO replication */
    synchronized void add(String member, double asked, RedisInfo info) {
        String text = info.field(info.isMaster() ? "master_repl_offset" : "slave_repl_offset");
        if (text.isEmpty()) {
            return;
        }
        long offset = Long.parseLong(text);
        String history = info.field("master_replid");
        if (info.isMaster()) {
            ahead.add(new MasterOffset(member, asked, history, offset));
            return;
        }
        List<MasterOffset> reached = ahead.stream()
                .filter(each -> !each.member.equals(member) && each.history.equals(history) && each.offset <= offset)
                .toList();
        if (!reached.isEmpty()) {
            MasterOffset last = reached.getLast();
            recorder.happens(last.member, Event.Kind.REPLICATED, Long.toString((long) last.asked));
            ahead.removeAll(reached);
        }
    }
}
