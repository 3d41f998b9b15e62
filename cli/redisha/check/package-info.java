/** Runs the checks of values in {@code templates/checks}, which the chart runs too, and gives them what they read. */
package redisha.check;
