package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Selector;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;

/** The ServiceMonitors and PrometheusRules of the Prometheus operator. */
final class MonitoringRules {
    static final List<Rule> RULES = List.of(
            Rule.eachObject("api/bad-prometheus-rule", MonitoringRules::badPrometheusRule, "PrometheusRule"),
            Rule.eachObject("api/rule-group-twice", MonitoringRules::ruleGroupTwice, "PrometheusRule"),
            Rule.eachObject("api/monitor-port-missing", MonitoringRules::monitorPortMissing, "ServiceMonitor"),
            Rule.eachObject("api/monitor-selects-nothing", MonitoringRules::monitorSelectsNothing, "ServiceMonitor"),
            Rule.eachObject(
                    "api/scrape-timeout-over-interval", MonitoringRules::scrapeTimeoutOverInterval, "ServiceMonitor"));

    private static final Pattern DURATION = Pattern.compile(
            "0|(?=.)(?:(\\d+)y)?(?:(\\d+)w)?(?:(\\d+)d)?(?:(\\d+)h)?(?:(\\d+)m)?(?:(\\d+)s)?(?:(\\d+)ms)?");
    private static final long[] UNITS = {31_536_000_000L, 604_800_000L, 86_400_000L, 3_600_000L, 60_000L, 1_000L, 1L};

    private static void badPrometheusRule(Manifest object, Findings findings) {
        for (Field group : object.at("spec", "groups").items()) {
            checkDuration(group.at("interval"), findings);
            group.at("rules").items().forEach(rule -> badPrometheusRule(rule, findings));
        }
    }

    private static void badPrometheusRule(Field rule, Findings findings) {
        if (rule.at("expr").exists() && rule.at("expr").written().isBlank()) {
            findings.add(rule.at("expr"), "expr is empty");
        }
        boolean alerts = !rule.at("alert").isEmptyOrAbsent();
        boolean records = !rule.at("record").isEmptyOrAbsent();
        if (alerts == records) {
            findings.add(rule, alerts ? "the rule has alert and record" : "the rule has neither alert nor record");
        }
        for (String key : List.of("for", "keep_firing_for")) {
            Field field = rule.at(key);
            if (!field.isEmptyOrAbsent() && records && !alerts) {
                findings.add(field, key + " in a recording rule", "Remove " + key + ".");
            }
            checkDuration(field, findings);
        }
    }

    private static void checkDuration(Field field, Findings findings) {
        String text = field.textOrEmpty();
        if (!text.isEmpty() && millis(text).isEmpty()) {
            findings.add(field, quoted(text) + " is not a duration", "Write a duration such as 30s, 5m or 1h30m.");
        }
    }

    /** A duration of Prometheus such as {@code 1m30s} in milliseconds; empty when the text is something else. */
    static OptionalLong millis(String text) {
        Matcher matcher = DURATION.matcher(text);
        if (!matcher.matches()) {
            return OptionalLong.empty();
        }
        long sum = 0;
        for (int i = 0; i < UNITS.length; i++) {
            String count = matcher.group(i + 1);
            // More than nine digits would overflow.
            sum += count == null ? 0 : Long.parseLong(count.substring(0, Math.min(count.length(), 9))) * UNITS[i];
        }
        return OptionalLong.of(sum);
    }

    private static void ruleGroupTwice(Manifest object, Findings findings) {
        findings.checkUnique(
                object.at("spec", "groups").items(),
                "name",
                (name, earlier) -> quoted(name) + " is the name of an earlier group");
    }

    private static void monitorPortMissing(Manifest monitor, Findings findings) {
        List<ServiceSpec> services = LabelledServices.in(findings.input()).selectedBy(monitor);
        Set<String> names = services.stream()
                .flatMap(service -> service.ports().stream())
                .map(ServiceSpec.ServicePort::name)
                .collect(Collectors.toSet());
        for (Field endpoint : monitor.at("spec", "endpoints").items()) {
            Field port = endpoint.at("port");
            if (!services.isEmpty() && !port.textOrEmpty().isEmpty() && !names.contains(port.textOrEmpty())) {
                findings.ofMissingObject()
                        .add(
                                port,
                                "no Service that is selected has a port named " + quoted(port.textOrEmpty()) + "; "
                                        + services.stream()
                                                .map(service ->
                                                        service.manifest().id() + " has: " + service.portWords())
                                                .collect(Collectors.joining(", ")));
            }
        }
    }

    private static void monitorSelectsNothing(Manifest monitor, Findings findings) {
        LabelledServices services = LabelledServices.in(findings.input());
        if (!services.selectedBy(monitor).isEmpty()) {
            return;
        }
        Field field = monitor.at("spec", "selector");
        Selector selector = Selector.of(field);
        services.inSightOf(monitor)
                .filter(service -> ClosestPods.resembles(labels(service), selector))
                .min(Comparator.comparingInt(
                        service -> selector.misses(labels(service)).size()))
                .ifPresent(service -> findings.ofMissingObject()
                        .add(
                                field,
                                "no Service of this input has the labels " + selector + "; closest is " + service.id()
                                        + ", where " + String.join(" and ", selector.misses(labels(service)))));
    }

    private static Map<String, String> labels(Manifest service) {
        return service.at("metadata", "labels").texts();
    }

    private static void scrapeTimeoutOverInterval(Manifest monitor, Findings findings) {
        for (Field endpoint : monitor.at("spec", "endpoints").items()) {
            String timeout = endpoint.at("scrapeTimeout").textOrEmpty();
            String interval = endpoint.at("interval").textOrEmpty();
            if (millis(timeout).orElse(0) > millis(interval).orElse(Long.MAX_VALUE)) {
                findings.add(
                        endpoint.at("scrapeTimeout"),
                        "scrapeTimeout " + timeout + " is longer than the interval " + interval);
            }
        }
    }

    /** The Services by label, since a large input has many ServiceMonitors and many Services. */
    private static final class LabelledServices {
        private final List<ServiceSpec> all;
        private final Map<Map.Entry<String, String>, List<ServiceSpec>> byLabel = new HashMap<>();

        private LabelledServices(Input input) {
            this.all = ServiceSpec.of(input).toList();
            for (ServiceSpec service : all) {
                labels(service.manifest()).entrySet().forEach(label -> byLabel.computeIfAbsent(
                                label, key -> new ArrayList<>())
                        .add(service));
            }
        }

        static LabelledServices in(Input input) {
            return input.reading(LabelledServices.class, LabelledServices::new);
        }

        /** The Services whose own labels a ServiceMonitor selects, in the order of the input. */
        List<ServiceSpec> selectedBy(Manifest monitor) {
            Selector selector = Selector.of(monitor.at("spec", "selector"));
            return selector.labels().entrySet().stream()
                    .map(label -> byLabel.getOrDefault(label, List.of()))
                    .min(Comparator.comparingInt(List::size))
                    .orElse(all)
                    .stream()
                    .filter(service -> selector.matches(labels(service.manifest())))
                    .filter(service -> isWatched(service.manifest(), monitor))
                    .toList();
        }

        /** The Services in the namespaces where a ServiceMonitor looks. */
        Stream<Manifest> inSightOf(Manifest monitor) {
            return all.stream().map(ServiceSpec::manifest).filter(service -> isWatched(service, monitor));
        }

        private static boolean isWatched(Manifest service, Manifest monitor) {
            Field namespaces = monitor.at("spec", "namespaceSelector");
            List<String> names = namespaces.at("matchNames").words();
            return namespaces.at("any").isTrue()
                    || (names.isEmpty() ? List.of(monitor.namespace()) : names)
                            .stream().anyMatch(name -> Manifests.sameNamespace(service.namespace(), name));
        }
    }
}
