package redisha.model;

import java.util.List;

/**
 * The names of a release's objects.
 *
 * @param release the release name
 * @param namespace the namespace of every object but those that monitoring sends elsewhere
 * @param app the value of the label {@code app} on the Redis pods
 * @param full the stem of every object name; also the name of the headless Service
 * @param serviceAccount the account of the Redis pods
 * @param server the StatefulSet
 * @param dataVolume the volume with the data, which may be a claim template
 * @param member the pod of each member
 * @param announce the announce Service of each member
 * @param announceHost the DNS name of each of those, as pods of any namespace can resolve it
 * @param inRunbook the variables that the commands of the runbook need, as words of a sentence
 */
public record Names(
        String release,
        String namespace,
        String app,
        String full,
        String serviceAccount,
        String haproxyServiceAccount,
        String haproxyApp,
        String haproxy,
        String server,
        String dataVolume,
        List<String> member,
        List<String> announce,
        List<String> announceHost,
        String inRunbook,
        String configMap,
        String healthConfigMap,
        String exporterScriptConfigMap,
        String restoreSecret) {}
