package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import redisha.finding.Severity;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Selector;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Rule;
import redisha.validate.rule.api.DataRules.Payload;

/** Fields that the API server does not let an installed object change. */
final class UpdateRules {
    static final List<Rule> RULES = List.of(
            updateRule("api/claim-changed", UpdateRules::claimChanged, "PersistentVolumeClaim"),
            updateRule("api/cluster-ip-changed", UpdateRules::clusterIpChanged, "Service"),
            updateRule(
                    "api/fixed-field-changed",
                    UpdateRules::fixedFieldChanged,
                    FixedFields.BY_KIND.keySet().toArray(String[]::new)),
            updateRule("api/immutable-data-changed", UpdateRules::immutableDataChanged, "ConfigMap", "Secret"),
            updateRule("api/role-ref-changed", UpdateRules::roleRefChanged, "RoleBinding", "ClusterRoleBinding"),
            updateRule("api/secret-type-changed", UpdateRules::secretTypeChanged, "Secret"),
            updateRule("api/selector-changed", UpdateRules::selectorChanged, "Deployment", "DaemonSet", "ReplicaSet"),
            updateRule("api/stateful-set-field-changed", UpdateRules::statefulSetFieldChanged, "StatefulSet"));

    /** Up to here the API server refuses another revisionHistoryLimit; it is not settled for the releases after it. */
    private static final int HISTORY_FIXED = 32;

    /** A rule about the objects of these kinds that are installed and in the input as well. */
    private static Rule updateRule(String id, BiConsumer<ObjectChange, Findings> check, String... kinds) {
        return Rule.each(
                id,
                input -> input.before().stream().flatMap(before -> input.manifests()
                        .ofKind(kinds)
                        .flatMap(wanted -> before
                                .find(wanted.kind(), wanted.namespace(), wanted.name())
                                .map(installed -> new ObjectChange(installed, wanted))
                                .stream())),
                check);
    }

    /** An installed object and the object of the input that replaces it. */
    private record ObjectChange(Manifest before, Manifest after) {

        /** {@code kubectl delete statefulset cache-redis-ha}, with the namespace when the object names one. */
        String deletion(String... options) {
            List<String> words =
                    new ArrayList<>(List.of("kubectl", "delete", after.kind().toLowerCase(Locale.ROOT), after.name()));
            if (!after.namespace().isEmpty()) {
                words.addAll(List.of("-n", after.namespace()));
            }
            words.addAll(List.of(options));
            return String.join(" ", words);
        }
    }

    private static void claimChanged(ObjectChange change, Findings findings) {
        ClaimSpec before = ClaimSpec.of(change.before().at("spec"));
        ClaimSpec after = ClaimSpec.of(change.after().at("spec"));
        before.rest().forEach((key, value) -> {
            // What the input leaves out, the cluster has filled in, and keeps.
            Object wanted = after.rest().get(key);
            boolean filledIn = value == null && key.equals("volumeName") || wanted == null;
            if (filledIn || wanted.equals(value)) {
                return;
            }
            Field field = change.after().at("spec", key);
            if (value == null) {
                findings.add(
                        Severity.WARNING,
                        field,
                        key + " was chosen by the cluster, and is now set to " + wanted,
                        "Leave " + key + " out, unless this is the value that the claim got.");
            } else {
                findings.add(field, key + " was " + value + " and becomes " + wanted);
            }
        });
        if (after.isSmallerThan(before)) {
            findings.add(
                    change.after().at("spec", "resources", "requests", "storage"),
                    "the size was " + before.storage() + " and becomes " + after.storage(),
                    "Keep the old size; a smaller volume needs a new claim, into which the data are moved.");
        }
    }

    private static void clusterIpChanged(ObjectChange change, Findings findings) {
        String before = change.before().at("spec", "clusterIP").textOrEmpty();
        Field field = change.after().at("spec", "clusterIP");
        String after = field.textOrEmpty();
        if (new ServiceSpec(change.before()).isExternalName()
                || new ServiceSpec(change.after()).isExternalName()
                || before.equals(after)
                || after.isEmpty() && !before.equals("None")) {
            return;
        }
        String remedy = "Keep the old clusterIP, or run '" + change.deletion()
                + "' and apply again; clients lose the Service for that time.";
        if (after.isEmpty()) {
            findings.add(
                    Severity.WARNING, field, "clusterIP was None and is left out; the Service stays headless", remedy);
        } else if (before.isEmpty() && !after.equals("None")) {
            findings.add(
                    Severity.WARNING,
                    field,
                    "clusterIP was chosen by the cluster, and is now set to " + quoted(after),
                    "Leave clusterIP out, unless this is the address that the Service got.");
        } else {
            String was = before.isEmpty() ? "an address from the cluster" : quoted(before);
            findings.add(field, "clusterIP was " + was + " and becomes " + quoted(after), remedy);
        }
    }

    private static void fixedFieldChanged(ObjectChange change, Findings findings) {
        Set<String> annotations =
                change.after().at("metadata", "annotations").entries().keySet();
        // Helm and Argo CD delete the old object of a hook.
        if (annotations.stream().noneMatch(key -> key.endsWith("/hook"))) {
            FixedFields.changes(change.before(), change.after())
                    .forEach(each -> findings.add(each.field(), each.problem(), replacement(change)));
        }
    }

    private static String replacement(ObjectChange change) {
        String choices =
                "Keep the old value, give the object another name, or run '" + change.deletion() + "' and apply again.";
        return switch (change.after().kind()) {
            case "PersistentVolume" ->
                "Keep the old value, or give the object another name. Deleting the volume can erase its data.";
            case "Pod" -> choices + " That erases what the pod has in memory or on an emptyDir.";
            default -> choices;
        };
    }

    private static void immutableDataChanged(ObjectChange change, Findings findings) {
        if (!change.before().at("immutable").isTrue()) {
            return;
        }
        String remedy = "Give the object with the new values another name, and name it in the pods; or run '"
                + change.deletion() + "' and apply again.";
        if (!change.after().at("immutable").isTrue()) {
            findings.add(change.after().at("immutable"), "immutable was true and no longer is", remedy);
        }
        Set<String> changes = Payload.of(change.before()).changes(Payload.of(change.after()));
        if (!changes.isEmpty()) {
            findings.add(
                    change.after().at("data"),
                    "the " + change.after().kind() + " is immutable and changes in "
                            + changes.stream()
                                    .map(key -> DataRules.isName(key) ? key : "an invalid key")
                                    .collect(Collectors.joining(", ")),
                    remedy);
        }
    }

    private static void roleRefChanged(ObjectChange change, Findings findings) {
        String before = role(change.before().at("roleRef"));
        String after = role(change.after().at("roleRef"));
        if (!before.equals(after)) {
            findings.add(
                    change.after().at("roleRef"),
                    "the role was " + before + " and becomes " + after,
                    "Keep the old roleRef, or run '" + change.deletion()
                            + "' and apply again ('kubectl auth reconcile' does both).");
        }
    }

    private static String role(Field reference) {
        return reference.at("kind").textOrEmpty() + "/" + reference.at("name").textOrEmpty();
    }

    private static void secretTypeChanged(ObjectChange change, Findings findings) {
        // Without a type the Secret becomes Opaque, whatever is installed.
        String before = textOr("Opaque", change.before().at("type"));
        String after = textOr("Opaque", change.after().at("type"));
        if (!before.equals(after)) {
            findings.add(
                    change.after().at("type"),
                    "the type was " + before + " and becomes " + after,
                    "Keep the type, or run '" + change.deletion() + "' and apply again.");
        }
    }

    private static String textOr(String usual, Field field) {
        return field.isEmptyOrAbsent() ? usual : field.written();
    }

    private static void selectorChanged(ObjectChange change, Findings findings) {
        checkSelector(
                change,
                "Keep the old selector, or run '" + change.deletion("--cascade=orphan")
                        + "', apply again and, once the new pods are ready, delete what the old object left.",
                findings);
    }

    private static void checkSelector(ObjectChange change, String remedy, Findings findings) {
        Selector before = Selector.of(change.before().at("spec", "selector"));
        Selector after = Selector.of(change.after().at("spec", "selector"));
        if (!before.equals(after)) {
            findings.add(
                    change.after().at("spec", "selector"),
                    "the selector was " + before + " and becomes " + after,
                    remedy);
        }
    }

    private static void statefulSetFieldChanged(ObjectChange change, Findings findings) {
        String orphan = "run '" + change.deletion("--cascade=orphan") + "' and apply again";
        checkText(change, "serviceName", "", orphan, findings);
        checkText(change, "podManagementPolicy", "OrderedReady", orphan, findings);
        if (findings.input().minor() <= HISTORY_FIXED) {
            checkText(change, "revisionHistoryLimit", "10", orphan, findings);
        }
        checkSelector(
                change,
                "Keep the old selector; else " + orphan
                        + ", and delete the old pods one by one, whose names the new ones need.",
                findings);
        Field claims = change.after().at("spec", "volumeClaimTemplates");
        String changes = ClaimSpec.changes(change.before().at("spec", "volumeClaimTemplates"), claims);
        if (!changes.isEmpty()) {
            findings.add(
                    claims,
                    "the claim " + changes,
                    "Keep the old templates; else " + orphan
                            + ". Existing PVCs stay as they are: enlarge them by hand, or replace them one by one for another class.");
        }
    }

    private static void checkText(ObjectChange change, String key, String usual, String orphan, Findings findings) {
        String before = textOr(usual, change.before().at("spec", key));
        String after = textOr(usual, change.after().at("spec", key));
        if (!before.equals(after)) {
            findings.add(
                    change.after().at("spec", key),
                    key + " was " + quoted(before) + " and becomes " + quoted(after),
                    "Keep the old " + key + "; else " + orphan + "; the pods keep running.");
        }
    }
}
