<#-- What all checks use. They write a finding as a comma and a JSON list; "at" is its place, if that is not the place of the key. -->
<#macro finding id, isError, key, problem, fix, at="">
, [=node([id, isError, key, problem, fix, at])]
</#macro>

<#macro error id, key, problem, fix, at="">
  <@finding id, true, key, problem, fix, at/>
</#macro>

<#macro warning id, key, problem, fix, at="">
  <@finding id, false, key, problem, fix, at/>
</#macro>

<#-- A finding about a line of config or customConfig. -->
<#macro ofLine id, isError, line, problem, fix>
  <@finding id, isError, line.key, line.label + problem, fix, line.at/>
</#macro>

<#-- The user wrote the key, or one below it. -->
<#function written key><#return input.written?seq_contains(key)></#function>

<#-- The user wrote something that is neither empty nor the default. Many files are a full copy of the defaults. -->
<#function changed key><#return input.changed?seq_contains(key)></#function>

<#-- The server has a line whose name matches. -->
<#function has server, names><#return server.names?matches("(?s).*\n(" + names + ")\n.*")></#function>

<#-- It certainly has none, also not from another file or its command line. -->
<#function lacks server, names><#return server.complete && !has(server, names)></#function>

<#-- An amount of memory as Redis reads it, else 0. -->
<#function bytes amount>
  <#return number(amount?replace("(?i)[kmg]?b?$", "", "r"))
      * {"k": 1000, "kb": 1024, "m": 1000000, "mb": 1048576, "g": 1000000000, "gb": 1073741824}[amount?lower_case?replace(r"^\d+", "", "r")]!1>
</#function>

<#-- Thousandths of a quantity of Kubernetes, such as 1.5Gi or 100m; 0 for another form. -->
<#function thousandths quantity>
  <#return quantity?matches(r"\d+(\.\d+)?([kMGT]|[KMGT]i)?")?then(number((quantity + ".")?replace(r"^(\d+)\.?(\d*).*$", "$1,$2", "r")
      ?replace("$", "000", "r")?replace(r",(\d{3}).*", "$1", "r")), quantity?matches(r"\d+m")?then(number(quantity?replace("m", "")), 0))
      * {"k": 1000, "Ki": 1024, "M": 1000000, "Mi": 1048576, "G": 1000000000, "Gi": 1073741824, "T": 1000000000000,
          "Ti": 1099511627776}[quantity?replace(r"^[\d.]+", "", "r")]!1>
</#function>

<#-- A quantity without its exponent. Helm writes a million bytes as 1e+06. -->
<#function expanded quantity>
  <#return quantity?matches(r"\d(\.\d+)?[eE]\+?\d\d?")?then(
      quantity?replace(".", "")?replace("[eE].*", "000000000000000", "r")
          ?replace(r"^(\d{" + (number(quantity?replace(r"^.*[eE]\+?(\d\d?)$|^.+$", "$1", "r")) + 1)?c + "}).*", "$1", "r"), quantity)>
</#function>

<#function memoryLimit><#return expanded(text((values.redis.resources.limits.memory)!))></#function>

<#-- The megabytes that redis.maxmemoryPercent gives of the memory limit, or 0. -->
<#function derivedMaxmemory limit>
  <#return (thousandths(limit) * number(values.redis.maxmemoryPercent) / 104857600000)?int>
</#function>

<#-- A time as HAProxy reads it, in microseconds. -->
<#function micros time>
  <#return number(time?replace("[a-z]+$", "", "r"))
      * {"us": 1, "s": 1000000, "m": 60000000, "h": 3600000000, "d": 86400000000}[time?replace(r"^\d+", "", "r")]!1000>
</#function>

<#-- 702 for "7.2". -->
<#function version dotted><#return number(dotted?split(".")[0]) * 100 + number((dotted + ".0")?split(".")[1])></#function>
