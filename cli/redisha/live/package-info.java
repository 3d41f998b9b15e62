/** Finds what a release in a cluster consists of: its pods, Services, configuration and credentials. */
package redisha.live;
