package redisha.render;

import freemarker.template.TemplateMethodModelEx;
import freemarker.template.TemplateModelException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.model.Target;
import redisha.values.MergedValues;
import redisha.values.expression.Expression;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/**
 * What templates ask about the values and the cluster, and what redisha and Helm each find out in their own way.
 * {@code templates/chart/_questions.tpl} has a named template for each function.
 *
 * @param scope what the expressions in the values can read
 * @param findings receives the texts that cannot be evaluated
 */
record Questions(Target target, MergedValues values, Expression.Scope scope, List<Finding> findings) {
    private static final String RULE = "values/meaning";
    private static final List<String> NAMES = List.of(
            "evaluatedText", "evaluatedList", "evaluatedMap", "settingsIn", "isGiven", "isDecided", "clusterOffers");

    /** The variable {@code values}, and the functions by their names. */
    Map<String, Object> model() {
        Map<String, Object> model = new HashMap<>();
        model.put("values", scope.values());
        for (String name : NAMES) {
            model.put(name, new Question(this, name));
        }
        return model;
    }

    private record Question(Questions questions, String name) implements TemplateMethodModelEx {
        @Override
        @SuppressWarnings("rawtypes")
        public Object exec(List arguments) throws TemplateModelException {
            return questions.answer(name, Functions.text(arguments));
        }
    }

    /** @param subject the path of a key, or the version of an API */
    private Object answer(String question, String subject) {
        return switch (question) {
            case "evaluatedText" -> evaluatedText(subject);
            case "evaluatedList" -> evaluatedItems(subject, listAt(subject));
            case "evaluatedMap" -> evaluatedMap(subject);
            case "settingsIn" -> settingsIn(subject);
            case "isGiven" -> !values.where(subject).isBuiltIn();
            case "isDecided" -> !values.where(subject).isBuiltIn() && !values.isLeftEmpty(subject);
            case "clusterOffers" -> target.offers(subject);
            default -> throw new IllegalStateException("there is no question " + question);
        };
    }

    /** The path may have one item of a list in it: {@code networkPolicy.egressRules[0].selectors}. */
    private Tree listAt(String path) {
        String[] parts = path.split("\\[|]\\.");
        return parts.length == 1
                ? values.at(path)
                : ((Tree.Mapping) values.items(parts[0]).get(Integer.parseInt(parts[1]))).get(parts[2]);
    }

    /** The name and the value of each line that a map of directives gives, in the order of its keys. A list gives several. */
    private List<Map<String, String>> settingsIn(String path) {
        List<Map<String, String>> settings = new ArrayList<>();
        new TreeMap<>(values.entries(path)).forEach((name, value) -> {
            for (Tree item : value instanceof Tree.Sequence list ? list.items() : List.of(value)) {
                if (item.plain() != null) {
                    settings.add(Map.of("name", name, "value", MergedValues.asDirective((Tree.Scalar) item)));
                }
            }
        });
        return settings;
    }

    /** The text with its Helm expressions evaluated, empty when there is none. */
    private String evaluatedText(String path) {
        String text = values.text(path);
        if (!Expression.isTemplated(text)) {
            return text;
        }
        try {
            return Expression.evaluate(text, values.where(path), scope);
        } catch (UserError error) {
            add(path, values.where(path), error);
            return "";
        }
    }

    /**
     * A list whose texts, at any depth, are evaluated.
     *
     * @param subject how messages name the list
     */
    List<Object> evaluatedItems(String subject, Tree list) {
        return list instanceof Tree.Sequence sequence
                ? sequence.items().stream()
                        .map(item -> evaluated(subject, item))
                        .toList()
                : List.of();
    }

    /** A block given as a map, or as a text that becomes YAML once its expressions are evaluated. */
    private Object evaluatedMap(String path) {
        if (values.at(path) instanceof Tree.Mapping) {
            return values.plain(path);
        }
        String text = evaluatedText(path);
        try {
            List<Tree> documents = YamlReader.read(values.where(path).toString(), text);
            if (documents.isEmpty() || documents.get(0).plain() == null) {
                return Map.of();
            }
            if (documents.size() == 1 && documents.get(0) instanceof Tree.Mapping map) {
                return map.plain();
            }
            findings.add(Finding.error(
                    RULE,
                    values.where(path),
                    path,
                    "is not a YAML map",
                    "Write the block as a map of keys and values."));
        } catch (UserError error) {
            add(path, values.where(path), error);
        }
        return Map.of();
    }

    private Object evaluated(String subject, Tree value) {
        if (value instanceof Tree.Mapping map) {
            Map<String, Object> all = new LinkedHashMap<>();
            map.entries()
                    .values()
                    .forEach(entry ->
                            all.put(evaluated(subject, entry.key(), entry.where()), evaluated(subject, entry.value())));
            return all;
        }
        if (value instanceof Tree.Sequence) {
            return evaluatedItems(subject, value);
        }
        return value.plain() instanceof String text ? evaluated(subject, text, value.where()) : value.plain();
    }

    private String evaluated(String subject, String text, Position where) {
        try {
            return Expression.isTemplated(text) ? Expression.evaluate(text, where, scope) : text;
        } catch (UserError error) {
            add(subject, where, error);
            return text;
        }
    }

    /** Takes over what an expression or a block of YAML in a value reported. */
    private void add(String subject, Position where, UserError error) {
        if (error.findings().isEmpty()) {
            findings.add(Finding.error("values/expression", where, subject, error.getMessage(), error.hint()));
        }
        for (Finding finding : error.findings()) {
            findings.add(Finding.error(finding.rule(), finding.where(), subject, finding.problem(), finding.hint()));
        }
    }
}
