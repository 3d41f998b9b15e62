<#-- The names of the objects. They begin with the full name, which parent charts and expressions in values can ask for. -->
<#assign full = release.names.full, pods = [], services = [], hosts = []>
<#list release.indexes as index>
  <#assign pods = pods + [full + "-server-" + index]>
  <#assign services = services + [full + "-announce-" + index]>
  <#assign hosts = hosts + [full + "-announce-" + index + "." + release.names.namespace + ".svc"]>
</#list>
<@derive into = release.names
    haproxyServiceAccount = on(values.haproxy.serviceAccount.create)?then(
        release.names.serviceAccount + "-haproxy", values.haproxy.serviceAccountName)
    haproxyApp = release.names.app + "-haproxy"
    haproxy = full + "-haproxy"
    server = full + "-server"
    member = pods
    announce = services
    announceHost = hosts
    configMap = full + "-configmap"
    healthConfigMap = full + "-health-configmap"
    exporterScriptConfigMap = full + "-exporter-script-configmap"
    restoreSecret = full + "-secret"/>
