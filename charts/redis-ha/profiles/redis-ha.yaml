# summary: The defaults of the redis-ha chart 4.39.0, for releases that must stay as the chart renders them.
profile: redis-ha
