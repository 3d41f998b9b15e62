package redisha.status;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import redisha.cluster.Models;
import redisha.cluster.NamespaceClient;
import redisha.live.LivePod;
import redisha.live.LiveRelease;
import redisha.manifest.Manifest;
import redisha.yaml.JsonWriter;

/** Recognises faults of the announce Services, by which the members know each other. */
final class ServiceStates {
    static final Pattern IP = Pattern.compile("[\\d.]+|.*:.*");

    private final Observation seen;
    private final Troubles found;
    private final LiveRelease release;

    ServiceStates(Observation seen, Troubles found) {
        this.seen = seen;
        this.found = found;
        this.release = seen.release();
    }

    void check() {
        Optional<LivePod> sibling = seen.members().stream()
                .filter(pod -> release.announceService(pod.name()).isPresent())
                .filter(pod -> endpoints(pod) > 0)
                .findFirst();
        if (sibling.isEmpty()) {
            return;
        }
        for (LivePod pod : seen.members()) {
            Optional<Manifest> service = release.announceService(pod.name());
            String address = seen.of(pod).config().getOrDefault("replica-announce-ip", "");
            if (service.isEmpty()) {
                found.add(
                        "announce-missing",
                        pod,
                        "No Service selects " + pod.name() + " alone.",
                        "service",
                        service(sibling.get(), pod, address));
            } else if (IP.matcher(address).matches()
                    && !release.isAt(pod, address)
                    && service.get().at("spec", "type").textOr("ClusterIP").equals("ClusterIP")) {
                found.add(
                        "announce-changed",
                        pod,
                        pod.name() + " announces " + address + ", and "
                                + service.get().name() + " has " + seen.address(pod) + ".",
                        "service",
                        service(pod, pod, address));
            } else if (endpoints(pod) == 0 && pod.ready() && pod.state().equals("Running")) {
                found.add(
                        "announce-empty",
                        pod,
                        service.get().name() + " has no endpoint.",
                        "service",
                        service(
                                sibling.get(),
                                pod,
                                service.get().at("spec", "clusterIP").textOrEmpty()));
            }
        }
    }

    private int endpoints(LivePod pod) {
        // Without the permission to read endpoints, none is known to be missing.
        return release.announceService(pod.name())
                .map(service -> release.endpoints().isEmpty()
                        ? 1
                        : release.endpoints()
                                .getOrDefault(service.name(), List.of())
                                .size())
                .orElse(0);
    }

    /** The announce Service of a pod, made like that of a member, as a word of the shell; empty when its address is not known. */
    private String service(LivePod like, LivePod pod, String address) {
        Service model = Models.typed(release.announceService(like.name()).orElseThrow(), Service.class);
        model.getSpec().getPorts().forEach(port -> port.setNodePort(null));
        // Helm recognises its objects by annotations.
        model.getMetadata().getAnnotations().keySet().removeIf(name -> !name.startsWith("meta.helm.sh/"));
        boolean isHeadless = "None".equals(model.getSpec().getClusterIP());
        Service service = new ServiceBuilder()
                .withNewMetadata()
                .withName(model.getMetadata()
                        .getName()
                        .replaceFirst("\\d+$", pod.name().replaceFirst(".*-", "")))
                .withLabels(model.getMetadata().getLabels())
                .withAnnotations(model.getMetadata().getAnnotations())
                .endMetadata()
                .withNewSpec()
                .withClusterIP(isHeadless ? "None" : IP.matcher(address).matches() ? address : null)
                .withIpFamilyPolicy(
                        isHeadless || address.contains(":") ? model.getSpec().getIpFamilyPolicy() : null)
                .withPublishNotReadyAddresses(model.getSpec().getPublishNotReadyAddresses())
                .withPorts(model.getSpec().getPorts())
                .withSelector(model.getSpec().getSelector())
                .addToSelector(LiveRelease.POD_NAME, pod.name())
                .endSpec()
                .build();
        return address.isEmpty()
                ? ""
                : NamespaceClient.quoted(
                        JsonWriter.compact(Models.manifest(service).tree()));
    }
}
