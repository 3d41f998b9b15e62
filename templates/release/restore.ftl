<#-- Where the first data set comes from. A source of another form, such as false, is switched off. -->
<#import "lib.ftl" as r>
<#assign given = values.restore, uri = text(given.redis.source)>

<#-- Such as redis://user:password@host:6379/0, of which only the host is needed. The groups are user, password, host and port. -->
<#assign uriForm = r"redis://(?:([A-Za-z0-9_.-]*)(?::([^@]*))?@)?([A-Za-z0-9.-]+)(?::(\d{1,5}))?(?:/\d+)?">
<#assign fromS3 = text(given.s3.source)?matches("[sS]3://.+")>
<#assign fromSsh = text(given.ssh.source)?matches(".+@.+:.+")>
<#assign fromRedis = uri?matches(uriForm)>
<@derive restore = {
    "sources": fromS3?then(["s3"], []) + fromSsh?then(["ssh"], []) + fromRedis?then(["redis"], []),
    "secret": release.names.restoreSecret,
    "credentials": {}}/>

<#if fromRedis>
  <#assign parts = uri?replace("^" + uriForm + "$", "$1@$2@$3@$4", "r")?split("@")>
  <@derive into = release.restore redis = {
      "user": parts[0],
      "password": percentDecoded(parts[1]),
      "host": parts[2],
      "port": number(r.or(parts[3], "6379"))}/>
</#if>

<#if on(given.existingSecret)>
  <#-- As in DandyDeveloper's chart, this switch means the Secret with the password of Redis. -->
  <@derive into = release.restore secret = evaluatedText("existingSecret")/>
<#else>
  <#if fromS3 && !on(given.s3.existingSecret)>
    <@put into = release.restore.credentials key = "AWS_ACCESS_KEY_ID" value = text(given.s3.access_key)/>
    <@put into = release.restore.credentials key = "AWS_SECRET_ACCESS_KEY" value = text(given.s3.secret_key)/>
  </#if>
  <#if fromSsh>
    <@put into = release.restore.credentials key = "SSH_KEY" value = text(given.ssh.key)/>
  </#if>
</#if>
