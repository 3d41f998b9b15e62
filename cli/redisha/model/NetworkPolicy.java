package redisha.model;

import java.util.List;

/** Who may speak to pods, and to whom they may speak, beyond what the release itself needs. */
public record NetworkPolicy(List<Rule> ingress, List<Rule> egress) {
    /**
     * One rule.
     *
     * @param selectors peers as Kubernetes reads them
     * @param ports ports as Kubernetes reads them; empty when the values name none
     */
    public record Rule(List<Object> selectors, List<Object> ports) {}
}
