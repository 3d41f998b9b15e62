package redisha.move;

import redisha.cluster.NamespaceClient.Kind;
import redisha.finding.UserError;
import redisha.live.LivePod;
import redisha.live.LiveRelease;

/** Works out the state of a move that has no record: an earlier version of redisha began it, or the record was deleted. */
record UnrecordedMove(Situation now) {

    /** Fills the record, without saving it. */
    void reconstruct(Step step) {
        now.record.begin(now.source, now.to);
        now.oldService.copyTo(now.record);
        now.record.assume(now.installed().map(release -> with(release, step)).orElseGet(this::withoutRelease));
    }

    private MoveState withoutRelease() {
        if (!now.oldService.exists()) {
            return MoveState.NEW;
        }
        now.client.list(Kind.POD).stream()
                .map(LivePod::of)
                .filter(JoinRequests::hasGuard)
                .map(LiveRelease::nameOf)
                .distinct()
                .filter(name ->
                        now.find(name).filter(other -> other.joins(now.source)).isPresent())
                .findFirst()
                .ifPresent(name -> {
                    throw Situation.otherMove(now.source.toString(), name);
                });
        if (now.oldService.isMarkedBack()) {
            return MoveState.SWITCHING_BACK;
        }
        return now.isRoutedAway() ? MoveState.SWITCHING : MoveState.INSTALLING;
    }

    private MoveState with(NewRelease release, Step step) {
        if (!release.joins(now.source) && !now.isRoutedToRelease()) {
            if (step == Step.FINISH && (now.source.outside() || now.routable().isEmpty() && isOldStopped())) {
                return MoveState.FINISHED;
            }
            throw new UserError(
                    "the release " + now.to + " exists, and does not copy " + now.source,
                    "Name a new release with --to, or the one that was made for this move.");
        } else if (now.isRoutedAway() && !now.isRoutedToRelease()) {
            throw new UserError(
                    "Service " + now.source + " routes neither to the old server nor to " + now.to,
                    "Name the release that it routes to with --to.");
        } else if (now.oldService.isMarkedBack()) {
            return MoveState.SWITCHING_BACK;
        } else if (!release.hasTakenOver()) {
            return now.isRoutedToRelease() ? MoveState.SWITCHING : MoveState.COPYING;
        }
        return afterTakeOver(release);
    }

    private MoveState afterTakeOver(NewRelease release) {
        if (!now.source.outside() && !now.oldService.exists()) {
            // Both --back and --finish deleted that Service.
            boolean stays = now.routable().isPresent() ? now.isRoutedToRelease() : isOldStopped();
            return stays ? MoveState.FINISHING : MoveState.BACK;
        } else if (release.refusesWrites()) {
            return MoveState.COPYING_BACK;
        }
        return now.isRoutedElsewhere() ? MoveState.SWITCHING : MoveState.SWITCHED;
    }

    private boolean isOldStopped() {
        return now.search().running().isEmpty();
    }
}
