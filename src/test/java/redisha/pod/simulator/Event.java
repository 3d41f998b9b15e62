package redisha.pod.simulator;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/** What happens to a release from outside. */
record Event(int second, Kind kind, int member) {
    static final int SECONDS_OF_FAULTS = 300;

    enum Kind {
        WRITE("a client writes", 1),
        CRASH("the pod of member %d crashes", 5),
        STOP("the pod of member %d is deleted", 3),
        START("member %d starts", 4),
        REDIS_ENDS("the Redis of member %d ends", 2),
        LOSE_DISK("member %d stops and loses its disk", 4),
        DAMAGE("member %d stops with damaged files", 1),
        SNAPSHOT("the volume of member %d gets a snapshot", 1),
        ROLL_BACK("member %d stops and gets its snapshot back", 1),
        CUT("member %d is cut off", 3),
        HEAL("all members reach each other", 3),
        SLOW("the surveys of member %d are slow", 2),
        PARTIAL("the surveys of member %d lack a member", 1),
        RESTORE("a dump is restored", 1),
        WRITE_MUCH("clients write much", 0),
        DELETE("a client deletes a key", 0),
        FLUSH("a client deletes all keys", 0),
        FAILOVER("somebody asks for a failover", 0),
        POWER_CUT("member %d loses power, and what it has not flushed", 0),
        SAVE("member %d saves a dump", 0),
        REWRITE("member %d rewrites its append-only files", 0),
        STOP_APPENDING("member %d is told 'appendonly no'", 0),
        FULL_DISK("member %d has no room to save or rewrite", 0),
        SLOW_DISK("member %d copies and rewrites slowly", 0),
        STALL("a script keeps member %d busy", 0),
        SCALE("the release is scaled to %d members", 0),
        GUARD_PAUSE("the guard of member %d is away for a while", 0),
        SENTINEL_FAILOVER("the Sentinel of member %d is asked for a failover", 0),
        REJECT("member %d rejects a command", 0),
        STRANGER("member %d crashes, and a stranger gets its address", 0),
        OTHER_VERSION("new pods are of the other version", 0);

        private final String text;

        /** In a storm. {@link Plan} adds the others. */
        private final int weight;

        Kind(String text, int weight) {
            this.text = text;
            this.weight = weight;
        }

        /** It goes to the member that takes writes. */
        boolean isRequest() {
            return this != HEAL && this != OTHER_VERSION && !text.contains("%d");
        }
    }

    /** A storm. Faults come alone, or hit most members in the same second, as a power cut does. */
    static List<Event> random(long seed, int members) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        List<Kind> kinds = someKinds(random);
        List<Event> events = new ArrayList<>();
        for (int member = 0; member < members; member++) {
            events.add(new Event(random.nextInt(8) == 0 ? random.nextInt(60) : 0, Kind.START, member));
        }
        int writes = 1 + random.nextInt(9);
        for (int second = 15; second < SECONDS_OF_FAULTS; second += 1 + random.nextInt(random.nextBoolean() ? 4 : 25)) {
            if (random.nextInt(10) < writes) {
                events.add(new Event(second, Kind.WRITE, 0));
            }
            Kind kind = kinds.get(random.nextInt(kinds.size()));
            int first = random.nextInt(members);
            int count = random.nextInt(3) == 0 ? members / 2 + 1 + random.nextInt(members / 2 + 1) : 1;
            for (int i = 0; i < (kind.text.contains("%d") ? count : 1); i++) {
                int member = (first + i) % members;
                events.add(new Event(second, kind, member));
                if (kind.text.matches(".*(stops|crashes|deleted).*") && random.nextInt(4) > 0) {
                    int away = 1 + random.nextInt(random.nextInt(3) == 0 ? 70 : 8);
                    events.add(new Event(Math.min(second + away, SECONDS_OF_FAULTS - 1), Kind.START, member));
                }
            }
        }
        events.sort(Comparator.comparingInt(Event::second));
        return events;
    }

    private static List<Kind> someKinds(Random random) {
        List<Kind> kinds = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            for (int i = kind.weight > 0 && random.nextInt(4) == 0 ? kind.weight : 0; i < kind.weight; i++) {
                kinds.add(kind);
            }
        }
        kinds.add(Kind.START);
        return kinds;
    }

    @Override
    public String toString() {
        return second + " s  " + kind.text.replace("%d", Integer.toString(member));
    }
}
