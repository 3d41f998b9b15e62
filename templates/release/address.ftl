<#-- Where clients reach the master and no other member. With several members and no HAProxy, they must ask Sentinel.
     Expressions in the values can ask for it, so it reads only members.ftl and names.ftl, which evaluate none. -->
<#import "lib.ftl" as r>
<#if release.hasHaproxy>
  <@derive address = {
      "host": release.names.haproxy,
      "port": values.haproxy.servicePort,
      "scheme": on(values.haproxy.tls.enabled)?then("rediss", "redis")}/>
<#elseif release.replicas == 1>
  <@derive address = {
      "host": release.names.full,
      "port": r.numberOr(values.redis.port, values.redis.tlsPort),
      "scheme": (values.redis.port == 0)?then("rediss", "redis")}/>
</#if>
