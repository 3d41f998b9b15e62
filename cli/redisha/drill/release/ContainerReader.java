package redisha.drill.release;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;
import redisha.drill.release.DrillContainer.Action;
import redisha.drill.release.DrillContainer.Probe;
import redisha.finding.UserError;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Quantity;

/**
 * Reads containers with all that their images, ConfigMaps and Secrets give them.
 *
 * @param notes takes a sentence for each container that cannot run here, which is left out
 */
record ContainerReader(ConfigData data, Consumer<String> notes) {

    /** Init containers that prepare their node are left out. */
    Optional<DrillContainer> readInit(Container container) {
        Field security = container.at("securityContext");
        if (security.at("privileged").isTrue() || security.at("runAsUser").integerOr(1) == 0) {
            notes.accept("Init container " + container.name() + " is left out: it works on the node, as root.");
            return Optional.empty();
        }
        return read(container);
    }

    Optional<DrillContainer> read(Container container) {
        Optional<ImageDefaults> image = ImageDefaults.of(container.image(), container.command());
        if (image.isEmpty()) {
            notes.accept("Container " + container.name() + " is left out: no program here can replace its image "
                    + container.image() + ".");
        }
        return image.map(defaults -> read(container, defaults));
    }

    private DrillContainer read(Container container, ImageDefaults image) {
        List<String> command = image.command(container.command(), container.args());
        if (command.isEmpty()) {
            throw new UserError(
                    container.where(),
                    container + ": what its image runs is not known",
                    "Give the container a command.");
        }
        Map<String, Integer> ports = new LinkedHashMap<>();
        for (Container.Port port : container.ports()) {
            int number = port.field().at("containerPort").integerOr(0);
            ports.put(port.name().isEmpty() ? Integer.toString(number) : port.name(), number);
        }
        return new DrillContainer(
                container.name(),
                command,
                container.at("workingDir").text().orElse(image.workingDirectory()),
                variables(container),
                container.at("volumeMounts").items().stream()
                        .map(ContainerReader::mount)
                        .toList(),
                ports,
                new DrillContainer.Probes(
                        probe(container.at("startupProbe"), ports),
                        probe(container.at("readinessProbe"), ports),
                        probe(container.at("livenessProbe"), ports)),
                new DrillContainer.Hooks(
                        action(container.at("lifecycle", "postStart"), ports),
                        action(container.at("lifecycle", "preStop"), ports)),
                image.stopSignal(),
                ImageDefaults.hasBusyBox(container.image()));
    }

    private static DrillContainer.Mount mount(Field mount) {
        return new DrillContainer.Mount(
                mount.at("name").textOrEmpty(),
                mount.at("mountPath").textOrEmpty(),
                mount.at("subPath").textOrEmpty(),
                mount.at("readOnly").isTrue());
    }

    /** Those of {@code envFrom} come first, so that {@code env} wins over them and may refer to them. */
    private List<ContainerEnvironment.Variable> variables(Container container) {
        List<ContainerEnvironment.Variable> variables = new ArrayList<>();
        for (Field source : container.at("envFrom").items()) {
            String prefix = source.at("prefix").textOrEmpty();
            Stream.of(
                            data.allValues("ConfigMap", source.at("configMapRef")),
                            data.allValues("Secret", source.at("secretRef")))
                    .forEach(values -> values.forEach(
                            (key, value) -> variables.add(new ContainerEnvironment.Value(prefix + key, value))));
        }
        container.at("env").items().forEach(each -> variable(each, container).ifPresent(variables::add));
        return variables;
    }

    private Optional<ContainerEnvironment.Variable> variable(Field variable, Container container) {
        String name = variable.at("name").textOrEmpty();
        Field from = variable.at("valueFrom");
        if (!from.exists()) {
            return Optional.of(
                    new ContainerEnvironment.Text(name, variable.at("value").textOrEmpty()));
        }
        if (from.at("secretKeyRef").exists()) {
            return data.value("Secret", from.at("secretKeyRef"))
                    .map(value -> new ContainerEnvironment.Value(name, value));
        }
        if (from.at("configMapKeyRef").exists()) {
            return data.value("ConfigMap", from.at("configMapKeyRef"))
                    .map(value -> new ContainerEnvironment.Value(name, value));
        }
        return Optional.of(
                from.at("fieldRef").exists()
                        ? new ContainerEnvironment.PodField(
                                name, from.at("fieldRef", "fieldPath").textOrEmpty())
                        : new ContainerEnvironment.Value(name, amount(from.at("resourceFieldRef"), container)));
    }

    /** Rounded up, as the kubelet does. An amount that the container does not have is 0. */
    private static String amount(Field reference, Container container) {
        Field amount = container
                .at("resources")
                .at(reference.at("resource").textOrEmpty().split("\\.", 2));
        BigDecimal divisor = Quantity.at(reference.at("divisor"))
                .filter(given -> !given.isZero())
                .map(Quantity::number)
                .orElse(BigDecimal.ONE);
        return Quantity.at(amount)
                .map(given ->
                        given.number().divide(divisor, 0, RoundingMode.CEILING).toPlainString())
                .orElse("0");
    }

    private static Optional<Probe> probe(Field probe, Map<String, Integer> ports) {
        Field grace = probe.at("terminationGracePeriodSeconds");
        return action(probe, ports)
                .map(action -> new Probe(
                        action,
                        probe.at("initialDelaySeconds").integerOr(0),
                        Math.max(1, probe.at("periodSeconds").integerOr(10)),
                        Math.max(1, probe.at("timeoutSeconds").integerOr(1)),
                        Math.max(1, probe.at("successThreshold").integerOr(1)),
                        Math.max(1, probe.at("failureThreshold").integerOr(3)),
                        grace.exists() ? OptionalInt.of(grace.integerOr(0)) : OptionalInt.empty()));
    }

    private static Optional<Action> action(Field handler, Map<String, Integer> ports) {
        if (!handler.exists()) {
            return Optional.empty();
        }
        if (handler.at("exec").exists()) {
            return Optional.of(new Action.Exec(handler.at("exec", "command").words()));
        }
        if (handler.at("httpGet").exists()) {
            return Optional.of(http(handler.at("httpGet"), ports));
        }
        if (handler.at("tcpSocket").exists()) {
            Field tcp = handler.at("tcpSocket");
            return Optional.of(new Action.Tcp(tcp.at("host").textOrEmpty(), port(tcp.at("port"), ports)));
        }
        if (handler.at("sleep").exists()) {
            return Optional.of(new Action.Sleep(handler.at("sleep", "seconds").integerOr(0)));
        }
        throw new UserError(
                handler.where(),
                handler + " does something that the drill cannot do",
                "It knows exec, httpGet, tcpSocket and sleep.");
    }

    private static Action http(Field get, Map<String, Integer> ports) {
        Map<String, String> headers = new LinkedHashMap<>();
        get.at("httpHeaders")
                .items()
                .forEach(header -> headers.put(
                        header.at("name").textOrEmpty(), header.at("value").textOrEmpty()));
        return new Action.Http(
                get.at("scheme").textOrEmpty().equalsIgnoreCase("HTTPS"),
                get.at("host").textOrEmpty(),
                port(get.at("port"), ports),
                get.at("path").text().orElse("/"),
                headers);
    }

    private static int port(Field port, Map<String, Integer> ports) {
        if (port.integer().isPresent()) {
            return port.integerOr(0);
        }
        Integer named = ports.get(port.textOrEmpty());
        if (named == null) {
            throw new UserError(
                    port.where(),
                    port + ": the container has no port '" + port.written() + "'",
                    "Name one of its ports: " + String.join(", ", ports.keySet()) + ".");
        }
        return named;
    }
}
