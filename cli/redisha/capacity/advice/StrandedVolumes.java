package redisha.capacity.advice;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.capacity.advice.Change.Cost;
import redisha.capacity.advice.Change.Steps;
import redisha.capacity.schedule.Cluster;
import redisha.capacity.schedule.Cluster.Claim;
import redisha.capacity.schedule.Cluster.PersistentVolume;
import redisha.capacity.schedule.Node;
import redisha.capacity.schedule.Pod;
import redisha.capacity.schedule.PodSet.Role;
import redisha.capacity.schedule.ReleasePods.Member;

/** The steps of the runbook for volumes that no node can mount: first a node where the volume is, else a new volume. */
record StrandedVolumes(ReleaseInCluster trial) {
    private static final String RUNBOOK = "docs/runbook.md#give-a-member-a-new-volume";

    /** A volume of the cluster, with the claim and the pod that it belongs to. */
    private record Mount(Member member, Claim claim, PersistentVolume volume) {
        Pod pod() {
            return member.wanted().pod();
        }

        boolean holdsRedisData() {
            return member.set().role() == Role.REDIS && template().isPresent();
        }

        /** The claim as the pod's controller would create it again. */
        Optional<Claim> template() {
            return member.wanted().claims().stream()
                    .filter(each -> each.id().equals(claim.id()))
                    .findFirst();
        }
    }

    Stream<Steps> all() {
        Map<Boolean, List<Mount>> mounts = trial.release().inOrder().stream()
                .flatMap(this::mounts)
                .collect(Collectors.partitioningBy(
                        mount -> trial.cluster().nodes().stream().anyMatch(mount.volume()::canBeMountedOn)));
        List<Mount> stranded = mounts.get(false);
        boolean canBeReplaced = stranded.stream().allMatch(Mount::holdsRedisData)
                && mounts.get(true).stream().anyMatch(Mount::holdsRedisData);
        if (stranded.isEmpty()) {
            return Stream.empty();
        }
        return Stream.concat(nodes(stranded).stream(), canBeReplaced ? Stream.of(newVolumes(stranded)) : Stream.empty())
                .flatMap(change -> Steps.of(List.of(change)));
    }

    private Stream<Mount> mounts(Member member) {
        Pod pod = member.wanted().pod();
        return trial.cluster().claims().stream()
                .filter(claim -> claim.namespace().equals(pod.namespace())
                        && pod.claims().contains(claim.name()))
                .flatMap(claim -> trial.cluster().volumes().stream()
                        .filter(volume -> volume.name().equals(claim.volumeName()))
                        .map(volume -> new Mount(member, claim, volume)));
    }

    /** One node for each volume. Empty if a volume does not name its place, or the pods may use no node. */
    private Optional<Change> nodes(List<Mount> stranded) {
        List<Node> usable = MoreNodes.eligible(trial);
        if (usable.isEmpty()
                || stranded.stream().anyMatch(mount -> mount.volume().place().isEmpty())) {
            return Optional.empty();
        }
        return stranded.stream().map(mount -> node(mount, usable.get(0))).reduce(Change::and);
    }

    private static Change node(Mount mount, Node like) {
        Map<String, String> place = mount.volume().place();
        // No node of a cluster has a name with '_'.
        String name = "for_" + mount.pod().name();
        Map<String, String> labels = new LinkedHashMap<>(like.labels());
        labels.put(Node.HOSTNAME, name);
        // Drivers have keys of their own for the zone.
        place.forEach((key, value) -> labels.put(key.endsWith("/zone") ? Node.ZONE : key, value));
        labels.putAll(place);
        Node node = new Node(name, labels, like.taints(), false, like.allocatable());
        String where = place.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
        boolean isZone = place.keySet().stream().allMatch(key -> key.endsWith("/zone") || key.endsWith("/region"));
        String words = isZone
                ? "add 1 node like " + like.name() + " in " + where + ", where the volume of "
                        + mount.pod().name() + " is"
                : "bring back the node with " + where + ", which has the volume of "
                        + mount.pod().name();
        return Change.ofCluster(
                Cost.MORE_NODES,
                Change.NOTHING + (mount.holdsRedisData() ? "; if there can be no such node, see " + RUNBOOK : ""),
                words,
                cluster -> cluster.withNodes(
                        Stream.concat(cluster.nodes().stream(), Stream.of(node)).toList()));
    }

    /** The commands are not printed, since the objects of a cluster do not show which member has the data. */
    private static Change newVolumes(List<Mount> stranded) {
        String pods =
                stranded.stream().map(mount -> mount.pod().name()).distinct().collect(Collectors.joining(" and then "));
        return Change.ofCluster(
                Cost.NEW_VOLUME,
                "the data on the old volume is erased, so first check that another member has it",
                "give " + pods + " a new volume, as " + RUNBOOK + " says",
                cluster -> withNewClaims(cluster, stranded));
    }

    private static Cluster withNewClaims(Cluster cluster, List<Mount> stranded) {
        List<Claim> claims = new ArrayList<>(cluster.claims());
        List<PersistentVolume> volumes = new ArrayList<>(cluster.volumes());
        for (Mount mount : stranded) {
            claims.replaceAll(
                    claim -> claim.equals(mount.claim()) ? mount.template().orElseThrow() : claim);
            volumes.remove(mount.volume());
        }
        return cluster.withStorage(claims, volumes);
    }
}
