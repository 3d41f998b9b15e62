package redisha.status;

import java.math.BigDecimal;
import java.util.Optional;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.manifest.Quantity;

/** Recognises volumes and memory that run out. */
final class ResourceStates {
    private static final int FULL = 85;

    /** From here on the kubelet evicts pods. It removes old images from 85 % on. */
    private static final int EVICTION = 90;

    private static final long MEBI = 1 << 20;
    private static final double NEARLY = 0.9;

    private final Observation seen;
    private final Troubles found;
    private final LiveRelease release;

    ResourceStates(Observation seen, Troubles found) {
        this.seen = seen;
        this.found = found;
        this.release = seen.release();
    }

    /** An emptyDir cannot grow. A replica can begin with a new one, one after the other, and only where it has its own size. */
    void full(LivePod pod, String state, String detail) {
        Optional<String> claim = pod.claim();
        if (claim.isEmpty()) {
            boolean copies = seen.of(pod).isLinked() && pod.isInMemory();
            if (copies && !found.hasFix("scratch-full")) {
                found.add("scratch-full", pod, detail);
            } else {
                found.add("scratch-full", pod, detail, "spare-pod", "");
            }
            return;
        }
        String size = release.workload(pod)
                .flatMap(workload -> workload.at("spec", "volumeClaimTemplates").items().stream()
                        .filter(each -> claim.get()
                                .startsWith(each.at("metadata", "name").textOrEmpty() + "-"))
                        .findFirst())
                .flatMap(template -> Quantity.at(template.at("spec", "resources", "requests", "storage")))
                .map(quantity -> larger(quantity.whole()))
                .orElse("");
        found.add(state, pod, detail, "claim", claim.get(), "size", size);
    }

    /** Half as much again, in Mi. */
    static String larger(long bytes) {
        return new Quantity(BigDecimal.valueOf((bytes * 3 / 2 + MEBI - 1) / MEBI * MEBI), Quantity.Notation.BINARY)
                .toString();
    }

    void space(LivePod pod) {
        Answers answers = seen.of(pod);
        boolean ownsSpace = pod.claim().isPresent() || pod.isInMemory();
        if (answers.volume() >= (ownsSpace ? FULL : EVICTION)) {
            String where = ownsSpace ? "" : " of the disk of " + pod.node();
            full(pod, "volume-full", pod.name() + ": " + answers.volume() + " %" + where + " are used.");
        }
        long limit = pod.memoryLimit();
        if (limit > 0 && answers.number("used_memory_rss") > NEARLY * limit) {
            found.add(
                    "memory-limit",
                    pod,
                    pod.name() + " uses " + answers.redis("used_memory_rss_human") + ".",
                    "container",
                    pod.container(Program.REDIS).orElseThrow().name(),
                    "more",
                    larger(limit));
        }
        long most = answers.number("maxmemory");
        if (answers.refusesMore() && answers.number("used_memory") > NEARLY * most) {
            long more = Math.max(most, answers.number("used_memory")) * 3 / 2;
            found.add(
                    "maxmemory",
                    pod,
                    pod.name() + " uses " + answers.redis("used_memory_human") + " of "
                            + answers.redis("maxmemory_human") + ".",
                    "more",
                    limit == 0 || more < NEARLY * limit ? more : "");
        }
    }
}
