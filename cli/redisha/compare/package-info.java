/** Compares each release with its earlier state, in a commit or among installed objects, and gives each one a verdict. */
package redisha.compare;
