package redisha.values;

import java.util.function.Predicate;
import redisha.yaml.Tree;

/**
 * How to recognize the values of a chart in a file that may hold more.
 *
 * @param title how messages call the chart
 * @param name whether the key of a section, or a chart's name without its repository, stands for it
 * @param shape whether a map with another key holds its values: a subchart can have an alias
 * @param whole whether a whole document is its values
 */
public record SearchedChart(
        String title, Predicate<String> name, Predicate<Tree.Mapping> shape, Predicate<Tree.Mapping> whole) {

    SearchedChart byNameOnly() {
        return new SearchedChart(title, name, map -> false, whole);
    }
}
