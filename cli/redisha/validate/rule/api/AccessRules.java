package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.finding.SimilarWord;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.NameFormat;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Rule;

/** Roles and the bindings that give them to accounts. */
final class AccessRules {
    static final List<Rule> RULES = List.of(
            bindingRule("api/bad-role-ref", AccessRules::badRoleRef),
            bindingRule("api/bad-subject", AccessRules::badSubject),
            bindingRule("api/binding-leads-nowhere", AccessRules::bindingLeadsNowhere),
            Rule.eachObject("api/incomplete-policy-rule", AccessRules::incompletePolicyRule, "Role", "ClusterRole"),
            Rule.eachObject("api/permission-for-nothing", AccessRules::permissionForNothing, "Role", "ClusterRole"));

    private static final String GROUP = "rbac.authorization.k8s.io";

    private static final Set<String> OF_EVERY_CLUSTER =
            Set.of("cluster-admin", "admin", "edit", "view", "extension-apiserver-authentication-reader");

    private static final List<String> VERBS =
            List.of("get", "list", "watch", "create", "update", "patch", "delete", "deletecollection");

    /** The common resources of the groups that no definition can extend. */
    private static final Map<String, String> RESOURCES = Map.of(
            "", "(pod|service|endpoint|configmap|secret|node|namespace|event|serviceaccount|persistentvolume(claim)?)s",
            "apps", "(deployment|statefulset|daemonset|replicaset)s",
            "batch", "(cron)?jobs");

    private static final String REMEDY =
            "Write the name and the namespace of an object of the input, unless this one exists in the cluster.";

    private static Rule bindingRule(String id, BiConsumer<Manifest, Findings> check) {
        return Rule.eachObject(id, check, "RoleBinding", "ClusterRoleBinding");
    }

    private static void badRoleRef(Manifest binding, Findings findings) {
        Field name = binding.at("roleRef", "name");
        if (name.isEmptyOrAbsent()) {
            findings.add(name, "the name of the role is not given");
        } else {
            findings.checkName(name, NameFormat.PATH_SEGMENT);
        }
        Field kind = binding.at("roleRef", "kind");
        if (binding.kind().equals("ClusterRoleBinding") && kind.textOrEmpty().equals("Role")) {
            findings.add(
                    kind,
                    "a ClusterRoleBinding names a Role",
                    "Make the binding a RoleBinding, or the role a ClusterRole.");
        }
    }

    private static void badSubject(Manifest binding, Findings findings) {
        for (Field subject : binding.at("subjects").items()) {
            Field name = subject.at("name");
            Field group = subject.at("apiGroup");
            Field namespace = subject.at("namespace");
            String kind = subject.at("kind").textOrEmpty();
            boolean account = kind.equals("ServiceAccount");
            if (name.isEmptyOrAbsent()) {
                findings.add(name, "the subject has no name");
            } else if (account) {
                findings.checkName(name, NameFormat.DNS_SUBDOMAIN);
            }
            if (!group.isEmptyOrAbsent() && (account || !group.textOrEmpty().equals(GROUP))) {
                findings.add(
                        group,
                        "the apiGroup of a " + kind + " is " + quoted(group.textOrEmpty()),
                        "Leave apiGroup out.");
            }
            if (account && binding.kind().equals("ClusterRoleBinding") && namespace.isEmptyOrAbsent()) {
                findings.add(
                        namespace,
                        "the ServiceAccount " + quoted(name.textOrEmpty()) + " has no namespace",
                        "Write the namespace of the ServiceAccount.");
            }
        }
    }

    private static void bindingLeadsNowhere(Manifest binding, Findings findings) {
        String kind = binding.at("roleRef", "kind").textOrEmpty();
        Field role = binding.at("roleRef", "name");
        if (!OF_EVERY_CLUSTER.contains(role.textOrEmpty())) {
            // A Role usually comes with its binding; a ClusterRole may exist in the cluster already.
            MissingObject.find(findings.input(), kind, binding.namespace(), role)
                    .filter(missing -> kind.equals("Role") || missing.severity() == Severity.ERROR)
                    .ifPresent(missing -> missing.report(role, REMEDY, findings));
        }
        for (Field subject : binding.at("subjects").items()) {
            Field name = subject.at("name");
            if (subject.at("kind").textOrEmpty().equals("ServiceAccount")
                    && !name.textOrEmpty().equals("default")) {
                String namespace = subject.at("namespace").text().orElse(binding.namespace());
                MissingObject.find(findings.input(), "ServiceAccount", namespace, name)
                        .ifPresent(missing -> missing.report(name, REMEDY, findings));
            }
        }
    }

    private static void permissionForNothing(Manifest role, Findings findings) {
        for (Field rule : role.at("rules").items()) {
            for (Field group : rule.at("apiGroups").items()) {
                if (group.textOrEmpty().matches("(.*/)?v\\d+((alpha|beta)\\d+)?")) {
                    findings.add(
                            group,
                            quoted(group.textOrEmpty()) + " has a version, but the name of an API group has none",
                            "Write " + quoted(group.textOrEmpty().replaceFirst("/?[^/]*$", "")) + ".");
                }
            }
            for (Field verb : rule.at("verbs").items()) {
                SimilarWord.didYouMean(verb.textOrEmpty(), VERBS)
                        .filter(hint -> !VERBS.contains(verb.textOrEmpty())
                                && rule.at("resources").exists())
                        .ifPresent(hint ->
                                findings.add(verb, quoted(verb.textOrEmpty()) + " is not a verb of Kubernetes", hint));
            }
            rule.at("resources")
                    .items()
                    .forEach(each -> checkResource(each, rule.at("apiGroups").words(), findings));
        }
    }

    private static void checkResource(Field resource, List<String> groups, Findings findings) {
        String name = resource.textOrEmpty().replaceFirst("/.*", "");
        String plural = name.toLowerCase(Locale.ROOT).replaceFirst("s?$", "s");
        if (groups.isEmpty() || !RESOURCES.keySet().containsAll(groups)) {
            return;
        }
        RESOURCES.forEach((group, names) -> {
            if (plural.matches(names) && !(name.equals(plural) && groups.contains(group))) {
                findings.add(
                        resource,
                        "the apiGroups of this rule have no resource " + quoted(name),
                        "Write " + quoted(plural) + " in a rule with the group " + quoted(group) + ".");
            }
        });
    }

    private static void incompletePolicyRule(Manifest role, Findings findings) {
        for (Field rule : role.at("rules").items()) {
            Field urls = rule.at("nonResourceURLs");
            boolean hasUrls = !urls.isEmptyOrAbsent();
            for (String field : hasUrls ? List.of("verbs") : List.of("verbs", "apiGroups", "resources")) {
                if (rule.at(field).isEmptyOrAbsent()) {
                    findings.add(rule.at(field), "the rule has no " + field);
                }
            }
            if (hasUrls && role.kind().equals("Role")) {
                findings.add(urls, "nonResourceURLs in a Role", "Move the rule to a ClusterRole.");
            } else if (hasUrls
                    && Stream.of("apiGroups", "resources", "resourceNames")
                            .anyMatch(field -> !rule.at(field).isEmptyOrAbsent())) {
                findings.add(
                        urls,
                        "the rule has both nonResourceURLs and resources",
                        "Write two rules, one for URLs and one for resources.");
            }
        }
    }
}
