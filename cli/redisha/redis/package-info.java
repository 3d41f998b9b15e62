/** The client of a running Redis or Sentinel, and the reader of redis.conf. */
package redisha.redis;
