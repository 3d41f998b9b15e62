package redisha.status;

import java.util.List;
import java.util.Optional;
import redisha.live.LivePod;
import redisha.live.LiveRelease;
import redisha.manifest.Manifest;

/**
 * The Service or pod that has an address.
 *
 * @param pod the pod itself, or the one that an announce Service selects; empty for other Services
 */
public record Owner(String kind, String namespace, String name, String pod) {
    /** The one among Services and pods that has an address or a host name. */
    public static Optional<Owner> of(String address, List<Manifest> objects) {
        return objects.stream()
                .filter(object -> has(object, address))
                .findFirst()
                .map(object -> new Owner(
                        object.kind(),
                        object.namespaceOr(""),
                        object.name(),
                        object.kind().equals("Pod")
                                ? object.name()
                                : object.at("spec", "selector", LiveRelease.POD_NAME)
                                        .textOrEmpty()));
    }

    private static boolean has(Manifest object, String address) {
        if (object.kind().equals("Pod")) {
            // A pod that has ended keeps its address in its status.
            return LivePod.of(object).addresses().contains(address)
                    && !object.at("status", "phase").textOrEmpty().matches("Succeeded|Failed");
        }
        return LiveRelease.addressesOf(object).contains(address)
                || (address + ".").startsWith(object.name() + "." + object.namespaceOr("") + ".svc.");
    }

    /** Whether it is a member of a release or leads to one, which need not exist at this moment. */
    boolean isOf(LiveRelease release) {
        return namespace.equals(release.namespace())
                && release.workloads().stream()
                        .anyMatch(each -> pod.replaceFirst("-\\d+$", "").equals(each.name()));
    }

    @Override
    public String toString() {
        return (kind.equals("Pod") ? "pod " : "Service ") + name + " in the namespace " + namespace;
    }
}
