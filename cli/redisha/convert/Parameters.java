package redisha.convert;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.values.SetExpression;
import redisha.values.SetOption;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;

/** The parameters of an Argo CD Application, which Helm gets as {@code --set} and {@code --set-string}. */
final class Parameters {
    /** A generator, Argo CD or envsubst replaces these before Helm sees the parameter. */
    private static final Pattern FILLED_IN_LATER = Pattern.compile("\\{\\{|\\$\\{|\\$ARGOCD_");

    private final Tree.Sequence list;
    private final String prefix;
    private final List<Setting> unread = new ArrayList<>();

    /** @param prefix of the names that are for the chart; empty unless it is a subchart */
    private Parameters(Tree.Sequence list, String prefix) {
        this.list = list;
        this.prefix = prefix;
    }

    /** Those of the source that has the values at this path of the document. */
    static Optional<Parameters> beside(Tree document, String values) {
        return below(document, "", values).findFirst();
    }

    private static Stream<Parameters> below(Tree tree, String path, String values) {
        if (!values.startsWith(path)) {
            return Stream.empty();
        }
        if (tree instanceof Tree.Sequence items) {
            return IntStream.range(0, items.items().size())
                    .boxed()
                    .flatMap(i -> below(items.items().get(i), KeyPath.item(path, i), values));
        }
        if (!(tree instanceof Tree.Mapping map)) {
            return Stream.empty();
        }
        if (SourceChart.at(map, "helm.parameters") instanceof Tree.Sequence list && Setting.isWithin(values, path)) {
            String subchart = values.substring(path.length()).replaceFirst("^\\.helm\\.values(Object)?\\.?", "");
            return Stream.of(new Parameters(list, subchart.isEmpty() ? "" : subchart + "."));
        }
        return map.entries().values().stream()
                .flatMap(entry -> below(entry.value(), KeyPath.child(path, entry.key()), values));
    }

    Position where() {
        return list.where();
    }

    /** The values with the parameters over them. Argo CD gives Helm all typed ones before the strings. */
    Tree.Mapping over(Tree.Mapping values) {
        Tree.Mapping result = values;
        for (Tree item : list.items().stream()
                .sorted(Comparator.comparing(Parameters::option))
                .toList()) {
            String name = Setting.text(field(item, "name"));
            if (name.startsWith(prefix)) {
                result = set(result, name.substring(prefix.length()), item);
            } else if (name.startsWith("global.")) {
                result = set(result, name, item);
            }
        }
        return result;
    }

    private Tree.Mapping set(Tree.Mapping values, String key, Tree item) {
        if (field(item, "value") instanceof Tree.Scalar value
                && !key.contains("=")
                && !FILLED_IN_LATER.matcher(key + value.source()).find()) {
            try {
                return SetExpression.of(option(item), key, item.where(), value.source(), value.where())
                        .over(values);
            } catch (UserError notAsForSet) {
                // Its message may show a password, so the parameter is only named.
            }
        }
        unread.add(new Setting(key.replaceFirst("(?s)=.*", ""), item));
        return values;
    }

    /** Those that {@link #over} has left out. */
    List<Setting> unread() {
        return unread;
    }

    private static SetOption option(Tree item) {
        return Setting.text(field(item, "forceString")).equals("true") ? SetOption.STRING : SetOption.TYPED;
    }

    private static Tree field(Tree item, String name) {
        return item instanceof Tree.Mapping map ? map.get(name) : null;
    }
}
