package redisha.pod.simulator;

import java.util.Random;

/** The end of a pod in the steps of the guard's function stop. Anything may happen between two of them. */
final class Stop {
    private static final int HAND_OVER_SECONDS = 15;

    /** Kubernetes creates the next pod only when this one is gone. */
    boolean startsAgain;

    private final World world;
    private final Member own;
    private final Random random;
    private final int hooksEnd;
    private Runnable next;
    private int dueAt;

    Stop(World world, Member own) {
        this.world = world;
        this.own = own;
        random = new Random((world.plan.seed() * 31 + world.now * 7L + own.index) * 0x9E3779B97F4A7C15L);
        hooksEnd = world.now + HAND_OVER_SECONDS;
    }

    void begin() {
        own.guard.endRounds();
        own.guard.reconcile("leaving");
        after(own.isMaster() ? 0 : random.nextInt(2), this::handOver);
    }

    void tick() {
        if (next != null && world.now >= dueAt) {
            Runnable step = next;
            next = null;
            step.run();
        }
    }

    private void after(int seconds, Runnable step) {
        next = step;
        dueAt = world.now + seconds;
        tick();
    }

    private void handOver() {
        if (!own.isMaster()) {
            prepareEnd();
            return;
        }
        own.guard.chooseSuccessor(swap -> {
            own.guard.endRounds();
            after(random.nextInt(2), () -> {
                swap.run();
                prepareEnd();
            });
        });
    }

    private void prepareEnd() {
        if (own.redis != null && own.redis.isBusy() && world.now < hooksEnd) {
            after(1, this::prepareEnd);
            return;
        }
        own.guard.reconcile("ending");
        if (own.answers()) {
            own.redis.storage.recordEnd();
            if (own.isMaster() && own.sentinel.named == own) {
                own.remember(own);
            }
        }
        own.guardAwayUntil = Integer.MAX_VALUE;
        after(random.nextInt(3), this::endRedis);
    }

    private void endRedis() {
        boolean saves = own.answers() && world.now >= own.fullUntil;
        own.saveAndEnd();
        own.stoppedCleanly = saves;
        if (startsAgain) {
            world.startPod(own);
        }
    }
}
