package redisha.support;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A step of a way into an object such as {@code data.'redis.conf'} or {@code spec.containers[redis].args[0]}: a key, bare
 * or in single quotes, or an item in brackets.
 *
 * @param name the key; of an item its index or the {@code name} that it has
 */
record PathStep(String name, boolean item) {
    /** One step: a key in quotes, an item, or a bare key. */
    static final Pattern PATTERN = Pattern.compile("\\.?(?:'([^']*)'|\\[([^]]*)]|([^.'\\[\\]]+))");

    static List<PathStep> way(String path) {
        return PATTERN.matcher(path)
                .results()
                .map(step -> step.group(2) == null
                        ? new PathStep(step.group(1) == null ? step.group(3) : step.group(1), false)
                        : new PathStep(step.group(2), true))
                .toList();
    }

    boolean isIndex() {
        return name.matches("\\d+");
    }
}
