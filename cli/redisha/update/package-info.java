/** Compares a release with the installed one: what an update keeps, what it warns of, and what it refuses. */
package redisha.update;
