package redisha.compare;

import java.util.List;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.finding.Suppressed;
import redisha.validate.ValidationReport;

/** The verdict about the change of one release. Each way to compare ends in one of these. */
public sealed interface Comparison {
    /**
     * The release is new, or survives the change.
     *
     * @param how a clause about the release
     * @param warnings what is still worth a look
     */
    record Safe(Revision release, String how, List<Finding> warnings, List<Suppressed> accepted) implements Comparison {
        Safe(Revision release, String how) {
            this(release, how, List.of(), List.of());
        }
    }

    /** @param found has an error */
    record Unsafe(Revision release, List<Finding> found, List<Suppressed> accepted) implements Comparison {}

    /**
     * @param reason the error that says what is missing; none if the values accept it
     * @param found what the parts that could be compared show
     */
    record NotMade(Revision release, List<Finding> reason, List<Finding> found, List<Suppressed> accepted)
            implements Comparison {}

    Revision release();

    /** The findings that the values of the release accept. */
    List<Suppressed> accepted();

    default List<Finding> findings() {
        return switch (this) {
            case Safe(Revision release, String how, List<Finding> warnings, var _) -> {
                Finding note = new Finding(
                        ValidationReport.SAFE, Severity.INFO, release.where(), "", release.name() + " " + how, "");
                yield Stream.concat(Stream.of(note.about(release.name().id())), warnings.stream())
                        .toList();
            }
            case Unsafe(var _, List<Finding> found, var _) -> found;
            case NotMade(var _, List<Finding> reason, List<Finding> found, var _) ->
                Stream.concat(reason.stream(), found.stream()).toList();
        };
    }
}
