<#-- The HAProxy pods, which lead clients to the master. -->
<#import "lib.yaml.ftl" as lib>
<#if release.hasHaproxy>
<#assign haproxy = release.haproxy, pods = haproxy.pods, given = values.haproxy>
<#-- With an image for the init container, that of HAProxy may have no shell and no default arguments. -->
<#assign initImage = given.init.image, withoutShell = initImage.repository?has_content || initImage.tag?has_content>
<#assign softStop = "kill -USR1 1; while kill -0 1; do sleep 1; done">
<#macro volumeMounts>
            - name: data
              mountPath: /usr/local/etc/haproxy
            - name: shared-socket
              mountPath: /run/haproxy
            <#if haproxy.mountsCertificate>
            - name: pemfile
              mountPath: [=given.tls.certMountPath]
            </#if>
</#macro>
<#macro certificates>
            <#if release.proxyHasMemberCertificates>
            - name: tls-certs
              mountPath: /tls-certs
              readOnly: true
            </#if>
</#macro>
apiVersion: apps/v1
kind: [=given.kind]
<@lib.metadata name=release.names.haproxy labels=release.labels.haproxyObject annotations=given.deploymentAnnotations/>
spec:
  <#if given.kind == "DaemonSet">
  <#-- Rounded up. Meanwhile the clients of a node use the proxies of the others. -->
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 10%}}
  <#elseif pods.updateStrategy?has_content>
  strategy: [=node(pods.updateStrategy)]
  </#if>
  revisionHistoryLimit: 1
  <#-- Each update would undo the work of an autoscaler, and Helm 4 refuses to. -->
  <#assign hasAutoscaler = false>
  <#list release.extraObjects as object>
    <#assign hasAutoscaler = hasAutoscaler || text(valueAt(object, "spec.scaleTargetRef.name")) == release.names.haproxy>
  </#list>
  <#if given.kind == "Deployment" && (values.replicas == 0 || !hasAutoscaler)>
  replicas: [=(values.replicas == 0)?then(0, given.replicas)]
  </#if>
  selector:
    matchLabels: [=node(release.labels.haproxySelector)]
  template:
    metadata:
      name: [=release.names.haproxy]
      labels: [=node(release.labels.haproxyPods)]
      <#-- The cluster autoscaler keeps a node for the sake of an emptyDir, unless it is named here. -->
      <#assign annotations = {"checksum/config": mounts.proxies.checksum,
          "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes": "data,shared-socket"}>
      <#if haproxy.hasMetrics && !given.metrics.serviceMonitor.enabled>
      <#assign annotations += {"prometheus.io/port": haproxy.metricsPort?c, "prometheus.io/scrape": "true", "prometheus.io/path": given.metrics.scrapePath}>
      </#if>
      annotations: [=node(annotations + lib.meshSidecar() + lib.meshProxyPorts(haproxy.port) + texts(given.podAnnotations))]
    spec:
      serviceAccountName: [=release.names.haproxyServiceAccount]
      automountServiceAccountToken: [=node(given.serviceAccount.automountToken)]
      <#if (given.terminationGracePeriodSeconds!0) != 0>
      terminationGracePeriodSeconds: [=given.terminationGracePeriodSeconds]
      </#if>
      securityContext: [=node(pods.securityContext)]
      <#-- Proxies without members never become ready, and a DaemonSet cannot be scaled. No node has this label. -->
      <#assign onNoNode = values.replicas == 0 && given.kind == "DaemonSet">
      <@lib.placement of=onNoNode?then({"nodeSelector": {"redisha.dev/stopped": "true"}}, pods)/>
      <@lib.podSettings section=given/>
      initContainers:
        - name: config-init
          <@lib.image of=given.image + lib.optional("repository", initImage.repository) + lib.optional("tag", initImage.tag) + lib.optional("pullPolicy", initImage.pullPolicy)/>
          command: [sh]
          args: [/readonly/haproxy_init.sh]
          env:
            <@lib.podNamespace/>
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            <#if values.passwordsAsFiles>
            <@lib.passwords/>
            </#if>
            <@lib.templateFiles of=mounts.proxies/>
          resources: [=node(given.init.resources!{})]
          <@lib.securityContext of=pods/>
          volumeMounts:
            - name: config-volume
              mountPath: /readonly
              readOnly: true
            - name: data
              mountPath: /data
            <@certificates/>
            <@lib.passwordMount/>
      containers:
        - name: haproxy
          <@lib.image of=given.image/>
          <#if withoutShell>
          command: [haproxy, -W, -db, -f, /usr/local/etc/haproxy/haproxy.cfg]
          </#if>
          env:
            <@lib.podNamespace/>
            <@lib.passwords/>
          <#if given.livenessProbe??>
          livenessProbe: [=node({"httpGet": {"path": "/healthz", "port": "probe"}} + given.livenessProbe)]
          </#if>
          readinessProbe:
            httpGet:
              path: [=haproxy.readinessPath]
              port: probe
            initialDelaySeconds: 5
            periodSeconds: 3
<#if values.haproxy.holdSeconds != 0 && !haproxy.hasCustomConfig>
<#-- A proxy can hold new connections only while its Service routes to it. -->
            failureThreshold: [=3 + (values.haproxy.holdSeconds / 3)?int]
</#if>
          ports:
            - name: probe
              containerPort: [=haproxy.healthPort]
            - name: redis
              containerPort: [=haproxy.port]
            <#if haproxy.hasReadOnly>
            - name: readonlyport
              containerPort: [=haproxy.readOnlyPort]
            </#if>
            <#if haproxy.hasMetrics>
            - name: metrics-port
              containerPort: [=haproxy.metricsPort]
            </#if>
            <#list given.additionalPorts![] as port>
            - name: [=port.name]
              containerPort: [=port.containerPort]
            </#list>
          resources: [=node(given.resources!{})]
          <#assign customConfig = haproxy.hasCustomConfig || given.extraConfig?has_content || !given.image.repository?ends_with("haproxy")>
          <@lib.securityContext of=pods custom=customConfig || lib.hasCustomHook(softStop, given.lifecycle)/>
          volumeMounts:
            <@volumeMounts/>
            <@certificates/>
            <@lib.passwordMount/>
          <#if withoutShell && ((given.lifecycle.preStop.exec.command)![])?join(" ") == "/bin/sh -c sleep 3; " + softStop>
          <#-- Kubernetes can wait by itself from 1.30 on. -->
          <#assign canWait = release.kubeMinor == 0 || release.kubeMinor gte 30>
          <#assign hooks = canWait?then({"preStop": {"sleep": {"seconds": number("3")}}}, {})>
          <#list given.lifecycle?keys as key>
            <#if key != "preStop" && given.lifecycle[key]??>
              <#assign hooks += {key: given.lifecycle[key]}>
            </#if>
          </#list>
          lifecycle: [=node(hooks)]
          <#elseif given.lifecycle?has_content>
          lifecycle: [=node(given.lifecycle)]
          </#if>
      volumes:
        <#if haproxy.mountsCertificate>
        - name: pemfile
          secret:
            secretName: [=haproxy.tls.secretName]
        </#if>
        <@lib.passwordVolume users=false/>
        - name: config-volume
          projected:
            sources:
              - configMap: {name: [=release.names.configMap]}
              <#-- Only the init container reads these, so a running pod does not miss one that is deleted. -->
              <#list mounts.proxies.scripts as purpose>
              - configMap: {name: [=lib.scriptsName(purpose)]}
              </#list>
        - name: shared-socket
          emptyDir: [=node(given.emptyDir!{})]
        - name: data
          <#-- Passwords from files are written into haproxy.cfg, which must then stay off the disk of the node. -->
          emptyDir: [=node((given.emptyDir!{}) + (values.passwordsAsFiles && release.hasPasswords)?then({"medium": "Memory"}, {}))]
        <#if release.proxyHasMemberCertificates>
        - name: tls-certs
          secret:
            secretName: [=release.tls.secretName]
        </#if>
</#if>
