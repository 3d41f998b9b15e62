<#-- What several subjects of a release share. -->

<#-- The first text, or the second one when the first is missing or empty. -->
<#function or given="" fallback="">
  <#return on(given)?then(given, fallback)>
</#function>

<#-- The same for numbers, of which 0 counts as missing. -->
<#function numberOr given=0 fallback=0>
  <#return (given == 0)?then(fallback, given)>
</#function>

<#-- The items of a value that the user may have given another type. -->
<#function items given=[]>
  <#return given?is_sequence?then(given, [])>
</#function>

<#-- The id that a Sentinel keeps for life. It follows from names alone, so the others know a restarted one.
     With the namespace in it, releases of the same name in two namespaces have different ids. -->
<#function sentinelId index hasNamespace>
  <#return sha256(release.names.app + "\n" + release.names.release
      + hasNamespace?then("\nnamespace: " + release.names.namespace, "")
      + "\nindex: " + index)?substring(0, 40)>
</#function>

<#-- The entries of a value that the user may have given another type. -->
<#function entries given={}>
  <#return given?is_hash?then(given, {})>
</#function>
