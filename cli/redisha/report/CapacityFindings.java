package redisha.report;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.validate.rule.RuleText;

/** An answer about capacity as findings, for the formats that know nothing else. */
final class CapacityFindings {
    private static final String LAYER = "capacity/";
    private static final String REMEDY = "'redisha capacity' proposes changes that help.";
    private static final List<RuleText> TEXTS = List.of(
            text("install", "Every pod finds a node.", "A pod without a node stays Pending."),
            text("rollout", "An update can replace every pod.", "Otherwise an update or a drain stops halfway."),
            text(
                    "survive",
                    "A majority of the Sentinels and one proxy outlast each loss.",
                    "Without them there is no failover, or no way to the master."),
            text(
                    "not-judged",
                    "The answer names what it leaves out.",
                    "The cluster may decide otherwise than the answer says."));

    private CapacityFindings() {}

    /** An error for each failed answer to a required question, a warning for the others, a note for what was not judged. */
    static List<Finding> of(CapacityReport report, Position where) {
        Stream<Finding> answers = report.answers().stream()
                .filter(answer -> !answer.fits())
                .map(answer -> new Finding(
                        LAYER + answer.question(),
                        report.required().contains(answer.question()) ? Severity.ERROR : Severity.WARNING,
                        where,
                        answer.subject(),
                        answer.question().answer(answer.verdict()) + ": " + String.join("\n", answer.reasons()),
                        ""));
        Stream<Finding> notes = report.notJudged().stream()
                .map(note -> new Finding(LAYER + "not-judged", Severity.INFO, where, "", note, ""));
        Stream<Finding> jobs = report.refusedJobs(false).stream()
                .map(job ->
                        new Finding(LAYER + "install", Severity.WARNING, where, job.workload(), job.sentence(), ""));
        return Stream.of(answers, jobs, notes).flatMap(findings -> findings).toList();
    }

    /** What an id means; empty when it is not about capacity. */
    static Optional<RuleText> text(String id) {
        return TEXTS.stream().filter(text -> text.id().equals(id)).findFirst();
    }

    private static RuleText text(String name, String promise, String why) {
        return new RuleText(
                LAYER + name,
                Severity.ERROR,
                promise,
                why,
                REMEDY,
                REMEDY,
                "",
                List.of(),
                RuleText.Judged.OBJECT,
                List.of());
    }
}
