package redisha.status;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import redisha.cluster.NamespaceClient;
import redisha.live.LivePod;
import redisha.redis.LiveSetting;
import redisha.redis.RedisConf;

/** Recognises settings that differ from the ConfigMap, and live settings that are pending or were refused. */
record SettingStates(Observation seen, Troubles found) {
    /** The guard's record: {@code SERVER|NAME|VALUE|ANSWER} for each live setting, without an answer while it is pending. */
    static final String LIVE = "conf/live-settings";

    void check(LivePod pod) {
        Optional<String> earlier = earlierRevision(pod);
        boolean isLive = !seen.release().config("live_list.sh").isEmpty() && earlier.isEmpty();
        Set<String> explained = isLive ? live(pod) : Set.of();
        Settings.of(seen.release()).forEach((name, value) -> {
            String now = seen.of(pod).config().get(name);
            boolean raised = name.startsWith("maxmemory") && found.has("maxmemory");
            // A replica that has started from its dump appends again before it is ready.
            boolean catchesUp = name.equals("appendonly") && !pod.ready();
            if (now != null && !Settings.same(now, value) && !raised && !catchesUp && !explained.contains(name)) {
                found.add(
                        "config-differs",
                        pod,
                        pod.name() + " has " + name + " " + now + ", redis.conf has " + value + "."
                                + (earlier.isPresent() ? " The pod has an earlier revision than its StatefulSet." : ""),
                        "revision",
                        earlier.orElse(""),
                        "setting",
                        name,
                        "value",
                        new DataSafety(seen).maySet(pod, name, value) ? NamespaceClient.quoted(value) : "");
            }
        });
    }

    /** @return the names of the settings that it has reported */
    private Set<String> live(LivePod pod) {
        List<String> sent = seen.of(pod).files().getOrDefault(LIVE, "").lines().toList();
        Set<String> reported = new HashSet<>();
        for (LiveSetting setting : LiveSetting.ALL) {
            String value = setting.valueIn(
                    RedisConf.parse(seen.release().config(setting.server() + ".conf")),
                    seen.release().access().group());
            String now =
                    (setting.isOfRedis() ? seen.of(pod).config() : seen.of(pod).sentinel()).get(setting.name());
            // Without the right to read the record, only the server's own answer tells that a setting is pending.
            String answer = sent.stream()
                    .filter(line -> line.startsWith(setting.server() + "|" + setting.name() + "|"))
                    .map(line -> line.split("\\|", 4))
                    .map(fields -> fields.length == 4 && fields[2].equals(value) ? fields[3] : "")
                    .findFirst()
                    .orElse(now == null ? "OK" : "");
            if (answer.equals("OK") || now != null && Settings.same(now, value)) {
                continue;
            }
            reported.add(setting.name());
            String what = setting.name() + " '" + value + "'";
            if (answer.isEmpty()) {
                found.add("setting-pending", pod, pod.name() + " does not have " + what + " yet.");
            } else {
                found.add("setting-refused", pod, pod.name() + " has refused " + what + ": " + answer);
            }
        }
        return reported;
    }

    /** The revision of the pod, if its StatefulSet has a later one. */
    private Optional<String> earlierRevision(LivePod pod) {
        return seen.release()
                .workload(pod)
                .flatMap(workload -> workload.at("status", "updateRevision").text())
                .flatMap(latest -> Optional.ofNullable(pod.labels().get("controller-revision-hash"))
                        .filter(own -> !own.equals(latest)));
    }
}
