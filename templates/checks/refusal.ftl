<#-- What update.ftl and change.ftl share. A refusal is a comma and a JSON list. That of the subject "advice" refuses nothing: it is a
     warning, with what to do about it. Its key is the rule under which "redisha validate" reports it, or nothing for update/caution. -->
<#macro refuse subject, key, problem, fix>
, [=node([subject, key, problem, fix])]
</#macro>

<#function anyway><#return "To update anyway, set redis.forceUpdate=true."></#function>

<#function withValues>
  <#return change.byHelm?then("Give the values of the release with -f or --reset-then-reuse-values.",
      "Give all values of the release, since none is copied from the installed one.")>
</#function>

<#-- Whether the installed servers have this variable. -->
<#function hasPassword variable><#return change.variables?seq_contains(variable) || change.variables?seq_contains(variable + "_FILE")></#function>
