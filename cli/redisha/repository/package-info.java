/** Reads the files of a repository: which there are, where its top is, what a pattern matches, and what they hold. */
package redisha.repository;
