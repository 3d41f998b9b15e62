package redisha.pod.simulator;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Asks member.awk what a member should be. The same facts give the same row, so each is asked once. */
final class MemberTable {
    private final Rules rules;
    private final Map<String, List<String>> answers = new HashMap<>();

    MemberTable(Rules rules) {
        this.rules = rules;
    }

    /** The cells, such as "ready=no", for the facts of the lines 'own' and 'redis'. */
    List<String> wanted(int members, String own, String redis) {
        String observation = new Settings(members, List.of(), false).line() + "question ask=wanted me=a\nown " + own
                + "\nredis member=a " + redis + "\n";
        return answers.computeIfAbsent(
                observation, text -> List.of(rules.decide(List.of(text)).get(0).split(" ")));
    }
}
