<#-- What live_settings.sh may change. A pod changes nothing once this file differs from its own copy. -->
<#-- With the limit in it, a pod that waits for its roll-out never gets a maxmemory that was meant for a larger one. -->
<#import "../checks/lib.ftl" as c>
LIVE_MEMORY_LIMIT=[=c.memoryLimit()]
LIVE_LIST=[=liveList]
