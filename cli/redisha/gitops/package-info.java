/** Finds the releases of redisha's chart that a repository declares, each with its layers of values. */
package redisha.gitops;
