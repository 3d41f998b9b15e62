package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.redis.RedisWords;
import redisha.validate.rule.ha.KnownDirectives.Fault;
import redisha.yaml.Tree;

/** Finds settings in values with which Redis or Sentinel would not start; in manifests, {@code ha/directive-refused} does. */
public final class SettingsCheck {
    /** Several times as many as Redis has. */
    private static final int MOST = 2000;

    private final Manifest values;
    private final List<Finding> findings = new ArrayList<>();

    private SettingsCheck(Tree.Mapping values) {
        this.values = new Manifest("values", values);
    }

    /** A check of values that also reports settings where the schema has found nothing wrong. */
    public static Function<Tree, List<Finding>> after(Function<Tree, List<Finding>> schema) {
        return tree -> {
            List<Finding> findings = new ArrayList<>(schema.apply(tree));
            List<String> refused = findings.stream().map(Finding::subject).toList();
            SettingsCheck check = new SettingsCheck((Tree.Mapping) tree);
            check.server("redis");
            check.server("sentinel");
            check.findings.stream()
                    .filter(finding -> !refused.contains(finding.subject()))
                    .forEach(findings::add);
            return findings;
        };
    }

    private void server(String server) {
        Field config = values.at(server, "config");
        if (config.entries().size()
                        + values.at(server, "customConfig")
                                .textOrEmpty()
                                .lines()
                                .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                                .count()
                > MOST) {
            throw new UserError(
                    values.at(server).where(),
                    server + " has more than " + MOST + " directives",
                    "Mount them as a file, and name it with 'include'.");
        }
        config.entries().forEach((key, field) -> {
            for (Field item : field.tree() instanceof Tree.Sequence ? field.items() : List.of(field)) {
                // A number such as 1e3 is written out later, and a line break is refused later.
                String text = item.text().orElse(item.written());
                boolean plain = item.text().isPresent() ? text.indexOf('\n') < 0 : text.matches("-?[0-9.]+");
                if (plain && !item.where().isBuiltIn()) {
                    Position name =
                            ((Tree.Mapping) config.tree()).entries().get(key).where();
                    fault(server, key, RedisWords.split(text))
                            .ifPresent(fault -> add(fault, fault.ofName() ? name : item.where(), field.path(), ""));
                }
            }
        });
        Field file = values.at(server, "customConfig");
        if (!file.textOrEmpty().isEmpty()) {
            Directives.of(List.of(ConfigText.of(server + ".conf", file)), List.of())
                    .all()
                    .forEach(line -> known().fault(line.name(), line.arguments())
                            .ifPresent(fault -> add(fault, line.field().where(), file.path(), line.name() + " ")));
        }
    }

    /** An option of Sentinel is about one master, about Sentinel, or about any server. */
    private Optional<Fault> fault(String server, String key, List<String> words) {
        if (server.equals("redis")) {
            return known().faultAsWritten(key.toLowerCase(Locale.ROOT), words);
        }
        String own = "sentinel " + key.toLowerCase(Locale.ROOT);
        if (known().knows(own) && !own.endsWith(key)) {
            return Optional.of(
                    new Fault(false, Severity.ERROR, "has capital letters in its name", "Write it in lower case."));
        }
        List<String> all = new ArrayList<>(words);
        if (known().isOfMaster(own)) {
            all.add(0, "master");
        }
        List<Fault> faults = Stream.of(
                        known().faultAsWritten(own, all), known().faultAsWritten(key.toLowerCase(Locale.ROOT), words))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(Fault::ofName).thenComparing(Fault::severity))
                .toList();
        return faults.size() < 2 ? Optional.empty() : Optional.of(faults.get(0));
    }

    private void add(Fault fault, Position where, String subject, String name) {
        String rule = fault.ofName() ? "values/unknown-key" : "values/meaning";
        findings.add(new Finding(rule, fault.severity(), where, subject, name + fault.problem(), fault.hint()));
    }

    private KnownDirectives known() {
        Field image = values.at("image");
        boolean modules = values.at("redis", "config", "loadmodule").exists()
                || values.at("redis", "customConfig").textOrEmpty().contains("loadmodule");
        return KnownDirectives.of(
                image.at("repository").textOrEmpty() + ":" + image.at("tag").textOrEmpty(), modules);
    }
}
