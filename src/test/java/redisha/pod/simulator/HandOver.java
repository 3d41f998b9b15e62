package redisha.pod.simulator;

/** As hand_over_quickly, on the master. */
record HandOver(World world, Member own) {
    /** Reserves the epoch for the answer to the question 'successor', and returns the change of roles. */
    Runnable prepare(String action) {
        Member successor = action.equals("none") ? null : world.at(action.split(" ")[1]);
        if (!canSwapWith(successor)) {
            return () -> {};
        }
        int epoch = own.sentinel.nextEpoch();
        own.redis.closed &= !action.endsWith(" open");
        return () -> swapRoles(successor, epoch);
    }

    private boolean canSwapWith(Member successor) {
        return successor != null
                && own.isMaster()
                && own.answers()
                && successor.answers()
                && successor.isLinkedTo(own)
                && own.reaches(successor);
    }

    private void swapRoles(Member successor, int epoch) {
        if (!canSwapWith(successor)) {
            return;
        }
        successor.redis.replicate();
        world.promote(successor, epoch);
        own.follow(successor);
        own.redis.replicate();
        for (Member member : world.around(own)) {
            if (member.redis != null && member.redis.follows == own) {
                member.follow(successor);
            }
            if (epoch > member.sentinel.epoch) {
                member.sentinel.name(successor, epoch);
            }
        }
    }
}
