package redisha.report;

import static redisha.report.Json.object;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import redisha.capacity.Question;
import redisha.capacity.schedule.PodPlacement;

/** One JSON document with every number and reason. Most keys are the names of components of the records in {@code capacity}. */
final class CapacityJson {
    static Map<String, Object> of(CapacityReport report) {
        return object(
                "summary",
                        object(
                                "fits", report.fits(),
                                "required", report.required(),
                                "install", report.verdict(Question.install),
                                "rollout", report.verdict(Question.rollout),
                                "survive", report.verdict(Question.survive),
                                "notJudged", report.notJudged().size(),
                                "nodes", report.picture().size(),
                                "millis", report.millis() < 0 ? Optional.empty() : report.millis()),
                "cluster", report.cluster(),
                "install", report.install(),
                "picture", report.picture(),
                "rollout", report.rollout(),
                "survival", report.survival(),
                "asked", report.asked(),
                "notes", report.allNotes(),
                "advice", report.advice(),
                "steps", report.steps());
    }

    /** The refusals of nodes only for a pod that found none. */
    static Map<String, Object> placement(PodPlacement placement) {
        if (placement.isPlaced()) {
            return object("pod", placement.pod(), "node", placement.node());
        }
        List<Map<String, Object>> refusals = CapacityReport.refusals(placement).entrySet().stream()
                .map(refusal -> object("reasons", refusal.getKey(), "nodes", refusal.getValue()))
                .toList();
        return object("pod", placement.pod(), "sentence", placement.sentence(), "refusals", refusals);
    }
}
