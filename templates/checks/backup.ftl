<#-- Scheduled backups that would be stored nowhere, or never run. -->
<#import "lib.ftl" as c>
<#assign backup = values.backup>

<#if on(backup.s3.destination) == on(backup.existingClaim)>
  <@c.error "backup-place", "backup.enabled", "needs exactly one place for the backups", "Set either backup.s3.destination or backup.existingClaim."/>
</#if>
<#if !text(backup.s3.destination)?matches("(?s)|s3://[^/].*") && !c.hasPlaceholder(text(backup.s3.destination))>
  <@c.error "backup-place", "backup.s3.destination", "is not the address of a bucket", "Write s3://bucket/folder."/>
</#if>
<#if !on(backup.schedule)>
  <@c.error "backup-schedule", "backup.schedule", "is empty", "Write five fields, such as \"0 3 * * *\"."/>
<#elseif c.changed("backup.schedule") || on(values.prometheusRule.alerts)>
  <#include "schedule.ftl">
</#if>
