<#-- A restore that would restore nothing. No message repeats a source, which may hold a password. -->
<#import "lib.ftl" as c>
<#assign restore = values.restore, sources = release.restore.sources, uri = text(values.restore.redis.source)>

<#macro form kind, advice>
  <#assign address = text(restore[kind].source)>
  <#-- scp would take some for an option, or for the host "ssh". -->
  <#assign misread = kind == "ssh" && address?matches(r"(-|\w+://).*") && !address?starts_with("scp:")>
  <#if !address?matches("|false") && (misread || !sources?seq_contains(kind))>
    <@c.error "restore-source", "restore." + kind + ".source", "is not an address of the accepted form, so nothing would be restored", advice/>
  </#if>
</#macro>

<#macro credential kind, name>
  <#if !restore[kind][name]??>
    <@c.error "restore-login", "restore." + kind + "." + name, "is missing, but restore." + kind + ".source needs it",
        "Give it, or set restore.existingSecret and name the Secret in existingSecret.", "restore." + kind + ".source"/>
  </#if>
</#macro>

<@form "s3", "Write s3://bucket/dump.rdb."/>
<@form "ssh", "Write user@host:/path/dump.rdb."/>
<@form "redis", uri?starts_with("rediss:")?then("Write redis://host:port with a port without TLS; 'redisha move' can copy with TLS.",
    "Write redis://host:port or redis://user:password@host:port, with %40 for an @ in the password.")/>

<#if sources?has_content && !text((values.redis.config.dbfilename)!)?matches(r"|dump\.rdb")>
  <@c.error "restore-file", "redis.config.dbfilename", "is not dump.rdb, the name under which the dump is restored",
      "Leave it out until the data is there, or take out the restore source."/>
</#if>
<#if on(restore.existingSecret)>
  <#if sources?has_content && release.restore.secret == "">
    <@c.error "restore-login", "restore.existingSecret", "is true, but the top-level existingSecret names no Secret",
        "Name the Secret with the credentials in existingSecret."/>
  </#if>
<#else>
  <#if sources?seq_contains("s3") && !on(restore.s3.existingSecret)>
    <@credential "s3", "access_key"/>
    <@credential "s3", "secret_key"/>
  </#if>
  <#if sources?seq_contains("ssh")>
    <@credential "ssh", "key"/>
  </#if>
</#if>

<#if sources?seq_contains("redis")>
  <#assign old = release.restore.redis, key = "restore.redis.source">
  <#if old.port lt 1 || old.port gt 65535>
    <@c.error "restore-source", key, "has the port " + old.port, "Give a port from 1 to 65535."/>
  </#if>
  <#if uri?replace("%[0-9A-Fa-f]{2}", "", "r")?contains("%")>
    <@c.error "restore-source", key, "holds a % that no two hexadecimal digits follow", "Write %25 for a % in the password."/>
  <#elseif old.password != "">
    <@c.warning "restore-password", key, "holds a password, which everybody who may read pods will see",
        "Leave it out, set restore.existingSecret, and put it into that Secret as REDIS_PASSWORD."/>
  <#elseif !old.user?matches("|default") && !on(restore.existingSecret)>
    <@c.error "restore-login", key, "names a user, but no password",
        "Write redis://:password@host for a password alone, or set restore.existingSecret and put REDIS_PASSWORD into that Secret."/>
  </#if>
  <#if uri?matches(r".*[^/]/0*[1-9]\d*")>
    <@c.warning "restore-database", key, "names a database, but all databases are copied", "Leave the number out."/>
  </#if>
</#if>
