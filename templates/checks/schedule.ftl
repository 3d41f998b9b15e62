<#-- A schedule of backups that never runs, or less often than the alert expects. -->
<#import "lib.ftl" as c>
<#assign schedule = text(values.backup.schedule), fields = cronFields(schedule)>

<#assign hours = 0, never = false>
<#if schedule?matches(r"@every \d+h")>
  <#assign hours = number(schedule?replace("@every ", "")?replace("h", ""))>
<#elseif fields?has_content && !schedule?matches(r"(.*\s)?,+(\s.*)?")>
  <#-- Of each field: the longest step from one run to the next, and the step from the last run to the first. -->
  <#assign steps = [], wraps = []>
  <#list [60, 24, 31, 12, 7] as period>
    <#assign runs = fields[period?index], previous = number(runs[0]), longest = 0>
    <#list runs as run>
      <#assign longest = [longest, number(run) - previous]?max, previous = number(run)>
    </#list>
    <#assign wrap = number(runs[0]) + period - previous>
    <#assign wraps += [wrap], steps += [[longest, wrap]?max]>
  </#list>
  <#assign longestMonth = 29>
  <#list fields[3] as month>
    <#if number(month) != 2>
      <#assign longestMonth = [longestMonth, text(month)?matches("4|6|9|11")?then(30, 31)]?max>
    </#if>
  </#list>
  <#-- If both day and weekday are given, either is enough; the pauses are not worked out then. -->
  <#if schedule?matches(r"@.*|(\S+ +){2}[*?].*|(\S+ +){4}[*?].*")>
    <#assign days = [number(steps[2]), number(steps[4])]?max + (number(steps[3]) - 1) * 30>
    <#assign hours = (days == 1)?then(number(steps[1]), (days - 1) * 24 + number(wraps[1]))>
    <#assign never = number(fields[2][0]) gt longestMonth>
  </#if>
</#if>

<#if never>
  <@c.warning "backup-schedule", "backup.schedule", "never runs, because its months do not have that day", "Choose a day up to 28."/>
<#elseif on(values.prometheusRule.alerts) && hours gt number(values.backup.maxAgeHours)>
  <@c.warning "backup-age", c.changed("backup.schedule")?then("backup.schedule", "backup.maxAgeHours"),
      "the schedule pauses for " + hours?c + " hours, so RedisNoRecentBackup would fire although backups work",
      "Set backup.maxAgeHours to " + (hours + 2 + (hours / 720)?int * 24)?c + "."/>
</#if>
