<#-- Sets the members of "files" by the table files.yaml. The record render.ConfigFiles describes them. -->

<#function isUsed purposeOrPath>
  <#return !fileTable.onlyIf[purposeOrPath]?? || on(release[text(fileTable.onlyIf[purposeOrPath])])>
</#function>

<#macro fill configMap paths>
  <#list paths as path>
    <#if isUsed(path)>
      <@put into = configMap key = path?split("/")?last value = textOf([path], "")/>
    </#if>
  </#list>
</#macro>

<@derive into = files main = {} health = {} scripts = {} restore = {} test = textOf(fileTable.test, "")/>
<@fill files.main, fileTable.main/>
<@fill files.health, fileTable.health/>
<#list fileTable.scripts as purpose, paths>
  <#if isUsed(purpose)>
    <@put into = files.scripts key = purpose value = {}/>
    <@fill files.scripts[purpose], paths/>
  </#if>
</#list>
<#list release.restore.sources as source>
  <@put into = files.restore key = source value = textOf(fileTable.restore, source)/>
</#list>
