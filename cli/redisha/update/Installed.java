package redisha.update;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.check.Change;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.live.LivePod;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.PodTemplate;
import redisha.manifest.Selector;
import redisha.model.Password;
import redisha.render.Templates;
import redisha.validate.Validation;

/**
 * The objects that are installed, and how a release differs from them.
 *
 * @param source the files that they were read from
 */
public record Installed(String source, Manifests manifests) {
    Optional<Manifest> members(Wanted wanted) {
        return manifests.find(
                "StatefulSet", wanted.target().namespace(), wanted.members().name());
    }

    /** The members of the same release, whatever their name. */
    public Optional<Manifest> anyMembers(Wanted wanted) {
        return members(wanted).or(() -> manifests
                .ofKind("StatefulSet")
                .filter(set ->
                        Manifests.sameNamespace(set.namespace(), wanted.target().namespace()))
                .filter(set -> set.at("spec", "selector", "matchLabels", "release")
                        .textOrEmpty()
                        .equals(wanted.target().release()))
                .filter(set -> set.at("spec", "template", "spec", "containers").items().stream()
                        .anyMatch(
                                container -> container.at("name").textOrEmpty().equals("sentinel")))
                .findFirst());
    }

    String lacking(Wanted wanted) {
        return source + ": there is no StatefulSet " + wanted.members().name() + " in namespace "
                + wanted.target().namespace();
    }

    /** Whether the Secret is among the objects of the release, and a tool that prunes would delete it when the manifests lack it. */
    boolean wouldLose(Wanted wanted, Password password) {
        return manifests
                .find("Secret", wanted.target().namespace(), password.secret())
                .filter(secret -> secret.at("metadata", "labels", "release").exists())
                .filter(secret -> !secret.at("metadata", "annotations", "helm.sh/resource-policy")
                        .exists())
                .isPresent();
    }

    /** Whether Redis has a password. */
    static boolean hasPassword(Manifest set) {
        return variablesOfServers(set).stream().anyMatch(name -> name.matches("AUTH(_FILE)?"));
    }

    /**
     * Runs a template that reads the installed members. A wrong type is refused only if the template cannot do without that
     * value, since the update may be the one that corrects it.
     */
    List<List<?>> rows(String template, Map<String, Object> model, Manifest after, int minor) {
        try {
            return Templates.rows(template, model);
        } catch (IllegalStateException failure) {
            Position where = manifests
                    .find("StatefulSet", after.namespace(), after.name())
                    .flatMap(set -> Validation.wrongType(set, minor))
                    .or(() -> Validation.wrongType(after, minor))
                    .orElseThrow(() -> failure);
            throw new UserError(
                    where,
                    "this value has the wrong type, so Kubernetes cannot have installed the StatefulSet as it stands here",
                    "Correct it, or give --from the objects that kubectl prints.");
        }
    }

    Change change(Wanted wanted) {
        return change(wanted.members(), wanted.manifests(), Optional.of(wanted));
    }

    /** @param wanted empty for manifests without their values */
    Change change(Manifest after, Manifests objects, Optional<Wanted> wanted) {
        Optional<Manifest> installed = manifests.find("StatefulSet", after.namespace(), after.name());
        String full = after.at("spec", "serviceName").textOrEmpty();
        Change.Next next = new Change.Next(
                after.name(),
                installed.isPresent() ? (Map<?, ?>) after.tree().plain() : Map.of(),
                service(objects, after.namespace(), full + "-haproxy"),
                wanted.filter(each -> each.values().merged().flag("redis.forceUpdate"))
                        .isPresent(),
                wanted.filter(each -> each.ignores(Update.DATA_LEFT_BEHIND)).isPresent(),
                wanted.filter(each -> each.release().hasHaproxy()
                                && each.release().haproxy().hasCustomConfig())
                        .isPresent());
        if (installed.isEmpty()) {
            String replaced =
                    wanted.flatMap(this::anyMembers).map(Manifest::name).orElse("");
            return new Change(
                    false, replaced, Map.of(), Map.of(), List.of(), Map.of(), false, false, List.of(), List.of(),
                    Map.of(), Map.of(), List.of(), next, false);
        }
        Manifest before = installed.get();
        return new Change(
                false,
                "",
                (Map<?, ?>) before.tree().plain(),
                files(manifests, after),
                variablesOfServers(before),
                KeptFields.changed(before, after),
                !Selector.of(before.at("spec", "selector")).equals(Selector.of(after.at("spec", "selector")))
                        || !before.at("spec", "serviceName").textOrEmpty().equals(full),
                !PodTemplate.of(before).equals(PodTemplate.of(after)),
                wanted.stream()
                        .flatMap(each -> each.release().indexes().stream())
                        .map(index -> pod(before, index))
                        .toList(),
                Stream.of(full + "-network-policy", full + "-haproxy-network-policy")
                        .filter(name -> objects.find("NetworkPolicy", before.namespace(), name)
                                        .isPresent()
                                && manifests
                                        .find("NetworkPolicy", before.namespace(), name)
                                        .isEmpty())
                        .toList(),
                service(manifests, after.namespace(), full + "-haproxy"),
                service(manifests, after.namespace(), full + "-announce-0"),
                Stream.of("auth", "redis.config.maxmemory-policy")
                        .filter(key -> wanted.filter(
                                        each -> each.values().place(key).isPresent()
                                                && !each.values().merged().isLeftEmpty(key))
                                .isPresent())
                        .toList(),
                next,
                false);
    }

    /** The configuration files that belong to a StatefulSet, by their names. */
    static Map<String, String> files(Manifests objects, Manifest set) {
        return objects.find(
                        "ConfigMap",
                        set.namespace(),
                        set.at("spec", "serviceName").textOrEmpty() + "-configmap")
                .map(map -> map.at("data").texts())
                .orElse(Map.of());
    }

    /** The spec of the first one, or an empty map. */
    Map<?, ?> announceService(Wanted wanted) {
        return service(
                manifests,
                wanted.target().namespace(),
                wanted.release().names().announce().getFirst());
    }

    private static Map<?, ?> service(Manifests objects, String namespace, String name) {
        return objects.find("Service", namespace, name)
                .<Map<?, ?>>map(service -> service.at("spec").plain() instanceof Map<?, ?> spec ? spec : null)
                .orElse(Map.of());
    }

    private String pod(Manifest set, int index) {
        return manifests
                .find("Pod", set.namespace(), set.name() + "-" + index)
                .map(pod -> LivePod.of(pod).ready() ? "ready" : "unready")
                .orElse("missing");
    }

    /** The names of the variables of Redis and Sentinel; a sidecar may have the same ones. */
    static List<String> variablesOfServers(Manifest set) {
        return set.at("spec", "template", "spec", "containers").items().stream()
                .filter(container -> container.at("name").textOrEmpty().matches("redis|sentinel"))
                .flatMap(container -> container.at("env").items().stream())
                .map(item -> item.at("name").textOrEmpty())
                .toList();
    }
}
