package redisha.values.check;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The rules of a line {@code user NAME ...}, of which later ones win (ACLSetUser in acl.c). */
record AclUser(List<String> rules) {
    private static final Pattern RULE = Pattern.compile(
            "(?is)on|off|nopass|(all|reset)(keys|channels|dbs)|(all|no)commands|reset(pass)?|clearselectors|(skip-)?sanitize-payload"
                    + "|[><~&(].*|[#!](?-i:[0-9a-f]{64})|%[rw]+~.*|[+-].+|db=.*|.*\\)|");

    /** Commands that the release sends, each with its categories. */
    private static final List<String> NEEDED = List.of(
            "ping|@fast|@connection",
            "info|@slow|@dangerous",
            "role|@admin|@fast|@dangerous",
            "config|@admin|@slow|@dangerous",
            "client|@admin|@slow|@dangerous|@connection",
            "replicaof|@admin|@slow|@dangerous",
            "slaveof|@admin|@slow|@dangerous",
            "psync|@admin|@slow|@dangerous",
            "replconf|@admin|@slow|@dangerous",
            "multi|@fast|@transaction",
            "exec|@slow|@transaction",
            "publish|@fast|@pubsub",
            "subscribe|@slow|@pubsub");

    /** The number of the first rule that Redis refuses, from 1; 0 when there is none. */
    int wrongRule() {
        for (int i = 0; i < rules.size(); i++) {
            String rule = rules.get(i);
            if (followsAll(i)
                    || !RULE.matcher(rule).matches()
                    || rule.matches("[+-]@?\\w+")
                            && RedisCommands.isTypo(rule.substring(1).toLowerCase(Locale.ROOT))) {
                return i + 1;
            }
        }
        return 0;
    }

    /** Redis refuses a pattern for a user that has all keys, or all channels, already. A selector in brackets starts anew. */
    private boolean followsAll(int index) {
        AclUser before = new AclUser(rules.subList(0, index));
        String rule = rules.get(index);
        return before.last("\\(.*") < 0
                && (rule.matches("~(?!\\*$).*|%.*") && before.holds("allkeys|~\\*", "resetkeys")
                        || rule.matches("&(?!\\*$).*") && before.holds("allchannels|&\\*", "resetchannels"));
    }

    /** @param channels whether a new user has all channels; Sentinels find each other through one */
    boolean canRunRelease(boolean channels) {
        return holds("on", "off")
                && (channels || holds("allchannels|&\\*|&__sentinel__.*", "resetchannels"))
                && NEEDED.stream()
                        .allMatch(names -> holds(
                                "allcommands|\\+(@all|" + names + ")(\\|.*)?", "nocommands|-(@all|" + names + ")"));
    }

    boolean needsNoPassword() {
        return holds("nopass", "resetpass|[>#].*");
    }

    /** The rules that add a password or its hash. */
    List<String> passwords() {
        return rules.subList(last("reset|resetpass|nopass") + 1, rules.size()).stream()
                .filter(rule -> rule.matches("[>#].*"))
                .toList();
    }

    private boolean holds(String grants, String revokes) {
        return last(grants) > last("reset|" + revokes);
    }

    private int last(String pattern) {
        int at = rules.size() - 1;
        while (at >= 0 && !rules.get(at).toLowerCase(Locale.ROOT).matches(pattern)) {
            at--;
        }
        return at;
    }
}
