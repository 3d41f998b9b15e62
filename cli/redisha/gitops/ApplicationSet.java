package redisha.gitops;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.repository.WorkTree;
import redisha.yaml.Tree;

/** Fills the elements of list generators into the template. No other generator is followed, and no function evaluated. */
record ApplicationSet(Field root) {
    private static final String SPEC = "applyNestedSelectors generators goTemplate goTemplateOptions"
            + " ignoreApplicationDifferences preservedFields strategy syncPolicy template templatePatch";
    private static final Pattern PARAMETER = Pattern.compile("\\{\\{ *(\\.?)([\\w.-]+) *}}");

    static boolean isOne(Field root) {
        return root.manifest().kind().equals("ApplicationSet");
    }

    /** One for each element, and the template itself for all other generators together. */
    Stream<Field> applications() {
        Field template = root.at("spec", "template");
        Stream<Field> listed = generators().stream()
                .filter(ApplicationSet::isPlainList)
                .flatMap(generator -> generator.at("list", "elements").items().stream())
                .map(element -> filled(template, element));
        return Stream.concat(
                listed, Stream.of(template).filter(each -> !otherGenerators().isEmpty()));
    }

    private List<Field> generators() {
        return root.at("spec", "generators").items();
    }

    private List<Field> otherGenerators() {
        return generators().isEmpty()
                ? List.of(root.at("spec"))
                : generators().stream().filter(each -> !isPlainList(each)).toList();
    }

    private static boolean isPlainList(Field generator) {
        return generator.entries().size() == 1
                && generator.at("list").entries().size() == 1
                && !generator.at("list", "elements").items().isEmpty();
    }

    private Field filled(Field template, Field element) {
        if (!(template.tree() instanceof Tree.Mapping map)) {
            return template;
        }
        Tree.Mapping result = Trees.withScalars(map, value -> {
            String text = PARAMETER.matcher(value.source()).replaceAll(found -> {
                Field direct = element.at(found.group(2));
                Field given =
                        direct.exists() ? direct : element.at(found.group(2).split("\\."));
                boolean isFilled = given.tree() instanceof Tree.Scalar && hasRightSyntax(found);
                return Matcher.quoteReplacement(isFilled ? given.written() : found.group());
            });
            return text.equals(value.source()) ? value : new Tree.Scalar(text, text, true, value.where());
        });
        return new Field(template.manifest(), template.path(), result, result.where());
    }

    /** @param source of one of the {@link #applications} */
    void addUnseenTo(ValueLayers values, Field source) {
        Stream.of("helm", "plugin")
                .map(source::at)
                .filter(Field::exists)
                .flatMap(settings -> Trees.scalars(settings.tree()))
                .filter(value -> value.source().contains("{{"))
                .findFirst()
                // It comes first, since it is the cause of what the readers of values have noted.
                .ifPresent(value -> values.unseen()
                        .add(0, new Unseen(value.where(), whyUnfilled(value.source()), Unseen.Reach.VALUES)));
        boolean isOfList = root.at("spec", "template", "spec").children().noneMatch(each -> has(each, source));
        if (!isOfList) {
            otherGenerators().forEach(generator -> values.unseen()
                    .add(new Unseen(
                            generator.where(), "redisha follows only plain list generators", Unseen.Reach.VALUES)));
        }
        values.addUnseen(root.at("spec", "templatePatch"), "a template makes some values");
        ToolKeys.check(values, root.at("spec"), SPEC);
    }

    /** A parameter begins with a dot if, and only if, the template is one of Go. */
    private boolean hasRightSyntax(MatchResult parameter) {
        return parameter.group(1).isEmpty() != root.at("spec", "goTemplate").isTrue();
    }

    /** Only a whole value is named, since a part of a password may look like a parameter. */
    private String whyUnfilled(String value) {
        Matcher parameter = PARAMETER.matcher(value);
        return parameter.matches() && otherGenerators().isEmpty() && hasRightSyntax(parameter)
                ? "an element of its list has no '" + parameter.group(2) + "'"
                : "a generator or a function fills in a value";
    }

    private static boolean has(Field sources, Field source) {
        return ValueLayers.listed(sources).anyMatch(each -> each.tree() == source.tree());
    }

    /** Whether an expression in the path or chart of a source may choose redisha's chart. */
    boolean mayChooseOurChart(Field source, WorkTree tree) {
        return !generators().isEmpty()
                && tree.tops(source).stream()
                        .anyMatch(
                                top -> new GeneratedName(root.at("spec", "generators"), source, tree, top).mayBeOurs());
    }
}
