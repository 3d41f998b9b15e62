package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.PodSecurityLevel;
import redisha.manifest.Sysctls;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;

/** Users, privileges and kernel settings of pods. */
final class PodSecurityRules {
    static final List<Rule> RULES = List.of(
            Rule.each("api/bad-user-id", PodSecurityRules::contexts, PodSecurityRules::badUserId),
            Rule.eachWorkload("api/root-though-non-root", PodSecurityRules::rootThoughNonRoot),
            Rule.eachContainer("api/escalation-contradicted", PodSecurityRules::escalationContradicted),
            Rule.each("api/localhost-profile", PodSecurityRules::contexts, PodSecurityRules::localhostProfile),
            Rule.eachWorkload("api/bad-sysctl", PodSecurityRules::badSysctl),
            Rule.eachWorkload("api/unsafe-sysctl", PodSecurityRules::unsafeSysctl),
            Rule.eachWorkload("api/host-namespace-conflict", PodSecurityRules::hostNamespaceConflict),
            Rule.eachWorkload("api/pod-security-enforced", PodSecurityRules::podSecurityEnforced));

    private static final int LONGEST = 253;
    private static final Pattern SYSCTL =
            Pattern.compile("([a-z0-9]([-_a-z0-9]*[a-z0-9])?[./])*[a-z0-9][-_a-z0-9/]*[a-z0-9]|[a-z0-9]");

    /** The {@code securityContext} of each pod and of each container. */
    private static Stream<Field> contexts(Input input) {
        return Stream.concat(input.workloads().stream().map(Workload::spec), input.containers())
                .map(holder -> holder.at("securityContext"));
    }

    private static void badUserId(Field context, Findings findings) {
        List<Field> groups = context.at("supplementalGroups").items();
        Stream.concat(Stream.of("runAsUser", "runAsGroup", "fsGroup").map(context::at), groups.stream())
                .filter(id -> id.integer().orElse(0) > Integer.MAX_VALUE)
                .forEach(id -> findings.add(id, id.written() + " is over " + Integer.MAX_VALUE));
        // The schema reports the other negative numbers.
        groups.stream()
                .filter(id -> id.integer().orElse(0) < 0)
                .forEach(id -> findings.add(id, id.written() + " is negative"));
    }

    private static void rootThoughNonRoot(Workload workload, Findings findings) {
        for (Container container : workload.spec().allContainers()) {
            Field user = effective("runAsUser", container, workload);
            if (effective("runAsNonRoot", container, workload).isTrue()
                    && user.integer().orElse(1) == 0) {
                findings.add(user, "container " + container.name() + " runs as user 0 and must not run as root");
            }
        }
    }

    /** The container's own setting, else the pod's. */
    private static Field effective(String key, Container container, Workload workload) {
        Field own = container.at("securityContext", key);
        return own.exists() ? own : workload.spec().at("securityContext", key);
    }

    private static void escalationContradicted(Container container, Findings findings) {
        Field context = container.at("securityContext");
        if (!context.at("allowPrivilegeEscalation").isFalse()) {
            return;
        }
        if (context.at("privileged").isTrue()) {
            findings.add(context.at("privileged"), "privileged: true with allowPrivilegeEscalation: false");
        }
        context.at("capabilities", "add").items().stream()
                .filter(capability -> capability.textOrEmpty().equals("CAP_SYS_ADMIN"))
                .forEach(capability -> findings.add(capability, "CAP_SYS_ADMIN with allowPrivilegeEscalation: false"));
    }

    private static void localhostProfile(Field context, Findings findings) {
        for (String key : List.of("seccompProfile", "appArmorProfile")) {
            Field name = context.at(key, "localhostProfile");
            String text = name.textOrEmpty();
            String type = context.at(key, "type").textOrEmpty();
            if (!type.equals("Localhost")) {
                if (name.exists() && !type.isEmpty()) {
                    findings.add(name, quoted(name.written()) + " with type " + type, "Remove localhostProfile.");
                }
            } else if (text.isBlank()) {
                findings.add(
                        name, "type Localhost names no profile", "Write the profile's name, or type RuntimeDefault.");
            } else if (key.equals("seccompProfile") && (text.startsWith("/") || VolumeRules.goesUp(text))) {
                findings.add(
                        name,
                        quoted(text) + " leaves the kubelet's folder of profiles",
                        "Write a relative path without '..'.");
            }
        }
    }

    private static void badSysctl(Workload workload, Findings findings) {
        List<Field> sysctls = workload.spec().at("securityContext", "sysctls").items();
        findings.checkUnique(sysctls, "name", (name, earlier) -> quoted(name) + " is set twice");
        for (Field sysctl : sysctls) {
            Field field = sysctl.at("name");
            String name = field.textOrEmpty();
            // Kubernetes accepts slashes in place of the dots.
            String dotted = name.replace('/', '.');
            if (name.length() > LONGEST || !SYSCTL.matcher(name).matches()) {
                findings.add(field, quoted(name) + " is not a valid name of a sysctl");
            } else if (!dotted.matches(Sysctls.OF_A_POD)) {
                findings.add(field, quoted(name) + " belongs to the node, so no kubelet starts a pod that sets it");
            } else if (dotted.startsWith("net.")
                    && workload.spec().at("hostNetwork").isTrue()) {
                findings.add(field, quoted(name) + " is the node's with hostNetwork: true");
            } else if (dotted.matches(Sysctls.OF_IPC)
                    && workload.spec().at("hostIPC").isTrue()) {
                findings.add(field, quoted(name) + " is the node's with hostIPC: true");
            }
        }
    }

    private static void unsafeSysctl(Workload workload, Findings findings) {
        for (Field sysctl : workload.spec().at("securityContext", "sysctls").items()) {
            Field name = sysctl.at("name");
            String dotted = name.textOrEmpty().replace('/', '.');
            if (dotted.matches(Sysctls.OF_A_POD) && !dotted.matches(Sysctls.SAFE)) {
                findings.add(name, quoted(name.written()) + " is not among the sysctls that every kubelet allows");
            }
        }
    }

    private static void hostNamespaceConflict(Workload workload, Findings findings) {
        Field spec = workload.spec();
        for (String shared : List.of("hostNetwork", "hostPID", "hostIPC")) {
            if (spec.at("hostUsers").isFalse() && spec.at(shared).isTrue()) {
                findings.add(spec.at(shared), shared + ": true and hostUsers: false exclude each other");
            }
        }
        if (spec.at("shareProcessNamespace").isTrue() && spec.at("hostPID").isTrue()) {
            findings.add(
                    spec.at("shareProcessNamespace"),
                    "shareProcessNamespace: true and hostPID: true exclude each other");
        }
    }

    private static void podSecurityEnforced(Workload workload, Findings findings) {
        String name = workload.manifest().namespace();
        findings.input()
                .manifests()
                .find("Namespace", "", name)
                .filter(namespace -> !name.isEmpty())
                .flatMap(namespace -> PodSecurityLevel.refusal(
                        name,
                        namespace.at("metadata", "labels").texts(),
                        workload,
                        findings.input().minor()))
                .ifPresent(refusal -> findings.add(refusal.field(), refusal.problem()));
    }
}
