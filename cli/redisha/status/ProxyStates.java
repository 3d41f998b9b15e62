package redisha.status;

import java.util.List;
import redisha.capacity.schedule.ProxyZones;
import redisha.live.LivePod;

/** Recognises proxies that are too few for their clients, or turn them away. */
record ProxyStates(Observation seen, Troubles found) {
    void check() {
        seen.proxies().stream().filter(pod -> seen.of(pod).isFullProxy()).forEach(this::full);
        seen.proxies().forEach(this::handshakes);
        if (seen.release().endpoint().filter(ProxyZones::keepsClientsInZone).isPresent()) {
            List<String> nodes = seen.proxies().stream()
                    .map(LivePod::node)
                    .filter(node -> !node.isEmpty())
                    .toList();
            ProxyZones.dependingOnOne(seen.nodes(), nodes)
                    .forEach(zone ->
                            found.add("zone-has-one-proxy", seen.proxies().get(0), "The " + zone + "."));
        }
    }

    private void handshakes(LivePod proxy) {
        Answers answers = seen.of(proxy);
        boolean isBalanced = seen.release()
                .endpoint()
                .filter(service -> service.at("spec", "type").textOrEmpty().matches("LoadBalancer|NodePort"))
                .isPresent();
        String detail = answers.setting(FailedHandshakes.COUNT) + " handshakes have failed at " + proxy.name() + ".";
        if (answers.setting(FailedHandshakes.GOING_ON) > 0 && !isBalanced) {
            found.add("clients-cut-off", seen.proxies().getFirst(), detail);
        } else if (answers.setting(FailedHandshakes.UNUSED) > 0) {
            found.add("handshakes-failed", seen.proxies().getFirst(), detail);
        }
    }

    private void full(LivePod proxy) {
        Answers answers = seen.of(proxy);
        found.add(
                "proxy-full",
                seen.master().orElse(proxy),
                proxy.name() + " has " + answers.setting("clients") + " clients, and haproxy.maxconn is "
                        + answers.setting("maxconn") + ".");
    }
}
