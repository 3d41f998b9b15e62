<#-- What live_settings.sh may change. A pod changes nothing once this file differs from its own copy. -->
<#-- With the limit in it, a pod that waits for its roll-out never gets a maxmemory that was meant for a larger one. -->
LIVE_MEMORY_LIMIT=[=text((values.redis.resources.limits.memory)!"")]
LIVE_LIST=[=liveList]
