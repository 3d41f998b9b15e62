package redisha.capacity.schedule;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import redisha.capacity.schedule.Cluster.Claim;
import redisha.capacity.schedule.Cluster.Quota;
import redisha.capacity.schedule.PodNeeds.ContainerNeeds;
import redisha.capacity.schedule.Reason.Refusal;

/** What the quotas of a namespace allow. One with scopes counts the pods in these scopes, and no claims. */
final class Quotas {
    private static final List<String> PLAIN = List.of(Resources.CPU, Resources.MEMORY, Resources.EPHEMERAL_STORAGE);

    /** With a quota for one of these, every container has to say how much it needs. */
    private static final List<String> OF_CONTAINERS =
            List.of("cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory");

    private final List<Quota> quotas;
    private final Volumes volumes;
    private final Map<Quota, Map<String, Long>> used = new HashMap<>();

    Quotas(List<Quota> quotas, Volumes volumes) {
        this.quotas = quotas;
        this.volumes = volumes;
        this.quotas.forEach(quota -> used.put(quota, new TreeMap<>(quota.used().amounts())));
    }

    /** Why the API server would not create a pod, or the claims for it, in its words; empty when it would. */
    Optional<Refusal> refusal(Pod pod, List<Claim> claims) {
        for (Quota quota : quotas) {
            if (counts(quota, pod)) {
                Optional<Refusal> ofClaims = refusal(quota, List.of(), charge(quota, claims));
                Optional<Refusal> ofPod = refusal(
                        quota,
                        pod.needs().admitted().podLevel()
                                ? List.of()
                                : pod.needs().containers(),
                        charge(pod));
                if (ofClaims.isPresent()) {
                    return ofClaims.map(each -> each.after(
                            "persistentvolumeclaims \"" + claims.get(0).name() + "\" is forbidden: "));
                }
                if (ofPod.isPresent()) {
                    return ofPod.map(each -> each.after("pods \"" + pod.name() + "\" is forbidden: "));
                }
            }
        }
        return Optional.empty();
    }

    Resources used(Quota quota) {
        return new Resources(used.get(quota));
    }

    void changed(Pod pod, List<Claim> claims, int by) {
        for (Quota quota : quotas) {
            if (counts(quota, pod)) {
                Map<String, Long> charge = charge(pod);
                charge.putAll(charge(quota, claims));
                charge.forEach((name, amount) -> used.get(quota).merge(name, amount * by, Long::sum));
            }
        }
    }

    static boolean counts(Quota quota, Pod pod) {
        return quota.namespace().equals(pod.namespace())
                && quota.scopes().matches(pod.needs().admitted().scopes());
    }

    private Optional<Refusal> refusal(Quota quota, List<ContainerNeeds> containers, Map<String, Long> charge) {
        StringJoiner missing = new StringJoiner("; ");
        StringJoiner requested = new StringJoiner(",");
        StringJoiner taken = new StringJoiner(",");
        StringJoiner limited = new StringJoiner(",");
        quota.hard().amounts().forEach((name, hard) -> {
            long asked = charge.getOrDefault(name, 0L);
            long before = used.get(quota).getOrDefault(name, 0L);
            String without = OF_CONTAINERS.contains(name) ? without(name, containers) : "";
            if (!without.isEmpty()) {
                missing.add(name + " for: " + without);
            } else if (asked > 0 && before + asked > hard) {
                requested.add(name + "=" + Resources.written(name, asked));
                taken.add(name + "=" + Resources.written(name, before));
                limited.add(name + "=" + Resources.written(name, hard));
            }
        });
        if (missing.length() > 0) {
            return Optional.of(
                    Reason.QUOTA_NEEDS_AMOUNTS.saying("failed quota: " + quota.name() + ": must specify " + missing));
        }
        return requested.length() == 0
                ? Optional.empty()
                : Optional.of(Reason.QUOTA_EXCEEDED.saying("exceeded quota: " + quota.name() + ", requested: "
                        + requested + ", used: " + taken + ", limited: " + limited));
    }

    /** The names of the containers that do not say how much they need. */
    private static String without(String name, List<ContainerNeeds> containers) {
        String resource = name.substring(name.indexOf('.') + 1);
        return containers.stream()
                .filter(ContainerNeeds::known)
                .filter(each -> !(name.startsWith("limits.") ? each.limits() : each.requests()).has(resource))
                .map(ContainerNeeds::name)
                .sorted()
                .distinct()
                .collect(Collectors.joining(","));
    }

    /** What a pod uses, by every name that a quota may have for it. */
    private static Map<String, Long> charge(Pod pod) {
        Map<String, Long> charge = new TreeMap<>();
        charge.put("pods", 1L);
        charge.put("count/pods", 1L);
        pod.needs().requests().amounts().forEach((resource, amount) -> {
            charge.put("requests." + resource, amount);
            if (PLAIN.contains(resource) || resource.startsWith("hugepages-")) {
                charge.put(resource, amount);
            }
        });
        pod.needs().limits().amounts().forEach((resource, amount) -> charge.put("limits." + resource, amount));
        return charge;
    }

    private Map<String, Long> charge(Quota quota, List<Claim> claims) {
        Map<String, Long> charge = new TreeMap<>();
        for (Claim claim : quota.scopes().isEmpty() ? claims : List.<Claim>of()) {
            charge.merge("count/persistentvolumeclaims", 1L, Long::sum);
            for (String prefix : List.of("", volumes.className(claim) + ".storageclass.storage.k8s.io/")) {
                charge.merge(prefix + "persistentvolumeclaims", 1L, Long::sum);
                charge.merge(prefix + "requests.storage", claim.storage(), Long::sum);
            }
        }
        return charge;
    }
}
