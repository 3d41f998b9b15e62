package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.NameFormat;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;

/** The names, namespaces, owners and finalizers of objects. */
final class ObjectNameRules {
    static final List<Rule> RULES = List.of(
            Rule.each("api/bad-object-name", ObjectNameRules::objects, ObjectNameRules::badObjectName),
            Rule.each("api/object-without-name", ObjectNameRules::objects, ObjectNameRules::objectWithoutName),
            Rule.each("api/bad-namespace", ObjectNameRules::objects, ObjectNameRules::badNamespace),
            Rule.eachObject(
                    "api/namespace-of-cluster-object",
                    ObjectNameRules::namespaceOfClusterObject,
                    "Namespace",
                    "ClusterRole",
                    "ClusterRoleBinding",
                    "PersistentVolume",
                    "StorageClass",
                    "PriorityClass",
                    "RuntimeClass",
                    "IngressClass",
                    "CustomResourceDefinition"),
            new Rule("api/same-object-twice", ObjectNameRules::sameObjectTwice),
            Rule.eachObject("api/statefulset-name-too-long", ObjectNameRules::statefulsetNameTooLong, "StatefulSet"),
            Rule.eachObject(
                    "api/surprising-host-name", ObjectNameRules::surprisingHostName, "Deployment", "ReplicaSet", "Pod"),
            Rule.each("api/bad-owner", ObjectNameRules::objects, ObjectNameRules::badOwner),
            Rule.each("api/bad-finalizer", LabelRules::metadata, ObjectNameRules::badFinalizer));

    private static final int LONGEST = 52;

    private static Stream<Manifest> objects(Input input) {
        return input.manifests().all().stream();
    }

    private static void badObjectName(Manifest manifest, Findings findings) {
        String name = manifest.name();
        NameFormat format = format(manifest.kind(), findings.input().minor());
        if (!name.isEmpty() && format == null && manifest.isCustom()) {
            // An API that has a server of its own may allow other names.
            NameFormat.DNS_SUBDOMAIN
                    .fault(name)
                    .ifPresent(fault -> findings.add(
                            Severity.WARNING,
                            manifest.at("metadata", "name"),
                            fault,
                            remedy(manifest, NameFormat.DNS_SUBDOMAIN)));
        }
        if (name.isEmpty() || format == null) {
            return;
        }
        int longest = manifest.kind().endsWith("Job") ? longest(manifest.kind()) : name.length();
        format.fault(name)
                .or(() -> Optional.of(quoted(name) + " has " + name.length() + " characters, a " + manifest.kind()
                                + " has at most " + longest)
                        .filter(fault -> name.length() > longest))
                .ifPresent(fault -> findings.add(manifest.at("metadata", "name"), fault, remedy(manifest, format)));
    }

    /** A CronJob and a StatefulSet add 11 characters to their name for a label, and the name of a Job is a label. */
    private static int longest(String kind) {
        return switch (kind) {
            case "CronJob", "StatefulSet" -> LONGEST;
            case "Job" -> 63;
            default -> Integer.MAX_VALUE;
        };
    }

    private static String remedy(Manifest manifest, NameFormat format) {
        String name = manifest.name();
        return format.nearest(name.substring(0, Math.min(name.length(), longest(manifest.kind()))))
                .map(near -> "Write for example '" + near + "'.")
                .orElse("Write a short name of lower-case letters, digits and '-' that begins with a letter.");
    }

    /** Null for kinds that are not known here. */
    private static NameFormat format(String kind, int minor) {
        return switch (kind) {
            case "Service" -> NameFormat.ofService(minor);
            case "StatefulSet", "Namespace" -> NameFormat.DNS_LABEL;
            case "Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding", "PodDisruptionBudget" ->
                NameFormat.PATH_SEGMENT;
            case "ConfigMap",
                    "Secret",
                    "ServiceAccount",
                    "Deployment",
                    "DaemonSet",
                    "ReplicaSet",
                    "Job",
                    "CronJob",
                    "Pod",
                    "NetworkPolicy",
                    "Ingress",
                    "PersistentVolume",
                    "PersistentVolumeClaim",
                    "HorizontalPodAutoscaler",
                    "ServiceMonitor",
                    "PodMonitor",
                    "PrometheusRule" -> NameFormat.DNS_SUBDOMAIN;
            default -> null;
        };
    }

    private static void objectWithoutName(Manifest manifest, Findings findings) {
        Field metadata = manifest.at("metadata");
        // A kustomization.yaml lists the objects of its folder and is not one itself.
        boolean isObject = !manifest.kind().isEmpty() && !manifest.apiVersion().startsWith("kustomize.config.k8s.io/");
        if (isObject
                && metadata.at("name").isEmptyOrAbsent()
                && metadata.at("generateName").isEmptyOrAbsent()) {
            findings.add(metadata.at("name"), "this " + manifest.kind() + " has no name");
        }
    }

    private static void badNamespace(Manifest manifest, Findings findings) {
        if (!manifest.namespace().isEmpty()) {
            findings.checkName(manifest.at("metadata", "namespace"), NameFormat.DNS_LABEL);
        }
    }

    private static void namespaceOfClusterObject(Manifest manifest, Findings findings) {
        Field namespace = manifest.at("metadata", "namespace");
        if (!namespace.isEmptyOrAbsent()) {
            findings.add(namespace, "a " + manifest.kind() + " is in no namespace");
        }
    }

    private static void sameObjectTwice(Input input, Findings findings) {
        Map<List<String>, Manifest> seen = new HashMap<>();
        for (Manifest manifest : input.manifests().all()) {
            // Versions of one group are views of the same object.
            String version = manifest.apiVersion();
            String group = version.contains("/") ? version.substring(0, version.indexOf('/')) : "";
            List<String> identity = List.of(group, manifest.kind(), manifest.namespace(), manifest.name());
            Manifest earlier = manifest.name().isEmpty() ? null : seen.putIfAbsent(identity, manifest);
            if (earlier != null) {
                findings.add(
                        manifest.at("metadata", "name"),
                        "another " + manifest.kind() + " of this name is at "
                                + earlier.at("metadata", "name").where());
            }
        }
    }

    private static void statefulsetNameTooLong(Manifest set, Findings findings) {
        int length = set.name().length();
        if (length > LONGEST && NameFormat.DNS_LABEL.fault(set.name()).isEmpty()) {
            findings.add(
                    set.at("metadata", "name"),
                    quoted(set.name()) + " has " + length + " characters, too many for the labels of its pods");
        }
    }

    private static void surprisingHostName(Manifest manifest, Findings findings) {
        if (NameFormat.DNS_SUBDOMAIN.fault(manifest.name()).isEmpty()) {
            findings.checkName(manifest.at("metadata", "name"), NameFormat.DNS_LABEL);
        }
    }

    private static void badOwner(Manifest manifest, Findings findings) {
        Field controller = null;
        for (Field owner : manifest.at("metadata", "ownerReferences").items()) {
            for (String key : List.of("apiVersion", "kind", "name", "uid")) {
                if (owner.at(key).text().filter(String::isEmpty).isPresent()) {
                    findings.add(owner.at(key), "the " + key + " of an owner is empty");
                }
            }
            if (owner.at("controller").isTrue() && controller != null) {
                findings.add(
                        owner.at("controller"),
                        "this owner and " + controller.path() + " are both the controller",
                        "Set controller: true for one owner only.");
            } else if (owner.at("controller").isTrue()) {
                controller = owner;
            }
        }
    }

    private static void badFinalizer(Field metadata, Findings findings) {
        metadata.at("finalizers").items().forEach(name -> findings.checkName(name, NameFormat.QUALIFIED_NAME));
    }
}
