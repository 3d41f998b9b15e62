<#-- The CronJob that saves the data to a bucket or a volume. -->
<#import "lib.yaml.ftl" as lib>
<#-- The kubelet reads $$ as $. It leaves a variable of Flux alone, and Flux would not replace an escaped one. -->
<#function escaped given><#return given?replace("$", "$$")?replace(r"$${", r"${")></#function>
<#if values.backup.enabled>
<#assign backup = values.backup, pods = release.pods, toS3 = (values.backup.s3.destination!"") != "">
<#assign storeSecret = toS3?then((backup.s3.existingSecret!""), "")>
<#assign folder = backup.s3.destination!"">
<#-- The two sides of a pair may have the same names, and each deletes the older backups of its name. -->
<#if release.hasStandby && values.standby.startAs == "standby">
  <#assign folder = folder?replace("/$", "", "r") + "/standby">
</#if>
<#if release.networkPolicy??>
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
<@lib.metadata name=release.names.full + "-backup" labels=release.labels.backup + texts(values.networkPolicy.labels) annotations=values.networkPolicy.annotations/>
spec:
  podSelector:
    matchLabels: [=node(release.labels.backupSelector)]
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: [=node(release.labels.redisSelector)]
      ports:
<@lib.policyPorts/>
    <#list release.networkPolicy.egress as rule>
    - [=node(lib.optional("to", rule.selectors) + lib.optional("ports", rule.ports))]
    </#list>
    <#if toS3>
    <#-- A policy cannot name a host, and the port behind a Service is not known here. -->
    - ports:
        - protocol: TCP
    </#if>
---
</#if>
apiVersion: batch/v1
kind: CronJob
<@lib.metadata name=release.names.full + "-backup" labels=release.labels.backup/>
spec:
  schedule: [=backup.schedule]
  <#if values.replicas == 0>
  suspend: true
  </#if>
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  <#-- One space a level puts the pod where the macros for pods expect it. -->
  jobTemplate:
   spec:
    backoffLimit: 2
    activeDeadlineSeconds: [=backup.timeout]
    template:
     metadata:
      labels: [=node(release.labels.backup)]
      <#assign annotations = lib.meshSidecar() + texts(backup.podAnnotations)>
      <#if annotations?has_content>
      annotations: [=node(annotations)]
      </#if>
     spec:
      restartPolicy: Never
      serviceAccountName: [=release.names.serviceAccount]
      automountServiceAccountToken: false
      <#-- rclone would read the variables of a Service named rclone as its options. -->
      <@lib.podSettings withoutServiceLinks=true/>
      terminationGracePeriodSeconds: 1
      securityContext: [=node(pods.securityContext)]
      <#if pods.nodeSelector?has_content>
      nodeSelector: [=node(pods.nodeSelector)]
      </#if>
      <#if pods.tolerations?has_content>
      tolerations: [=node(pods.tolerations)]
      </#if>
      initContainers:
        - name: dump
          <@lib.image of=values.image/>
          command: [sh, /readonly-config/backup.sh, dump]
          env:
            <@lib.podNamespace/>
            <@lib.passwords/>
          resources: [=node(backup.resources!{})]
          <@lib.securityContext of=pods/>
          volumeMounts:
            - {name: config, mountPath: /readonly-config, readOnly: true}
            - {name: work, mountPath: /scratch}
            <#if release.hasTls>
            - {name: tls-certs, mountPath: /tls-certs, readOnly: true}
            </#if>
            <#if values.passwordsAsFiles>
            <@lib.passwordMount/>
            </#if>
      containers:
        - name: store
          <@lib.image of=backup.image + {"pullPolicy": values.image.pullPolicy}/>
          command: [sh, /readonly-config/backup.sh, store]
          env:
            <@lib.podNamespace/>
            <@lib.clusterCa/>
            - name: OWNER
              value: [="$(POD_NAMESPACE)_" + release.names.full]
            - name: KEEP
              value: [=backup.keep?c]
            - name: STORE
              value: [=toS3?then(escaped(folder), "/backups")]
          <#if toS3>
            - name: ENDPOINT
              value: [=escaped(backup.s3.endpoint!"")]
            - name: REGION
              value: [=escaped(backup.s3.region!"")]
          </#if>
          <#if storeSecret != "" && !values.passwordsAsFiles>
          envFrom:
            - secretRef:
                name: [=storeSecret]
          </#if>
          resources: [=node(backup.resources!{})]
          <@lib.securityContext of=pods/>
          volumeMounts:
            - {name: config, mountPath: /readonly-config, readOnly: true}
            - {name: work, mountPath: /scratch}
            <#if !toS3>
            - {name: backups, mountPath: /backups}
            </#if>
            <#if storeSecret != "" && values.passwordsAsFiles>
            <@lib.storeLoginMount name="store-login"/>
            </#if>
      volumes:
        <@lib.configVolume purposes=["guard", "backup"]/>
        - name: work
          emptyDir: {}
        <#if release.hasTls>
        - name: tls-certs
          secret:
            secretName: [=release.tls.secretName]
        </#if>
        <#if values.passwordsAsFiles>
        <@lib.passwordVolume users=false/>
        </#if>
        <#if storeSecret != "" && values.passwordsAsFiles>
        <@lib.storeLoginVolume name="store-login" secret=storeSecret/>
        </#if>
        <#if !toS3>
        - name: backups
          persistentVolumeClaim:
            claimName: [=backup.existingClaim]
        </#if>
</#if>
