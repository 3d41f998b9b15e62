<#-- The pod of "helm test", which connects to the release as a client does. -->
<#import "lib.yaml.ftl" as lib>
<#assign mountsPasswords = values.passwordsAsFiles && release.hasPasswords>
apiVersion: v1
kind: Pod
<@lib.metadata name=release.names.full + "-service-test" labels=release.labels.testPod annotations=lib.verbatim() + lib.meshSidecar() + texts(values.podAnnotations) + {"helm.sh/hook": "test-success"}/>
<#-- Indented like the pods of the other objects, whose macros it uses. -->
spec:
      restartPolicy: Never
      <@lib.podSettings/>
      <#if release.pods.nodeSelector?has_content>
      nodeSelector: [=node(release.pods.nodeSelector)]
      </#if>
      <#if release.pods.tolerations?has_content>
      tolerations: [=node(release.pods.tolerations)]
      </#if>
      containers:
        - name: [=release.names.release?replace(".", "-") + "-service-test"]
          <@lib.image of={"repository": values.image.repository, "tag": values.image.tag}/>
          command: [sh, -c]
          args:
            - [=files.test]
          env:
            <@lib.podNamespace/>
            <@lib.passwords/>
          resources: [=node(values.haproxy.tests.resources!{})]
          <@lib.securityContext of=release.pods/>
          <#if release.testDialsWithTls || mountsPasswords>
          volumeMounts:
          </#if>
          <#if mountsPasswords>
            <@lib.passwordMount/>
          </#if>
          <#if release.testDialsWithTls>
            - name: tls-certs
              mountPath: /tls-certs
              readOnly: true
          </#if>
      <#if release.testDialsWithTls || mountsPasswords>
      volumes:
      </#if>
      <#if mountsPasswords>
        <@lib.passwordVolume users=false/>
      </#if>
      <#if release.testDialsWithTls>
        - name: tls-certs
          secret:
            secretName: [=release.tls.secretName]
      </#if>
