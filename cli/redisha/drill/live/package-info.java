/** Drills a release that runs in a cluster. */
package redisha.drill.live;
