package redisha.command;

import java.util.Optional;
import java.util.stream.IntStream;
import redisha.finding.UserError;
import redisha.live.LivePod;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.PodTemplate;

/**
 * An update that would stop a member which the majority needs. With {@code podManagementPolicy: Parallel}, Kubernetes replaces
 * the last pod whether or not the others run. {@code templates/chart/_update.tpl} does the same for Helm.
 *
 * @param installed the StatefulSet as the cluster has it
 * @param wanted the one that is to replace it
 * @param cluster may have its pods, which tell which members are down
 */
record LostMajority(Manifest installed, Manifest wanted, Manifests cluster) {
    /** @throws UserError when the update is one of those */
    void refuse() {
        Field status = installed.at("status");
        int ready = status.at("readyReplicas").integerOr(0);
        int before = replicas(installed);
        boolean isBroken = ready <= before / 2;
        if (isBroken || !isTooMany(before - ready) || !replacesPods() || podsShowItIsSafe()) {
            return;
        }
        throw new UserError(
                installed.at("metadata", "name").where(),
                "StatefulSet " + installed.name() + " has " + ready + " of " + before
                        + " members ready, and these values change its pods. The update can stop another member, which"
                        + " costs the majority",
                "Wait until all members are ready. If this change is what the missing member needs, apply it with"
                        + " redis.updateStrategy.type=OnDelete and delete that pod. To update anyway, set"
                        + " redis.forceUpdate=true.");
    }

    /** Whether the majority is lost when these members are down and one more stops. */
    private boolean isTooMany(long down) {
        return down > 0 && replicas(wanted) - down - 1 <= replicas(wanted) / 2;
    }

    private boolean replacesPods() {
        Field strategy = wanted.at("spec", "updateStrategy");
        return installed.at("spec", "podManagementPolicy").textOrEmpty().equals("Parallel")
                && !strategy.at("type").textOrEmpty().equals("OnDelete")
                && strategy.at("rollingUpdate", "partition").integerOr(0) < staying()
                && beginsRollOut();
    }

    /** A change during a roll-out may be its rollback or its fix. One that OnDelete has held back begins when that setting goes. */
    private boolean beginsRollOut() {
        boolean isSame = PodTemplate.of(installed).equals(PodTemplate.of(wanted));
        Field status = installed.at("status");
        if (status.at("currentRevision")
                .textOrEmpty()
                .equals(status.at("updateRevision").textOrEmpty())) {
            return !isSame;
        }
        return isSame
                && installed.at("spec", "updateStrategy", "type").textOrEmpty().equals("OnDelete");
    }

    /** The update begins with a member that is down, or it removes those that are. */
    private boolean podsShowItIsSafe() {
        if (IntStream.range(0, staying()).allMatch(index -> pod(index).isEmpty())) {
            return false;
        }
        return isDown(staying() - 1)
                || !isTooMany(IntStream.range(0, staying()).filter(this::isDown).count());
    }

    private boolean isDown(int index) {
        return pod(index).filter(LivePod::ready).isEmpty();
    }

    private Optional<LivePod> pod(int index) {
        return cluster.find("Pod", installed.namespace(), installed.name() + "-" + index)
                .map(LivePod::of);
    }

    private int staying() {
        return Math.min(replicas(installed), replicas(wanted));
    }

    private static int replicas(Manifest set) {
        return set.at("spec", "replicas").integerOr(1);
    }
}
