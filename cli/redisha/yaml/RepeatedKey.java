package redisha.yaml;

import java.util.List;
import redisha.finding.Finding;
import redisha.finding.UserError;

/**
 * A key that a map has twice. Whoever reads only a part of a text decides whether that matters.
 *
 * @param error stands at the key whose value is in the tree: the last one, as in Helm
 */
public record RepeatedKey(String name, Finding error) {

    /** The same error as that of a reader that tolerates none of them. */
    public static UserError refusal(List<RepeatedKey> keys) {
        return Problems.error(keys.stream().map(RepeatedKey::error).toList());
    }
}
