<#-- The right of the HAProxy pods to read endpoints. -->
<#import "lib.yaml.ftl" as lib>
<#if release.hasHaproxy && values.haproxy.serviceAccount.create && values.rbac.create>
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
<@lib.metadata name=release.names.haproxy labels=release.labels.haproxyObject/>
rules:
  - apiGroups: [""]
    resources: [endpoints]
    verbs: [get]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get]
</#if>
