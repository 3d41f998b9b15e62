# summary: The Sentinels wait 2 s for a lost master instead of 5 s. Use it with a reliable network and free CPU.

redis:
  config:
    # A master that is cut off stops accepting writes when the others elect a new one.
    min-replicas-max-lag: 2

sentinel:
  config:
    # The lowest safe value. With 1000, Sentinel can replace a healthy master.
    down-after-milliseconds: 2000

haproxy:
  # HAProxy notices a failed master sooner.
  checkInterval: 500ms
  timeout:
    # A request for a lost master gets its second try before HAProxy gives that master up.
    connect: 500ms
    # Not longer than the interval.
    check: 500ms
  # Three checks of 500 ms allow Redis to pause for more than a second, as Sentinel does.
  checkFall: 3
  # A stalled master loses its clients before a replica is promoted.
  checkFastInterval: 50ms
