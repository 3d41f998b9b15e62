package redisha.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import redisha.capacity.Fit;
import redisha.capacity.Install;
import redisha.capacity.NodeLoss;
import redisha.capacity.Question;
import redisha.capacity.Rollout;
import redisha.capacity.Survival;
import redisha.capacity.advice.Advice;
import redisha.capacity.advice.PendingSteps.Step;
import redisha.capacity.schedule.PodPlacement;
import redisha.capacity.schedule.Reason.Refusal;

/**
 * Whether a cluster has room for a release.
 *
 * @param required the questions that decide
 * @param asked the losses that the user named
 * @param picture the pods of the release by node, with the nodes that hold none
 * @param cluster sentences about the nodes: how many, where from
 * @param notes what could not be read, and what that means
 * @param notJudged what the verdicts leave out although it matters
 * @param advice best first
 * @param steps for each reason for which a pod stays Pending
 * @param millis how long it took; negative when the report leaves it out
 */
public record CapacityReport(
        Set<Question> required,
        Install install,
        Rollout rollout,
        Survival survival,
        List<NodeLoss> asked,
        Map<String, List<String>> picture,
        List<String> cluster,
        List<String> notes,
        List<String> notJudged,
        List<Advice> advice,
        List<Step> steps,
        long millis) {

    /**
     * The answer to a question for one workload, budget or loss.
     *
     * @param title that of the question, or of what is lost
     * @param subject {@code Kind/namespace/name}, or the loss
     * @param reasons sentences; a loss that is survived may have some, too
     */
    record Answer(Question question, String title, String subject, Fit verdict, List<String> reasons) {

        Answer(Question question, String subject, Fit verdict, List<String> reasons) {
            this(question, question.title(), subject, verdict, reasons);
        }

        boolean fits() {
            return verdict == Fit.FITS;
        }
    }

    /** Named as on the command line. */
    public enum Format {
        text,
        json,
        junit,
        github;

        /** @param style only matters for {@link #text} */
        public String write(CapacityReport report, Style style) {
            return switch (this) {
                case text -> CapacityText.write(report, style);
                case json -> Json.write(CapacityJson.of(report));
                case junit -> Junit.capacity(report);
                case github -> LineFormats.github(report);
            };
        }
    }

    public CapacityReport {
        required = new TreeSet<>(required);
    }

    /** Whether every required question is answered with {@link Fit#FITS}; luck is not enough. */
    public boolean fits() {
        return required.stream().allMatch(question -> verdict(question) == Fit.FITS);
    }

    /** Survival depends on the losses that the user named, if there are any. */
    Fit verdict(Question question) {
        return switch (question) {
            case install -> install.verdict();
            case rollout -> rollout.verdict();
            case survive ->
                asked.isEmpty()
                        ? survival.verdict()
                        : Collections.max(asked.stream().map(NodeLoss::verdict).toList());
        };
    }

    /** The losses that are reported. */
    List<NodeLoss> losses() {
        return asked.isEmpty() ? survival.losses() : asked;
    }

    /** {@code install fits, rollout does not fit, survives every loss (3 nodes, 41 ms)}. */
    String summary() {
        String time = millis < 0 ? "" : ", " + Text.number(millis) + " ms";
        return "install " + Question.install.answer(install.verdict()) + ", rollout "
                + Question.rollout.answer(rollout.verdict()) + ", " + survived() + " ("
                + Text.amount(picture.size(), "node") + time + ")"
                + (notJudged.isEmpty() ? "" : "; " + Text.amount(notJudged.size(), "point") + " not judged");
    }

    /** All notes, first those on what was not judged. */
    List<String> allNotes() {
        List<String> all = new ArrayList<>(notJudged);
        refusedJobs(false).forEach(job -> all.add(job.sentence()));
        all.addAll(notes);
        return all;
    }

    /** The jobs that cannot start, and that the install requires, or does not. */
    List<Install.RefusedJob> refusedJobs(boolean required) {
        return install.refusedJobs().stream()
                .filter(job -> job.required() == required)
                .toList();
    }

    String survived() {
        List<NodeLoss> fatal =
                losses().stream().filter(loss -> loss.verdict() != Fit.FITS).toList();
        if (fatal.isEmpty()) {
            return verdict(Question.survive) == Fit.FITS ? "survives every loss" : "survives no loss";
        }
        return Losses.notSurvived(
                fatal, asked.isEmpty() && losses().stream().anyMatch(loss -> loss.kind() == NodeLoss.Kind.NODE_LOST));
    }

    /** The changes that keep the failover and the data. */
    List<Advice> safeAdvice() {
        return advice.stream().filter(each -> !each.givesUpFailoverOrData()).toList();
    }

    /** The steps that no safe change makes needless. Those for losses only if the user named the losses. */
    List<Step> openSteps() {
        return steps.stream()
                .filter(step -> switch (step.question()) {
                    case install -> safeAdvice().stream().noneMatch(each -> each.install() == Fit.FITS);
                    case rollout -> safeAdvice().stream().noneMatch(each -> each.rollout() == Fit.FITS);
                    case survive -> !asked.isEmpty();
                })
                .toList();
    }

    /** In the order of the questions. */
    List<Answer> answers() {
        List<Answer> answers = new ArrayList<>();
        install.workloads().forEach(line -> answers.add(answer(line)));
        for (Install.RefusedJob job : refusedJobs(true)) {
            answers.add(new Answer(Question.install, job.workload(), Fit.DOES_NOT_FIT, List.of(job.sentence())));
        }
        for (Rollout.Step step : rollout.workloads()) {
            Stream<String> stuck = step.stuck() == null ? Stream.of() : Stream.of(pending(step.stuck()));
            List<String> reasons = Stream.concat(step.reasons().stream(), stuck).toList();
            answers.add(new Answer(Question.rollout, step.workload(), step.verdict(), reasons));
        }
        for (Rollout.Guard guard : rollout.budgets()) {
            answers.add(new Answer(Question.rollout, guard.budget(), guard.verdict(), guard.reasons()));
        }
        for (NodeLoss loss : losses()) {
            answers.add(new Answer(
                    Question.survive,
                    Losses.title(loss),
                    loss(loss.kind(), List.of(loss.what())),
                    loss.verdict(),
                    loss.reasons()));
        }
        if (losses().isEmpty()) {
            // A release that does not run cannot lose anything.
            Fit verdict = verdict(Question.survive);
            answers.add(new Answer(Question.survive, "the release", verdict, survival.notes()));
        }
        return answers;
    }

    private Answer answer(Install.Line line) {
        List<String> reasons = new ArrayList<>();
        install.placements().stream()
                .filter(each -> !each.isPlaced() && isOf(line, each.pod()))
                .forEach(each -> reasons.add(pending(each)));
        List<String> waiting =
                install.waiting().stream().filter(pod -> isOf(line, pod)).toList();
        if (!waiting.isEmpty()) {
            reasons.add("created only when the pod before it runs: " + String.join(", ", waiting));
        }
        Fit verdict = reasons.isEmpty() ? Fit.FITS : install.verdict();
        return new Answer(Question.install, line.workload(), verdict, reasons);
    }

    /** The name of a pod is that of its workload with a number. */
    private static boolean isOf(Install.Line line, String pod) {
        return line.workload().endsWith("/" + pod.substring(0, pod.lastIndexOf('-')));
    }

    static String pending(PodPlacement placement) {
        return placement.pod() + " stays Pending: " + placement.sentence();
    }

    /** The nodes that refuse a pod, by their reasons. */
    static Map<List<String>, List<String>> refusals(PodPlacement placement) {
        Map<List<String>, List<String>> nodes = new LinkedHashMap<>();
        placement.refusals().forEach((node, reasons) -> nodes.computeIfAbsent(
                        reasons.stream().map(Refusal::text).toList(), each -> new ArrayList<>())
                .add(node));
        return nodes;
    }

    /** {@code node a lost}, {@code any one of a, b drained}. */
    static String loss(NodeLoss.Kind kind, List<String> names) {
        String nodes = names.size() == 1 ? "node " : "any one of ";
        return switch (kind) {
            case NODE_LOST -> nodes + Text.list(names) + " lost";
            case NODE_DRAINED -> nodes + Text.list(names) + " drained";
            case PLACE_LOST -> (names.size() == 1 ? "" : "any one of ") + Text.list(names) + " lost";
        };
    }
}
