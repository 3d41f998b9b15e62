/** Translates the values of other Redis charts into those of redisha. */
package redisha.convert;
