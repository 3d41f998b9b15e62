/** A deterministic model of a release that drives the real decision files and checks the invariants of docs/internals/guard.md. */
package redisha.pod.simulator;
