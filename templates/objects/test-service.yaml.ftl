<#-- The pod of "helm test", which connects to the release as a client does. -->
<#import "lib.yaml.ftl" as lib>
apiVersion: v1
kind: Pod
<@lib.metadata name=release.names.full + "-service-test" labels=release.labels.testPod annotations=texts(values.podAnnotations) + {"helm.sh/hook": "test-success"}/>
spec:
  restartPolicy: Never
  <#if values.imagePullSecrets?has_content>
  imagePullSecrets: [=node(values.imagePullSecrets)]
  </#if>
  <#if release.pods.nodeSelector?has_content>
  nodeSelector: [=node(release.pods.nodeSelector)]
  </#if>
  <#if release.pods.tolerations?has_content>
  tolerations: [=node(release.pods.tolerations)]
  </#if>
  containers:
    - name: [=release.names.release?replace(".", "-") + "-service-test"]
      image: [=values.image.repository + ":" + values.image.tag]
      command: [sh, -c]
      args:
        - [=serviceTestScript]
      <#if release.hasPasswords>
      env:
        <@lib.passwords/>
      </#if>
      resources: [=node(values.haproxy.tests.resources!{})]
      securityContext: [=node(release.pods.containerSecurityContext)]
      <#if release.testDialsWithTls>
      volumeMounts:
        - name: tls-certs
          mountPath: /tls-certs
          readOnly: true
      </#if>
  <#if release.testDialsWithTls>
  volumes:
    - name: tls-certs
      secret:
        secretName: [=release.tls.secretName]
  </#if>
