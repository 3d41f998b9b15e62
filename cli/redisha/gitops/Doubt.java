package redisha.gitops;

import java.util.List;
import java.util.Optional;
import redisha.check.Basis;
import redisha.check.Checks;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.gitops.Unseen.Reach;
import redisha.repository.GoTemplate;

/**
 * Decides how severe the findings of a release are when something about it is not known. A value that is wrong whoever
 * reads it is an error. Any other error that the unknown could undo is a warning, and a warning about a file that may not
 * be used at all is a note. No finding is dropped, and each says why it was lowered.
 *
 * @param isOurs whether the chart is known to be redisha's
 * @param ofStandIns the errors that the files of {@link Reach#STAND_IN} have when Helm installs them without the declaration
 */
record Doubt(List<Unseen> unseen, boolean isOurs, List<Finding> ofStandIns) {
    static final String OTHER_CHART = "this may be another chart of the same name";

    Finding weighed(Finding found) {
        Optional<Finding> forEveryReader =
                ofStandIns.stream().filter(error -> isSame(error, found)).findFirst();
        Finding finding = forEveryReader.orElse(found);
        List<Unseen> undoing = unseen.stream()
                .filter(part -> mayUndo(part, finding))
                .filter(part -> part.reach() != Reach.STAND_IN || forEveryReader.isEmpty())
                .toList();
        Finding lowered = lowered(finding, undoing);
        return unseen.stream()
                .filter(part -> part.reach() == Reach.PRIVATE && lowered.severity() == Severity.WARNING)
                .map(part -> (lowered.equals(finding) ? finding.inDoubt(part.reason()) : lowered).asNote())
                .findFirst()
                .orElse(lowered);
    }

    private Finding lowered(Finding finding, List<Unseen> undoing) {
        Finding doubted = undoing.stream()
                .map(part -> finding.inDoubt(GoTemplate.shown(part.reason())))
                .findFirst()
                .orElse(finding);
        // It is normal that a part of the values lacks something. With a stand-in, no part is missing.
        if (Basis.of(finding) == Basis.ABSENCE
                && finding.severity() != Severity.INFO
                && undoing.stream().anyMatch(part -> part.reach() != Reach.STAND_IN)) {
            return doubted.asNote();
        }
        return switch (finding.severity()) {
            case ERROR -> isOurs ? doubted : finding.inDoubt(OTHER_CHART);
            case WARNING ->
                finding.rule().equals("values/meaning") || !finding.object().isEmpty() ? doubted : finding;
            case INFO -> finding;
        };
    }

    /** A refused value is left out, which may also switch off what other values need. */
    static Finding afterRefusal(Finding finding) {
        Finding doubted = finding.inDoubt("that may follow from a refused value");
        return switch (Basis.of(finding)) {
            case KEY, VALUE -> finding;
            case ABSENCE -> doubted.asNote();
            case SEVERAL -> finding.severity() == Severity.ERROR ? doubted : finding;
        };
    }

    private static boolean mayUndo(Unseen part, Finding finding) {
        Basis basis = Basis.of(finding);
        return switch (part.reach()) {
            case NOTHING, PRIVATE -> false;
            case OBJECTS -> !finding.object().isEmpty();
            case VALUES, STAND_IN ->
                basis == Basis.VALUE
                        ? part.below().stream().flatMap(Trees::places).anyMatch(finding.where()::equals)
                        : basis != Basis.KEY;
            case EVERYTHING -> true;
        };
    }

    private static boolean isSame(Finding one, Finding other) {
        return one.where().equals(other.where())
                && one.subject().equals(other.subject())
                && Checks.idOf(one).equals(Checks.idOf(other));
    }
}
