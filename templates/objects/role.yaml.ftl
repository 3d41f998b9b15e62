<#-- The right of the Redis pods to read endpoints. -->
<#import "lib.yaml.ftl" as lib>
<#if values.serviceAccount.create && values.rbac.create>
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
<@lib.metadata name=release.names.full labels=release.labels.object/>
rules:
  - apiGroups: [""]
    resources: [endpoints]
    verbs: [get]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get]
</#if>
