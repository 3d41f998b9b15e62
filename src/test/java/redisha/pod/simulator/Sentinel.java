package redisha.pod.simulator;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A model of Sentinel with the default times of redisha. The tests with real servers cover what it leaves out. */
final class Sentinel {
    private static final int DOWN_AFTER = 5;
    private static final int FAILOVER_TIMEOUT = 30;
    private static final int CONVERTS_AFTER = 8;

    private final World world;
    private final Member own;
    private final int[] wrongFor;

    /** Who had the priority 0 when it was last a replica. A master reports none. */
    private final boolean[] unfit = new boolean[Plan.MOST_MEMBERS];

    Member named;
    int epoch;
    boolean hasQuorum;

    private int currentEpoch;
    private int silentFor;
    private int replicaFor;
    private int nextElection;

    /** The failover that it leads. */
    private Member replaced;

    private Member chosen;
    private int failoverEpoch;

    Sentinel(World world, Member own, Member named, int epoch, boolean hasQuorum) {
        this.world = world;
        this.own = own;
        this.named = named;
        this.epoch = epoch;
        this.currentEpoch = epoch;
        this.hasQuorum = hasQuorum;
        this.wrongFor = new int[Plan.MOST_MEMBERS];
    }

    Sentinel withUnusedEpoch() {
        currentEpoch = world.unusedEpoch(own, epoch);
        return this;
    }

    boolean findsDown() {
        return silentFor >= DOWN_AFTER || replicaFor >= DOWN_AFTER + 20;
    }

    boolean leads() {
        return replaced != null;
    }

    String lines() {
        String vote = "vote member=" + own.address + " index=" + own.index + " names=" + named.address + " epoch="
                + epoch + " master=" + (findsDown() ? "down" : "up") + " known=2\n";
        return leads()
                ? vote + "failover member=%s replaces=%s elected=yes\n".formatted(own.address, replaced.address)
                : vote;
    }

    void tick() {
        List<Sentinel> peers =
                world.around(own).stream().map(member -> member.sentinel).toList();
        for (Sentinel peer : peers) {
            currentEpoch = Math.max(currentEpoch, peer.currentEpoch);
            if (peer.epoch > epoch) {
                replaced = null;
                name(peer.named, peer.epoch);
            }
        }
        notePriorities();
        boolean answers = ping();
        if (leads()) {
            goOn();
        } else if (answers && named.isMaster()) {
            correctRoles();
        } else if (hasQuorum && findsDown() && world.now >= nextElection) {
            long agreeing = peers.stream()
                    .filter(peer -> peer.named == named && peer.findsDown())
                    .count();
            if (agreeing >= world.settings.majority()) {
                peers.forEach(peer -> peer.nextElection = world.now + 2 * FAILOVER_TIMEOUT);
                failOver();
            }
        }
    }

    /** Whether the named member answers. Sentinel takes a stranger at its address for it. */
    private boolean ping() {
        boolean answers = own.reaches(named) && named.answers();
        silentFor = answers || named.hasStranger ? 0 : silentFor + 1;
        replicaFor = answers && !named.isMaster() ? replicaFor + 1 : 0;
        return answers;
    }

    /** As SENTINEL FAILOVER; false if no replica is good enough. */
    boolean failOver() {
        if (leads()) {
            return true;
        }
        notePriorities();
        Optional<Member> best = world.around(own).stream()
                .filter(member -> member != named && member.answers() && !unfit[member.index])
                .filter(member -> member.redis.unlinkedFor <= 10 * DOWN_AFTER + silentFor)
                .max(Comparator.comparing((Member member) -> member.redis.priority != Guard.LAST_PLACE)
                        .thenComparingLong(member -> member.isMaster() ? 0 : member.redis.offset));
        best.ifPresent(member -> {
            chosen = member;
            replaced = named;
            failoverEpoch = ++currentEpoch;
            if (own.reaches(named) && named.isMaster()) {
                named.guard.sitOutElection();
            }
        });
        return best.isPresent();
    }

    private void notePriorities() {
        for (Member member : world.members) {
            if (own.reaches(member) && member.answers() && !member.isMaster()) {
                unfit[member.index] = member.redis.priority == 0;
            }
        }
    }

    private void goOn() {
        if (named == chosen) {
            world.around(own).stream()
                    .filter(member -> member != chosen && member != replaced && member.redis != null)
                    .forEach(member -> member.follow(chosen));
            replaced = null;
        } else if (chosen.answers() && own.reaches(chosen)) {
            world.promote(chosen, failoverEpoch);
            name(chosen, failoverEpoch);
        } else {
            replaced = null;
        }
    }

    /** The hand-over tells it so. */
    int nextEpoch() {
        return ++currentEpoch;
    }

    void name(Member master, int since) {
        boolean changes = master != named;
        if (changes && own.reaches(named) && named.isMaster()) {
            named.guard.sitOutElection();
        }
        named = master;
        epoch = since;
        currentEpoch = Math.max(currentEpoch, since);
        if (changes) {
            silentFor = 0;
            replicaFor = 0;
            nextElection = 0;
            Arrays.fill(wrongFor, 0);
            Arrays.fill(unfit, false);
            if (own.answers() && !own.redis.storage.rewrites() && (own.isMaster() || own.redis.wasLinked)) {
                own.remember(master);
            }
            own.guard.wake();
        }
    }

    private void correctRoles() {
        for (Member member : world.around(own)) {
            boolean wrong = member != named && member.redis != null && member.redis.follows != named;
            wrongFor[member.index] = wrong ? wrongFor[member.index] + 1 : 0;
            if (wrongFor[member.index] > (member.isMaster() ? CONVERTS_AFTER : FAILOVER_TIMEOUT)) {
                member.follow(named);
            }
        }
    }
}
