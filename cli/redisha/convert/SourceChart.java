package redisha.convert;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.finding.UserError;
import redisha.values.MergedValues;
import redisha.values.ValuesFile;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** A chart whose values can be converted, as {@code schemas/other-charts.yaml} describes it. */
record SourceChart(String name, String title, List<Tree.Mapping> steps) {
    static final String TABLES = "/schemas/other-charts.yaml";

    private static final Tree.Mapping FILE =
            ValuesFile.map(TABLES, YamlReader.read(TABLES, ValuesFile.bundled(TABLES)));
    private static final Tree.Mapping CHARTS = (Tree.Mapping) FILE.get("charts");

    /**
     * What the user is told about a setting of redis.conf that is not copied.
     *
     * @param loss for a warning; empty if the comment is enough
     */
    record LeftOut(String comment, String loss) {}

    /** Empty for a setting that is copied. */
    static Optional<LeftOut> leftOut(String directive) {
        return ((Tree.Sequence) FILE.get("left-out"))
                .items().stream()
                        .map(Tree.Mapping.class::cast)
                        .filter(row -> directive.matches(Setting.text(row.get("names"))))
                        .map(row -> new LeftOut(Setting.text(row.get("comment")), Setting.text(row.get("warn"))))
                        .findFirst();
    }

    static List<String> names() {
        return List.copyOf(CHARTS.entries().keySet());
    }

    /** @param given also in the form of Helm, such as {@code bitnami/redis} */
    static SourceChart named(String given) {
        String name = given.toLowerCase(Locale.ROOT).replace('/', '-').replaceAll("-redis$|^valkey-(?=valkey)", "");
        if (!(CHARTS.get(name) instanceof Tree.Mapping chart)) {
            throw new UserError(
                    "--chart " + given + ": redisha cannot convert this chart",
                    "Choose one of " + String.join(", ", names()) + ".");
        }
        return new SourceChart(
                name,
                Setting.text(chart.get("title")),
                steps(chart.get("steps")).toList());
    }

    private static Stream<Tree.Mapping> steps(Tree tree) {
        return tree instanceof Tree.Sequence list
                ? list.items().stream().flatMap(item -> steps(item))
                : Stream.of((Tree.Mapping) tree);
    }

    /** How many of the keys in one list of {@code signs} these values have. */
    static long signs(String list, Tree.Mapping values) {
        return new Setting(list, ((Tree.Mapping) FILE.get("signs")).get(list))
                .texts().stream()
                        .flatMap(SourceChart::keys)
                        .filter(key -> at(values, key) != null)
                        .count();
    }

    /** The value of a dotted key, or null. */
    static Tree at(Tree.Mapping values, String key) {
        return new MergedValues(values, values, List.of()).at(key);
    }

    /** {@code (a|b).c} stands for {@code a.c} and {@code b.c}. */
    static Stream<String> keys(String pattern) {
        int open = pattern.indexOf('(');
        int close = pattern.indexOf(')');
        return open < 0
                ? Stream.of(pattern)
                : Stream.of(pattern.substring(open + 1, close).split("\\|"))
                        .flatMap(one -> keys(pattern.substring(0, open) + one + pattern.substring(close + 1)));
    }
}
