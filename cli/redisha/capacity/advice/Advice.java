package redisha.capacity.advice;

import redisha.capacity.Fit;

/**
 * A change that was tried, with the answers it led to.
 *
 * @param change what to write, such as {@code --set haproxy.hardAntiAffinity=false}, or what to do to the cluster;
 *     each command has a line of its own
 * @param costs what availability it gives up
 * @param givesUpFailoverOrData so it is never the first or the only thing that a report proposes
 * @param afterwards the command that the change needs to take effect; null when there is none
 */
public record Advice(
        String change,
        String costs,
        boolean givesUpFailoverOrData,
        Fit install,
        Fit rollout,
        Fit survive,
        String afterwards) {}
