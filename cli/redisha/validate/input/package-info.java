/** Sorts the files of the input: what is no manifest, what kustomize changes, and which objects belong together. */
package redisha.validate.input;
