package redisha.drill.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import redisha.drill.timeline.Attempt.Route;
import redisha.drill.timeline.Event.Kind;
import redisha.drill.timeline.RunSettings.LoadPlan;

/**
 * Finds the lost writes that a release should have kept. Redis replicates after it acknowledges, so a master that crashes or is
 * cut off takes its last writes with it, and so does one that a person deposes. Every other loss is avoidable.
 *
 * <p>Only the order of what was recorded counts, not the time between, so the answer also holds on a busy machine.
 */
record AvoidableLoss(Timeline timeline) {
    /** Redis counts the lag of replicas in whole seconds and looks once a second. One more is for the drill to see it. */
    private static final int BEYOND_MAX_LAG = 3000;

    /** In the order in which they were acknowledged. */
    List<Attempt> writes() {
        return timeline.kept().keySet().stream()
                .flatMap(writer -> of(writer).stream())
                .sorted(Comparator.comparingDouble(Attempt::end))
                .toList();
    }

    private List<Attempt> of(String writer) {
        Set<Long> kept = new HashSet<>(timeline.kept().get(writer));
        List<Attempt> avoidable = new ArrayList<>();
        List<Attempt> series = new ArrayList<>();
        for (Attempt write : timeline.attempts(each -> each.client().equals(writer) && each.acknowledged())) {
            boolean lost = !kept.contains(write.number());
            if (!series.isEmpty() && !(lost && mayBeFrom(series.getLast(), write.server()))) {
                avoidable.addAll(unexcused(series, write.end()));
                series.clear();
            }
            if (lost) {
                series.add(write);
            }
        }
        avoidable.addAll(unexcused(series, Double.POSITIVE_INFINITY));
        return avoidable;
    }

    /**
     * @param series writes of one client that one server acknowledged in a row, all lost
     * @param next when the next write of that client was acknowledged; a fault after that did not cause the loss
     */
    private List<Attempt> unexcused(List<Attempt> series, double next) {
        Set<Attempt> excused = new HashSet<>();
        for (Event absence : timeline.events(Kind.ABSENT)) {
            // The member went away at some moment between the record of the fault and that of its absence.
            double earliest = timeline.times(Kind.FAULT)
                    .filter(at -> at <= absence.at())
                    .max()
                    .orElse(absence.at());
            if (earliest <= next) {
                excused.addAll(excusedBy(absence, series));
            }
        }
        if (!series.isEmpty() && endsWithDeposal(series.get(0), next)) {
            series.stream().limit(withoutReplicas()).forEach(excused::add);
        }
        return series.stream().filter(write -> !excused.contains(write)).toList();
    }

    /**
     * Whether a person deposed the server of this write, and no other has served its client in between. Redis then waits for no
     * replica, so it does not matter whether one had the write.
     */
    private boolean endsWithDeposal(Attempt first, double next) {
        return timeline.events(Kind.DEPOSED).stream()
                .filter(order -> order.at() <= next && mayBeFrom(first, order.where()))
                .anyMatch(order ->
                        timeline.attempts(each -> each.client().equals(first.client()) && each.acknowledged()).stream()
                                .filter(write -> write.end() > order.at() && write.end() < first.end())
                                .allMatch(write -> mayBeFrom(write, order.where())));
    }

    private List<Attempt> excusedBy(Event absence, List<Attempt> series) {
        double back = timeline.events(Kind.BACK).stream()
                .filter(event -> event.text().equals(absence.text()))
                .mapToDouble(Event::at)
                .min()
                .orElse(absence.at());
        double replicated = timeline.events(Kind.REPLICATED).stream()
                .filter(event -> event.where().equals(absence.where()) && event.at() <= back)
                .mapToDouble(event -> Double.parseDouble(event.text()))
                .max()
                .orElse(Double.NEGATIVE_INFINITY);
        // A cut outlasts its repair until TCP sends again, and clients that were served during it still are.
        boolean cutOff = series.stream()
                .anyMatch(write ->
                        write.route() == Route.MINORITY && write.start() > absence.at() && write.end() <= back);
        return series.stream()
                .filter(write -> mayBeFrom(write, absence.where()) && write.end() > replicated)
                .filter(write -> write.start() <= absence.at() || write.end() <= back || cutOff)
                .limit(withoutReplicas())
                .toList();
    }

    /** How many writes of one client a master accepts until min-replicas-max-lag stops it. */
    private long withoutReplicas() {
        long maxLag = timeline.settings().timers().maxLag();
        LoadPlan load = timeline.settings().load();
        return maxLag == 0 ? Long.MAX_VALUE : (maxLag + BEYOND_MAX_LAG) * load.rate() / load.connections() / 1000 + 1;
    }

    /** A client does not know its server in the first moment after that has started. */
    private static boolean mayBeFrom(Attempt write, String server) {
        return write.server().isEmpty() || write.server().equals(server);
    }
}
