package redisha.pod;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import redisha.compatibility.ReleasedVersion;

/**
 * A pair under writes gets a trouble, and a second one while the first lasts. Then the story ends, and clients look for their writes.
 *
 * @param seed chooses the shell and the round trip
 * @param neededReplicas min-replicas-to-write
 * @param seconds how long both troubles last
 */
record PairStory(int seed, int neededReplicas, PairTrouble first, PairTrouble second, int seconds, Ending ending) {
    /** A calm guard rests for 30 s, so only the longer time shows all that the guards do about a trouble. */
    private static final List<Integer> SECONDS = List.of(8, 40);

    /** Before anything is lost, the members that will remain get time to copy all writes. */
    enum Ending {
        /** The link is mended, and all pods return. */
        ALL_RETURNS,
        /** The pods of the source return, and then its master is lost for good. The link stays as it is. */
        MASTER_IS_LOST,
        /** The link is mended, and then the source is lost for good. The pods of the standby return, and the user promotes it. */
        SOURCE_IS_LOST
    }

    /**
     * What users see in the end.
     *
     * @param hasBegun whether both troubles could begin
     * @param hasMaster whether exactly one side takes writes
     * @param lost the acknowledged writes that this side lacks
     */
    record Outcome(boolean hasBegun, boolean hasMaster, int lost, int acknowledged) {
        boolean isGood() {
            return hasMaster && lost == 0;
        }

        boolean isWorseThan(Outcome other) {
            return lost > 0 && other.lost == 0 || !hasMaster && other.hasMaster;
        }

        @Override
        public String toString() {
            return (hasMaster ? lost + " of " + acknowledged + " writes are lost" : "there is no master")
                    + (hasBegun ? "" : " (a trouble could not begin)");
        }
    }

    static PairStory drawn(int seed) {
        Random random = PairJudgeTest.random(seed, "story");
        PairTrouble first = PairTrouble.values()[random.nextInt(PairTrouble.values().length)];
        List<PairTrouble> next = Stream.of(PairTrouble.values())
                .filter(trouble -> trouble.canFollow(first))
                .toList();
        return new PairStory(
                seed,
                random.nextInt(2),
                first,
                next.get(random.nextInt(next.size())),
                SECONDS.get(random.nextInt(SECONDS.size())),
                Ending.values()[random.nextInt(Ending.values().length)]);
    }

    /** With the scripts of a released version, or else with today's. */
    Outcome play(Optional<ReleasedVersion> scripts, Path folder) throws IOException {
        String name = scripts.map(ReleasedVersion::name).orElse("new");
        try (Pair pair = new Pair(folder.resolve(name), seed + "/" + name, PairJudgeTest.random(seed, "install"))) {
            pair.installWithoutPassword(site -> {
                if (scripts.isPresent()) {
                    site.side.useScriptsOf(scripts.get());
                }
                site.side.update("redis: {config: {min-replicas-to-write: %d}, disableCommands: [%s]}"
                        .formatted(neededReplicas, site == pair.source ? "FLUSHALL" : "FLUSHALL, FLUSHDB"));
            });
            pair.standby.client.pause();
            boolean hasBegun = first.begin(pair) & second.begin(pair);
            pair.pass(seconds);
            pair.source.client.pause();
            end(pair);
            boolean hasMaster = pair.within(Pair.LIMIT_SECONDS, () -> hasOneWriter(pair));
            Outcome outcome = new Outcome(
                    hasBegun,
                    hasMaster,
                    hasMaster ? pair.lost().size() : 0,
                    pair.acknowledged().size());
            pair.tell("%s%s", outcome, outcome.isGood() ? "" : pair.source.describe() + pair.standby.describe());
            return outcome;
        }
    }

    private void end(Pair pair) throws IOException {
        followSwitchover(pair);
        pair.tell("%s", ending);
        switch (ending) {
            case ALL_RETURNS -> {
                pair.mend();
                pair.both().forEach(PairStory::bringBack);
                pair.within(Pair.LIMIT_SECONDS, () -> pair.both().stream().allMatch(Site::isReady));
            }
            case MASTER_IS_LOST -> loseMaster(pair);
            case SOURCE_IS_LOST -> loseSource(pair);
        }
    }

    private static void bringBack(Site site) {
        site.letRedisStart();
        site.start();
    }

    private static void loseMaster(Pair pair) {
        bringBack(pair.source);
        pair.within(Pair.LIMIT_SECONDS, () -> {
            followSwitchover(pair);
            return pair.source.hasMaster()
                    && pair.source.isReady()
                    && Site.ALL.stream().allMatch(index -> pair.hasAllWrites(pair.source, index));
        });
        int master = pair.source.master();
        pair.tell("the master of %s is lost, which is pod %d", pair.source, master);
        pair.source.crash(master < 0 ? List.of() : List.of(master));
    }

    /** The manual says to raise the number again if the standby waits, since it has seen the source alive after the first order. */
    private static void loseSource(Pair pair) throws IOException {
        Site standby = pair.standby;
        pair.mend();
        pair.within(Pair.LIMIT_SECONDS, () -> Site.ALL.stream().anyMatch(index -> pair.hasAllWrites(standby, index)));
        pair.tell("%s is lost", pair.source);
        pair.source.crash();
        PairEvent.isolate(pair, standby);
        bringBack(standby);
        pair.within(Pair.LIMIT_SECONDS, () -> standby.side.askAll("INFO", "persistence").stream()
                .allMatch(info -> info.contains("\nloading:0")));
        pair.raiseTakeOver(standby);
        if (!pair.within(Pair.LIMIT_SECONDS / 2, standby::hasMaster)) {
            pair.raiseTakeOver(standby);
        }
    }

    private static void followSwitchover(Pair pair) {
        if (pair.standby.hasMaster() && !pair.source.takesWrites()) {
            pair.swapRoles();
        }
    }

    private static boolean hasOneWriter(Pair pair) {
        followSwitchover(pair);
        return pair.source.takesWrites() && !pair.standby.takesWrites() && pair.set("probe", "end");
    }

    @Override
    public String toString() {
        return "seed %d, min-replicas-to-write %d: %s and %s for %d s, %s"
                .formatted(seed, neededReplicas, first, second, seconds, ending);
    }
}
