package redisha.report;

import java.util.List;
import java.util.Optional;
import redisha.capacity.Fit;
import redisha.capacity.Install;
import redisha.capacity.Question;
import redisha.report.Style.Colour;
import redisha.validate.ValidationReport;

/** The last paragraph of {@code check} and {@code capacity}. Its first word agrees with the exit code. A quiet report has none. */
final class Conclusion {
    private Conclusion() {}

    static String of(CapacityReport capacity, Style style) {
        return paragraph(capacity.fits(), sentences(capacity), style);
    }

    /** @param failing the findings that fail the command */
    static String of(
            ValidationReport findings, ValidationReport failing, Optional<CapacityReport> capacity, Style style) {
        boolean passes = failing.findings().isEmpty();
        String values = !passes
                ? "Fix " + Text.amount(failing.findings().size(), "finding") + " above."
                : findings.findings().isEmpty() ? "No findings." : "No finding above fails the check.";
        String cluster = capacity.map(Conclusion::sentences).orElse("No cluster was checked.");
        return paragraph(passes && capacity.map(CapacityReport::fits).orElse(true), values + " " + cluster, style);
    }

    private static String paragraph(boolean passes, String sentences, Style style) {
        String word = passes ? style.paint("Passed.", Colour.GREEN) : style.paint("Failed.", Colour.RED);
        return style.detail() == Style.Detail.QUIET ? "" : "\n" + word + " " + sentences + "\n";
    }

    private static String sentences(CapacityReport report) {
        String nodes = Text.amount(report.picture().size(), "node");
        String verdict =
                switch (report.verdict(Question.install)) {
                            case FITS -> "The release fits on " + nodes + afterwards(report);
                            case LUCK -> "The release fits on " + nodes + " only with luck" + afterwards(report);
                            case DOES_NOT_FIT -> "The release does not fit on " + nodes + ".";
                        }
                        + refusedJobs(report);
        return report.notJudged().isEmpty()
                ? verdict
                : verdict + " The notes name " + Text.amount(report.notJudged().size(), "point")
                        + " that could not be judged.";
    }

    private static String refusedJobs(CapacityReport report) {
        return jobs(" The cluster refuses the pods of ", report.refusedJobs(true))
                + jobs(" The notes say why the cluster may refuse the pods of ", report.refusedJobs(false));
    }

    private static String jobs(String start, List<Install.RefusedJob> jobs) {
        List<String> names = jobs.stream().map(Install.RefusedJob::workload).toList();
        return names.isEmpty() ? "" : start + Text.list(names) + ".";
    }

    private static String afterwards(CapacityReport report) {
        String rollout =
                switch (report.verdict(Question.rollout)) {
                    case FITS -> "can be updated";
                    case LUCK -> "can be updated only with luck";
                    case DOES_NOT_FIT -> "blocks an update or a drain";
                };
        return ", " + rollout + ", and " + losses(report) + ".";
    }

    private static String losses(CapacityReport report) {
        if (report.verdict(Question.survive) != Fit.FITS) {
            return report.survived();
        }
        return report.asked().isEmpty() ? "survives the loss of any one node" : "survives the losses that you named";
    }
}
