package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Rule;

/** Containers: names, images and ports. */
final class ContainerRules {
    static final List<Rule> RULES = List.of(
            Rule.eachWorkload("api/no-containers", ContainerRules::noContainers),
            Rule.eachWorkload("api/container-name-twice", ContainerRules::containerNameTwice),
            Rule.eachContainer("api/container-without-image", ContainerRules::containerWithoutImage),
            Rule.eachWorkload("api/bad-image", ContainerRules::badImage),
            Rule.eachWorkload("api/container-restart-policy", ContainerRules::containerRestartPolicy),
            Rule.eachWorkload("api/ephemeral-containers", ContainerRules::ephemeralContainers),
            Rule.eachWorkload("api/container-port-twice", ContainerRules::containerPortTwice),
            Rule.eachContainer("api/host-ip-without-host-port", ContainerRules::hostIpWithoutHostPort),
            Rule.eachWorkload("api/host-network-port", ContainerRules::hostNetworkPort),
            Rule.eachWorkload("api/host-port-twice", ContainerRules::hostPortTwice),
            Rule.eachWorkload("api/port-name-shared", ContainerRules::portNameShared),
            Rule.eachContainer("api/port-name-twice", ContainerRules::portNameTwice));

    /** The release in which restartPolicy of ordinary containers is alpha; the next one has it for everybody. */
    private static final int ALPHA = 34;

    private static final int LONGEST_REPOSITORY = 255;
    private static final int LONGEST_IMAGE = LONGEST_REPOSITORY + 128 + 160;

    private static final String HOST_PART = "[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?";
    private static final Pattern IMAGE_HOST =
            Pattern.compile("(" + HOST_PART + "(\\." + HOST_PART + ")*|\\[[0-9a-fA-F:]+])(:[0-9]+)?");
    private static final Pattern PATH_PART = Pattern.compile("[a-z0-9]++(([._]|__|-++)[a-z0-9]++)*+");
    private static final Pattern TAG = Pattern.compile(":[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}");
    private static final Pattern DIGEST = Pattern.compile("@sha256:[0-9a-f]{64}|@sha512:[0-9a-f]{128}");

    private static void noContainers(Workload workload, Findings findings) {
        // The place is that of the outermost field that is missing, where the schema reports some of them.
        Stream.of(
                        workload.manifest().at("spec"),
                        workload.template(),
                        workload.spec(),
                        workload.spec().at("containers"))
                .filter(Field::isEmptyOrAbsent)
                .findFirst()
                .ifPresent(field -> findings.add(field, "the pod has no containers"));
    }

    private static void containerNameTwice(Workload workload, Findings findings) {
        findings.checkUnique(
                workload.spec().allContainers(),
                "name",
                (name, earlier) -> earlier.path() + " is called " + quoted(name) + " too");
    }

    private static void containerWithoutImage(Container container, Findings findings) {
        if (container.at("image").isEmptyOrAbsent()) {
            findings.add(container.at("image"), "container " + quoted(container.name()) + " has no image");
        }
    }

    private static void badImage(Workload workload, Findings findings) {
        // OpenShift fills in the image of a trigger, for which its documentation writes a blank.
        boolean hasTrigger = workload.manifest()
                .at("metadata", "annotations", "image.openshift.io/triggers")
                .exists();
        Stream.concat(
                        workload.spec().allContainers().stream().map(container -> container.at("image")),
                        workload.spec().volumes().stream().map(volume -> volume.at("image", "reference")))
                .filter(image -> !image.textOrEmpty().isEmpty())
                .filter(image -> !(hasTrigger && image.textOrEmpty().isBlank()))
                .forEach(image -> imageFault(image.textOrEmpty())
                        .ifPresent(fault ->
                                findings.add(image, quoted(image.textOrEmpty()) + " is not a valid image: " + fault)));
    }

    private static void containerRestartPolicy(Workload workload, Findings findings) {
        int minor = findings.input().minor();
        for (Container container : minor <= ALPHA ? workload.spec().containers() : List.<Container>of()) {
            Field policy = container.at("restartPolicy");
            if (policy.exists()) {
                findings.add(
                        minor == ALPHA ? Severity.WARNING : Severity.ERROR,
                        policy,
                        "Kubernetes 1." + minor + " has no restartPolicy for an ordinary container"
                                + (minor == ALPHA ? " without the feature gate ContainerRestartRules" : ""),
                        "Remove it, or move the container to initContainers when it is a sidecar.");
            }
        }
    }

    private static void ephemeralContainers(Workload workload, Findings findings) {
        Field containers = workload.spec().at("ephemeralContainers");
        if (!containers.isEmptyOrAbsent()) {
            findings.add(containers, "the pod has ephemeralContainers");
        }
    }

    private static void containerPortTwice(Workload workload, Findings findings) {
        Map<String, Container.Port> seen = new HashMap<>();
        for (Container.Port port : workload.spec().ports()) {
            String number = port.field().at("containerPort").written() + "/" + port.protocol();
            Container.Port earlier = port.number().isEmpty() ? null : seen.putIfAbsent(number, port);
            if (earlier != null && !onTwoHostPorts(earlier.field(), port.field())) {
                findings.add(
                        port.field().at("containerPort"),
                        "port " + number + " is declared at " + earlier.field().path() + " too");
            }
        }
    }

    /** Two ports of the node may lead to one port of the pod. */
    private static boolean onTwoHostPorts(Field one, Field other) {
        return hostPort(one) != 0 && hostPort(other) != 0 && hostPort(one) != hostPort(other);
    }

    private static long hostPort(Field port) {
        return port.at("hostPort").integer().orElse(0);
    }

    private static void hostIpWithoutHostPort(Container container, Findings findings) {
        for (Field port : container.at("ports").items()) {
            Field address = port.at("hostIP");
            if (!address.isEmptyOrAbsent() && hostPort(port) == 0) {
                findings.add(address, "hostIP " + address.written() + " has no hostPort");
            }
        }
    }

    private static void hostNetworkPort(Workload workload, Findings findings) {
        if (!workload.spec().at("hostNetwork").isTrue()) {
            return;
        }
        for (Container container : workload.spec().allContainers()) {
            for (Container.Port port : container.ports()) {
                long onHost = hostPort(port.field());
                long inPod = port.number().orElse(onHost);
                if (onHost != 0 && onHost != inPod) {
                    findings.add(
                            port.field().at("hostPort"), "hostPort " + onHost + " is not the containerPort " + inPod);
                }
            }
        }
    }

    private static void hostPortTwice(Workload workload, Findings findings) {
        Map<List<Object>, Field> seen = new HashMap<>();
        // Init containers that end run before the others and may use the same port.
        Stream.concat(workload.spec().sidecars().stream(), workload.spec().containers().stream())
                .flatMap(container -> container.ports().stream())
                .filter(port -> hostPort(port.field()) != 0)
                .forEach(port -> {
                    Field field = port.field();
                    Field earlier = seen.putIfAbsent(
                            List.of(port.protocol(), field.at("hostIP").textOrEmpty(), hostPort(field)), field);
                    if (earlier != null) {
                        findings.add(
                                field.at("hostPort"),
                                "hostPort " + field.at("hostPort").written() + " is already used by " + earlier.path());
                    }
                });
    }

    private static void portNameShared(Workload workload, Findings findings) {
        Map<String, Container.Port> seen = new HashMap<>();
        for (Container.Port port : workload.spec().ports()) {
            Container.Port first = port.name().isEmpty() ? null : seen.putIfAbsent(port.name(), port);
            if (first != null
                    && !first.container().equals(port.container())
                    && !first.number().equals(port.number())) {
                findings.add(
                        port.field().at("name"),
                        "container '" + first.container().name() + "' calls another port '" + port.name() + "' too");
            }
        }
    }

    private static void portNameTwice(Container container, Findings findings) {
        findings.checkUnique(
                container.at("ports").items(),
                "name",
                (name, earlier) ->
                        "another port of container '" + container.name() + "' is called " + quoted(name) + " too");
    }

    /**
     * What keeps a container runtime from reading {@code [host[:port]/]path[:tag][@digest]}, the grammar of the distribution
     * project; empty when nothing does.
     */
    private static Optional<String> imageFault(String image) {
        if (!image.strip().equals(image)) {
            return Optional.of("there is a space before or after the name");
        }
        if (image.contains("{{") || image.contains("${")) {
            return Optional.of("a template was not filled in");
        }
        if (image.contains("://")) {
            return Optional.of("an image has no scheme before its host");
        }
        if (image.length() > LONGEST_IMAGE) {
            return Optional.of("it is too long");
        }
        int at = image.indexOf('@');
        String beforeDigest = at < 0 ? image : image.substring(0, at);
        int colon = beforeDigest.indexOf(':', beforeDigest.lastIndexOf('/') + 1);
        String tag = colon < 0 ? "" : beforeDigest.substring(colon);
        if (at >= 0 && !DIGEST.matcher(image.substring(at)).matches()) {
            return Optional.of("after '@' there must be 'sha256:' and 64 of 0-9 and a-f");
        }
        if (tag.equals(":")) {
            return Optional.of("the tag after ':' is missing");
        }
        return tag.isEmpty() || TAG.matcher(tag).matches()
                ? repositoryFault(colon < 0 ? beforeDigest : beforeDigest.substring(0, colon))
                : Optional.of("a tag has at most 128 letters, digits, '_', '.' and '-', not beginning with '.' or '-'");
    }

    private static Optional<String> repositoryFault(String name) {
        if (name.isEmpty()) {
            return Optional.of("the repository is missing");
        }
        if (name.length() > LONGEST_REPOSITORY) {
            return Optional.of("the repository has more than " + LONGEST_REPOSITORY + " characters");
        }
        int slash = name.indexOf('/');
        String first = slash < 0 ? "" : name.substring(0, slash);
        // Docker's rule: the first part is a host when it has a dot, a colon or a capital, or is localhost.
        boolean hasHost = first.matches("localhost|.*[.:].*") || !first.equals(first.toLowerCase(Locale.ROOT));
        if (hasHost && !IMAGE_HOST.matcher(first).matches()) {
            return Optional.of(quoted(first) + " is not a registry host");
        }
        for (String part : (hasHost ? name.substring(slash + 1) : name).split("/", -1)) {
            if (!PATH_PART.matcher(part).matches()) {
                return Optional.of(
                        part.isEmpty()
                                ? "a part of the repository is empty"
                                : quoted(part)
                                        + " is not a valid part of a repository (lower-case letters and digits, single"
                                        + " '.', '_', '__' or dashes between them)");
            }
        }
        return Optional.empty();
    }
}
