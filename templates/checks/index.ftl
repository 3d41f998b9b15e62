<#-- The checks of values, for redisha and for its chart. A file is read only if it has something to check: that keeps the start short. -->
<#if checkStage == "directives">
  <#if input.lineNames != "">
    <#include "directives.ftl">
  </#if>
<#elseif checkStage == "values">
  <#if input.written?has_content>
    <#include "effect.ftl">
    <#include "options.ftl">
  </#if>
  <#if input.lineNames != "" || input.redis.custom || input.sentinel.custom>
    <#include "lines.ftl">
  </#if>
  <#if input.lineNames?matches("(?s).*(pass|auth|user|aclfile).*")>
    <#include "logins.ftl">
  </#if>
  <#if input.changed?seq_contains("redis.disableCommands") || input.lineNames?contains("rename-command")>
    <#include "commands.ftl">
  </#if>
  <#if on(values.acl.users)>
    <#include "users.ftl">
  </#if>
  <#if on(values.haproxy.enabled) && input.changed?join(" ")?matches(r"(?s).*haproxy\.(\w+Config|\w+Interval|timeout|hardStopAfter).*")>
    <#include "haproxy.ftl">
  </#if>
<#elseif checkStage == "release">
  <#include "release.ftl">
  <#if release.hasTls || input.changed?join(" ")?matches("(?is).*(tls|ssl).*")>
    <#include "tls.ftl">
  </#if>
  <#if on(values.redis.maxmemoryPercent) || on(values.persistentVolume.chown)>
    <#include "platform.ftl">
  </#if>
  <#if on(values.backup.enabled)>
    <#include "backup.ftl">
  </#if>
  <#if on(values.restore.s3.source) || on(values.restore.ssh.source) || on(values.restore.redis.source)>
    <#include "restore.ftl">
  </#if>
<#elseif checkStage == "rules">
  <#include "rules.ftl">
  <#include "kubernetes.ftl">
</#if>
