/** Finds values that fit the schema, but have no effect or keep a server from starting. */
package redisha.values.check;
