package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.finding.SimilarWord;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.NameFormat;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;

/** Probes and lifecycle hooks. */
final class ProbeRules {
    static final List<Rule> RULES = List.of(
            Rule.each("api/handler-count", ProbeOrHook::of, ProbeRules::handlerCount),
            Rule.each("api/empty-command", ProbeOrHook::of, ProbeRules::emptyCommand),
            Rule.each("api/bad-probe-header", ProbeOrHook::of, ProbeRules::badProbeHeader),
            Rule.each("api/bad-probe-port", ProbeOrHook::of, ProbeRules::badProbePort),
            Rule.each("api/probe-port-missing", ProbeOrHook::of, ProbeRules::probePortMissing),
            Rule.each("api/probe-overlaps-itself", ProbeOrHook::of, ProbeRules::probeOverlapsItself),
            Rule.eachContainer("api/success-threshold", ProbeRules::successThreshold),
            Rule.eachContainer("api/readiness-grace", ProbeRules::readinessGrace),
            Rule.eachWorkload("api/init-container-probe", ProbeRules::initContainerProbe),
            Rule.each("api/hook-outlasts-grace", ProbeOrHook::of, ProbeRules::hookOutlastsGrace));

    private static final List<String> OF_PROBES = List.of("exec", "httpGet", "tcpSocket", "grpc");
    private static final List<String> OF_HOOKS = List.of("exec", "httpGet", "tcpSocket", "sleep");

    private static final int LAST_PORT = 65535;

    /** The release from which a hook may sleep 0 seconds. */
    private static final int ZERO_ALLOWED = 33;

    private static final Pattern FIRST_SLEEP =
            Pattern.compile("\\s*(?:exec\\s+)?(?:/bin/)?sleep\\s+(\\d{1,9})s?\\b(?!\\.|\\s*&(?!&)).*", Pattern.DOTALL);

    /**
     * What the kubelet runs to learn how a container is, or when it starts and stops: a probe or a lifecycle hook.
     */
    private record ProbeOrHook(Workload workload, Container container, Field field) {
        /** The probes and hooks of every container. */
        static Stream<ProbeOrHook> of(Input input) {
            return input.workloads().stream().flatMap(workload -> workload.spec().allContainers().stream()
                    .flatMap(container -> container.handlers().values().stream()
                            .map(field -> new ProbeOrHook(workload, container, field))));
        }

        boolean isProbe() {
            return field.path().endsWith("Probe");
        }

        /** How many seconds the pod has to stop, its hooks included. */
        long grace() {
            return workload.spec().at("terminationGracePeriodSeconds").integer().orElse(30);
        }

        /** The ports that it connects to, each a number or a name. */
        List<Field> ports() {
            return Stream.of(field.at("httpGet", "port"), field.at("tcpSocket", "port"))
                    .filter(Field::exists)
                    .toList();
        }
    }

    private static void handlerCount(ProbeOrHook handler, Findings findings) {
        Field field = handler.field();
        List<String> known = handler.isProbe() ? OF_PROBES : OF_HOOKS;
        List<String> given =
                known.stream().filter(name -> field.at(name).exists()).toList();
        if (given.isEmpty()) {
            findings.add(field, "there is no handler", "Write one of " + String.join(", ", known) + ".");
        } else if (given.size() > 1) {
            findings.add(
                    field,
                    "there are " + given.size() + " handlers: " + String.join(", ", given),
                    "Keep one of them; a chart that merges a default handler with yours needs the default set to"
                            + " null.");
        }
    }

    private static void emptyCommand(ProbeOrHook handler, Findings findings) {
        Field command = handler.field().at("exec", "command");
        if (handler.field().at("exec").exists() && command.isEmptyOrAbsent()) {
            findings.add(command, "exec has no command");
        }
    }

    private static void badProbeHeader(ProbeOrHook handler, Findings findings) {
        for (Field header : handler.field().at("httpGet", "httpHeaders").items()) {
            Field name = header.at("name");
            if (name.text().filter(text -> !text.matches("[-A-Za-z0-9]+")).isPresent()) {
                findings.add(name, quoted(name.textOrEmpty()) + " is not a valid name of an HTTP header");
            }
        }
    }

    private static void badProbePort(ProbeOrHook handler, Findings findings) {
        for (Field port : handler.ports()) {
            long number = port.integer().orElse(1);
            if (number < 1 || number > LAST_PORT) {
                findings.add(port, number + " is not a port");
            }
            findings.checkName(
                    port,
                    NameFormat.PORT_NAME,
                    port.textOrEmpty().matches("\\d+")
                            ? "Write the number without quotes."
                            : "Write the name of a port of the container.");
        }
    }

    private static void probePortMissing(ProbeOrHook handler, Findings findings) {
        List<String> declared = handler.container().ports().stream()
                .map(Container.Port::name)
                .filter(name -> !name.isEmpty())
                .toList();
        for (Field port : handler.ports()) {
            String name = port.textOrEmpty();
            // The rule bad-probe-port reports invalid names.
            if (!declared.contains(name) && NameFormat.PORT_NAME.fault(name).isEmpty()) {
                findings.add(
                        port,
                        "the container has no port " + quoted(name)
                                + (declared.isEmpty()
                                        ? ", and none of its ports has a name"
                                        : ", only " + String.join(", ", declared)),
                        SimilarWord.didYouMean(name, declared)
                                .orElse("Write the name of a port of this container, or a number."));
            }
        }
    }

    private static void probeOverlapsItself(ProbeOrHook handler, Findings findings) {
        Field field = handler.field().at("timeoutSeconds");
        long timeout = positive(field, 1);
        long period = positive(handler.field().at("periodSeconds"), 10);
        if (handler.isProbe() && timeout > period) {
            findings.add(field, "the timeout is " + timeout + " seconds, and the period " + period);
        }
    }

    /** Zero becomes the default, as an absent number does. */
    private static long positive(Field seconds, long otherwise) {
        long given = seconds.integer().orElse(0);
        return given > 0 ? given : otherwise;
    }

    private static void successThreshold(Container container, Findings findings) {
        for (String probe : List.of("livenessProbe", "startupProbe")) {
            Field threshold = container.at(probe, "successThreshold");
            // Zero becomes the default.
            if (threshold.integer().orElse(1) > 1) {
                findings.add(threshold, "successThreshold is " + threshold.written());
            }
        }
    }

    private static void readinessGrace(Container container, Findings findings) {
        Field grace = container.at("readinessProbe", "terminationGracePeriodSeconds");
        if (grace.exists()) {
            findings.add(grace, "a readiness probe cannot have a terminationGracePeriodSeconds");
        }
    }

    private static void initContainerProbe(Workload workload, Findings findings) {
        for (Container container : workload.spec().initContainers()) {
            for (String key : List.of("livenessProbe", "readinessProbe", "startupProbe", "lifecycle")) {
                if (!container.isSidecar() && container.at(key).exists()) {
                    findings.add(
                            container.at(key),
                            "the init container '" + container.name() + "' runs to its end and cannot have a " + key);
                }
            }
        }
    }

    private static void hookOutlastsGrace(ProbeOrHook hook, Findings findings) {
        if (hook.isProbe()) {
            return;
        }
        Field seconds = hook.field().at("sleep", "seconds");
        long asked = hook.field().at("sleep").exists() && !seconds.exists()
                ? 0
                : seconds.integer().orElse(-1);
        if (asked > hook.grace()) {
            findings.add(seconds, "sleeps " + asked + " seconds, and the pod has " + hook.grace() + " to stop");
        } else if (asked == 0 && findings.input().minor() < ZERO_ALLOWED) {
            findings.add(
                    seconds,
                    "sleeps 0 seconds, which Kubernetes accepts only from version 1." + ZERO_ALLOWED + " on",
                    "Remove the hook.");
        }
        Field command = hook.field().at("exec", "command");
        long slept = sleep(command.words());
        // The grace period does not run while a container starts.
        if (hook.field().path().endsWith("preStop") && slept >= Math.max(1, hook.grace())) {
            findings.add(
                    Severity.WARNING,
                    command,
                    "sleeps " + slept + " seconds first, and the pod has " + hook.grace() + " to stop",
                    "Raise terminationGracePeriodSeconds above the sleep and the time to stop, or sleep less.");
        }
    }

    /** How long a command sleeps before all else, 0 if it does not: {@code sleep 5}, {@code sh -c 'sleep 5; ...'}. */
    private static long sleep(List<String> command) {
        boolean shell = command.size() == 3
                && command.get(0).endsWith("sh")
                && command.get(1).endsWith("c");
        Matcher sleep = FIRST_SLEEP.matcher(shell ? command.get(2) : String.join(" ", command));
        return sleep.matches() ? Long.parseLong(sleep.group(1)) : 0;
    }
}
