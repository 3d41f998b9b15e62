package redisha.report;

import static redisha.report.Text.lines;
import static redisha.report.Text.paragraphs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.capacity.Fit;
import redisha.capacity.Install;
import redisha.capacity.NodeLoss;
import redisha.capacity.Question;
import redisha.capacity.Rollout;
import redisha.capacity.advice.Advice;
import redisha.capacity.schedule.PodPlacement;
import redisha.report.Style.Colour;
import redisha.report.Style.Detail;

/** For people: a paragraph for each question, with its numbers first and its reasons below; one line at the end. */
record CapacityText(CapacityReport report, Style style) {
    private static final int FEW_NODES = 10;

    static String write(CapacityReport report, Style style) {
        CapacityText text = new CapacityText(report, style);
        return style.detail() == Detail.QUIET ? text.problems() : text.everything();
    }

    private String problems() {
        return report.answers().stream()
                .filter(answer -> !answer.fits() && report.required().contains(answer.question()))
                .map(answer -> answer.question().title() + ": " + answer.subject() + " "
                        + coloured(answer.question(), answer.verdict()) + "\n" + lines("  ", answer.reasons()))
                .collect(Collectors.joining());
    }

    private String everything() {
        return paragraphs(
                lines("", report.cluster()),
                install(),
                rollout(),
                survival(),
                titled("Notes", lines("  ", report.allNotes())),
                titled("Changes that would help, smallest loss of availability first", advice()),
                report.summary() + "\n");
    }

    private String titled(String title, String text) {
        return text.isEmpty() ? "" : style.paint(title, Colour.BOLD) + "\n" + text;
    }

    private String heading(Question question) {
        Fit verdict = report.verdict(question);
        String aside = verdict == Fit.FITS || report.required().contains(question) ? "" : " (not required)";
        return style.paint(question.title(), Colour.BOLD) + ": " + coloured(question, verdict) + aside + "\n";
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
                        + (luck
                                ? "  All pods fit when they are placed as above, but the scheduler may choose another way.\n"
                                : ""));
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

    /** The sentence of the scheduler, and the reasons that it leaves out; in a verbose report those of every node. */
    private String pending(PodPlacement placement) {
        StringBuilder text = new StringBuilder("  " + CapacityReport.pending(placement) + "\n");
        CapacityReport.refusals(placement).forEach((reasons, nodes) -> {
            if (style.detail() == Detail.VERBOSE || !reasons.stream().allMatch(placement.sentence()::contains)) {
                text.append("    ")
                        .append(style.paint(Text.list(nodes) + ": " + String.join(", ", reasons), Colour.DIM))
                        .append('\n');
            }
        });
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

    /** What each loss leaves. Of several losses with the same consequence, only the first is described in detail. */
    private String survival() {
        Map<Consequence, List<NodeLoss>> consequences = new LinkedHashMap<>();
        report.losses().forEach(loss -> consequences
                .computeIfAbsent(Consequence.of(loss), each -> new ArrayList<>())
                .add(loss));
        Table table = new Table("Loss", "Verdict", "Left at the worst moment", "Its pods");
        consequences.forEach((each, losses) -> table.add(
                CapacityReport.loss(
                        each.kind(), losses.stream().map(NodeLoss::what).toList()),
                Question.survive.answer(each.verdict()),
                each.left(),
                each.pods()));
        List<NodeLoss> described =
                style.detail() == Detail.VERBOSE || !report.asked().isEmpty()
                        ? report.losses()
                        : consequences.values().stream()
                                .map(losses -> losses.get(0))
                                .filter(loss -> loss.verdict() != Fit.FITS)
                                .toList();
        return paragraphs(
                heading(Question.survive) + table,
                described.stream().map(this::detail).collect(Collectors.joining()),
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

    private String advice() {
        StringBuilder text = new StringBuilder();
        int number = 0;
        for (Advice advice : report.advice()) {
            String start = "  " + ++number + ". ";
            String result = "then install " + Question.install.answer(advice.install()) + ", roll-out "
                    + Question.rollout.answer(advice.rollout()) + ", " + Question.survive.answer(advice.survive())
                    + " every loss";
            text.append(start)
                    .append(style.paint(advice.change(), Colour.CYAN))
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
