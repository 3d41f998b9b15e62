package redisha.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.UserError;
import redisha.model.Release;
import redisha.model.Target;
import redisha.render.Derivation;
import redisha.render.Templates;
import redisha.values.Key;
import redisha.values.MergedValues;
import redisha.values.ShortKey;
import redisha.values.ValuesSchema;
import redisha.yaml.Placeholder;
import redisha.yaml.Tree;

/** Runs the stages of {@code templates/checks/index.ftl}, and gives each finding its place. */
public final class Checks {
    /** Of all findings but those whose id is a rule of its own. */
    private static final String RULE = "values/meaning";

    private static final String UNKNOWN_KEY = "values/unknown-key";

    private final MergedValues values;
    private final Facts facts;
    private final Map<String, Position> places = new HashMap<>();
    private final Map<String, Object> model = new HashMap<>();

    private Checks(MergedValues values, Facts facts) {
        this.values = values;
        this.facts = facts;
    }

    /** A check that also looks for directives with which a server does not start. */
    public static Function<Tree, List<Finding>> ofDirectives(Function<Tree, List<Finding>> first, ValuesSchema schema) {
        return after(first, schema, List.of("directives"));
    }

    /** The same check, which takes placeholders, and nothing else. */
    public static Function<Tree, List<Finding>> ofTypes(Function<Tree, List<Finding>> first, ValuesSchema schema) {
        return tree -> first.apply(tree).stream()
                .filter(finding -> !isAllowedPlaceholder(finding, tree, schema))
                .toList();
    }

    /** A check that also runs all checks that need nothing but the values. */
    public static Function<Tree, List<Finding>> ofValues(Function<Tree, List<Finding>> first, ValuesSchema schema) {
        return after(first, schema, List.of("directives", "values"));
    }

    /**
     * The release that the values describe.
     *
     * @param warnings receives what is wrong but stops nothing
     * @throws UserError with every contradiction in the values
     */
    public static Release release(Target target, MergedValues values, List<Finding> warnings) {
        List<Finding> findings = new ArrayList<>();
        Release release = Derivation.release(target, values, findings);
        Checks checks = new Checks(values, new Facts(ValuesSchema.load()));
        checks.read();
        checks.model.put("release", release.derived());
        checks.places.put("release name", Position.of("release name " + target.release()));
        findings.addAll(checks.run("release"));
        findings.sort(null);
        if (findings.stream().anyMatch(finding -> finding.severity() == Severity.ERROR)) {
            throw new UserError(findings);
        }
        // Beside a refusal, advice about what else the values could do would only distract.
        List<Finding> halves = checks.run("halves");
        List<Finding> refused = halves.stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .toList();
        findings.addAll(refused.isEmpty() ? halves : refused);
        findings.sort(null);
        if (!refused.isEmpty()) {
            throw new UserError(findings);
        }
        warnings.addAll(findings);
        return release;
    }

    /** The stages run once all values have the right type. A value that was refused gets no second message. */
    private static Function<Tree, List<Finding>> after(
            Function<Tree, List<Finding>> first, ValuesSchema schema, List<String> stages) {
        return tree -> {
            List<Finding> findings = new ArrayList<>(ofTypes(first, schema).apply(tree));
            if (findings.stream().allMatch(finding -> finding.rule().equals(UNKNOWN_KEY))) {
                Tree.Mapping root = (Tree.Mapping) tree;
                Checks checks = new Checks(new MergedValues(root, root, List.of()), new Facts(schema));
                Input input = checks.read();
                // "redisha values" and "explain" need not start FreeMarker for nothing.
                for (String stage : stages.size() == 1 && input.lineNames().isEmpty() ? List.<String>of() : stages) {
                    Set<Position> refused = findings.stream()
                            .filter(finding -> finding.severity() == Severity.ERROR)
                            .map(Finding::where)
                            .collect(Collectors.toSet());
                    checks.run(stage).stream()
                            .filter(finding -> !refused.contains(finding.where()))
                            .forEach(findings::add);
                }
            }
            return findings;
        };
    }

    private static boolean isAllowedPlaceholder(Finding finding, Tree values, ValuesSchema schema) {
        return finding.rule().equals("values/pattern")
                && schema.key(finding.subject()).filter(Key::takesPlaceholder).isPresent()
                && values instanceof Tree.Mapping root
                && Placeholder.isIn(new MergedValues(root, root, List.of()).text(finding.subject()));
    }

    private Input read() {
        Input input = Input.of(values, facts.defaults(), places);
        model.put("values", values.root().plain());
        model.put("input", input);
        model.put("facts", facts);
        return input;
    }

    private List<Finding> run(String stage) {
        model.put("checkStage", stage);
        return Templates.rows("checks/index", model).stream()
                .distinct()
                .filter(fields -> !isIgnored((String) fields.get(0)))
                .map(this::finding)
                .toList();
    }

    /** An ignored unknown key stays a warning, as with --lenient. */
    private boolean isIgnored(String id) {
        return !id.equals(UNKNOWN_KEY)
                && !facts.binding().contains(id)
                && !values.reasonToIgnore(id).isEmpty();
    }

    /** @param fields as the macro {@code finding} of {@code lib.ftl} writes them */
    private Finding finding(List<?> fields) {
        String id = (String) fields.get(0);
        String key = (String) fields.get(2);
        String at = fields.get(5).equals("") ? key : (String) fields.get(5);
        Severity unlessError = (Boolean) fields.get(6) ? Severity.INFO : Severity.WARNING;
        return new Finding(
                id.contains("/") ? id : RULE,
                (Boolean) fields.get(1) ? Severity.ERROR : unlessError,
                places.containsKey(at) ? places.get(at) : where(at),
                key,
                (String) fields.get(3),
                (fields.get(4) + " [" + id + "]").strip());
    }

    /** The id that {@code ignoreChecks} takes for a finding: that of its check, or else its rule. */
    public static String idOf(Finding finding) {
        String hint = finding.hint();
        return finding.rule().equals(RULE) && hint.endsWith("]")
                ? hint.substring(hint.lastIndexOf('[') + 1, hint.length() - 1)
                : finding.rule();
    }

    /** Whether the value of a finding is right, and only lacks others to do all of its job. */
    public static boolean isAboutAHalf(Finding finding) {
        return Facts.halves().contains(idOf(finding));
    }

    /** The path may have one item of a list in it: {@code acl.users[0].name}. */
    private Position where(String path) {
        String[] parts = path.split("(?<!\\\\)\\[|(?<=\\d)]\\.?");
        if (parts.length == 1 || !parts[1].matches("\\d+")) {
            return ShortKey.origin(values.where(path), values);
        }
        Tree item = values.items(parts[0]).get(Integer.parseInt(parts[1]));
        return parts.length > 2 && item instanceof Tree.Mapping map
                ? map.get(parts[2]).where()
                : item.where();
    }
}
