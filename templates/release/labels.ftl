<#-- The sets of labels. Selectors are those of DandyDeveloper's chart, and a label of the user never replaces one of theirs. -->
<#assign names = release.names>

<#-- These labels, and after them those others that have another name. -->
<#function completed labels others>
  <#return labels + others + labels>
</#function>

<#-- Adds what all objects and pods carry. -->
<#function withCommon labels component>
  <#return completed(labels, completed(texts(values.extraLabels), on(values.standardLabels)?then({
      "app.kubernetes.io/name": names.app,
      "app.kubernetes.io/instance": names.release,
      "app.kubernetes.io/component": component,
      "app.kubernetes.io/managed-by": "redisha"}, {})))>
</#function>

<#function ofObject app>
  <#return {"app": app, "heritage": "redisha", "release": names.release}>
</#function>

<#assign redisMembers = {"release": names.release, "app": names.app, names.full: "replica"}>
<#assign haproxyService = {"app": names.haproxyApp, "release": names.release}>
<#assign haproxyMembers = haproxyService + {"component": "haproxy"}>
<#-- Names the data set that a pod serves. Pods of 2.0.0 lack it, so a Service can select by it only in a version that cannot update them. -->
<#assign dataSet = {"redisha.dev/stateful-set": names.server}>
<#assign object = withCommon(ofObject(names.app), "redis")>
<@derive labels = {
    "redisSelector": {"release": names.release, "app": names.app},
    "redisMembers": redisMembers,
    "haproxyService": haproxyService,
    <#-- Releases that began with redis-ha 4.34.0 or older lack the component, and a selector cannot change. -->
    "haproxySelector": on(values.haproxy.componentInSelector)?then(haproxyMembers, haproxyService),
    "testSelector": {"app": names.app + "-test", "release": names.release},
    "backupSelector": {"app": names.full + "-backup", "release": names.release},
    "object": object,
    "statefulSet": object + {names.full: "replica"},
    "haproxyObject": withCommon(ofObject(names.app) + {"component": "haproxy"}, "haproxy"),
    "shared": withCommon(ofObject(names.full), "redis"),
    "haproxyShared": withCommon(ofObject(names.full), "haproxy"),
    "testPod": withCommon(ofObject(names.app + "-test"), "test"),
    "backup": withCommon(ofObject(names.full + "-backup"), "backup"),
    "redisPods": withCommon(completed(redisMembers + dataSet, texts(values.labels)), "redis"),
    "haproxyPods": withCommon(completed(haproxyMembers + dataSet, texts(values.haproxy.labels)), "haproxy")}/>
