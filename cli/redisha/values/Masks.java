package redisha.values;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;

/** Refuses the stars that {@code values} and {@code convert} print for a secret, so that they never become one. */
final class Masks {
    /** A mask ends its line, or the login of an address. Stars in a comment or in a longer row are decoration. */
    private static final Pattern MASK = Pattern.compile("(?m)^(?!\\h*#).*(?<!\\*)\\*{8}(?:@|$)");

    private Masks() {}

    static List<Finding> in(Tree.Mapping values) {
        return below("", values).toList();
    }

    private static Stream<Finding> below(String path, Tree tree) {
        if (tree instanceof Tree.Mapping map) {
            return map.entries().values().stream()
                    .flatMap(entry -> below(KeyPath.child(path, entry.key()), entry.value()));
        }
        if (tree instanceof Tree.Sequence list) {
            return list.items().stream().flatMap(item -> below(path, item));
        }
        String text = ((Tree.Scalar) tree).source();
        return text.contains("*") && MASK.matcher(text).find()
                ? Stream.of(Finding.error(
                        "values/secret",
                        tree.where(),
                        path,
                        "has the stars that redisha prints in place of a secret",
                        "Write the real value; 'redisha values --show-secrets' prints it."))
                : Stream.empty();
    }
}
