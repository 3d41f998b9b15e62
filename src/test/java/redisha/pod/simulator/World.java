package redisha.pod.simulator;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** One release, second by second: its members, what happens to them, and the invariants. */
final class World {
    static final int SECONDS = Event.SECONDS_OF_FAULTS + 200;

    static final String OLDER_WINS = "invariant 2: a member starts as master although another has its writes and more";

    /** Ranks hold times, and 0 and 1 have a meaning there. */
    private static final int START = 1000;

    /** The time of a dump that a source under 'restore' gives. */
    private static final int LONG_AGO = 2;

    final Settings settings;
    final boolean knowsHistories;
    final List<Member> members;
    final List<String> log = new ArrayList<>();
    int now = START;

    /** Copies that were set aside although the master had all their writes. File times cannot rule them out. */
    int falseAlarms;

    private final Deque<Event> events;
    private final boolean oneStaysAway;
    private final Data source = new Data(1, 0);
    private final Judge judge = new Judge();
    private String violation;
    private int ids;
    private int blurredUntil;
    private int calmUntil;
    private int healthyFor;

    World(Settings settings, boolean knowsHistories, List<Event> events, boolean oneStaysAway) {
        this.settings = settings;
        this.knowsHistories = knowsHistories;
        this.events = new ArrayDeque<>(events);
        this.oneStaysAway = oneStaysAway;
        this.members = IntStream.range(0, settings.members())
                .mapToObj(index -> new Member(index, settings.readOnly().contains(index)))
                .toList();
    }

    boolean goesOn() {
        return violation == null && now - START < SECONDS && healthyFor < 2 * Settings.INTERVAL;
    }

    int seconds() {
        return now - START;
    }

    Optional<String> violation() {
        return Optional.ofNullable(violation);
    }

    void require(boolean holds, String otherwise) {
        if (!holds && violation == null) {
            violation = otherwise;
            log.add("%4d s  %s".formatted(now - START, otherwise));
        }
    }

    void log(Member member, String text) {
        log.add("%4d s      guard %d, %s".formatted(now - START, member.index, text));
    }

    int nextId() {
        return ++ids;
    }

    Member at(String address) {
        return members.stream()
                .filter(member -> member.address.equals(address))
                .findFirst()
                .orElseThrow();
    }

    /** The pods that this member reaches, with its own. */
    List<Member> around(Member own) {
        return members.stream()
                .filter(member -> member.isUp() && own.reaches(member))
                .toList();
    }

    /** All of one second but the guards. */
    void tick() {
        while (!events.isEmpty() && events.peek().second() <= now - START && now >= calmUntil) {
            log.add(events.peek().toString());
            happen(events.poll());
        }
        if (events.isEmpty() && now - START >= Event.SECONDS_OF_FAULTS) {
            endFaults();
        }
        members.stream().filter(Member::isUp).forEach(member -> member.sentinel.tick());
        members.stream().filter(Member::isMaster).forEach(member -> member.redis.offset += 2);
        replicate();
        members.stream()
                .filter(member -> member.isMaster() || member.redis != null && member.redis.linked)
                .forEach(member -> member.disk.currentUntil = now);
        if (members.stream().anyMatch(member -> member.network != 0 || now < member.partialUntil)) {
            blurredUntil = now + 10;
        }
        require(writers().size() <= 1, "invariant 1: two members take writes through HAProxy");
        now++;
        healthyFor = events.isEmpty() && now - START > Event.SECONDS_OF_FAULTS && isHealthy() ? healthyFor + 1 : 0;
        if (now - START == SECONDS && healthyFor == 0) {
            require(
                    members.stream()
                            .filter(Member::isUp)
                            .allMatch(each -> each.guard.waitsFor().matches("wait (damaged .*|restore)")),
                    "invariant 5: the release does not heal");
        }
    }

    private void happen(Event event) {
        Member member = members.get(event.member());
        switch (event.kind()) {
            case WRITE -> writers().forEach(this::write);
            case RESTORE -> writers().forEach(this::restore);
            case CRASH -> member.crash();
            case STOP -> stopPod(member);
            case START -> startPod(member);
            case REDIS_ENDS -> stopRedis(member);
            case LOSE_DISK, DAMAGE, ROLL_BACK -> changeDisk(member, event.kind());
            case SNAPSHOT -> member.snapshot = member.disk.copy();
            case CUT -> member.network = 1;
            case HEAL -> members.forEach(each -> each.network = 0);
            case SLOW -> member.slowUntil = now + 40;
            case PARTIAL -> member.partialUntil = now + 20;
        }
    }

    private void changeDisk(Member member, Event.Kind kind) {
        member.crash();
        if (kind == Event.Kind.LOSE_DISK) {
            member.disk = new Disk();
        } else if (kind == Event.Kind.DAMAGE) {
            member.disk.damaged = member.disk.data != null;
        } else if (member.snapshot != null) {
            member.disk = member.snapshot.copy();
        }
    }

    private void endFaults() {
        for (Member member : members) {
            member.network = 0;
            if (!oneStaysAway || member.index != 1) {
                startPod(member);
            }
        }
    }

    private void stopPod(Member member) {
        if (member.isMaster()) {
            member.guard.handOver(member::crash);
        } else {
            member.crash();
        }
    }

    void stopRedis(Member member) {
        if (member.redis != null) {
            member.redis = null;
            member.guard.wake();
        }
    }

    /** As init.sh, and the container of a restore. */
    private void startPod(Member member) {
        if (member.isUp()) {
            return;
        }
        boolean othersRun = around(member).stream().anyMatch(other -> other.redis != null);
        Member named = namedAround(member).orElse(members.get(Math.max(member.disk.master, 0)));
        member.sentinel = new Sentinel(this, member, named, member.disk.epoch, othersRun);
        member.guard = new Guard(this, member);
        if (settings.restores() && !othersRun && member.disk.data == null) {
            member.disk = new Disk();
            member.disk.data = source;
            member.disk.saved = LONG_AGO;
            member.disk.inSync = LONG_AGO;
        }
    }

    private Optional<Member> namedAround(Member own) {
        List<Member> around = around(own);
        return members.stream()
                .filter(named -> around.stream()
                                .filter(each -> each.sentinel.named == named)
                                .count()
                        >= settings.majority())
                .findFirst();
    }

    /** A proxy stands beside each member. With the default min-replicas-to-write, a master needs a replica. */
    private List<Member> writers() {
        return members.stream()
                .filter(member -> member.isMaster() && !member.redis.paused)
                .filter(member -> namedAround(member).orElse(null) == member)
                .filter(member -> around(member).stream().anyMatch(other -> isLinked(other, member)))
                .toList();
    }

    private static boolean isLinked(Member replica, Member master) {
        return replica.redis != null && replica.redis.follows == master && replica.redis.linked;
    }

    private void restore(Member master) {
        Data dump = new Data(judge.acknowledge(master, now), master.redis.data.stream());
        judge.restore(master, dump);
        master.guard.restore(dump);
    }

    private void write(Member master) {
        long write = judge.acknowledge(master, now);
        master.redis.data = new Data(master.redis.data.writes() | write, master.redis.data.stream());
        master.disk.data = master.redis.data;
        master.disk.saved = now;
        keepLinksCurrent(master, true);
    }

    /** What Redis appends reaches the hard links too. */
    private void keepLinksCurrent(Member member, boolean appends) {
        Disk held = member.disk.held;
        if (appends && held != null && held.data != null && held.data.stream() == member.disk.data.stream()) {
            held.data = member.disk.data;
            held.saved = now;
        }
    }

    void load(Member member, Member master, String history) {
        Disk disk = member.disk;
        Data stored = disk.data == null ? new Data(0, 0) : disk.data;
        member.redis = new Member.Redis();
        member.redis.data = new Data(stored.writes(), nextId());
        member.redis.follows = master;
        member.redis.offset = 1;
        member.redis.replid = nextId();
        member.redis.history = history;
        if (disk.data == null) {
            disk.data = member.redis.data;
            disk.saved = now;
        }
    }

    void promote(Member member) {
        if (!member.isMaster()) {
            member.redis.replid = nextId();
        }
        judge.failOver(member);
        member.redis.follows = null;
        member.redis.linked = false;
        member.redis.unlinkedFor = 0;
        member.guard.wake();
    }

    private void replicate() {
        for (Member member : members) {
            Member.Redis redis = member.redis;
            if (redis == null || redis.follows == null) {
                continue;
            }
            Member master = redis.follows;
            boolean serves =
                    member.reaches(master) && master.redis != null && (master.isMaster() || master.redis.linked);
            redis.linked = serves && !leadsTo(master, member);
            redis.unlinkedFor = redis.linked ? 0 : redis.unlinkedFor + 1;
            if (redis.linked) {
                copy(member, master.redis);
            }
        }
    }

    private boolean leadsTo(Member from, Member to) {
        Member next = from;
        for (int i = 0; i < members.size() && next != null && next != to; i++) {
            next = next.redis == null ? null : next.redis.follows;
        }
        return next != null;
    }

    private void copy(Member member, Member.Redis master) {
        Disk disk = member.disk;
        if (!master.data.equals(disk.data)) {
            boolean appends = master.data.includes(disk.data) && master.data.stream() == disk.data.stream();
            if (disk.held == null || !disk.held.data.includes(disk.data)) {
                requireNotErased(disk, master.data);
            } else if (judge.misses(disk.data, master.data)) {
                // docs/failover.md names this limit: the guard needs a moment to notice what the Sentinels have done.
                calmUntil = now + 12;
            }
            disk.data = master.data;
            disk.saved = now;
            keepLinksCurrent(member, appends);
        }
        member.redis.data = master.data;
        member.redis.offset = master.offset;
        member.redis.replid = master.replid;
    }

    void requireNotErased(Disk copy, Data with) {
        require(!copy.counts() || !judge.misses(copy.data, with), "invariant 2: a copy is erased unseen");
    }

    void setAside(Member member) {
        Disk blank = new Disk();
        blank.epoch = member.disk.epoch;
        blank.master = member.disk.master;
        member.disk = blank;
    }

    void giveWay(Member member, Member master) {
        boolean allEmpty = members.stream().noneMatch(each -> each.redis != null && each.redis.data.hasKeys());
        require(
                !master.isMaster() || !allEmpty || now < blurredUntil || now < member.slowUntil + 5,
                "invariant 2: a copy gives way to an empty master");
        falseAlarms += master.isMaster() && master.redis.data.includes(member.disk.data) ? 1 : 0;
        setAside(member);
    }

    void putHeldBack(Member member) {
        Disk held = member.disk.held;
        stopRedis(member);
        member.disk = held.copy();
        member.disk.held = held;
    }

    private void requireNewest(Member member, String survey) {
        Data own = member.disk.data == null ? new Data(0, 0) : member.disk.data;
        List<Data> rivals = around(member).stream()
                .filter(other -> survey.contains("offer member=" + other.address + " "))
                .filter(other -> !other.readOnly && !other.disk.damaged && other.disk.counts())
                .map(other -> other.disk.data)
                .toList();
        require(!judge.start(member, own, member.disk.currentUntil, rivals), OLDER_WINS);
    }

    /** This member starts as master after this survey. */
    void requireMayLead(Member member, String survey) {
        requireNewest(member, survey);
        for (Member other : around(member)) {
            boolean startedAsMaster = other.isMaster() && other.redis.offset < 10;
            require(
                    !survey.contains(other.address + " state=master")
                            && (!startedAsMaster || now < blurredUntil || other.sentinel.named == other),
                    "invariant 1: a member starts as master beside another");
            boolean isAsGood = member.disk.counts()
                    ? other.disk.counts()
                            && other.disk.data.equals(member.disk.data)
                            && other.disk.history().equals(member.disk.history())
                            && other.disk.epoch == member.disk.epoch
                            && other.disk.inSync + Settings.INTERVAL >= member.disk.saved
                    : !other.disk.counts();
            boolean offered = survey.contains("offer member=" + other.address + " ") && !other.disk.damaged;
            require(
                    !member.readOnly || other.readOnly || !offered || !isAsGood,
                    "a member of ro_replicas starts as master although another has the same data");
        }
    }

    /** Invariant 5. Only damaged files and a restore that has to run again need somebody's help. */
    private boolean isHealthy() {
        List<Member> present = members.stream().filter(Member::isUp).toList();
        Member master = present.get(0).sentinel.named;
        return master.isMaster()
                && !master.redis.paused
                && !master.readOnly
                && present.stream()
                        .allMatch(each -> each.sentinel.named == master && (each == master || isLinked(each, master)));
    }
}
