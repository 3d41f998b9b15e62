package redisha.status;

import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import redisha.live.LivePod;

/** Describes the copies that members have set aside, so that an operator can decide what to do with them. */
record CopyStates(Observation seen, Troubles found) {
    private static final Pattern FACT = Pattern.compile("(\\w+)=(\\d{1,15})\\b");

    void check(LivePod pod) {
        for (String folder : seen.of(pod).setAside()) {
            String name = folder.substring(folder.lastIndexOf('/') + 1);
            Map<String, Long> facts = new TreeMap<>();
            FACT.matcher(seen.of(pod).files().getOrDefault(folder, ""))
                    .results()
                    .forEach(fact -> facts.put(fact.group(1), Long.parseLong(fact.group(2))));
            String size = facts.containsKey("kilobytes") ? " (" + size(facts.get("kilobytes") << 10) + ")" : "";
            String place = pod.name() + " has " + folder + size + "." + room(facts);
            if (!name.matches(".*Z-(newer|other-data-set)")) {
                found.add("copy-kept", pod, place);
                continue;
            }
            boolean isNewer = name.endsWith("newer");
            String restorable = seen.pair().isStandby() ? "" : seen.release().name();
            Object[] values = {"release", restorable, "copy", name, "folder", folder};
            found.add("data-set-aside", pod, place, values);
            found.add("data-set-aside", pod, name + content(isNewer, facts) + " " + cost(isNewer), values);
        }
    }

    /** Earlier versions have recorded nothing about their copies. */
    private static String content(boolean isNewer, Map<String, Long> facts) {
        if (!isNewer) {
            return " is another data set, so the release may lack all of it."
                    + (facts.containsKey("written") ? " It was last written at " + time(facts, "written") + "." : "");
        }
        if (!facts.containsKey("written")) {
            return " may have writes that the release lacks. It is not known which writes these are.";
        }
        return " may have writes" + (hasPeriod(facts) ? " from " + time(facts, "since") : "") + " until "
                + time(facts, "written") + " that the release lacks"
                + (facts.containsKey("ahead") ? ", at most " + size(facts.get("ahead")) + "." : ".");
    }

    private String cost(boolean isNewer) {
        if (seen.pair().isStandby()) {
            return "A standby cannot restore it, so that command is left out.";
        }
        String present = seen.master()
                .map(master -> String.format(
                        Locale.ROOT, " (keys: %,d)", seen.of(master).keys()))
                .orElse("");
        return "A restore would replace the present data" + present
                + (isNewer
                        ? " and drop all writes since the release started without this copy."
                        : " and keep none of it.");
    }

    /** The two times come from the clocks of different nodes. */
    private static boolean hasPeriod(Map<String, Long> facts) {
        return facts.getOrDefault("since", Long.MAX_VALUE) < facts.getOrDefault("written", 0L);
    }

    /** Redis writes each new file beside the old one. */
    private String room(Map<String, Long> facts) {
        long data = seen.master()
                .map(master -> seen.of(master).number("used_memory_dataset"))
                .orElse(0L);
        return facts.containsKey("free") && facts.get("free") << 10 < data
                ? " Only " + size(facts.get("free") << 10) + " are free beside it, which may be too little to save "
                        + size(data) + " of present data."
                : "";
    }

    private static String time(Map<String, Long> facts, String name) {
        return Instant.ofEpochSecond(facts.get(name)).toString();
    }

    private static String size(long bytes) {
        return String.format(Locale.ROOT, "%,d kB", (bytes + 999) / 1000);
    }
}
