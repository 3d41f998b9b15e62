{{/* The members: pods with a Redis server, a Sentinel and the guard each. */}}
{{- include "redis-ha.prepare" . }}
{{- $redis := .derived.redis }}
{{- $sentinel := .derived.sentinel }}
{{- $pods := .derived.pods }}
{{- $claim := .Values.persistentVolume }}
apiVersion: apps/v1
kind: StatefulSet
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.names.server
    "labels" .derived.labels.statefulSet
    "annotations" (.Values.redis.annotations | default dict)
    "namespace" .derived.names.namespace) }}
spec:
  serviceName: {{ .derived.names.full | quote }}
  replicas: {{ .derived.replicas }}
  podManagementPolicy: {{ .Values.podManagementPolicy | quote }}
  updateStrategy: {{- include "redis-ha.yaml" $pods.updateStrategy | nindent 4 }}
  {{- if ne (.Values.redis.minReadySeconds | default 0) 0 }}
  minReadySeconds: {{ .Values.redis.minReadySeconds }}
  {{- end }}
  {{- if .Values.persistentVolumeClaimRetentionPolicy }}
  persistentVolumeClaimRetentionPolicy: {{- include "redis-ha.yaml" .Values.persistentVolumeClaimRetentionPolicy | nindent 4 }}
  {{- end }}
  selector:
    matchLabels: {{- include "redis-ha.yaml" .derived.labels.redisSelector | nindent 6 }}
  template:
    metadata:
      labels: {{- include "redis-ha.yaml" .derived.labels.redisPods | nindent 8 }}
      {{- $annotations := dict "checksum/init-config" .checksum }}
      {{- if and .derived.hasExporter (not .Values.exporter.serviceMonitor.enabled) }}
      {{- $annotations = include "redis-ha.merge" (list
          $annotations
          (dict
            "prometheus.io/port" (toString .Values.exporter.port)
            "prometheus.io/scrape" "true"
            "prometheus.io/path" .Values.exporter.scrapePath)) | fromJson }}
      {{- end }}
      annotations: {{- include "redis-ha.yaml" (include "redis-ha.merge" (list
          $annotations
          (include "redis-ha.merge" (list
            (ternary (dict "sidecar.istio.io/nativeSidecar" "true") dict (eq .Values.serviceMesh "istio"))
            (ternary (dict
              "config.alpha.linkerd.io/proxy-enable-native-sidecar" "true"
              "config.beta.linkerd.io/proxy-enable-native-sidecar" "true") dict
              (eq .Values.serviceMesh "linkerd"))) | fromJson)
          (ternary (dict
            "config.linkerd.io/opaque-ports" (printf "%v,%v" (ternary (toString .derived.redis.ports.tls) (ternary
              (toString .derived.redis.ports.plain)
              (printf "%v,%v" (toString .derived.redis.ports.plain) (toString .derived.redis.ports.tls)) (eq .derived.redis.ports.tls 0))
              (eq .derived.redis.ports.plain 0)) (ternary (toString .derived.sentinel.ports.tls) (ternary
                (toString .derived.sentinel.ports.plain)
                (printf "%v,%v" (toString .derived.sentinel.ports.plain) (toString .derived.sentinel.ports.tls))
                (eq .derived.sentinel.ports.tls 0)) (eq .derived.sentinel.ports.plain 0)))) dict
            (eq .Values.serviceMesh "linkerd"))
          (.Values.redis.podAnnotations | default dict)) | fromJson) | nindent 8 }}
    spec:
      serviceAccountName: {{ .derived.names.serviceAccount | quote }}
      automountServiceAccountToken: {{ .Values.serviceAccount.automountToken }}
      {{- if ne (.Values.redis.terminationGracePeriodSeconds | default 0) 0 }}
      terminationGracePeriodSeconds: {{ .Values.redis.terminationGracePeriodSeconds }}
      {{- end }}
      securityContext: {{- include "redis-ha.yaml" $pods.securityContext | nindent 8 }}
      {{- if .Values.schedulerName }}
      schedulerName: {{ .Values.schedulerName | quote }}
      {{- end }}
      {{- include "redis-ha.lib.placement" (dict "of" $pods) }}
      {{- include "redis-ha.lib.podSettings" (dict "pullSecrets" (.Values.imagePullSecrets | default list) "withoutServiceLinks" false "Values" .Values) }}
      initContainers:
        {{- if .Values.sysctlImage.enabled }}
        {{- /* Kernel parameters can be set by a privileged root container only, whatever the other containers are. */}}
        - name: init-sysctl
          {{- $sysctl := .Values.sysctlImage }}
          {{- include "redis-ha.lib.image" (dict
              "of" (dict
                "repository" (printf "%v/%v" ($sysctl.registry | default "docker.io") $sysctl.repository)
                "tag" ($sysctl.tag | default "latest")
                "pullPolicy" $sysctl.pullPolicy)
              "Values" .Values) }}
          command: {{- include "redis-ha.yaml" (.Values.sysctlImage.command | default list) | nindent 12 }}
          resources: {{- include "redis-ha.yaml" (.Values.sysctlImage.resources | default dict) | nindent 12 }}
          securityContext:
            privileged: true
            runAsNonRoot: false
            runAsUser: 0
          {{- if .Values.sysctlImage.mountHostSys }}
          volumeMounts:
            - name: host-sys
              mountPath: /host-sys
          {{- end }}
        {{- end }}
        {{- if and (not (kindIs "invalid" .derived.hostPath)) (not (kindIs "invalid" .derived.hostPath.owner)) }}
        - name: hostpath-chown
          {{- include "redis-ha.lib.image.in.statefulset" (dict "of" (dict "repository" .Values.image.repository "tag" .Values.image.tag) "Values" .Values) }}
          command: [chown, {{ .derived.hostPath.owner | quote }}, /data]
          resources: {{- include "redis-ha.yaml" (.Values.init.resources | default dict) | nindent 12 }}
          securityContext:
            runAsUser: 0
            runAsNonRoot: false
          volumeMounts:
            - name: data
              mountPath: /data
        {{- end }}
        {{- /* OpenShift chooses the user itself, and allows no container that runs as root. */}}
        {{- if and
            $claim.enabled
            $claim.chown
            (or (not (kindIs "invalid" $pods.containerSecurityContext.runAsUser)) (not (kindIs "invalid" $pods.securityContext.runAsUser))) }}
        - name: volume-chown
          {{- include "redis-ha.lib.image" (dict "of" .Values.image "Values" .Values) }}
          {{- $ofPod := .Values.securityContext | default dict }}
          {{- $ofContainer := .Values.containerSecurityContext | default dict }}
          {{- $user := ternary ($ofPod.runAsUser | default 0) $ofContainer.runAsUser (kindIs "invalid" $ofContainer.runAsUser) }}
          {{- $owner := printf "%v:%v" (toString $user) (toString (ternary $user $ofPod.fsGroup (kindIs "invalid" $ofPod.fsGroup))) }}
          {{- /* File servers show their snapshots in a folder that nobody can change. */}}
          command: [find, /data, -name, .snapshot, -prune, -o, -exec, chown, -h, {{ $owner | quote }}, "{}", "+"]
          resources: {{- include "redis-ha.yaml" (.Values.init.resources | default dict) | nindent 12 }}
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
            - name: data
              mountPath: /data
        {{- end }}
        - name: config-init
          {{- include "redis-ha.lib.image" (dict "of" .Values.image "Values" .Values) }}
          command: [sh]
          args: [/readonly-config/init.sh]
          env:
            {{- include "redis-ha.lib.podNamespace" . }}
            {{- include "redis-ha.lib.sentinelIds" . }}
            {{- include "redis-ha.lib.passwords" . }}
          resources: {{- include "redis-ha.yaml" (.Values.init.resources | default dict) | nindent 12 }}
          {{- include "redis-ha.lib.securityContext" (dict "of" $pods "custom" false "Values" .Values) }}
          volumeMounts:
            {{- include "redis-ha.statefulset.config" . }}
            {{- include "redis-ha.statefulset.data" . }}
            {{- include "redis-ha.statefulset.secrets" . }}
        {{- range $source := .derived.restore.sources }}
        - name: {{ printf "restore-%v" $source | quote }}
          {{- $customImage := not (empty (and
              (ne $source "redis")
              (or (index $.Values.restore $source).image.repository (index $.Values.restore $source).image.tag))) }}
          {{- if eq $source "redis" }}
          {{- include "redis-ha.lib.image" (dict "of" $.Values.image "Values" $.Values) }}
          {{- else if $customImage }}
          {{- /* Values that name half of an image rely on the other half of the redis-ha chart's. */}}
          {{- include "redis-ha.lib.image" (dict
              "of" (dict
                "repository" ((index $.Values.restore $source).image.repository | default
                  (ternary "docker.io/s3cmd/s3cmd" "docker.io/lgatica/openssh-client" (eq $source "s3")))
                "tag" ((index $.Values.restore $source).image.tag | default "latest")
                "pullPolicy" $.Values.image.pullPolicy)
              "Values" $.Values) }}
          {{- else }}
          {{- include "redis-ha.lib.image" (dict
              "of" (dict
                "repository" $.Values.backup.image.repository
                "tag" $.Values.backup.image.tag
                "pullPolicy" $.Values.image.pullPolicy)
              "Values" $.Values) }}
          {{- end }}
          command: [sh]
          args: [-c, {{ include "redis-ha.json" (index $.restoreScripts $source) }}]
          env:
            {{- include "redis-ha.lib.podNamespace" $ }}
          {{- if or (ne $source "redis") $.Values.restore.existingSecret }}
          envFrom:
            - secretRef:
                name: {{ ternary ($.Values.restore.s3.existingSecret | default "") "" (eq $source "s3") | default $.derived.restore.secret | quote }}
          {{- end }}
          resources: {{- include "redis-ha.yaml" ($.Values.init.resources | default dict) | nindent 12 }}
          {{- include "redis-ha.lib.securityContext" (dict "of" $pods "custom" $customImage "Values" $.Values) }}
          volumeMounts:
            - name: data
              mountPath: /data
        {{- end }}
        {{- range $container := .Values.extraInitContainers | default list }}
        - {{- include "redis-ha.yaml" $container | nindent 10 }}
        {{- end }}
      containers:
        - name: redis
          {{- include "redis-ha.lib.image" (dict "of" .Values.image "Values" .Values) }}
          command: {{- include "redis-ha.yaml" (.Values.redis.customCommand | default (list "sh")) | nindent 12 }}
          args: {{- include "redis-ha.yaml" (.Values.redis.customArgs | default (list "/readonly-config/redis_start.sh")) | nindent 12 }}
          env:
            {{- include "redis-ha.lib.podNamespace" . }}
            {{- include "redis-ha.lib.passwords" . }}
          {{- if .Values.redis.envFrom }}
          envFrom: {{- include "redis-ha.yaml" .Values.redis.envFrom | nindent 12 }}
          {{- end }}
          {{- include "redis-ha.lib.probe" (dict "of" .Values.redis "kind" "livenessProbe" "script" "redis_liveness.sh") }}
          {{- include "redis-ha.lib.probe" (dict "of" .Values.redis "kind" "readinessProbe" "script" "redis_readiness.sh") }}
          {{- include "redis-ha.lib.probe" (dict "of" .Values.redis "kind" "startupProbe" "script" "redis_readiness.sh") }}
          resources: {{- include "redis-ha.yaml" (.Values.redis.resources | default dict) | nindent 12 }}
          {{- include "redis-ha.lib.securityContext" (dict
              "of" $pods
              "custom" (not (empty (or
                (or .Values.redis.customCommand .Values.redis.customArgs $redis.hasCustomConfig (contains "/" (join " " $redis.configLines)))
                (or
                  (not (kindIs "invalid" (.Values.redis.lifecycle | default dict).postStart))
                  (not (contains "/trigger-failover-if-master.sh" (join " " (ternary (list "/trigger-failover-if-master.sh")
                    (((.Values.redis.lifecycle | default dict).preStop | default dict).exec | default dict).command
                    (kindIs "invalid" (((.Values.redis.lifecycle | default dict).preStop | default dict).exec | default dict).command)))))))))
              "Values" .Values) }}
          ports:
            {{- if $redis.ports.hasPlain }}
            - name: redis
              containerPort: {{ $redis.ports.plain }}
            {{- end }}
            {{- if $redis.ports.hasTls }}
            - name: redis-tls
              containerPort: {{ $redis.ports.tls }}
            {{- end }}
          volumeMounts:
            {{- include "redis-ha.statefulset.config" . }}
            {{- include "redis-ha.statefulset.data" . }}
            {{- include "redis-ha.statefulset.secrets" . }}
            - name: health
              mountPath: /health
            {{- include "redis-ha.statefulset.extra" (dict "of" (.Values.redis.extraVolumeMounts | default list)) }}
          {{- if .Values.redis.lifecycle }}
          lifecycle: {{- include "redis-ha.yaml" .Values.redis.lifecycle | nindent 12 }}
          {{- end }}
        - name: sentinel
          {{- include "redis-ha.lib.image" (dict "of" .Values.image "Values" .Values) }}
          command: {{- include "redis-ha.yaml"
              (.Values.sentinel.customCommand | default (ternary (list "sh") (list "redis-sentinel") .derived.mendsSentinelConfig))
              | nindent 12 }}
          args: {{- include "redis-ha.yaml" (.Values.sentinel.customArgs | default (list
              (ternary "/health/sentinel_start.sh" "/data/conf/sentinel.conf" .derived.mendsSentinelConfig))) | nindent 12 }}
          env:
            {{- include "redis-ha.lib.podNamespace" . }}
            {{- include "redis-ha.lib.passwords" . }}
          {{- include "redis-ha.lib.probe" (dict "of" .Values.sentinel "kind" "livenessProbe" "script" "sentinel_liveness.sh") }}
          {{- include "redis-ha.lib.probe" (dict "of" .Values.sentinel "kind" "readinessProbe" "script" "sentinel_liveness.sh") }}
          {{- include "redis-ha.lib.probe" (dict "of" .Values.sentinel "kind" "startupProbe" "script" "sentinel_liveness.sh") }}
          resources: {{- include "redis-ha.yaml" (.Values.sentinel.resources | default dict) | nindent 12 }}
          {{- include "redis-ha.lib.securityContext" (dict
              "of" $pods
              "custom" (not (empty (or
                (or
                  .Values.sentinel.customCommand
                  .Values.sentinel.customArgs
                  $sentinel.hasCustomConfig
                  (contains "/" (join " " $sentinel.configLines)))
                (or
                  (not (kindIs "invalid" (.Values.sentinel.lifecycle | default dict).postStart))
                  (not (contains "/sentinel_prestop.sh" (join " " (ternary (list "/sentinel_prestop.sh")
                    (((.Values.sentinel.lifecycle | default dict).preStop | default dict).exec | default dict).command
                    (kindIs "invalid" (((.Values.sentinel.lifecycle | default dict).preStop | default dict).exec | default dict).command)))))))))
              "Values" .Values) }}
          ports:
            {{- if $sentinel.ports.hasPlain }}
            - name: sentinel
              containerPort: {{ $sentinel.ports.plain }}
            {{- end }}
            {{- if $sentinel.ports.hasTls }}
            - name: sentinel-tls
              containerPort: {{ $sentinel.ports.tls }}
            {{- end }}
          volumeMounts:
            {{- include "redis-ha.statefulset.data" . }}
            {{- include "redis-ha.statefulset.secrets" . }}
            - name: health
              mountPath: /health
            {{- include "redis-ha.statefulset.extra" (dict "of" (.Values.sentinel.extraVolumeMounts | default list)) }}
          {{- if .Values.sentinel.lifecycle }}
          lifecycle: {{- include "redis-ha.yaml" .Values.sentinel.lifecycle | nindent 12 }}
          {{- end }}
        - name: split-brain-fix
          {{- include "redis-ha.lib.image" (dict "of" .Values.image "Values" .Values) }}
          command: [sh]
          args: [/readonly-config/fix-split-brain.sh]
          env:
            {{- include "redis-ha.lib.podNamespace" . }}
            {{- include "redis-ha.lib.sentinelIds" . }}
            {{- include "redis-ha.lib.passwords" . }}
          {{- if .Values.splitBrainDetection.livenessProbe }}
          livenessProbe: {{- include "redis-ha.yaml" .Values.splitBrainDetection.livenessProbe | nindent 12 }}
          {{- end }}
          {{- if .Values.splitBrainDetection.readinessProbe }}
          readinessProbe: {{- include "redis-ha.yaml" .Values.splitBrainDetection.readinessProbe | nindent 12 }}
          {{- end }}
          resources: {{- include "redis-ha.yaml" (.Values.splitBrainDetection.resources | default dict) | nindent 12 }}
          {{- include "redis-ha.lib.securityContext" (dict
              "of" $pods
              "custom" (or
                (not (kindIs "invalid" .Values.splitBrainDetection.livenessProbe))
                (not (kindIs "invalid" .Values.splitBrainDetection.readinessProbe)))
              "Values" .Values) }}
          volumeMounts:
            {{- include "redis-ha.statefulset.config" . }}
            {{- include "redis-ha.statefulset.data" . }}
            {{- include "redis-ha.statefulset.secrets" . }}
        {{- if .derived.hasExporter }}
        {{- $exporter := .derived.exporter }}
        - name: redis-exporter
          {{- include "redis-ha.lib.image" (dict
              "of" (dict "repository" .Values.exporter.image "tag" .Values.exporter.tag "pullPolicy" .Values.exporter.pullPolicy)
              "Values" .Values) }}
          {{- if $exporter.args }}
          args: {{- include "redis-ha.yaml" $exporter.args | nindent 12 }}
          {{- end }}
          env:
            - name: REDIS_ADDR
              value: {{ $exporter.address | quote }}
            {{- if $exporter.hasAccount }}
            - name: REDIS_USER
              value: redisha-exporter
            - name: REDIS_PASSWORD_FILE
              value: /run/redisha/state/exporter.json
            {{- /* Its user has no CONFIG GET, which shows the password of Redis. */}}
            - name: REDIS_EXPORTER_CONFIG_COMMAND
              value: "-"
            {{- else if $redis.hasPassword }}
            {{- include "redis-ha.lib.secretVariable" (dict "name" "REDIS_PASSWORD" "password" $redis.password) }}
            {{- if not .derived.hasDefaultUser }}
            - name: REDIS_USER
              value: redisha
            {{- end }}
            {{- end }}
            {{- if or $redis.hasPassword $exporter.ssl }}
            {{- /* With /scrape, anybody could read keys with the exporter's login. */}}
            - name: REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT
              value: "true"
            {{- end }}
            {{- if .derived.exporter.script }}
            - name: REDIS_EXPORTER_SCRIPT
              value: /script/script.lua
            {{- end }}
            {{- if $exporter.ssl }}
            - name: REDIS_EXPORTER_TLS_CLIENT_KEY_FILE
              value: {{ .derived.tls.key | quote }}
            - name: REDIS_EXPORTER_TLS_CLIENT_CERT_FILE
              value: {{ .derived.tls.cert | quote }}
            - name: REDIS_EXPORTER_TLS_CA_CERT_FILE
              value: {{ .derived.tls.ca | quote }}
            {{- end }}
          livenessProbe: {{- include "redis-ha.yaml" $exporter.livenessProbe | nindent 12 }}
          readinessProbe: {{- include "redis-ha.yaml" $exporter.readinessProbe | nindent 12 }}
          resources: {{- include "redis-ha.yaml" (.Values.exporter.resources | default dict) | nindent 12 }}
          {{- include "redis-ha.lib.securityContext" (dict "of" $pods "custom" false "Values" .Values) }}
          ports:
            - name: {{ .Values.exporter.portName | quote }}
              containerPort: {{ .Values.exporter.port }}
          {{- if or .derived.exporter.script $exporter.ssl $exporter.hasAccount }}
          volumeMounts:
            {{- if $exporter.hasAccount }}
            - name: redisha-state
              mountPath: /run/redisha/state/exporter.json
              subPath: exporter.json
              readOnly: true
            {{- end }}
            {{- if .derived.exporter.script }}
            - name: script-mount
              mountPath: /script
            {{- end }}
            {{- if $exporter.ssl }}
            {{- include "redis-ha.statefulset.certificates" . }}
            {{- end }}
          {{- end }}
        {{- end }}
        {{- range $container := .Values.extraContainers | default list }}
        - {{- include "redis-ha.yaml" $container | nindent 10 }}
        {{- end }}
      volumes:
        - name: config
          configMap:
            name: {{ .derived.names.configMap | quote }}
        {{- if .Values.sysctlImage.mountHostSys }}
        - name: host-sys
          hostPath:
            path: /sys
        {{- end }}
        {{- if and .derived.hasExporter .derived.exporter.script }}
        - name: script-mount
          configMap:
            name: {{ .derived.names.exporterScriptConfigMap | quote }}
            items:
              - key: script
                path: script.lua
        {{- end }}
        {{- if .derived.hasTls }}
        - name: tls-certs
          secret:
            secretName: {{ .derived.tls.secretName | quote }}
        {{- end }}
        {{- include "redis-ha.lib.passwordVolume" (dict "users" true "derived" .derived "Values" .Values) }}
        {{- if .derived.membersHaveSecrets }}
        - name: redisha-state
          emptyDir:
            medium: Memory
        {{- end }}
        - name: health
          configMap:
            name: {{ .derived.names.healthConfigMap | quote }}
            {{- /* 0755, which YAML 1.2 would read as a decimal number. */}}
            defaultMode: 493
        {{- if .Values.configInMemory }}
        - name: conf
          emptyDir:
            medium: Memory
        {{- end }}
        {{- range $volume := .Values.extraVolumes | default list }}
        - {{- include "redis-ha.yaml" $volume | nindent 10 }}
        {{- end }}
        {{- if not $claim.enabled }}
        - name: data
          {{- if not (kindIs "invalid" .derived.hostPath) }}
          hostPath:
            path: {{ .derived.hostPath.path | quote }}
          {{- else }}
          emptyDir: {{- include "redis-ha.yaml" (.Values.emptyDir | default dict) | nindent 12 }}
          {{- end }}
        {{- end }}
  {{- if $claim.enabled }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        {{- if $claim.annotations }}
        annotations: {{- include "redis-ha.yaml" ($claim.annotations | default dict) | nindent 10 }}
        {{- end }}
        {{- if $claim.labels }}
        labels: {{- include "redis-ha.yaml" ($claim.labels | default dict) | nindent 10 }}
        {{- end }}
      spec:
        accessModes: {{- include "redis-ha.yaml" $claim.accessModes | nindent 10 }}
        {{- if $claim.storageClass }}
        {{- /* A dash stands for no class: a volume made beforehand. */}}
        storageClassName: {{ ternary "" $claim.storageClass (eq $claim.storageClass "-") | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ $claim.size | quote }}
  {{- end }}
