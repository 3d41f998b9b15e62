<#-- Keys whose names parent charts use too. What does not fit is left out with a warning, since it may be the parent's. -->
<#import "lib.ftl" as c>

<#assign ofParent = " If a parent chart reads it, add this check to ignoreChecks.">
<#if on(values.profile)>
  <#list values.profile?is_sequence?then(values.profile, [values.profile]) as item>
    <#assign name = (item!"")?is_string?then(item!"", "")>
    <#if !facts.profiles?seq_contains(name)>
      <#assign meant = closest(name, facts.profiles, 2)>
      <@c.warning "unknown-profile", "profile" + values.profile?is_sequence?then("[" + item?index + "]", ""),
          "has no effect, because it is not the name of a profile",
          (meant == "")?then("Write one of " + facts.profiles?join(", ") + ".", "Did you mean '" + meant + "'?") + ofParent/>
    </#if>
  </#list>
</#if>

<#if on(values.extraObjects)>
  <#assign items = values.extraObjects?is_sequence?then(values.extraObjects, [values.extraObjects])>
  <#if items?size gt release.extraObjects?size>
    <@c.warning "extra-object", "extraObjects",
        values.extraObjects?is_sequence?then("has an item that is left out, because it is not an object, or needs a template or a value of another chart",
            "has no effect, because it is not a list"),
        "Write a list of maps, each with apiVersion, kind and metadata, whose expressions use only this chart." + ofParent/>
  </#if>
</#if>
