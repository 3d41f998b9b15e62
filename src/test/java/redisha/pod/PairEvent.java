package redisha.pod;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** What can happen to a healthy pair, with the steps of the manual and what users may expect. Each event ends with a healthy pair. */
enum PairEvent {
    SWITCH(PairEvent::plannedSwitch),
    POD_REPLACED(PairEvent::podReplaced),
    SIDE_RESTARTED(PairEvent::sideRestarted),
    LINK_OUTAGE(PairEvent::linkOutage),
    FULL_SYNC(PairEvent::fullSync),
    SWITCH_WITHOUT_DNS(PairEvent::switchWithoutDns),
    SWITCH_WITH_ONE_WAY_CUT(PairEvent::switchWithOneWayCut),
    SWITCH_LOSES_LINK(PairEvent::switchLosesLink),
    SWITCH_LOSES_GUARDS(PairEvent::switchLosesGuards),
    SOURCE_DIES_AFTER_ORDER(PairEvent::sourceDiesAfterOrder),
    DISASTER(PairEvent::disaster),
    PARTITION(PairEvent::partition),
    SIDE_REBUILT(PairEvent::sideRebuilt),
    SOURCE_EMPTY(PairEvent::sourceEmpty),
    SOURCE_FROM_BACKUP(PairEvent::sourceFromBackup),
    UNREADABLE_DUMP(PairEvent::unreadableDump),
    SLOW_SYNC(PairEvent::slowSync),
    MASTER_CUT_OFF(PairEvent::masterCutOff),
    THIRD_RELEASE(PairEvent::thirdRelease),
    REHEARSAL(PairEvent::rehearsal),
    SOURCE_WITHOUT_REPLICAS(PairEvent::sourceWithoutReplicas),
    ONE_WAY_WITHOUT_REPLICAS(PairEvent::oneWayWithoutReplicas),
    SOURCE_WITHOUT_MAJORITY(PairEvent::sourceWithoutMajority),
    CLONE_PROMOTED(PairEvent::clonePromoted),
    ONE_WAY_RETURN(PairEvent::oneWayReturn),
    REJECTED_WRITE(PairEvent::rejectedWrite);

    /** These take only a few seconds. */
    static final List<PairEvent> ORDINARY = List.of(SWITCH, POD_REPLACED, SIDE_RESTARTED, LINK_OUTAGE, FULL_SYNC);

    /** Seconds in which a standby would give up a silent source, with the times of {@link ScriptTimes}. */
    private static final int SILENCE = 16;

    /** Seconds in which every guard has looked at the other side. */
    private static final int ROUNDS = 8;

    private interface Story {
        void play(Pair pair) throws IOException;
    }

    private final Story story;

    PairEvent(Story story) {
        this.story = story;
    }

    void happenTo(Pair pair) throws IOException {
        pair.tell("%s, while %s is the source", this, pair.source);
        story.play(pair);
        pair.judge();
    }

    /** On a busy node, a replica's Redis may have the stream of the new source before its guard knows of the switch. */
    private static void plannedSwitch(Pair pair) throws IOException {
        int refused = pair.noReplicas();
        Members members = pair.source.members;
        int slow = (pair.source.master() + 1 + pair.random.nextInt(2)) % 3;
        members.signal("STOP", "guard", slow);
        pair.raiseTakeOver(pair.standby);
        pair.await("the roles have changed while guard " + slow + " stands still", pair.standby::takesWrites);
        pair.pass(pair.oneOf(List.of(0, 2, 4, ROUNDS)));
        members.signal("CONT", "guard", slow);
        pair.pass(ROUNDS / 2);
        finishSwitch(pair, refused);
    }

    private static void finishSwitch(Pair pair, int refusedBefore) {
        pair.awaitTakeOver();
        pair.judge();
        demandNoRefusal(pair, refusedBefore);
        awaitNoFolder(pair, pair.standby);
    }

    private static void demandNoRefusal(Pair pair, int before) {
        int refused = pair.noReplicas() - before;
        pair.demand(refused == 0, refused + " writes were answered with NOREPLICAS");
    }

    private static void awaitNoFolder(Pair pair, Site site) {
        pair.await(site + " has nothing set aside", () -> site.foldersSetAside().isEmpty());
    }

    private static void podReplaced(Pair pair) {
        Site site = pair.oneOf(pair.both());
        int any = pair.oneOf(Site.ALL);
        int index = site.hasMaster() ? site.master() : any;
        pair.tell("pod %d of %s is replaced", index, site);
        site.stop(index);
        site.start();
    }

    private static void sideRestarted(Pair pair) {
        Site site = pair.oneOf(pair.both());
        crash(pair, site);
        site.start();
    }

    private static void crash(Pair pair, Site site) {
        pair.tell("all members of %s crash", site);
        site.crash();
    }

    private static void linkOutage(Pair pair) {
        int refused = pair.noReplicas();
        cut(pair, oneOrBoth(pair));
        pair.watch(1 + pair.random.nextInt(ROUNDS), "the roles stay", () -> rolesStay(pair));
        pair.mend();
        demandNoRefusal(pair, refused);
    }

    private static boolean rolesStay(Pair pair) {
        return pair.source.takesWrites() && !pair.standby.hasMaster();
    }

    private static List<Site> oneOrBoth(Pair pair) {
        return pair.oneOf(List.of(pair.both(), List.of(pair.standby), List.of(pair.source)));
    }

    private static void cut(Pair pair, List<Site> sites) {
        pair.tell("the connections from %s are cut", sites);
        sites.forEach(site -> site.link.cut());
    }

    private static void fullSync(Pair pair) {
        int alarms = pair.standby.alarms("SETASIDE");
        beginFullSync(pair, 2, () -> {});
        pair.awaitCopy(pair.standby);
        awaitNoFolder(pair, pair.standby);
        pair.demand(pair.standby.alarms("SETASIDE") <= alarms, "an ordinary full sync has raised an alarm");
    }

    private static void beginFullSync(Pair pair, int megabytes, Runnable faultOfLink) {
        pair.await("a full sync has begun", provokeFullSync(pair, megabytes, faultOfLink));
    }

    /** The result tells whether the full sync has begun. */
    static BooleanSupplier provokeFullSync(Pair pair, int megabytes, Runnable faultOfLink) {
        pair.tell("the link is down while the source writes more than its backlog");
        Link link = pair.standby.link;
        int dumps = link.dumps();
        link.refuse();
        link.disconnect();
        pair.source.askMaster("SETRANGE", "ballast", "" + megabytes * 1_000_000, "x");
        // Redis trims its backlog only as further writes arrive.
        for (int i = 0; i < 40; i++) {
            pair.set("filler", "x".repeat(64_000));
        }
        link.mend();
        faultOfLink.run();
        return () -> link.dumps() > dumps;
    }

    private static void switchWithoutDns(Pair pair) throws IOException {
        List<Site> sites = oneOrBoth(pair);
        pair.tell("DNS fails in %s", sites);
        sites.forEach(site -> site.link.refuse());
        switchOverBadLink(pair);
    }

    private static void switchWithOneWayCut(Pair pair) throws IOException {
        cut(pair, List.of(pair.oneOf(pair.both())));
        switchOverBadLink(pair);
    }

    /** The switch may wait or succeed. */
    private static void switchOverBadLink(Pair pair) throws IOException {
        int refused = pair.noReplicas();
        pair.raiseTakeOver(pair.standby);
        watchOneWriter(pair, SILENCE);
        pair.await("one side serves", () -> pair.source.takesWrites() || pair.standby.takesWrites());
        pair.mend();
        finishSwitch(pair, refused);
    }

    /** The standby is asked first, so a switch between the two questions is no finding. */
    private static void watchOneWriter(Pair pair, int seconds) {
        pair.watch(
                seconds,
                "at most one side takes writes",
                () -> !(pair.standby.takesWrites() && pair.source.takesWrites()));
    }

    private static void switchLosesLink(Pair pair) throws IOException {
        beginSwitch(pair);
        cut(pair, oneOrBoth(pair));
        watchOneWriter(pair, pair.oneOf(List.of(2, ROUNDS, SILENCE)));
        if (pair.random.nextBoolean()) {
            pair.tell("all connections between the sides are closed");
            pair.both().forEach(site -> site.link.disconnect());
        }
        pair.mend();
        pair.awaitTakeOver();
    }

    private static void switchLosesGuards(Pair pair) throws IOException {
        beginSwitch(pair);
        for (Site site : oneOrBoth(pair)) {
            Site.ALL.forEach(index -> site.members.kill("guard", index));
            pair.tell("the guards of %s are killed", site);
        }
        pair.awaitTakeOver();
    }

    /** Returns at the first sign of the switch that clients have. */
    private static void beginSwitch(Pair pair) throws IOException {
        int refused = pair.noReplicas();
        pair.change(pair.standby, "takeOver: " + ++pair.standby.takeOver, 0);
        BooleanSupplier isPaused = () -> !pair.source.client.hasWrittenSince(System.nanoTime() - 100_000_000)
                && Pair.number(pair.source.askMaster("INFO", "clients"), "blocked_clients:") > 0;
        pair.await(
                "the source stops its writes",
                () -> isPaused.getAsBoolean() || pair.noReplicas() > refused || !pair.source.hasMaster());
    }

    private static void sourceDiesAfterOrder(Pair pair) throws IOException {
        isolate(pair, pair.source);
        pair.raiseTakeOver(pair.standby);
        pair.watch(ROUNDS, "the order waits and the source serves", () -> rolesStay(pair));
        crash(pair, pair.source);
        pair.watch(SILENCE, "the order still waits", () -> !pair.standby.hasMaster());
        takeOverAndComeBack(pair);
    }

    private static void disaster(Pair pair) throws IOException {
        cut(pair, pair.both());
        pair.pass(pair.random.nextInt(3));
        crash(pair, pair.source);
        pair.both().forEach(site -> site.link.disconnect());
        takeOverAndComeBack(pair);
    }

    private static Set<String> takeOver(Pair pair) throws IOException {
        pair.raiseTakeOver(pair.standby);
        pair.awaitTakeOver();
        pair.await("its address takes writes", () -> pair.set("probe", "taken over"));
        return pair.giveUpUncopiedWrites();
    }

    private static void takeOverAndComeBack(Pair pair) throws IOException {
        Set<String> uncopied = takeOver(pair);
        pair.mend();
        pair.tell("%s starts again", pair.standby);
        pair.standby.start();
        pair.awaitCopy(pair.standby);
        collectSetAside(pair, uncopied);
    }

    /** A person finds these writes in the folders of the standby, and deletes the folders. */
    private static void collectSetAside(Pair pair, Set<String> writes) {
        List<String> files = Site.ALL.stream().map(pair.standby.side::setAside).toList();
        long erased = writes.stream()
                .filter(write -> files.stream().noneMatch(text -> text.contains(write)))
                .count();
        pair.demand(erased == 0, erased + " writes of the old source were not set aside");
        if (!writes.isEmpty()) {
            pair.await("an alarm tells of the folders", () -> pair.standby.alarms("SETASIDE") > 0);
        }
        pair.standby.foldersSetAside().forEach(folder -> Members.delete(folder.toPath()));
    }

    private static void partition(Pair pair) throws IOException {
        cut(pair, pair.both());
        pair.pass(pair.oneOf(List.of(1, ROUNDS)));
        pair.raiseTakeOver(pair.standby);
        pair.awaitTakeOver();
        pair.mend();
        pair.awaitCopy(pair.standby);
        collectSetAside(pair, pair.giveUpUncopiedWrites());
    }

    private static void sideRebuilt(Pair pair) throws IOException {
        lose(pair, pair.source);
        takeOver(pair);
        installAsSource(pair, pair.standby);
    }

    private static void lose(Pair pair, Site site) {
        pair.tell("%s is lost with its volumes", site);
        site.lose();
    }

    private static void installAsSource(Pair pair, Site site) throws IOException {
        pair.tell("%s is installed again with startAs: source", site);
        site.side.update("standby: {startAs: source}");
        site.start();
    }

    private static void sourceEmpty(Pair pair) throws IOException {
        pair.source.client.pause();
        lose(pair, pair.source);
        pair.standby.client.pause();
        installAsSource(pair, pair.source);
        watchCopy(pair);
        takeOver(pair);
        pair.awaitCopy(pair.standby);
        collectSetAside(pair, Set.of());
    }

    private static void watchCopy(Pair pair) {
        pair.watch(ROUNDS, "the standby keeps its data", () -> pair.membersWithCopy(pair.standby) > 0);
    }

    private static void sourceFromBackup(Pair pair) throws IOException {
        pair.both().forEach(site -> site.client.pause());
        lose(pair, pair.source);
        pair.source.restore();
        installAsSource(pair, pair.source);
        pair.await("it serves the keys of a backup", () -> pair.set("probe", "restored"));
        watchCopy(pair);
        if (pair.random.nextBoolean()) {
            acceptSource(pair);
        } else {
            insist(pair);
        }
    }

    private static void acceptSource(Pair pair) throws IOException {
        pair.tell("a person accepts that source");
        for (int index : pair.podsInAnyOrder()) {
            Files.writeString(pair.standby.members.data(index).resolve("conf/accept-source"), "");
        }
        pair.both().forEach(site -> site.client.acknowledged.clear());
        pair.awaitCopy(pair.standby);
        collectSetAside(pair, Set.of());
    }

    private static void insist(Pair pair) throws IOException {
        pair.raiseTakeOver(pair.standby);
        pair.watch(SILENCE, "the order waits and the source serves", () -> rolesStay(pair));
        pair.detach(pair.standby);
        pair.awaitTakeOver();
        pair.giveUpUncopiedWrites();
        lose(pair, pair.standby);
        pair.change(pair.source, "host: 127.0.0.1", 0);
        installAsStandby(pair);
    }

    private static void installAsStandby(Pair pair) throws IOException {
        pair.tell("%s is installed again as a standby", pair.standby);
        pair.standby.side.update("standby: {startAs: standby, host: 127.0.0.1}");
        pair.standby.start();
    }

    private static void unreadableDump(Pair pair) throws IOException {
        Link link = pair.standby.link;
        int before = link.dumps();
        beginFullSync(pair, 0, link::spoilDumps);
        pair.pass(SILENCE);
        int syncs = link.dumps() - before;
        pair.tell("the source has sent %d dumps that the standby cannot read", syncs);
        crash(pair, pair.source);
        takeOverAndComeBack(pair);
        pair.demand(syncs <= SILENCE / 2, "failed full syncs do not back off");
    }

    /** The standby's sync would take five minutes. */
    private static void slowSync(Pair pair) {
        Site source = pair.source;
        beginFullSync(pair, 30, () -> pair.standby.link.limit(100_000));
        int master = source.master();
        pair.tell("both replicas of %s get new volumes", source);
        for (int replica : List.of((master + 1) % 3, (master + 2) % 3)) {
            source.stop(replica);
            source.members.emptyDisk(replica);
        }
        source.start();
        pair.await("the source takes writes, while the full sync of the standby is slow", source::takesWrites);
        source.askMaster("DEL", "ballast");
        pair.mend();
    }

    /** To the master, replicas that stand still look like replicas behind a cut. */
    private static void masterCutOff(Pair pair) {
        Members members = pair.source.members;
        int master = pair.source.master();
        List<Integer> replicas = List.of((master + 1) % 3, (master + 2) % 3);
        BooleanSupplier refuses =
                () -> !members.askRedis(master, "SET", "probe", "alone").equals("OK");
        pair.tell("the master hears nothing from its own replicas");
        replicas.forEach(index -> members.signal("STOP", "redis", index));
        boolean stops = pair.within(SILENCE, refuses);
        pair.tell("  it %s writes", stops ? "refuses" : "still takes");
        boolean goesOn = !stops || pair.within(ROUNDS, () -> !refuses.getAsBoolean());
        replicas.forEach(index -> members.signal("CONT", "redis", index));
        pair.demand(!goesOn, "the standby keeps a master writing that has lost its own replicas");
    }

    private static void thirdRelease(Pair pair) throws IOException {
        int refused = pair.noReplicas();
        try (Site third = pair.installThird()) {
            pair.raiseTakeOver(third);
            pair.watch(SILENCE, "the source serves", () -> rolesStay(pair));
        }
        demandNoRefusal(pair, refused);
    }

    /** With the standby that the source names, since only that one could get a switch by mistake. */
    private static void rehearsal(Pair pair) throws IOException {
        int refused = pair.noReplicas();
        pair.standby.client.pause();
        pair.detach(pair.standby);
        pair.await(pair.standby + " is independent", pair.standby::takesWrites);
        pair.watch(ROUNDS, "the source serves", pair.source::takesWrites);
        pair.demand(pair.membersWithCopy(pair.standby) > 0, "the independent release lacks writes");
        demandNoRefusal(pair, refused);
        lose(pair, pair.standby);
        installAsStandby(pair);
    }

    /** Their Sentinels and guards run, as when Redis lacks memory. */
    private static void sourceWithoutReplicas(Pair pair) throws IOException {
        Site sick = pair.source;
        int master = sick.master();
        pair.tell("Redis ends in both replicas of %s, and stays down", sick);
        sick.keepRedisDown((master + 1) % 3, (master + 2) % 3);
        pair.await("the source refuses writes", () -> !sick.takesWrites());
        pair.raiseTakeOver(pair.standby);
        pair.awaitTakeOver();
        pair.mend();
        sick.letRedisStart();
        pair.awaitCopy(sick);
        collectSetAside(pair, Set.of());
    }

    private static void oneWayWithoutReplicas(Pair pair) throws IOException {
        isolate(pair, pair.source);
        sourceWithoutReplicas(pair);
    }

    /** The source takes no write after the loss of its replicas, so the standby lacks none. */
    private static void sourceWithoutMajority(Pair pair) throws IOException {
        Site sick = pair.source;
        int master = sick.master();
        pair.tell("Redis ends in both replicas of %s", sick);
        sick.keepRedisDown((master + 1) % 3, (master + 2) % 3);
        pair.await("the source refuses writes", () -> !sick.takesWrites());
        pair.pass(ROUNDS / 2);
        pair.tell("their nodes are lost");
        sick.crashPodsWithoutRedis();
        pair.await("the standby has lost its link", () -> sick.askMaster("INFO", "replication")
                .contains("connected_slaves:0"));
        pair.raiseTakeOver(pair.standby);
        pair.awaitTakeOver();
        pair.await("the old master has stepped down", () -> !sick.hasMaster());
        sick.letRedisStart();
        sick.start();
        pair.awaitCopy(sick);
        collectSetAside(pair, Set.of());
    }

    /** A third release is promoted while it cannot reach the source, and keeps its standby.host. */
    private static void clonePromoted(Pair pair) throws IOException {
        int refused = pair.noReplicas();
        try (Site clone = pair.installThird()) {
            isolate(pair, clone);
            pair.raiseTakeOver(clone);
            pair.await(clone + " has a master", clone::takesWrites);
            clone.link.mend();
            pair.watch(SILENCE, "the source serves", () -> rolesStay(pair));
            crash(pair, pair.standby);
            pair.watch(SILENCE, "the source serves without its standby", pair.source::takesWrites);
            pair.standby.start();
        }
        demandNoRefusal(pair, refused);
    }

    static void isolate(Pair pair, Site site) {
        pair.tell("%s cannot reach its other side", site);
        site.link.refuse();
        site.link.disconnect();
    }

    private static void oneWayReturn(Pair pair) throws IOException {
        Site old = pair.source;
        isolate(pair, old);
        crash(pair, old);
        Set<String> uncopied = new HashSet<>(takeOver(pair));
        pair.tell("%s starts again", old);
        old.start();
        pair.await("it has a master", () -> old.hasMaster() && old.isReady());
        pair.await(
                "it refuses writes", () -> old.askMaster("SET", "probe", "old").startsWith("NOREPLICAS"));
        pair.watch(ROUNDS, "only the new source takes writes", () -> pair.source.takesWrites() && !old.takesWrites());
        pair.mend();
        pair.awaitCopy(old);
        uncopied.addAll(pair.giveUpUncopiedWrites());
        collectSetAside(pair, uncopied);
    }

    /** The first replica lacks a command, as during a rollout. Its number would win a tie in the later promotion. */
    private static void rejectedWrite(Pair pair) throws IOException {
        Site site = pair.source;
        if (site.master() == 0) {
            site.stop(0);
            site.start();
            pair.judge();
        }
        site.stop(0);
        site.members.addConfig(0, "rename-command LPUSH \"\"");
        site.start();
        pair.await("pod 0 of " + site + " runs without LPUSH", site::isReady);
        site.side.update("{}");
        String orders = site.askMaster("LPUSH", "orders", "paid");
        pair.await("an alarm tells of the rejected write", () -> site.alarms("DIVERGED") > 0);
        plannedSwitch(pair);
        int alarms = site.alarms("DIVERGED");
        pair.await("that alarm goes on after the switchover", () -> site.alarms("DIVERGED") > alarms);
        crash(pair, pair.source);
        Set<String> uncopied = takeOver(pair);
        pair.demand(site.askMaster("LLEN", "orders").equals(orders), "the rejected write is lost");
        pair.tell("pod 0 of %s is replaced, and %s starts again", site, pair.standby);
        site.stop(0);
        pair.both().forEach(Site::start);
        pair.awaitCopy(pair.standby);
        collectSetAside(pair, uncopied);
        pair.await("all members have that write", () -> site.side.askAll("LLEN", "orders").stream()
                .allMatch(orders::equals));
        awaitNoFolder(pair, site);
    }
}
