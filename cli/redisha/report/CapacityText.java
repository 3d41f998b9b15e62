package redisha.report;

import static redisha.report.Text.lines;
import static redisha.report.Text.paragraphs;

import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.capacity.Fit;
import redisha.capacity.Install;
import redisha.capacity.NodeLoss;
import redisha.capacity.Question;
import redisha.capacity.Rollout;
import redisha.capacity.advice.Advice;
import redisha.capacity.advice.PendingSteps.Step;
import redisha.capacity.schedule.PodPlacement;
import redisha.capacity.schedule.Reason;
import redisha.report.Style.Colour;

/** For people: the answers and what would help, and a {@link Conclusion} at the end. A verbose report has all numbers and reasons. */
record CapacityText(CapacityReport report, Style style) {
    private static final int FEW_NODES = 10;
    private static final int FEW_REASONS = 4;

    static String write(CapacityReport report, Style style) {
        return answers(report, style) + Conclusion.of(report, style);
    }

    /** Without the conclusion. */
    static String answers(CapacityReport report, Style style) {
        CapacityText text = new CapacityText(report, style);
        return switch (style.detail()) {
            case QUIET -> text.problems();
            case NORMAL ->
                text.around(text.verdicts(), "Add --verbose to see where the pods go, and each update and loss.\n");
            case VERBOSE -> text.around(paragraphs(text.install(), text.rollout(), text.survival()), "");
        };
    }

    private String problems() {
        return report.answers().stream()
                .filter(answer -> !answer.fits() && report.required().contains(answer.question()))
                .map(answer -> answer.title() + ": " + answer.subject() + " "
                        + coloured(answer.question(), answer.verdict()) + "\n" + lines("  ", answer.reasons()))
                .collect(Collectors.joining());
    }

    /** What the user reads first keeps the failover and the data. */
    private String around(String answers, String hint) {
        String advice = titled("Changes that would help, smallest loss of availability first", advice());
        String steps = titled("What ends each reason for Pending, cheapest first (not tried)", steps());
        return paragraphs(
                lines("", report.cluster()),
                answers,
                titled("Notes", lines("  ", report.allNotes())),
                report.safeAdvice().isEmpty() ? paragraphs(steps, advice) : paragraphs(advice, steps),
                hint);
    }

    /** A release that cannot be installed has no update or loss worth telling, unless the user has named one. */
    private String verdicts() {
        String install = heading(Question.install) + reasons(Question.install) + luck();
        boolean installs = report.verdict(Question.install) != Fit.DOES_NOT_FIT;
        return install
                + (installs ? heading(Question.rollout) + reasons(Question.rollout) : "")
                + (installs || !report.asked().isEmpty() ? losses() : "");
    }

    private String reasons(Question question) {
        List<String> reasons = report.answers().stream()
                .filter(answer -> answer.question() == question && !answer.fits())
                .flatMap(answer -> answer.reasons().stream()
                        .map(reason -> question == Question.install ? reason : answer.subject() + ": " + reason))
                .toList();
        int more = reasons.size() - FEW_REASONS;
        return more > 1
                ? lines("  ", reasons.subList(0, FEW_REASONS)) + "  and " + more + " more\n"
                : lines("  ", reasons);
    }

    private String luck() {
        return report.install().verdict() == Fit.LUCK
                ? "  All pods fit when they are placed well, but the scheduler may choose another way.\n"
                : "";
    }

    /** The losses that the user named in full; of the others one line for each kind and verdict, with the first reason. */
    private String losses() {
        return Losses.byTitle(report.losses()).entrySet().stream()
                        .map(kind -> heading(kind.getKey(), kind.getValue()) + losses(kind.getValue()))
                        .collect(Collectors.joining())
                + lines("  ", report.survival().notes());
    }

    private String losses(List<NodeLoss> losses) {
        return report.asked().isEmpty()
                ? grouped(losses, loss -> List.of(loss.kind(), loss.verdict())).stream()
                        .map(alike -> "  " + named(alike) + ": "
                                + coloured(Question.survive, alike.get(0).verdict()) + firstReason(alike.get(0)) + "\n")
                        .collect(Collectors.joining())
                : losses.stream().map(this::detail).collect(Collectors.joining());
    }

    private static String firstReason(NodeLoss loss) {
        return loss.verdict() == Fit.FITS || loss.reasons().isEmpty()
                ? ""
                : "; " + loss.reasons().get(0);
    }

    private static Collection<List<NodeLoss>> grouped(List<NodeLoss> losses, Function<NodeLoss, Object> inCommon) {
        return losses.stream()
                .collect(Collectors.groupingBy(inCommon, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static String named(List<NodeLoss> alike) {
        return CapacityReport.loss(
                alike.get(0).kind(), alike.stream().map(NodeLoss::what).toList());
    }

    private String titled(String title, String text) {
        return text.isEmpty() ? "" : style.paint(title, Colour.BOLD) + "\n" + text;
    }

    private String heading(Question question) {
        return heading(question.title(), question, report.verdict(question));
    }

    private String heading(String title, List<NodeLoss> losses) {
        return heading(title, Question.survive, Losses.verdict(losses, report.verdict(Question.survive)));
    }

    private String lossHeadings() {
        return Losses.byTitle(report.losses()).entrySet().stream()
                .map(kind -> heading(kind.getKey(), kind.getValue()))
                .collect(Collectors.joining());
    }

    private String heading(String title, Question question, Fit verdict) {
        String aside = verdict == Fit.FITS || report.required().contains(question) ? "" : " (not required)";
        return style.paint(title, Colour.BOLD) + ": " + coloured(question, verdict) + aside + "\n";
    }

    private String coloured(Question question, Fit verdict) {
        Colour colour =
                switch (verdict) {
                    case FITS -> Colour.GREEN;
                    case LUCK -> Colour.YELLOW;
                    case DOES_NOT_FIT -> Colour.RED;
                };
        return style.paint(question.answer(verdict), colour);
    }

    /** Where the pods go. */
    private String install() {
        Install install = report.install();
        Table table = new Table("Workload", "Needs", "Eligible nodes", "Fits", "Spare nodes");
        install.workloads()
                .forEach(each -> table.add(each.workload(), each.needs(), each.eligible(), each.fits(), each.spare()));
        List<PodPlacement> pending =
                install.placements().stream().filter(each -> !each.isPlaced()).toList();
        boolean luck = install.verdict() == Fit.LUCK;
        List<String> pendingPods = pending.stream()
                .map(each -> each.pod().substring(each.pod().indexOf('/') + 1))
                .toList();
        return paragraphs(
                heading(Question.install) + table,
                nodes(luck ? List.of() : pendingPods),
                pending.stream().map(this::pending).collect(Collectors.joining())
                        + (install.waiting().isEmpty()
                                ? ""
                                : "  Created only when the pod before it runs: " + Text.list(install.waiting()) + "\n")
                        + lines(
                                "  ",
                                report.refusedJobs(true).stream()
                                        .map(Install.RefusedJob::sentence)
                                        .toList())
                        + luck());
    }

    /** Nodes as rows with their pods in boxes; of many nodes only those with pods. */
    private String nodes(List<String> pending) {
        Map<String, List<String>> rows = new LinkedHashMap<>(report.picture());
        if (rows.size() > FEW_NODES) {
            rows.values().removeIf(List::isEmpty);
        }
        int left = report.picture().size() - rows.size();
        if (!pending.isEmpty()) {
            rows.put("(Pending)", pending);
        }
        int width = rows.keySet().stream().mapToInt(String::length).max().orElse(0);
        StringBuilder text = new StringBuilder();
        rows.forEach((node, pods) -> text.append(row("  " + node + " ".repeat(width - node.length()), pods)));
        if (left > 0) {
            String more = rows.isEmpty() ? Text.amount(left, "node") : "and " + Text.amount(left, "more node");
            text.append("  ").append(more).append(" without a pod of the release\n");
        }
        return text.toString();
    }

    private static String row(String start, List<String> pods) {
        StringBuilder text = new StringBuilder();
        String line = start + " ";
        for (String pod : pods) {
            if (line.length() + pod.length() + 3 > Text.WIDTH && line.length() > start.length() + 1) {
                text.append(line).append('\n');
                line = " ".repeat(start.length() + 1);
            }
            line += " [" + pod + "]";
        }
        return text.append(line.stripTrailing()).append('\n').toString();
    }

    /** The sentence of the scheduler, and the reasons of every node. */
    private String pending(PodPlacement placement) {
        StringBuilder text = new StringBuilder("  " + CapacityReport.pending(placement) + "\n");
        CapacityReport.refusals(placement).forEach((reasons, nodes) -> text.append("    ")
                .append(style.paint(Text.list(nodes) + ": " + String.join(", ", reasons), Colour.DIM))
                .append('\n'));
        return text.toString();
    }

    /** How far the next change of the pod templates comes, and what budgets leave to a drain. */
    private String rollout() {
        Rollout rollout = report.rollout();
        Table steps = new Table("Workload", "Surge", "Unavailable", "New pods placed", "Verdict");
        rollout.workloads()
                .forEach(each -> steps.add(
                        each.workload(),
                        each.surge(),
                        each.unavailable(),
                        each.moved().size(),
                        Question.rollout.answer(each.verdict())));
        Table budgets = new Table("Budget", "Pods", "A drain may take");
        rollout.budgets().forEach(each -> budgets.add(each.budget(), each.pods(), each.allowed()));
        return paragraphs(
                heading(Question.rollout) + steps,
                rollout.workloads().stream()
                        .map(each -> lines("  " + each.workload() + ": ", each.reasons())
                                + (each.stuck() == null ? "" : pending(each.stuck())))
                        .collect(Collectors.joining()),
                budgets.toString(),
                rollout.budgets().stream()
                        .map(each -> lines("  " + each.budget() + ": ", each.reasons()))
                        .collect(Collectors.joining()));
    }

    /** What losses that share a row of the table have in common. */
    private record Consequence(NodeLoss.Kind kind, Fit verdict, String left, String pods) {
        static Consequence of(NodeLoss loss) {
            String left = loss.standings().stream()
                    .map(each -> each.left() + "/" + each.of() + " "
                            + each.workload().substring(each.workload().lastIndexOf('/') + 1))
                    .collect(Collectors.joining(", "));
            long moved = loss.moved().stream().filter(PodPlacement::isPlaced).count();
            long pending = loss.moved().size() - moved;
            String pods = Stream.of(moved == 0 ? "" : moved + " elsewhere", pending == 0 ? "" : pending + " Pending")
                    .filter(each -> !each.isEmpty())
                    .collect(Collectors.joining(", "));
            return new Consequence(loss.kind(), loss.verdict(), left, pods);
        }
    }

    /** What each loss leaves. */
    private String survival() {
        Table table = new Table("Loss", "Verdict", "Left at the worst moment", "Its pods");
        for (List<NodeLoss> alike : grouped(report.losses(), Consequence::of)) {
            Consequence each = Consequence.of(alike.get(0));
            table.add(named(alike), Question.survive.answer(each.verdict()), each.left(), each.pods());
        }
        return paragraphs(
                lossHeadings() + table,
                report.losses().stream().map(this::detail).collect(Collectors.joining()),
                lines("  ", report.survival().notes()));
    }

    private String detail(NodeLoss loss) {
        List<String> placed = loss.moved().stream()
                .filter(PodPlacement::isPlaced)
                .map(each -> each.pod() + " goes to " + each.node())
                .toList();
        return "  " + CapacityReport.loss(loss.kind(), List.of(loss.what())) + ": "
                + coloured(Question.survive, loss.verdict()) + "\n"
                + lines("    ", placed)
                + lines("    ", loss.reasons());
    }

    private String steps() {
        Map<Reason, Set<String>> steps = new EnumMap<>(Reason.class);
        for (Step step : style.detail() == Style.Detail.VERBOSE ? report.steps() : report.openSteps()) {
            steps.computeIfAbsent(step.reason(), reason -> new LinkedHashSet<>())
                    .add(step.step());
        }
        return steps.entrySet().stream()
                .map(each -> "  " + each.getKey().words() + "\n" + lines("    ", List.copyOf(each.getValue())))
                .collect(Collectors.joining());
    }

    private String advice() {
        StringBuilder text = new StringBuilder();
        int number = 0;
        for (Advice advice : report.advice()) {
            String start = "  " + ++number + ". ";
            String result = "then install " + Question.install.answer(advice.install()) + ", rollout "
                    + Question.rollout.answer(advice.rollout()) + ", " + Question.survive.answer(advice.survive())
                    + " every loss";
            text.append(start)
                    .append(advice.change()
                            .lines()
                            .map(line -> style.paint(line, Colour.CYAN))
                            .collect(Collectors.joining("\n" + " ".repeat(start.length()))))
                    .append('\n')
                    .append(lines(" ".repeat(start.length()), List.of(advice.costs(), result)));
            if (advice.afterwards() != null) {
                text.append(" ".repeat(start.length()))
                        .append("afterwards, since a StatefulSet does not replace a Pending pod: ")
                        .append(style.paint(advice.afterwards(), Colour.CYAN))
                        .append('\n');
            }
        }
        return text.toString();
    }
}
