package redisha.model;

import java.util.List;
import java.util.Map;

/**
 * One release: its values, and what {@code templates/release/} derives from them. This record and those in it describe the variable
 * {@code release} of the templates. A template that sets or reads any other member fails the build.
 *
 * @param values the merged values as plain maps, lists and single values
 * @param derived all other members as plain maps, in which templates find them more quickly than in records
 * @param madeBy the version of redisha
 * @param checkedChart {@link #CHECKED_CHART}
 * @param runbookUrl the address of docs/runbook.md on the web; empty if redisha was built from a clone
 * @param kubeMinor the minor version of the cluster, 0 when it is only assumed
 * @param replicas the number of members, each one Redis server and one Sentinel
 * @param indexes 0 to replicas - 1
 * @param handOverSeconds how long a hand-over may take
 * @param joins whether it begins as a copy of a Redis that runs already
 * @param hasStandby whether it is one side of a pair of source and standby; only its volumes know which
 * @param hasOtherSide whether the values name the other side of that pair
 * @param address null when no Service leads only to the master
 * @param memberPorts the ports on which Redis and Sentinel listen
 * @param linksNeedTls whether the servers must use TLS between them
 * @param passwordSecrets the Secrets with passwords, each once
 * @param tls null when no server listens with TLS
 * @param haproxy null when there is no proxy
 * @param exporter null when there is none
 * @param alertRules null for none
 * @param onOpenShift whether OpenShift chooses the users of the containers
 * @param pods the Redis pods
 * @param hostPath the folder of the node that holds the data, null when a claim or an emptyDir does
 * @param networkPolicy of the Redis pods; null for none
 * @param hasSecrets whether any pod has a password or a certificate to follow
 * @param proxyHasMemberCertificates to connect to the members, or to check clients with their CA
 * @param testDialsWithTls whether the pod that does what clients do needs the certificates
 * @param mendsSentinelConfig whether Sentinel starts through a script that mends the password lines it has written, and restarts it
 *     for a certificate
 */
public record Release(
        Map<String, Object> values,
        Map<String, Object> derived,
        String madeBy,
        String checkedChart,
        String runbookUrl,
        int kubeMinor,
        List<Object> extraObjects,
        int replicas,
        List<Integer> indexes,
        int majority,
        int handOverSeconds,
        boolean hasHaproxy,
        boolean hasExporter,
        boolean hasBackups,
        boolean hasLiveSettings,
        boolean joins,
        boolean joinsWithTls,
        boolean hasStandby,
        boolean hasOtherSide,
        boolean otherSideHasTls,
        Names names,
        Address address,
        Labels labels,
        Redis redis,
        Sentinel sentinel,
        List<Integer> memberPorts,
        boolean linksNeedTls,
        boolean hasPasswords,
        List<String> passwordSecrets,
        boolean hasDefaultUser,
        Logins logins,
        boolean hasTls,
        Tls tls,
        HaProxy haproxy,
        Exporter exporter,
        List<Object> alertRules,
        boolean onOpenShift,
        Pods pods,
        HostPath hostPath,
        NetworkPolicy networkPolicy,
        Restore restore,
        boolean membersHaveSecrets,
        boolean hasSecrets,
        boolean proxyDialsWithTls,
        boolean proxyHasMemberCertificates,
        boolean testDialsWithTls,
        boolean mendsSentinelConfig) {
    /** The chart whose keys the values have, as expressions in them can ask for it. */
    public static final String CHART_NAME = "redis-ha";

    public static final String CHART_VERSION = "4.39.0";

    /** The newest version of that chart that {@code .ci/upstream} has passed. A release of a later one is not adopted. */
    public static final String CHECKED_CHART = "4.53.0";

    /** Never shows values, since passwords are among them. */
    @Override
    public String toString() {
        return "Release[" + names.namespace() + "/" + names.release() + "]";
    }

    /**
     * A folder of the node.
     *
     * @param owner {@code uid:gid} that an init container gives the folder to, or null to leave it
     */
    public record HostPath(String path, String owner) {}
}
