package redisha.status;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;

/** Recognises why a replica does not get the writes of the master, and replicas that are no members. */
final class ReplicaStates {
    private static final int LINK_SECONDS = 10;
    private static final int LONGEST_COPY_SECONDS = 3600;
    private static final Pattern BUFFER = Pattern.compile("(?:slave|replica) (\\d+)");

    /** As in the alert RedisReplicaOutOfSync. */
    private static final int SILENT_SECONDS = 30;

    /** Of INFO. A backup is never online, and a standby or a release that joins announces the address {@code port=99999}. */
    private static final Pattern ONLINE = Pattern.compile("ip=([^,]+),port=(\\d+),state=online.*");

    private final Observation seen;
    private final Troubles found;
    private final Optional<LivePod> master;

    ReplicaStates(Observation seen, Troubles found) {
        this.seen = seen;
        this.found = found;
        this.master = seen.master();
    }

    void check(LivePod pod) {
        Answers answers = seen.of(pod);
        if (master.isEmpty()
                || !answers.redis("role").equals("slave")
                || found.has("failover")
                || found.isExplained(pod)
                || found.has("password-differs")) {
            return;
        }
        String host = answers.redis("master_host");
        if (!seen.at(host).equals(master)) {
            found.add(
                    "wrong-master",
                    pod,
                    pod.name() + " follows " + seen.nameAt(host) + ", and "
                            + master.get().name() + " is the master.",
                    "master",
                    new DataSafety(seen).isCopy(pod) ? seen.address(master.get()) : "",
                    "port",
                    master.get().port(Program.REDIS));
        } else {
            link(pod, answers);
        }
    }

    /** Behind a mesh a member may have an unknown address, so there must be more replicas than members that follow. */
    void outsiders(LivePod pod) {
        boolean isPaired = seen.pair().isStandby() || seen.pair().isSource();
        List<Matcher> replicas = seen.of(pod).redis().entrySet().stream()
                .filter(field -> field.getKey().matches("slave\\d+"))
                .map(field -> ONLINE.matcher(field.getValue()))
                .filter(Matcher::matches)
                .filter(replica -> !(isPaired && replica.group(1).startsWith("port=")))
                .toList();
        long members = seen.members().stream()
                .filter(each -> !each.equals(pod) && !seen.of(each).side().isStandby())
                .map(seen::of)
                .filter(each -> each.redis().isEmpty()
                        || seen.at(each.redis("master_host")).equals(Optional.of(pod)))
                .count();
        for (Matcher replica : replicas) {
            if (replicas.size() > members && seen.at(replica.group(1)).isEmpty()) {
                found.add("outside-replica", pod, outsider(pod, replica.group(1), replica.group(2)));
            }
        }
    }

    private String outsider(LivePod followed, String address, String port) {
        if (address.startsWith("port=")) {
            return "A standby, or a release that joins this one, follows " + followed.name() + ".";
        }
        String place = seen.proxies().stream()
                .filter(proxy -> proxy.address().equals(address))
                .map(proxy -> "behind " + proxy.name())
                .findFirst()
                .orElse("at " + address);
        return "A replica " + place + " follows " + followed.name() + "."
                + (port.equals("0")
                        ? ""
                        : " It has announced the port " + port
                                + ", so Sentinel may promote or reconfigure what answers there.");
    }

    private void link(LivePod pod, Answers answers) {
        String log = answers.log().stream().findFirst().orElse("");
        String all = String.join("\n", answers.log());
        String masterLog = String.join("\n", seen.of(master.get()).log());
        String detail = pod.name() + ": " + (log.isEmpty() ? "the link is down." : log);
        // During a change, a linked member of redisha may still use the old password.
        boolean wrong = answers.config().getOrDefault("masterauth", "").equals("wrong")
                && !(pod.followsPasswords() && answers.isLinked());
        // A master with other data does not have this user, and answers as for a wrong password.
        boolean isGated = answers.config().getOrDefault("masteruser", "").matches("(open|default|redisha)@.*");
        if (wrong) {
            found.add("replica-password", pod, pod.name() + " has a masterauth that differs from its Secret.");
        } else if (answers.isLinked()) {
            silence(pod, answers);
        } else if (all.contains("Can't handle RDB format")) {
            found.add(
                    "replica-too-old",
                    pod,
                    pod.name() + " runs Redis " + answers.redis("redis_version") + ", and the master "
                            + seen.of(master.get()).redis("redis_version") + ".");
        } else if (all.matches("(?s).*(WRONGPASS|NOAUTH).*") && !isGated) {
            found.add("replica-password", pod, detail);
        } else if (masterLog.contains("output buffer limits")) {
            buffer(master.get(), detail);
        } else if (all.matches("(?s).*(No space left|short write).*")) {
            new ResourceStates(seen, found).full(pod, "replica-disk", detail);
        } else if (log.matches(".*(SSL|TLS|certificate).*")) {
            found.add("replica-tls", pod, detail);
        } else if (isSyncing(answers)) {
            found.add(
                    "syncing",
                    pod,
                    pod.name() + " has read " + answers.number("master_sync_read_bytes") + " bytes of its full sync.");
        } else {
            found.add("replica-link", pod, detail);
        }
    }

    private void silence(LivePod pod, Answers answers) {
        long seconds = answers.number("master_last_io_seconds_ago");
        boolean isBehind =
                answers.number("slave_repl_offset") < seen.of(master.get()).number("master_repl_offset");
        if (isBehind && seconds > SILENT_SECONDS) {
            found.add("replica-link", pod, pod.name() + " has received nothing from the master for " + seconds + " s.");
        }
    }

    /** Twice the buffer, if the master has the memory: without a limit it could be killed. */
    private void buffer(LivePod pod, String detail) {
        Matcher now = BUFFER.matcher(seen.of(pod).config().getOrDefault("client-output-buffer-limit", ""));
        long more = now.find() ? 2 * Long.parseLong(now.group(1)) : 0;
        boolean fits = pod.memoryLimit() == 0 || seen.of(pod).number("used_memory_rss") + more < pod.memoryLimit();
        found.add("replica-output-buffer", pod, detail, "more", more > 0 && fits ? more : "");
    }

    static boolean isSyncing(Answers answers) {
        // It is -1 for a link that has never been up.
        long down = answers.number("master_link_down_since_seconds");
        long seconds = down < 0 ? answers.number("uptime_in_seconds") : down;
        return seconds < (answers.number("master_sync_in_progress") == 1 ? LONGEST_COPY_SECONDS : LINK_SECONDS);
    }
}
