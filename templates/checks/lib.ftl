<#-- What all checks use. They write a finding as a comma and a JSON list; "at" is its place, if that is not the place of the key. -->
<#macro finding id, isError, key, problem, fix, at="", isGuess=false>
, [=node([id, isError, key, problem, fix, at, isGuess])]
</#macro>

<#macro error id, key, problem, fix, at="">
  <@finding id, true, key, problem, fix, at/>
</#macro>

<#macro warning id, key, problem, fix, at="">
  <@finding id, false, key, problem, fix, at/>
</#macro>

<#-- The release would protect less than its values ask for. -->
<#macro unprotected id, key, problem, fix, at="">
  <@finding id, !on(values.allowHalfProtection), key, problem, fix, at/>
</#macro>

<#-- A finding that rests on a guess about what the values cannot show, such as what the nodes can reach or what the user meant. It is only a note. -->
<#macro guess id, key, problem, fix, at="">
  <@finding id, false, key, problem, fix, at, true/>
</#macro>

<#-- A rule of "redisha validate", with the severity and the remedy of its rules.yaml. "fix" is for a case that the remedy does not fit. -->
<#macro rule id, key, problem, fix="">
  <@gradedRule id, false, key, problem, fix/>
</#macro>

<#-- The same for a warning whose worst case is an error. -->
<#macro gradedRule id, isWorst, key, problem, fix="">
  <@finding id, isWorst || facts.rules[id].severity == "ERROR", key, problem, (fix == "")?then(facts.rules[id].remedy, fix)/>
</#macro>

<#-- The mild case of an error, which is a warning. -->
<#macro mildRule id, key, problem>
  <@finding id, false, key, problem, facts.rules[id].remedy/>
</#macro>

<#-- Where DNS servers listen: 53, and behind the cluster's Service also a port that needs no privilege. -->
<#function dnsPorts>
  <#return [53, 1053, 5353, 8053]>
</#function>

<#-- A finding about a line of config or customConfig. -->
<#macro ofLine id, isError, line, problem, fix>
  <@finding id, isError, line.key, line.label + problem, fix, line.at/>
</#macro>

<#macro switchedOff key, other, isError>
  <#assign flag = other?matches(".*(auth|enabled)")>
  <@finding "no-effect", isError, key, "has no effect, because " + other + flag?then(" is false", " is not set"),
      "Set " + other + flag?then(" to true", "") + ", or remove this key."/>
</#macro>

<#-- The user wrote the key, or one below it. -->
<#function written key><#return input.written?seq_contains(key)></#function>

<#-- The user wrote something that is neither empty nor the default. Many files are a full copy of the defaults. -->
<#function changed key><#return input.changed?seq_contains(key)></#function>

<#-- Another tool replaces a part of the text, so its form is not known yet. -->
<#function hasPlaceholder given><#return given?matches(facts.placeholder)></#function>

<#-- What a message may repeat of a text that stands where a name belongs. Any other text only if it matches facts.harmless. -->
<#function shown name><#return name?replace(facts.afterName, "$1...", "r")></#function>

<#-- The server has a line whose name matches. -->
<#function has server, names><#return server.names?matches("(?s).*\n(" + names + ")\n.*")></#function>

<#-- It certainly has none, also not from another file or its command line. -->
<#function lacks server, names><#return server.complete && !has(server, names)></#function>

<#-- A number that the rules in Java use too, by its name in Facts.thresholds. -->
<#function threshold name><#return number(facts.thresholds[name])></#function>

<#-- What the text of a redis.conf says about the disk. -->
<#function appends conf><#return directive(conf, "appendonly") == "yes"></#function>
<#function savesData conf><#return appends(conf) || directive(conf, "save")?matches(r"\d.*")></#function>

<#-- The text of the redis.conf that the values give, without the lines that redisha adds. -->
<#function givenConfig>
  <#return release.redis.hasCustomConfig?then(release.redis.customConfig, release.redis.configLines?join("\n"))>
</#function>

<#-- The memory limit of Redis in bytes, or 0. -->
<#function memoryLimit><#return ((values.redis.resources.limits)!"")?is_hash?then((thousandths((values.redis.resources.limits.memory)!) / 1000)?long, 0)></#function>

<#-- Whether no value says how much memory the data may take. -->
<#function hasDefaultMaxmemory>
  <#return !values.redis.maxmemoryPercent?? && !release.redis.configLines?join("\n")?matches(r"(?is)(.*\n)?(maxmemory|include) .*")
      && !((values.redis.customCommand![])?join(" ") + " " + (values.redis.customArgs![])?join(" "))?contains("--maxmemory ")>
</#function>

<#-- The megabytes that redis.maxmemoryPercent gives of that limit, or 0. The default is half, since Redis may need as much again to save. -->
<#function derivedMaxmemory>
  <#return (memoryLimit() * hasDefaultMaxmemory()?then(50, number(values.redis.maxmemoryPercent)) / 104857600)?long>
</#function>

<#-- Whether the user has given the readiness probe of the guard a check. The default one only finds that the container runs. -->
<#function hasOwnGuardProbe>
  <#return on(values.splitBrainDetection.readinessProbe)
      && !same(valueAt(values, "splitBrainDetection.readinessProbe.exec.command"), ["sh", "-c", "test -d /proc/1"])>
</#function>

<#-- Takes the spec of a Service, or the values for one. -->
<#function isExposed service><#return text(service.type)?matches("LoadBalancer|NodePort") || on(service.externalIPs)></#function>

<#-- Whether clients outside the cluster reach HAProxy without a certificate. A configuration of the user may check certificates itself,
     or pass TLS on to a Redis that does. -->
<#function exposesAnybody>
  <#return release.hasHaproxy && isExposed(values.haproxy.service) && !release.haproxy.hasCustomConfig?then(
      release.haproxy.customConfig?matches(r"(?s).*\bbind [^\n]*verify required.*") || !release.redis.ports.hasPlain && release.redis.authClients,
      release.haproxy.clientCa != "")>
</#function>

<#-- Whether the image may be newer than the list of commands. The tag 8 counts as 8.99, and one without a version may be any. -->
<#function mayHaveNewCommands>
  <#return !text(values.image.tag)?matches(r"v?\d{1,3}(\D.*)?")
      || versionNumber((text(values.image.tag) + ".99")?replace(r"^v?(\d+)(?:[^.\d].*)?(\.\d{1,2}).*$", "$1$2", "r"))
          gt versionNumber(facts.newestCommands[text(values.image.repository)?contains("valkey")?then("valkey", "redis")])>
</#function>

<#-- The version in a tag as one number. A part that it lacks may be any, and a tag without a version gives 0. -->
<#function rankOf tag>
  <#return tag?matches(r"v?\d{1,3}(\D.*)?")?then(
      versionNumber((tag?replace(r"^v?(\d+(\.\d+)*).*$", "$1", "r") + ".99")?replace(r"^(\d+\.\d+).*$", "$1", "r")) * 1000
          + number((tag?replace(r"^v?(\d+(\.\d+)*).*$", "$1", "r") + ".999.999")?split(".")[2]), 0)>
</#function>

<#-- The repository of an image without a digest, and the same with its tag. -->
<#function repositoryOf image><#return text(image.repository)?replace(r"@sha\d+:\w+$", "", "r")></#function>
<#function nameOf image><#return repositoryOf(image) + ":" + text(image.tag)></#function>
