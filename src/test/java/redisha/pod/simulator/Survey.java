package redisha.pod.simulator;

import java.util.List;

/** What the servers answer to one question of a guard. In a slow survey each answers at its own moment. */
final class Survey {
    private static final int SLOW = 3;
    private static final List<String> QUICK = List.of("check", "settle");

    private final World world;
    private final Member own;
    private final Copy[] surveyed;
    private final String[] answers;
    private final int since;

    /** @param surveyed gets what each Redis had when it answered */
    Survey(World world, Member own, Copy[] surveyed) {
        this.world = world;
        this.own = own;
        this.surveyed = surveyed;
        answers = new String[2 * world.settings.members()];
        since = world.now;
    }

    /** False once the release has been scaled. */
    boolean fits() {
        return answers.length == 2 * world.settings.members();
    }

    /** Collects the answers of this second, and says whether the survey is complete. */
    boolean ask(String question) {
        int size = world.settings.members();
        int waited = world.now - since;
        boolean slow = world.now < own.slowUntil && !QUICK.contains(question);
        for (Member member : world.members) {
            boolean heard =
                    own.reaches(member) && !(world.now < own.partialUntil && member.index == (own.index + 1) % size);
            for (int server = 0; server < 2; server++) {
                int slot = 2 * member.index + server;
                if (answers[slot] == null && (!slow || waited >= (slot + since + own.index) % SLOW)) {
                    answers[slot] = answer(question, member, server == 0, heard);
                }
            }
        }
        return !slow || waited >= SLOW;
    }

    String lines() {
        return String.join("", answers);
    }

    private String answer(String question, Member member, boolean ofRedis, boolean heard) {
        if (question.equals("check") && member != own) {
            return "";
        }
        if (!heard) {
            return ofRedis ? "redis member=" + member.address + " state=silent\n" : "";
        }
        if (ofRedis && member.redis != null) {
            surveyed[member.index] = member.redis.copy;
        }
        return ofRedis ? member.redisLine() : member.sentinelLines();
    }
}
