package redisha.check;

import java.util.List;
import java.util.Map;

/**
 * What {@code templates/checks/update.ftl} knows about an update. {@code _update.tpl} finds the same for the chart.
 *
 * @param replaced the StatefulSet that the release has under another name, or nothing
 * @param installed the StatefulSet of the same name, or an empty map
 * @param files the installed redis.conf, sentinel.conf and haproxy.cfg by their names, as far as they are known
 * @param variables the names of the variables of its Redis and Sentinel
 * @param fields each key that would change a field which Kubernetes cannot change, with the installed value as JSON
 * @param changesSelector whether its selector or its serviceName would change
 * @param pods for each member {@code ready}, {@code unready} or {@code missing}
 * @param newPolicies the names of the NetworkPolicies of members and proxies that are not among the installed objects
 * @param service the spec of the installed Service of HAProxy, or an empty map
 * @param announce the same of the first announce Service
 * @param written the keys that the user has written, at least those that {@code update.ftl} asks for
 * @param next the release that is to replace it
 * @param wasOpen whether the members may still be in the overlap of their first password, which only Helm can find out
 */
public record Change(
        boolean byHelm,
        String replaced,
        Map<?, ?> installed,
        Map<String, String> files,
        List<String> variables,
        Map<String, String> fields,
        boolean changesSelector,
        boolean changesPods,
        List<String> pods,
        List<String> newPolicies,
        Map<?, ?> service,
        Map<?, ?> announce,
        List<String> written,
        Next next,
        boolean wasOpen) {
    /**
     * @param name of its StatefulSet
     * @param set that StatefulSet, or an empty map if none is installed
     * @param service the spec of HAProxy's Service, or an empty map
     * @param forced whether the values have {@code redis.forceUpdate}
     * @param leavesData whether they accept that Redis starts with other files
     */
    public record Next(
            String name,
            Map<?, ?> set,
            Map<?, ?> service,
            boolean forced,
            boolean leavesData,
            boolean hasOwnProxyConfig) {}
}
