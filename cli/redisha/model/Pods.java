package redisha.model;

import java.util.List;
import java.util.Map;

/**
 * What is decided about the pods of Redis or of HAProxy; each part as Kubernetes reads it, empty for none.
 *
 * @param securityContext of the pod
 * @param containerSecurityContext of each container of ours
 * @param updateStrategy of the StatefulSet or Deployment
 * @param spread the topology spread constraints
 */
public record Pods(
        Map<String, Object> securityContext,
        Map<String, Object> containerSecurityContext,
        Map<String, Object> updateStrategy,
        Map<String, Object> disruptionBudget,
        Map<String, String> nodeSelector,
        List<Object> tolerations,
        Map<String, Object> affinity,
        List<Object> spread,
        String priorityClassName) {}
