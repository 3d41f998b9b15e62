<#-- How customCommand and customArgs start a server, where the values give only one of the two. -->

<#-- Whether a command gives its own arguments to a shell. -->
<#function passesToShell command>
  <#return command?matches(r"(?s).*[\s;/]((a|ba|da)?sh( -[a-z]+)*|source|\.) \W?\$\{?[@*1].*")>
</#function>

<#-- Whether a command may run the start script. -->
<#function runsScript command>
  <#return command?contains("_start.sh") || passesToShell(command)>
</#function>

<#-- Whether the values give only a command, and it hands its arguments to the server, which cannot read a start script. -->
<#function wantsFile given>
  <#return given.customCommand?has_content && !given.customArgs?has_content && !runsScript((given.customCommand![])?join(" "))
      && ("\n" + (given.customCommand![])?join("\n"))?matches(
          r"(?s).*(\n(\S*/)?SERVER|SERVER \W?\$\{?[@*01].*)"?replace("SERVER", "(redis|redis-stack|valkey|keydb|redict)[0-9.]*-(server|sentinel)[-0-9.]*"))>
</#function>

<#-- Whether the values give only arguments, and those begin with an option of the server. The options named here are a shell's. -->
<#function lacksFile given>
  <#return !given.customCommand?has_content && (given.customArgs![])?join(" ")?matches("(?s)--[A-Za-z].*")
      && !(given.customArgs![])?join(" ")?matches("(?s)--(login|noprofile|norc|noediting|posix|rcfile|init-file|verbose|debug) .*")>
</#function>

<#-- Whether the half of a command that the values give is the server's, and so cannot go with the other half of "sh SCRIPT".
     What may be a shell, a wrapper or a script is left as it is, since it may run the start script itself. -->
<#function isForServer given>
  <#return wantsFile(given) || lacksFile(given) || (!given.customCommand?has_content && (given.customArgs![])?join(" ")?matches(r"(?s)\S*\.(conf|config|cfg|cnf)( .*)?"))>
</#function>

<#-- The arguments of a server, with its file before them where they lack it. -->
<#function arguments given file>
  <#return (lacksFile(given) || !given.customArgs?has_content)?then([file], []) + given.customArgs![]>
</#function>

<#-- The entrypoint of the official images takes a configuration file, and cannot run the start script, which is not executable. -->
<#function isForRedis given>
  <#return isForServer(given) || (!given.customArgs?has_content && (given.customCommand![])?join(" ")?matches(r"(.* )?(/usr/local/bin/)?docker-entrypoint\.sh"))>
</#function>

<#-- Whether the half that the values give is known to go with the other half of "sh SCRIPT". -->
<#function isForShell given>
  <#return (given.customCommand![])?join(" ")?matches(r"(?s)(.*[/ ])?(a|ba|da)?sh( -[a-z]+)*|.*/(readonly-config/redis|health/sentinel)_start\.sh.*")
      || passesToShell((given.customCommand![])?join(" ")) || (given.customArgs![])?join(" ")?matches(r"(?s)(-[a-z]* )*(\S*\.sh|-[a-z]*c)( .*)?")>
</#function>
