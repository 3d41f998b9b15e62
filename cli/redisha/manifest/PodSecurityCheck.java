package redisha.manifest;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The controls of the Pod Security Standards, after the checks in {@code k8s.io/pod-security-admission/policy}. */
final class PodSecurityCheck {
    private static final Set<String> USUAL_CAPABILITIES = Set.of(
            "AUDIT_WRITE",
            "CHOWN",
            "DAC_OVERRIDE",
            "FOWNER",
            "FSETID",
            "KILL",
            "MKNOD",
            "NET_BIND_SERVICE",
            "SETFCAP",
            "SETGID",
            "SETPCAP",
            "SETUID",
            "SYS_CHROOT");

    private static final Map<String, Integer> SELINUX_TYPES =
            Map.of("", 0, "container_t", 0, "container_init_t", 0, "container_kvm_t", 0, "container_engine_t", 31);

    private static final Set<String> PLAIN_VOLUMES = Set.of(
            "configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "persistentVolumeClaim", "projected", "secret");

    private static final String APPARMOR = "container.apparmor.security.beta.kubernetes.io/";

    private final Workload workload;
    private final PodSpec spec;
    private final int minor;

    /** Its users have no rights on the node; since 1.35 the standards take that into account. */
    private final boolean hasOwnUsers;

    private final List<PodSecurityLevel.Obstacle> obstacles = new ArrayList<>();

    /** @param minor the minor release of Kubernetes 1 */
    PodSecurityCheck(Workload workload, int minor) {
        this.workload = workload;
        this.spec = workload.spec();
        this.minor = minor;
        this.hasOwnUsers = minor >= 35 && spec.at("hostUsers").isFalse();
    }

    /** A field of a pod, and who has it: {@code pod}, or the name of a container, a volume, a kernel setting. */
    private record Place(String owner, Field field) {}

    List<PodSecurityLevel.Obstacle> baseline() {
        for (String key : List.of("hostNetwork", "hostPID", "hostIPC")) {
            check(key + " is true", Stream.of(new Place("pod", spec.at(key))), Field::isTrue);
        }
        check("hostProcess is true", contexts("windowsOptions", "hostProcess"), Field::isTrue);
        check("privileged is true", containers("securityContext", "privileged"), Field::isTrue);
        check(
                "capabilities.add has more than the usual ones",
                items("securityContext", "capabilities", "add"),
                added -> !USUAL_CAPABILITIES.contains(added.textOrEmpty()));
        check("hostPath is a volume", volumes(), volume -> volume.at("hostPath").exists());
        check(
                "hostPort is given",
                items("ports"),
                port -> port.at("hostPort").integer().orElse(0) != 0);
        report(
                "appArmorProfile is not the default or local",
                Stream.concat(
                        workload.template().at("metadata", "annotations").entries().entrySet().stream()
                                .filter(entry -> entry.getKey().startsWith(APPARMOR))
                                .map(entry -> new Place(entry.getKey().substring(APPARMOR.length()), entry.getValue()))
                                .filter(place ->
                                        !place.field().textOrEmpty().matches("(runtime/default|localhost/.*)?")),
                        contexts("appArmorProfile", "type").filter(place -> isUnconfined(place.field()))));
        check(
                "seLinuxOptions has a type of its own",
                contexts("seLinuxOptions", "type"),
                type -> SELINUX_TYPES.getOrDefault(type.textOrEmpty(), Integer.MAX_VALUE) > minor);
        check("seLinuxOptions has a user", contexts("seLinuxOptions", "user"), PodSecurityCheck::isGiven);
        check("seLinuxOptions has a role", contexts("seLinuxOptions", "role"), PodSecurityCheck::isGiven);
        if (!hasOwnUsers) {
            checkMasks();
        }
        check("seccompProfile is Unconfined", contexts("seccompProfile", "type"), PodSecurityCheck::isUnconfined);
        check(
                "sysctls has unsafe ones",
                spec.at("securityContext", "sysctls").items().stream()
                        .map(sysctl -> new Place(sysctl.at("name").textOrEmpty(), sysctl)),
                sysctl -> !Sysctls.isSafe(sysctl.at("name").textOrEmpty(), minor));
        if (minor >= 34) {
            check(
                    "a probe or hook names a host",
                    spec.allContainers().stream().flatMap(container -> container.handlers().values().stream()
                            .map(handler -> new Place(container.name(), handler))),
                    handler -> isGiven(handler.at("httpGet", "host")) || isGiven(handler.at("tcpSocket", "host")));
        }
        return obstacles;
    }

    /** What the baseline refuses is not reported again. */
    List<PodSecurityLevel.Obstacle> restricted() {
        boolean linux = !spec.at("os", "name").textOrEmpty().equals("windows");
        check(
                "a volume has a type that is not allowed",
                volumes(),
                volume -> !volume.at("hostPath").exists()
                        && PLAIN_VOLUMES.stream()
                                .noneMatch(type -> volume.at(type).exists()));
        if (linux) {
            check(
                    "allowPrivilegeEscalation is not false",
                    containers("securityContext", "allowPrivilegeEscalation"),
                    allowed -> !allowed.isFalse());
        }
        if (!hasOwnUsers) {
            report("runAsNonRoot is not true", without(Field::isTrue, "runAsNonRoot"));
            check(
                    "runAsUser is 0",
                    contexts("runAsUser"),
                    user -> user.integer().orElse(1) == 0);
        }
        if (linux) {
            report(
                    "seccompProfile is not RuntimeDefault or Localhost",
                    without(type -> type.exists() && !isUnconfined(type), "seccompProfile", "type"));
            check(
                    "capabilities.drop has no ALL",
                    containers("securityContext", "capabilities", "drop"),
                    dropped -> !dropped.words().contains("ALL"));
            check(
                    "capabilities.add has more than NET_BIND_SERVICE",
                    items("securityContext", "capabilities", "add"),
                    added -> USUAL_CAPABILITIES.contains(added.textOrEmpty())
                            && !added.textOrEmpty().equals("NET_BIND_SERVICE"));
        }
        if (hasOwnUsers) {
            checkMasks();
        }
        return obstacles;
    }

    private void checkMasks() {
        check(
                "procMount is not Default",
                containers("securityContext", "procMount"),
                mount -> mount.exists() && !mount.textOrEmpty().equals("Default"));
    }

    private void check(String problem, Stream<Place> places, Predicate<Field> broken) {
        report(problem, places.filter(place -> broken.test(place.field())));
    }

    private void report(String problem, Stream<Place> places) {
        List<Place> wrong = places.toList();
        if (!wrong.isEmpty()) {
            String owners = wrong.stream().map(Place::owner).distinct().collect(Collectors.joining(", "));
            obstacles.add(new PodSecurityLevel.Obstacle(
                    problem + " (" + owners + ")", wrong.get(0).field()));
        }
    }

    private static boolean isUnconfined(Field type) {
        return type.exists() && !List.of("RuntimeDefault", "Localhost").contains(type.textOrEmpty());
    }

    private static boolean isGiven(Field text) {
        return !text.isEmptyOrAbsent();
    }

    private Stream<Place> volumes() {
        return spec.volumes().stream().map(volume -> new Place(volume.at("name").textOrEmpty(), volume));
    }

    /** A field of each container, init containers included. */
    private Stream<Place> containers(String... keys) {
        return spec.allContainers().stream().map(container -> new Place(container.name(), container.at(keys)));
    }

    /** The items of a list in each container. */
    private Stream<Place> items(String... keys) {
        return containers(keys)
                .flatMap(list -> list.field().items().stream().map(item -> new Place(list.owner(), item)));
    }

    /** A field of {@code securityContext}, in the pod and in each container. */
    private Stream<Place> contexts(String... keys) {
        return Stream.concat(
                Stream.of(new Place("pod", spec.at("securityContext").at(keys))),
                containers("securityContext")
                        .map(context ->
                                new Place(context.owner(), context.field().at(keys))));
    }

    /** Where a setting is missing that each container needs, in its own context or in that of the pod. */
    private Stream<Place> without(Predicate<Field> good, String... keys) {
        Field ofPod = spec.at("securityContext").at(keys);
        return contexts(keys).filter(place -> {
            Field own = place.field();
            return own.exists() ? !good.test(own) : !place.owner().equals("pod") && !good.test(ofPod);
        });
    }
}
