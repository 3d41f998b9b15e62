<#-- What a release needs of the programs around it: registries, Reloader and the exporter. -->
<#import "lib.ftl" as c>

<#-- The host that an image comes from, unless that is a public registry. -->
<#function mirrorOf repository>
  <#return (repository?matches(r"[\w-]+[.:][\w.:-]+/.*")
      && !repository?matches(r"((.*\.)?docker\.io|public\.ecr\.aws|ecr-public\.aws\.com|quay\.io|ghcr\.io|mirror\.gcr\.io|dhi\.io|cgr\.dev)/.*")
      && !repository?matches(r"(mcr\.microsoft\.com|registry\.(suse\.com|opensuse\.org|access\.redhat\.com))/.*"))?then(
      repository?split("/")[0], "")>
</#function>

<#assign ofRedis = mirrorOf(text(values.image.repository)), ofProxy = release.hasHaproxy?then(mirrorOf(text(values.haproxy.image.repository)), "")>
<#if !on(values.imageRegistry)
    && (c.repositoryOf(values.image)?matches(".*/(redis|valkey)") && ofRedis != "" || c.repositoryOf(values.haproxy.image)?ends_with("/haproxy") && ofProxy != "")>
  <#assign mirrored = (ofRedis == "")?then("haproxy.image.repository", "image.repository")>
  <#assign transfers = on(values.backup.enabled) || on(values.restore.s3.source) && !c.changed("restore.s3.image")
      || on(values.restore.ssh.source) && !c.changed("restore.ssh.image")>
  <#list {"backup.image.repository": transfers, "exporter.image": release.hasExporter, "haproxy.image.repository": release.hasHaproxy,
      "image.repository": true, "sysctlImage.registry": on(values.sysctlImage.enabled)} as key, isUsed>
    <#if isUsed && !c.changed(key)>
      <@c.guess "half-mirrored", key, "still names a public registry, although " + mirrored + " names another registry",
          "If the nodes can pull only from that one, mirror this image too, or set imageRegistry for all of them.", mirrored/>
    </#if>
  </#list>
</#if>

<#-- An account of the user may have pull secrets itself. -->
<#macro pullSecret prefix, own, otherPrefix, other>
  <#if on(other.imagePullSecrets) && !on(own.imagePullSecrets) && on(own.serviceAccount.create)>
    <@c.guess "pull-secret", prefix + "imagePullSecrets",
        "is empty, although Redis and HAProxy come from the same registry, and " + otherPrefix + "imagePullSecrets is for only one of them",
        "If both images need a login, name the Secret here too, or in global.imagePullSecrets for all pods.", otherPrefix + "imagePullSecrets"/>
  </#if>
</#macro>

<#function ownerOf key><#return c.changed(key)?then(text(valueAt(values, key))?replace("[^/]+$", "", "r"), "")></#function>

<#assign sameOwner = ownerOf("image.repository") != "" && ownerOf("image.repository") == ownerOf("haproxy.image.repository")>
<#if release.hasHaproxy && !on(values.global.imagePullSecrets) && (on(values.imageRegistry) || ofRedis != "" && ofRedis == ofProxy || sameOwner)>
  <@pullSecret "haproxy.", values.haproxy, "", values/>
  <@pullSecret "", values, "haproxy.", values.haproxy/>
</#if>

<#function namesConfigMap list><#return text(list)?replace(" ", "")?split(",")?seq_contains(release.names.configMap)></#function>

<#-- Annotations for Secrets alone get no warning, since some pods do need a restart for a new Secret. -->
<#macro reloader workloadKey, podKey>
  <#assign ofWorkload = texts(valueAt(values, workloadKey))>
  <#if !namesConfigMap(ofWorkload["configmaps.exclude.reloader.stakater.com/reload"]!"")>
    <#list texts(valueAt(values, podKey)) + ofWorkload as name, value>
      <#if name?matches(r"(configmap\.)?reloader\.stakater\.com/auto") && text(value)?lower_case == "true"
          || name == "configmap.reloader.stakater.com/reload" && namesConfigMap(value)>
        <@c.warning "reloader", ofWorkload[name]???then(workloadKey, podKey) + "." + name?replace(".", "\\."),
            "restarts the pods also for changes that must not restart them, such as a live setting or standby.takeOver",
            "Remove it, since an update replaces the pods that need it. Let Reloader watch only your own ConfigMaps and Secrets, by their names."/>
      </#if>
    </#list>
  </#if>
</#macro>

<@reloader "redis.annotations", "redis.podAnnotations"/>
<#if release.hasHaproxy>
  <@reloader "haproxy.deploymentAnnotations", "haproxy.podAnnotations"/>
</#if>

<#-- A webhook may bring the file or the port, so this is no error. With an image of the user, which may have them, it is a guess. -->
<#macro ofExporterImage key, problem, fix>
  <#if c.changed("exporter.image")>
    <@c.guess "exporter-option", key, problem + ", unless your image takes care of that", fix/>
  <#else>
    <@c.warning "exporter-option", key, problem, fix/>
  </#if>
</#macro>

<#if release.hasExporter>
  <#assign options = texts(values.exporter.extraArgs)>
  <#assign present = "|/etc/ssl/.*" + release.exporter.ssl?then("|/tls-certs/.*|/run/redisha/state/tls/.*", "")
      + on(values.exporter.script)?then(r"|/script/script\.lua", "")>
  <#list options as name, path>
    <#if name?matches(r"[\w.-]+-file|script") && !text(path)?matches(present)>
      <@ofExporterImage "exporter.extraArgs." + name?replace(".", "\\."),
          "names a file that the exporter does not mount. Without it the exporter stops, and no member gets ready",
          "Remove it. The exporter gets its login and certificates from the release, and a script from exporter.script."/>
    </#if>
  </#list>
  <#assign address = text(options["web.listen-address"]!"")>
  <#if address?matches(r".*:\d+") && !address?ends_with(":" + text(values.exporter.port))>
    <@c.warning "exporter-option", "exporter.extraArgs.web\\.listen-address",
        "moves the exporter, but the probes and the Services use port " + text(values.exporter.port), "Write the same port here and in exporter.port."/>
  <#elseif c.changed("exporter.port") && !options["web.listen-address"]??>
    <@ofExporterImage "exporter.port", "moves the probes and the Services, but the exporter still listens on 9121",
        "Remove it, or add web.listen-address: \":" + text(values.exporter.port) + "\" to exporter.extraArgs."/>
  </#if>
</#if>
