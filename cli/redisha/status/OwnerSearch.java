package redisha.status;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import redisha.cluster.ApiFailure;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.manifest.Manifest;

/** Asks the API server whose an address is. Nothing connects to the address. */
final class OwnerSearch {
    /** Seconds. A cluster can have thousands of Services. */
    private static final int AGE = 60;

    private final NamespaceClient client;
    private final Map<String, Optional<Owner>> known = new HashMap<>();
    private long knownUntil;

    OwnerSearch(NamespaceClient client) {
        this.client = client;
    }

    /** By address, those that the user may read. */
    Map<String, Owner> of(Set<String> addresses, long now) {
        if (now >= knownUntil) {
            known.clear();
            knownUntil = now + AGE;
        }
        List<Manifest> services = known.keySet().containsAll(addresses) ? List.of() : list(Kind.SERVICE, "");
        Map<String, Owner> owners = new TreeMap<>();
        for (String address : addresses) {
            known.computeIfAbsent(address, each -> Owner.of(each, services).or(() -> pod(each)))
                    .ifPresent(owner -> owners.put(address, owner));
        }
        return owners;
    }

    private Optional<Owner> pod(String address) {
        return ServiceStates.IP.matcher(address).matches()
                ? Owner.of(address, list(Kind.POD, "status.podIP=" + address))
                : Optional.empty();
    }

    /** Many may read only their own namespace. A name only explains, so the report goes on without it. */
    private List<Manifest> list(Kind kind, String fields) {
        try {
            return client.listInCluster(kind, fields);
        } catch (ApiFailure inCluster) {
            try {
                return client.list(kind);
            } catch (ApiFailure inNamespace) {
                return List.of();
            }
        }
    }
}
