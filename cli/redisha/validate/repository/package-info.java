/** Reads files as repositories have them: what is no manifest, what kustomize changes, and which objects belong together. */
package redisha.validate.repository;
