/** What a release is: the records that describe what {@code templates/release/} derives from the values, and where the release goes. */
package redisha.model;
