<#-- The names of the objects. They follow from those that parent charts and expressions in values can ask for. -->
<#assign full = release.names.full, pods = [], services = [], hosts = []>
<#list release.indexes as index>
  <#assign pods = pods + [release.names.server + "-" + index]>
  <#assign services = services + [full + "-announce-" + index]>
  <#assign hosts = hosts + [full + "-announce-" + index + "." + release.names.namespace + ".svc"]>
</#list>
<#assign hasUsualNames = release.names.server == full + "-server" && release.names.dataVolume == "data">
<@derive into = release.names
    haproxyServiceAccount = on(values.haproxy.serviceAccount.create)?then(
        release.names.serviceAccount + "-haproxy", values.haproxy.serviceAccountName)
    haproxyApp = release.names.app + "-haproxy"
    haproxy = full + "-haproxy"
    member = pods
    announce = services
    announceHost = hosts
    inRunbook = "NS=" + release.names.namespace + (hasUsualNames?then(" and NAME=" + full,
        ", NAME=" + full + ", SET=" + release.names.server + " and VOLUME=" + release.names.dataVolume))
    configMap = full + "-configmap"
    healthConfigMap = full + "-health-configmap"
    exporterScriptConfigMap = full + "-exporter-script-configmap"
    restoreSecret = full + "-secret"/>
