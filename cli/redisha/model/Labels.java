package redisha.model;

import java.util.Map;

/**
 * The label sets of a release.
 *
 * @param redisMembers what the anti-affinity of the Redis pods looks for: their selector, and a label that test pods lack
 * @param haproxySelector selects the HAProxy pods in a Deployment, a budget or a policy
 * @param haproxyService selects them in their Service
 * @param testSelector what the network policies know test pods by
 * @param object on objects around the Redis pods
 * @param haproxyObject on objects around HAProxy
 * @param shared on the accounts and ConfigMaps, whose {@code app} is the full name
 * @param haproxyShared the same on the account of HAProxy
 * @param testPod on test pods, which no Service or workload of ours may select
 * @param backup on the pods of scheduled backups and their CronJob
 */
public record Labels(
        Map<String, String> redisSelector,
        Map<String, String> redisMembers,
        Map<String, String> haproxySelector,
        Map<String, String> haproxyService,
        Map<String, String> testSelector,
        Map<String, String> backupSelector,
        Map<String, String> object,
        Map<String, String> haproxyObject,
        Map<String, String> shared,
        Map<String, String> haproxyShared,
        Map<String, String> statefulSet,
        Map<String, String> redisPods,
        Map<String, String> haproxyPods,
        Map<String, String> testPod,
        Map<String, String> backup) {}
