/** The data of a running release to a file, and back. */
package redisha.backup;
