package redisha.report.drill;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import redisha.drill.timeline.Attempt;
import redisha.drill.timeline.AttemptCounts.Loss;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Event.Kind;
import redisha.drill.timeline.Outcome;
import redisha.drill.timeline.Timeline;
import redisha.drill.timeline.Timeline.Span;
import redisha.redis.Seconds;

/** What happened in a run, in words and in order of time. */
record RunLog(Timeline timeline, Outcome outcome, List<Entry> entries) {

    /**
     * @param at milliseconds since the fault
     * @param who a pod, a container of one, a writer, or {@code drill}
     * @param what a sentence without its full stop
     * @param label a few characters for a chart; empty when charts leave it out
     */
    record Entry(double at, String who, Weight weight, String what, String label) {}

    enum Weight {
        /** Decides how a run goes on. */
        TURN,
        /** Is part of every such run. */
        STEP,
        /** Only for those who want to know everything. */
        DETAIL
    }

    static List<Entry> of(RunReport run) {
        RunLog log = new RunLog(run.timeline(), run.outcome(), new ArrayList<>());
        log.addFaults();
        log.addProgramLogs();
        log.addMasters();
        log.addOtherEvents();
        log.addWrites();
        log.entries.sort(Comparator.comparingDouble(Entry::at));
        return List.copyOf(log.entries);
    }

    private void add(Event event, Weight weight, String what, String label) {
        entries.add(new Entry(event.at() - outcome.fault(), event.where(), weight, what, label));
    }

    private void addFaults() {
        timeline.events(Kind.FAULT).forEach(event -> add(event, Weight.TURN, "FAULT: " + event.text(), "fault"));
        timeline.events(Kind.MENDED).forEach(event -> add(event, Weight.TURN, "repair: " + event.text(), "repair"));
        timeline.events(Kind.HEALTHY).forEach(event -> add(event, Weight.TURN, event.text(), "healthy"));
    }

    private void addProgramLogs() {
        // The rest of a line, as in "#quorum 2/2", differs from Sentinel to Sentinel.
        addProgramLog(Kind.SENTINEL, "Sentinels", line -> LogMeaning.ofSentinel(line.replaceAll(" *#.*", "")));
        addProgramLog(Kind.PROXY, "proxies", LogMeaning::ofProxy);
    }

    private void addProgramLog(Kind kind, String programs, Function<String, LogMeaning> reading) {
        for (List<Event> same : repeated(
                timeline.events(kind), event -> reading.apply(event.text()).text())) {
            Event first = same.get(0);
            LogMeaning meaning = reading.apply(first.text());
            double last = same.getLast().at() - outcome.fault();
            String others = same.size() == 1
                    ? ""
                    : " (" + same.size() + " " + programs + " by " + Seconds.sinceFault(last) + ")";
            add(first, meaning.weight(), meaning.text() + others, meaning.label());
        }
    }

    /** Groups events that say the same in different places. A place that says it again begins a new group. */
    static List<List<Event>> repeated(List<Event> events, Function<Event, String> meaning) {
        List<List<Event>> groups = new ArrayList<>();
        Map<String, List<Event>> latest = new LinkedHashMap<>();
        for (Event event : events) {
            List<Event> group = latest.get(meaning.apply(event));
            if (group == null || group.stream().anyMatch(each -> each.where().equals(event.where()))) {
                group = new ArrayList<>();
                latest.put(meaning.apply(event), group);
                groups.add(group);
            }
            group.add(event);
        }
        return groups;
    }

    private void addMasters() {
        for (Event event : timeline.events(Kind.MASTERS)) {
            Set<String> names = new TreeSet<>(List.of(event.text().split(" +")));
            names.remove("");
            switch (names.size()) {
                case 0 -> add(event, Weight.STEP, "no member says that it is the master", "");
                case 1 -> add(event, Weight.STEP, String.join("", names) + " says that it is the master", "");
                default -> {
                    String text = String.join(" and ", names) + " say that they are masters";
                    add(event, Weight.TURN, text, names.size() + " masters");
                }
            }
        }
    }

    private void addOtherEvents() {
        timeline.events(Kind.PROCESSES)
                .forEach(event -> add(
                        event, event.text().endsWith(" 0 zombies") ? Weight.DETAIL : Weight.STEP, event.text(), ""));
        timeline.events(Kind.KEY_MISSING).forEach(event -> add(event, Weight.TURN, event.text(), "key missing"));
        timeline.events(Kind.NOTE).forEach(event -> add(event, Weight.STEP, event.text(), ""));
        timeline.events(Kind.POD).stream()
                .filter(event -> !repeatsTheFault(event))
                .forEach(event ->
                        add(event, event.where().contains("/") ? Weight.DETAIL : Weight.STEP, event.text(), ""));
    }

    /** The stage records what it does in the same words in which a fault records what it wants. */
    private boolean repeatsTheFault(Event event) {
        return Stream.concat(timeline.events(Kind.FAULT).stream(), timeline.events(Kind.MENDED).stream())
                .anyMatch(each ->
                        each.where().equals(event.where()) && each.text().equals(event.text()));
    }

    private void addWrites() {
        double fault = outcome.fault();
        addFirstWrite(
                write -> !write.acknowledged() && write.end() >= fault,
                write -> "a write fails for the first time: " + write.error(),
                "first failure");
        for (Span gap : outcome.writeGaps().notable()) {
            addFirstWrite(
                    write -> write.acknowledged() && write.end() >= gap.to(),
                    write -> "a write is acknowledged again"
                            + (write.server().isEmpty() ? "" : " by " + write.server())
                            + ", none was for " + Seconds.measured(gap.length()),
                    "writes again");
        }
        for (Loss loss : outcome.losses()) {
            entries.add(new Entry(
                    loss.time().from() - fault,
                    loss.server().isEmpty() ? "drill" : loss.server(),
                    Weight.TURN,
                    "acknowledges " + loss.writes() + " writes that will be lost, until "
                            + Seconds.sinceFault(loss.time().to() - fault),
                    loss.writes() + " lost"));
        }
    }

    private void addFirstWrite(Predicate<Attempt> wanted, Function<Attempt, String> what, String label) {
        timeline.attempts().stream()
                .filter(Attempt::isWriteThroughProxy)
                .filter(wanted)
                .findFirst()
                .ifPresent(write -> entries.add(new Entry(
                        write.end() - outcome.fault(), write.client(), Weight.TURN, what.apply(write), label)));
    }
}
