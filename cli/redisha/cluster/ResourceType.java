package redisha.cluster;

import io.fabric8.kubernetes.api.Pluralize;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.ApiVersionUtil;
import java.util.Locale;
import redisha.manifest.Manifest;

/** A kind of object, and where the API server keeps it. */
record ResourceType(String apiVersion, String kind) {
    static ResourceType of(Manifest object) {
        return new ResourceType(object.apiVersion(), object.kind());
    }

    String plural() {
        return Pluralize.toPlural(kind.toLowerCase(Locale.ROOT));
    }

    /** Nodes are the only objects outside a namespace that redisha addresses by name. */
    private boolean isNamespaced() {
        return !kind.equals("Node");
    }

    /** @param namespace empty for all */
    String path(String namespace) {
        return (apiVersion.contains("/") ? "apis/" : "api/") + apiVersion + "/"
                + (isNamespaced() && !namespace.isEmpty() ? "namespaces/" + namespace + "/" : "") + plural();
    }

    /** The client's operations on such objects. */
    NonNamespaceOperation<GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            in(ApiServer server, String namespace) {
        var objects = server.client()
                .genericKubernetesResources(new ResourceDefinitionContext.Builder()
                        .withGroup(ApiVersionUtil.trimGroupOrNull(apiVersion))
                        .withVersion(ApiVersionUtil.trimVersion(apiVersion))
                        .withKind(kind)
                        .withPlural(plural())
                        .withNamespaced(isNamespaced())
                        .build());
        return isNamespaced() ? objects.inNamespace(namespace) : objects;
    }
}
