<#-- The members: pods with a Redis server, a Sentinel and the guard each. -->
<#import "lib.yaml.ftl" as lib>
<#import "start.ftl" as start>
<#import "../checks/lib.ftl" as c>
<#assign redis = release.redis, sentinel = release.sentinel, pods = release.pods, claim = values.persistentVolume>
<#macro config>
            - name: config
              mountPath: /readonly-config
              readOnly: true
</#macro>
<#macro data>
            - name: [=release.names.dataVolume]
              mountPath: /data
            <#if values.configInMemory>
            - name: conf
              mountPath: /data/conf
            </#if>
</#macro>
<#macro health>
            - name: health
              mountPath: /health
            <#if redis.hasPassword>
            <#-- That folder is the first on the search path of the official images. -->
            - name: health
              mountPath: /usr/local/sbin/redis-cli
              subPath: cli.sh
            </#if>
</#macro>
<#macro certificates>
            <#if release.hasTls>
            - name: tls-certs
              mountPath: /tls-certs
            </#if>
</#macro>
<#macro secrets>
            <@certificates/>
            <@lib.passwordMount/>
            <#if release.membersHaveSecrets>
            - name: redisha-state
              mountPath: /run/redisha/state
            </#if>
</#macro>
<#-- Whether the values give a server another command or probe, or a setting that may name a file. -->
<#function isCustom given server>
  <#return given.customCommand?has_content || given.customArgs?has_content || on(given.livenessProbe.override) || on(given.readinessProbe.override)
      || on(given.startupProbe.override) || server.hasCustomConfig || server.configLines?join(" ")?contains("/")>
</#function>
<#-- The Secret with the login for a source of a restore; empty if that needs none. -->
<#function restoreSecret source>
  <#return (source == "redis" && !values.restore.existingSecret)?then("",
      lib.or((source == "s3")?then((values.restore.s3.existingSecret!""), ""), release.restore.secret))>
</#function>
<#-- The guard's copy of a file of the TLS Secret. -->
<#function inUse path><#return path?replace("/tls-certs/", "/run/redisha/state/tls/")></#function>
<#macro extra of>
            <#list of as item>
            - [=node(item)]
            </#list>
</#macro>
<#macro guard>
        - name: split-brain-fix
          <@lib.image of=values.image/>
          command: [sh]
          args: [/readonly-config/fix-split-brain.sh]
          env:
            <@lib.podNamespace/>
            <@lib.sentinelIds/>
            <@lib.passwords/>
            <#-- Kubernetes knows the limit also when a LimitRange has set it. -->
            - name: SENTINEL_MILLICORES
              valueFrom:
                resourceFieldRef:
                  containerName: sentinel
                  resource: limits.cpu
                  divisor: 1m
            <#if values.redis.availabilityZone.enabled>
            - name: POD_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
            </#if>
          <#if values.splitBrainDetection.livenessProbe?has_content>
          livenessProbe: [=node(values.splitBrainDetection.livenessProbe)]
          </#if>
          <#if on(values.redis.readinessProbe.override) && !c.hasOwnGuardProbe()>
          <#-- The user's probe of Redis cannot tell whether the member is in sync, and a rollout has to wait for that. -->
          readinessProbe: [=node((values.splitBrainDetection.readinessProbe!{}) + {"exec": {"command": ["test", "-e", "/data/conf/ready"]}})]
          <#elseif values.splitBrainDetection.readinessProbe?has_content>
          readinessProbe: [=node(values.splitBrainDetection.readinessProbe)]
          </#if>
          <#if values.splitBrainDetection.startupProbe?has_content>
          startupProbe: [=node(values.splitBrainDetection.startupProbe)]
          </#if>
          resources: [=node(values.splitBrainDetection.resources!{})]
          <@lib.securityContext of=pods custom=values.splitBrainDetection.livenessProbe?? || values.splitBrainDetection.readinessProbe??
              || on(values.splitBrainDetection.startupProbe)/>
          volumeMounts:
            <@config/>
            <@data/>
            <@secrets/>
</#macro>
apiVersion: apps/v1
kind: StatefulSet
<#-- The pods do not get the version, so it restarts none. -->
<@lib.metadata name=release.names.server labels=release.labels.statefulSet annotations=texts(values.redis.annotations) + lib.awaitedSecrets() + {"redisha.dev/version": release.madeBy}/>
spec:
  serviceName: [=release.names.full]
  replicas: [=values.replicas]
  podManagementPolicy: [=values.podManagementPolicy]
  updateStrategy: [=node(pods.updateStrategy)]
  <#if (values.redis.minReadySeconds!0) != 0>
  minReadySeconds: [=values.redis.minReadySeconds]
  </#if>
  <#assign retention = values.persistentVolumeClaimRetentionPolicy!{}>
  <#if claim.enabled && on(retention.enabled)>
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: [=lib.or(retention.whenDeleted!"", "Retain")]
    whenScaled: [=lib.or(retention.whenScaled!"", "Retain")]
  </#if>
  selector:
    matchLabels: [=node(release.labels.redisSelector)]
  template:
    metadata:
      labels: [=node(release.labels.redisPods)]
      <#assign annotations = {"checksum/init-config": mounts.members.checksum}>
      <#if release.hasExporter && !values.exporter.serviceMonitor.enabled>
      <#assign annotations += {"prometheus.io/port": values.exporter.port?c, "prometheus.io/scrape": "true", "prometheus.io/path": values.exporter.scrapePath}>
      </#if>
      annotations: [=node(annotations + lib.meshSidecar() + lib.meshMemberPorts() + texts(values.redis.podAnnotations))]
    spec:
      serviceAccountName: [=release.names.serviceAccount]
      automountServiceAccountToken: [=node(values.serviceAccount.automountToken)]
      <#if (values.redis.terminationGracePeriodSeconds!0) != 0>
      terminationGracePeriodSeconds: [=values.redis.terminationGracePeriodSeconds]
      </#if>
      securityContext: [=node(pods.securityContext)]
      <#if values.schedulerName?has_content>
      schedulerName: [=values.schedulerName]
      </#if>
      <@lib.placement of=pods/>
      <@lib.podSettings/>
      initContainers:
        <#if values.sysctlImage.enabled>
        <#-- Kernel parameters can be set by a privileged root container only, whatever the other containers are. -->
        - name: init-sysctl
          <#assign sysctl = values.sysctlImage>
          <@lib.image of={"repository": lib.or(sysctl.registry, "docker.io") + "/" + sysctl.repository, "tag": lib.or(sysctl.tag, "latest"), "pullPolicy": sysctl.pullPolicy}/>
          command: [=node(values.sysctlImage.command![])]
          resources: [=node(values.sysctlImage.resources!{})]
          securityContext:
            privileged: true
            runAsNonRoot: false
            runAsUser: 0
          <#if values.sysctlImage.mountHostSys>
          volumeMounts:
            - name: host-sys
              mountPath: /host-sys
          </#if>
        </#if>
        <#if release.hostPath?? && release.hostPath.owner??>
        - name: hostpath-chown
          <@lib.image of={"repository": values.image.repository, "tag": values.image.tag}/>
          command: [chown, [=release.hostPath.owner], /data]
          resources: [=node(values.init.resources!{})]
          securityContext:
            runAsUser: 0
            runAsNonRoot: false
          volumeMounts:
            - name: [=release.names.dataVolume]
              mountPath: /data
        </#if>
        <#-- OpenShift chooses the user itself, and allows no container that runs as root. -->
        <#if claim.enabled && claim.chown && (pods.containerSecurityContext.runAsUser?? || pods.securityContext.runAsUser??)>
        - name: volume-chown
          <@lib.image of=values.image/>
          <#assign ofPod = values.securityContext!{}, ofContainer = values.containerSecurityContext!{}>
          <#assign user = ofContainer.runAsUser!(ofPod.runAsUser!0)>
          <#assign owner = user?c + ":" + (ofPod.fsGroup!user)?c>
          <#-- File servers show their snapshots in a folder that nobody can change. -->
          command: [find, /data, -name, .snapshot, -prune, -o, -exec, chown, -h, [=owner], "{}", "+"]
          resources: [=node(values.init.resources!{})]
          securityContext:
            runAsUser: 0
            runAsNonRoot: false
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
              add: [CHOWN, DAC_OVERRIDE]
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - name: [=release.names.dataVolume]
              mountPath: /data
        </#if>
        - name: config-init
          <@lib.image of=values.image/>
          command: [sh]
          args: [/readonly-config/init.sh]
          env:
            <@lib.podNamespace/>
            <@lib.sentinelIds/>
            <@lib.passwords/>
            <@lib.templateFiles of=mounts.members/>
          resources: [=node(values.init.resources!{})]
          <@lib.securityContext of=pods/>
          volumeMounts:
            <@config/>
            <@data/>
            <@secrets/>
        <#list release.restore.sources as source>
        - name: [="restore-" + source]
          <#assign customImage = source != "redis" && (values.restore[source].image.repository?has_content || values.restore[source].image.tag?has_content)>
          <#if source == "redis">
          <@lib.image of=values.image/>
          <#elseif customImage>
          <#-- Values that name half of an image rely on the other half of the redis-ha chart's. -->
          <@lib.image of={"repository": lib.or(values.restore[source].image.repository, (source == "s3")?then("docker.io/s3cmd/s3cmd", "docker.io/lgatica/openssh-client")), "tag": lib.or(values.restore[source].image.tag, "latest"), "pullPolicy": values.image.pullPolicy}/>
          <#else>
          <@lib.image of={"repository": values.backup.image.repository, "tag": values.backup.image.tag, "pullPolicy": values.image.pullPolicy}/>
          </#if>
          command: [sh]
          args: [-c, [=node(files.restore[source])]]
          env:
            <@lib.podNamespace/>
          <#if source == "s3">
            <@lib.clusterCa/>
          </#if>
          <#if restoreSecret(source) != "" && !values.passwordsAsFiles>
          envFrom:
            - secretRef:
                name: [=restoreSecret(source)]
          </#if>
          resources: [=node(values.init.resources!{})]
          <@lib.securityContext of=pods custom=customImage/>
          volumeMounts:
            - name: [=release.names.dataVolume]
              mountPath: /data
            <#if restoreSecret(source) != "" && values.passwordsAsFiles>
            <@lib.storeLoginMount name="redisha-restore-" + source/>
            </#if>
        </#list>
        <#list values.extraInitContainers![] as container>
        - [=node(container)]
        </#list>
      containers:
        - name: redis
          <@lib.image of=values.image/>
          <#if start.isForRedis(values.redis)>
          <#-- The script waits for redis.conf, and then runs the rest of the command. -->
          command: [=node(["sh", "/readonly-config/redis_start.sh"] + lib.or(values.redis.customCommand, ["redis-server"]))]
          args: [=node(start.arguments(values.redis, "/data/conf/redis.conf"))]
          <#else>
          command: [=node(lib.or(values.redis.customCommand, ["sh"]))]
          args: [=node(lib.or(values.redis.customArgs, ["/readonly-config/redis_start.sh"]))]
          </#if>
          env:
            <@lib.podNamespace/>
            <@lib.passwords/>
            <#-- Kubernetes knows the request also when a LimitRange or a patch has set it. -->
            - name: REQUESTED_MEBIBYTES
              valueFrom:
                resourceFieldRef:
                  resource: requests.memory
                  divisor: 1Mi
          <#if values.redis.envFrom?has_content>
          envFrom: [=node(values.redis.envFrom)]
          </#if>
          <@lib.probe of=values.redis kind="livenessProbe" script="redis_liveness.sh"/>
          <@lib.probe of=values.redis kind="readinessProbe" script="redis_readiness.sh"/>
          <#if values.redis.readinessProbe.enabled || on(values.redis.readinessProbe.override)>
          <#-- The script cannot count a try that times out, so it has half of them to spare. -->
          <#assign tries = (values.redis.startupProbe.failureThreshold / 2)?int>
          <@lib.probe of=values.redis kind="startupProbe" script="redis_readiness.sh" arguments=["startup", tries?c]/>
          <#else>
          <#-- Passing makes the member Ready, so it must be in sync. Any limit would restart a slower one again and again. -->
          <@lib.probe of=values.redis kind="startupProbe" script="redis_readiness.sh" unlimited=true/>
          </#if>
          resources: [=node(values.redis.resources!{})]
          <@lib.securityContext of=pods custom=isCustom(values.redis, redis) || lib.hasCustomHook("/readonly-config/trigger-failover-if-master.sh", values.redis.lifecycle)/>
          ports:
            <#if redis.ports.hasPlain>
            - name: redis
              containerPort: [=redis.ports.plain]
            </#if>
            <#if redis.ports.hasTls>
            - name: redis-tls
              containerPort: [=redis.ports.tls]
            </#if>
          volumeMounts:
            <@config/>
            <@data/>
            <@secrets/>
            <@health/>
            <@extra of=values.redis.extraVolumeMounts![] />
          <#if values.redis.lifecycle?has_content>
          lifecycle: [=node(values.redis.lifecycle)]
          </#if>
        <#-- The kubelet starts no further container until a postStart hook has ended, and Redis waits for the guard. -->
        <#assign guardIsFirst = on(valueAt(values, "sentinel.lifecycle.postStart"))>
        <#if guardIsFirst>
        <@guard/>
        </#if>
        - name: sentinel
          <@lib.image of=values.image/>
          <#assign byScript = release.mendsSentinelConfig && !start.isForServer(values.sentinel)>
          command: [=node(lib.or(values.sentinel.customCommand, byScript?then(["sh"], ["redis-sentinel"])))]
          <#assign file = byScript?then("/health/sentinel_start.sh", "/data/conf/sentinel.conf")>
          args: [=node(start.arguments(values.sentinel, file))]
          env:
            <@lib.podNamespace/>
            <@lib.passwords/>
          <@lib.probe of=values.sentinel kind="livenessProbe" script="sentinel_liveness.sh"/>
          <@lib.probe of=values.sentinel kind="readinessProbe" script="sentinel_liveness.sh"/>
          <@lib.probe of=values.sentinel kind="startupProbe" script="sentinel_liveness.sh"/>
          resources: [=node(values.sentinel.resources!{})]
          <@lib.securityContext of=pods custom=isCustom(values.sentinel, sentinel) || lib.hasCustomHook("/health/sentinel_prestop.sh", values.sentinel.lifecycle)/>
          ports:
            <#if sentinel.ports.hasPlain>
            - name: sentinel
              containerPort: [=sentinel.ports.plain]
            </#if>
            <#if sentinel.ports.hasTls>
            - name: sentinel-tls
              containerPort: [=sentinel.ports.tls]
            </#if>
          volumeMounts:
            <@data/>
            <@secrets/>
            <@health/>
            <@extra of=values.sentinel.extraVolumeMounts![] />
          <#if values.sentinel.lifecycle?has_content>
          lifecycle: [=node(values.sentinel.lifecycle)]
          </#if>
        <#if !guardIsFirst>
        <@guard/>
        </#if>
        <#if release.hasExporter>
        <#assign exporter = release.exporter>
        - name: redis-exporter
          <@lib.image of={"repository": values.exporter.image, "tag": values.exporter.tag, "pullPolicy": values.exporter.pullPolicy}/>
          <#if exporter.args?has_content>
          args: [=node(exporter.args)]
          </#if>
          env:
            - name: REDIS_ADDR
              value: [=exporter.address]
            <#if exporter.hasAccount>
            - name: REDIS_USER
              value: redisha-exporter
            - name: REDIS_PASSWORD_FILE
              value: /run/redisha/state/exporter.json
            <#-- Its user has no CONFIG GET, which shows the password of Redis. -->
            - name: REDIS_EXPORTER_CONFIG_COMMAND
              value: "-"
            <#elseif redis.hasPassword && !values.passwordsAsFiles>
            <@lib.secretVariable name="REDIS_PASSWORD" password=redis.password/>
            <#if !release.hasDefaultUser>
            - name: REDIS_USER
              value: redisha
            </#if>
            </#if>
            <#-- With /scrape, anybody who may read metrics could read keys. -->
            - name: REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT
              value: "true"
            <#if release.exporter.script?has_content>
            - name: REDIS_EXPORTER_SCRIPT
              value: /script/script.lua
            </#if>
            <#if exporter.ssl>
            <#-- It takes the files that Redis uses, since the Secret may hold a renewal that the guard has refused. -->
            - name: REDIS_EXPORTER_TLS_CLIENT_KEY_FILE
              value: [=inUse(release.tls.key)]
            - name: REDIS_EXPORTER_TLS_CLIENT_CERT_FILE
              value: [=inUse(release.tls.cert)]
            - name: REDIS_EXPORTER_TLS_CA_CERT_FILE
              value: [=inUse(release.tls.ca)]
            <#if exporter.address?matches(r"rediss://(localhost|127\.0\.0\.1|\[::1\]):\d+")>
            <#-- It cannot check the CA without the name, and this connection does not leave the pod. -->
            - name: REDIS_EXPORTER_SKIP_TLS_VERIFICATION
              value: "true"
            </#if>
            </#if>
          livenessProbe: [=node(exporter.livenessProbe)]
          readinessProbe: [=node(exporter.readinessProbe)]
          resources: [=node(values.exporter.resources!{})]
          <@lib.securityContext of=pods/>
          ports:
            - name: [=values.exporter.portName]
              containerPort: [=values.exporter.port]
          <#if release.exporter.script?has_content || exporter.ssl || exporter.hasAccount>
          volumeMounts:
            <#if exporter.hasAccount>
            - name: redisha-state
              mountPath: /run/redisha/state/exporter.json
              subPath: exporter.json
              readOnly: true
            </#if>
            <#if release.exporter.script?has_content>
            - name: script-mount
              mountPath: /script
            </#if>
            <#if exporter.ssl>
            <@certificates/>
            - name: redisha-state
              mountPath: /run/redisha/state/tls
              subPath: tls
              readOnly: true
            </#if>
          </#if>
        </#if>
        <#list values.extraContainers![] as container>
        - [=node(container)]
        </#list>
      volumes:
        <@lib.configVolume purposes=mounts.members.scripts/>
        <#if values.sysctlImage.mountHostSys>
        - name: host-sys
          hostPath:
            path: /sys
        </#if>
        <#if release.hasExporter && release.exporter.script?has_content>
        - name: script-mount
          configMap:
            name: [=release.names.exporterScriptConfigMap]
            items:
              - key: script
                path: script.lua
        </#if>
        <#if release.hasTls>
        - name: tls-certs
          secret:
            secretName: [=release.tls.secretName]
        </#if>
        <@lib.passwordVolume users=true/>
        <#list release.restore.sources as source>
        <#if restoreSecret(source) != "" && values.passwordsAsFiles>
        <@lib.storeLoginVolume name="redisha-restore-" + source secret=restoreSecret(source)/>
        </#if>
        </#list>
        <#if release.membersHaveSecrets>
        - name: redisha-state
          emptyDir:
            medium: Memory
        </#if>
        - name: health
          configMap:
            name: [=release.names.healthConfigMap]
            <#-- 0755, which YAML 1.2 would read as a decimal number. -->
            defaultMode: 493
        <#if values.configInMemory>
        - name: conf
          emptyDir:
            medium: Memory
        </#if>
        <#list values.extraVolumes![] as volume>
        - [=node(volume)]
        </#list>
        <#if !claim.enabled>
        - name: [=release.names.dataVolume]
          <#if release.hostPath??>
          hostPath:
            path: [=release.hostPath.path]
          <#else>
          emptyDir: [=node(values.emptyDir!{})]
          </#if>
        </#if>
  <#if claim.enabled>
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: [=release.names.dataVolume]
        <#if claim.annotations?has_content>
        annotations: [=node(texts(claim.annotations))]
        </#if>
        <#if claim.labels?has_content>
        labels: [=node(texts(claim.labels))]
        </#if>
      spec:
        accessModes: [=node(claim.accessModes)]
        <#if claim.storageClass?has_content>
        <#-- A dash stands for no class: a volume made beforehand. -->
        storageClassName: [=(claim.storageClass == "-")?then("", claim.storageClass)]
        </#if>
        resources:
          requests:
            storage: [=claim.size]
  </#if>
