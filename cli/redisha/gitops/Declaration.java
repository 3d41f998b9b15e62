package redisha.gitops;

import java.util.function.Consumer;
import redisha.finding.Position;

/**
 * A release of any chart, as a tool declares it.
 *
 * @param where the place that names the chart
 * @param values adds its values, lowest first; they are read only if the chart is of interest
 */
record Declaration(Installation installation, Position where, ChartReference chart, Consumer<ValueLayers> values) {}
