/** Tells the state of a release in a cluster: what is wrong, why, and what fixes it. */
package redisha.status;
