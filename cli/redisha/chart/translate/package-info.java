/** Translates the subset of FreeMarker that the templates use into Helm's Go templates. */
package redisha.chart.translate;
