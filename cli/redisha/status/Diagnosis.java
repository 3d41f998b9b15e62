package redisha.status;

import java.util.List;
import java.util.Optional;
import redisha.status.State.Health;

/** What an observation means: the states of {@code states.yaml} that the release is in, the most urgent first. */
public record Diagnosis(Observation seen, List<Trouble> troubles) {
    /**
     * Looks for states in phases. Each phase reads what the earlier ones have found, so their order decides which fixes are
     * safe. The order of the report is that of {@code states.yaml}.
     *
     * @param kubectl the command with its context and namespace
     */
    public static Diagnosis of(Observation seen, String kubectl) {
        Troubles found = new Troubles(seen, kubectl);
        findWhatForbidsRestarts(seen, found);
        findWhatKeepsPodsOutOfService(seen, found);
        findTroublesOfRoles(seen, found);
        findTroublesOfMembersAndProxies(seen, found);
        findUnexplainedFailureOfWrites(seen, found);
        findTroublesThatLeaveWritesAlone(seen, found);
        return new Diagnosis(seen, found.all());
    }

    /** Finds every state with the trait {@code forbids-restarts}. After one of them, later phases offer no fix that restarts a pod. */
    private static void findWhatForbidsRestarts(Observation seen, Troubles found) {
        ResourceStates resources = new ResourceStates(seen, found);
        seen.members().forEach(pod -> resources.clients(pod, "redis"));
        seen.sentinels().forEach(pod -> resources.clients(pod, "sentinel"));
        new ChangeStates(seen, found).stall();
        new AccessStates(seen, found).check();
        new ServiceStates(seen, found).check();
        new StrangerStates(seen, found).check();
        new NetworkStates(seen, found).check();
    }

    /** Marks each member whose cause is known, so that later phases do not report it as silent or as a broken replica too. */
    private static void findWhatKeepsPodsOutOfService(Observation seen, Troubles found) {
        ResourceStates resources = new ResourceStates(seen, found);
        seen.members().forEach(resources::disk);
        seen.members().forEach(resources::script);
        seen.members().forEach(resources::saves);
        new PodStates(seen, found).check();
        seen.members().forEach(new OrderStates(seen, found)::check);
    }

    /** Judges the standby, the master and the Sentinels. The next phase excuses replicas and proxies if this one finds a failover. */
    private static void findTroublesOfRoles(Observation seen, Troubles found) {
        new StandbyStates(seen, found).check();
        QuorumStates sentinels = new QuorumStates(seen, found);
        MasterStates masters = new MasterStates(seen, found);
        if (!seen.pair().isStandby() && !masters.joins()) {
            sentinels.quorum();
            masters.check(sentinels.hasQuorum());
        }
        sentinels.silence();
        seen.release().pods().forEach(sentinels::notAsked);
        sentinels.peers();
    }

    /** Judges the replication, data, space and settings of each member, and where each proxy leads. */
    private static void findTroublesOfMembersAndProxies(Observation seen, Troubles found) {
        seen.members().forEach(new ReplicaStates(seen, found)::check);
        seen.members().forEach(new ReplicaStates(seen, found)::outsiders);
        seen.members().forEach(new DivergenceStates(seen, found)::check);
        seen.members().forEach(new ResourceStates(seen, found)::space);
        seen.members().forEach(new ChangeStates(seen, found)::claim);
        seen.members().forEach(new SettingStates(seen, found)::check);
        seen.members().forEach(new SettingStates(seen, found)::compareWithMaster);
        seen.proxies().forEach(new MasterStates(seen, found)::proxy);
        new ProxyStates(seen, found).check();
    }

    /** Reports failing writes only if the earlier phases have found nothing that could be their cause. */
    private static void findUnexplainedFailureOfWrites(Observation seen, Troubles found) {
        boolean servesWrites = !seen.pair().isStandby()
                || !seen.proxies().isEmpty()
                || seen.release().lacksProxies();
        if (servesWrites
                && new Diagnosis(seen, found.all()).present().isEmpty()
                && !seen.writes().taken().orElse(true)) {
            found.add(
                    "no-writes",
                    seen.master().orElse(seen.release().pods().get(0)),
                    "Writes fail: " + seen.writes().reason() + ".");
        }
    }

    /** A stuck guard, data that was set aside and a failed backup come last, since they must not hide that writes fail. */
    private static void findTroublesThatLeaveWritesAlone(Observation seen, Troubles found) {
        seen.members().forEach(new ResourceStates(seen, found)::rounds);
        seen.members().forEach(new CopyStates(seen, found)::check);
        seen.backups().ifPresent(schedule -> schedule.failure()
                .ifPresent(failure ->
                        found.add("backup-failed", seen.release().pods().get(0), failure, "cronjob", schedule.name())));
    }

    /** Empty when too little could be asked to tell. */
    public Optional<Boolean> healthy() {
        if (ids().isEmpty() && seen.pair().isStandby()) {
            return seen.pair().hasMemberInSync() ? Optional.of(true) : Optional.empty();
        }
        if (ids().isEmpty()) {
            return seen.writes().taken();
        }
        return present().stream().allMatch(trouble -> trouble.state().health() == Health.UNKNOWN)
                ? Optional.empty()
                : Optional.of(false);
    }

    /** Whether to look again before something is called a fault. A failover is shown at once. */
    public boolean isUndecided() {
        boolean awaitsPods = !ids().contains("pods-missing")
                && seen.release().workloads().stream().anyMatch(seen::isShortOfPods);
        return ids().contains("changing") || !ids().contains("failover") && (seen.isUndecided() || awaitsPods);
    }

    /** Without those that leave the release healthy. */
    public List<Trouble> present() {
        return troubles.stream()
                .filter(trouble -> trouble.state().health() != Health.HEALTHY)
                .toList();
    }

    private List<String> ids() {
        return present().stream().map(trouble -> trouble.state().id()).toList();
    }
}
