<#-- A schedule of backups that never runs, or less often than the alert expects. -->
<#import "lib.ftl" as c>
<#assign cron = text(values.backup.schedule)?lower_case?replace("?", "*")?replace(" +", " ", "r")>
<#list {"@hourly": "0 * * * *", "@daily": "0 0 * * *", "@midnight": "0 0 * * *", "@weekly": "0 0 * * 0", "@monthly": "0 0 1 * *",
    "@yearly": "0 0 1 1 *", "@annually": "0 0 1 1 *"} as word, fields>
  <#assign cron = cron?replace(word, text(fields))>
</#list>
<#list "sun mon tue wed thu fri sat"?split(" ") as day>
  <#assign cron = cron?replace(day, day?index?c)>
</#list>
<#list "jan feb mar apr may jun jul aug sep oct nov dec"?split(" ") as month>
  <#assign cron = cron?replace(month, (month?index + 1)?c)>
</#list>

<#assign hours = 0, never = false>
<#if cron?matches(r"@every \d+h")>
  <#assign hours = number(cron?replace(r"\D", "", "r"))>
<#elseif cron?matches(r"[\d*,/-]+( [\d*,/-]+){4}")>
  <#-- Of hour, day, month and weekday: the first that runs, the longest step to the next, and the step from the last to the first. -->
  <#assign parts = cron?split(" "), firsts = [], steps = [], wraps = [], longestMonth = 29>
  <#list [[0, 23], [1, 31], [1, 12], [0, 6]] as limits>
    <#assign least = number(limits[0]), most = number(limits[1]), first = 99, last = 99, longest = 0>
    <#list "0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30 31"?split(" ") as each>
      <#assign n = each?index, runs = false>
      <#list parts[limits?index + 1]?replace("*", least?c + "-" + most?c)?split(",") as item>
        <#assign ends = (item?split("/")[0] + "-" + item?contains("/")?then(most?c, item))?split("-")>
        <#assign from = number(ends[0]), step = [number((item + "/1")?split("/")[1]), 1]?max>
        <#assign runs = runs || (n gte from && n lte [number(ends[1]), most]?min && (n - from) % step == 0)>
      </#list>
      <#if runs>
        <#assign longest = [longest, n - last]?max, first = [first, n]?min, last = n>
        <#if limits?index == 2 && n != 2>
          <#assign longestMonth = [longestMonth, [4, 6, 9, 11]?seq_contains(n)?then(30, 31)]?max>
        </#if>
      </#if>
    </#list>
    <#assign wrap = first + most - least + 1 - last>
    <#assign firsts += [first], wraps += [wrap], steps += [[longest, wrap]?max]>
  </#list>
  <#-- If both day and weekday are given, either is enough; the pauses are not worked out then. -->
  <#if !firsts?seq_contains(99) && (parts[2]?starts_with("*") || parts[4]?starts_with("*"))>
    <#assign days = [number(steps[1]), number(steps[3])]?max + (number(steps[2]) - 1) * 30>
    <#assign hours = (days == 1)?then(number(steps[0]), (days - 1) * 24 + number(wraps[0]))>
    <#assign never = number(firsts[1]) gt longestMonth>
  </#if>
</#if>

<#if never>
  <@c.warning "backup-schedule", "backup.schedule", "never runs, because its months do not have that day", "Choose a day up to 28."/>
<#elseif on(values.prometheusRule.alerts) && hours gt number(values.backup.maxAgeHours)>
  <@c.warning "backup-age", c.changed("backup.schedule")?then("backup.schedule", "backup.maxAgeHours"),
      "the schedule pauses for " + hours?c + " hours, so RedisNoRecentBackup would fire although backups work",
      "Set backup.maxAgeHours to " + (hours + 2 + (hours / 720)?int * 24)?c + "."/>
</#if>
