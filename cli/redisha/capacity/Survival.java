package redisha.capacity;

import java.util.List;

/**
 * Whether a release keeps serving when it loses nodes.
 *
 * @param losses each node that holds a pod of the release, lost and drained, then each zone and region
 * @param notes what was not checked, and why; what is missing even before a loss; zones that depend on one proxy
 */
public record Survival(Fit verdict, List<NodeLoss> losses, List<String> notes) {}
