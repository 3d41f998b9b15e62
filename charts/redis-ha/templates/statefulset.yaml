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
      annotations: {{- include "redis-ha.yaml"
          (include "redis-ha.merge" (list $annotations (.Values.redis.podAnnotations | default dict)) | fromJson) | nindent 8 }}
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
      {{- if .Values.imagePullSecrets }}
      imagePullSecrets: {{- include "redis-ha.yaml" .Values.imagePullSecrets | nindent 8 }}
      {{- end }}
      initContainers:
        {{- if .Values.sysctlImage.enabled }}
        {{- /* Kernel parameters can be set by a privileged root container only, whatever the other containers are. */}}
        - name: init-sysctl
          image: {{ printf "%v/%v:%v" (.Values.sysctlImage.registry | default "docker.io") .Values.sysctlImage.repository
              (.Values.sysctlImage.tag | default "latest") | quote }}
          imagePullPolicy: {{ .Values.sysctlImage.pullPolicy | quote }}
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
          image: {{ printf "%v:%v" .Values.image.repository .Values.image.tag | quote }}
          command: [chown, {{ .derived.hostPath.owner | quote }}, /data]
          resources: {{- include "redis-ha.yaml" (.Values.init.resources | default dict) | nindent 12 }}
          securityContext:
            runAsUser: 0
            runAsNonRoot: false
          volumeMounts:
            - name: data
              mountPath: /data
        {{- end }}
        - name: config-init
          {{- include "redis-ha.lib.image" (dict "of" .Values.image) }}
          command: [sh]
          args: [/readonly-config/init.sh]
          env:
            {{- include "redis-ha.lib.sentinelIds" . }}
            {{- include "redis-ha.lib.passwords" . }}
          resources: {{- include "redis-ha.yaml" (.Values.init.resources | default dict) | nindent 12 }}
          securityContext: {{- include "redis-ha.yaml" $pods.containerSecurityContext | nindent 12 }}
          volumeMounts:
            {{- include "redis-ha.statefulset.config" . }}
            {{- include "redis-ha.statefulset.data" . }}
            {{- include "redis-ha.statefulset.secrets" . }}
        {{- range $source := .derived.restore.sources }}
        - name: {{ printf "restore-%v" $source | quote }}
          {{- if eq $source "redis" }}
          {{- include "redis-ha.lib.image" (dict "of" $.Values.image) }}
          {{- else if or (index $.Values.restore $source).image.repository (index $.Values.restore $source).image.tag }}
          {{- /* Values that name half of an image rely on the other half of the redis-ha chart's. */}}
          {{- include "redis-ha.lib.image" (dict
              "of" (dict
                "repository" ((index $.Values.restore $source).image.repository | default
                  (ternary "s3cmd/s3cmd" "lgatica/openssh-client" (eq $source "s3")))
                "tag" ((index $.Values.restore $source).image.tag | default "latest")
                "pullPolicy" $.Values.image.pullPolicy)) }}
          {{- else }}
          {{- include "redis-ha.lib.image" (dict
              "of" (dict
                "repository" $.Values.backup.image.repository
                "tag" $.Values.backup.image.tag
                "pullPolicy" $.Values.image.pullPolicy)) }}
          {{- end }}
          command: [sh]
          args: [-c, {{ include "redis-ha.json" (index $.restoreScripts $source) }}]
          {{- if or (ne $source "redis") $.Values.restore.existingSecret }}
          envFrom:
            - secretRef:
                name: {{ ternary ($.Values.restore.s3.existingSecret | default "") "" (eq $source "s3") | default $.derived.restore.secret | quote }}
          {{- end }}
          resources: {{- include "redis-ha.yaml" ($.Values.init.resources | default dict) | nindent 12 }}
          securityContext: {{- include "redis-ha.yaml" $pods.containerSecurityContext | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /data
        {{- end }}
        {{- range $container := .Values.extraInitContainers | default list }}
        - {{- include "redis-ha.yaml" $container | nindent 10 }}
        {{- end }}
      containers:
        - name: redis
          {{- include "redis-ha.lib.image" (dict "of" .Values.image) }}
          command: {{- include "redis-ha.yaml" (.Values.redis.customCommand | default (list "sh")) | nindent 12 }}
          args: {{- include "redis-ha.yaml" (.Values.redis.customArgs | default (list "/readonly-config/redis_start.sh")) | nindent 12 }}
          {{- if .derived.hasPasswords }}
          env:
            {{- include "redis-ha.lib.passwords" . }}
          {{- end }}
          {{- if .Values.redis.envFrom }}
          envFrom: {{- include "redis-ha.yaml" .Values.redis.envFrom | nindent 12 }}
          {{- end }}
          {{- include "redis-ha.lib.probe" (dict "of" .Values.redis "kind" "livenessProbe" "script" "redis_liveness.sh") }}
          {{- include "redis-ha.lib.probe" (dict "of" .Values.redis "kind" "readinessProbe" "script" "redis_readiness.sh") }}
          {{- include "redis-ha.lib.probe" (dict "of" .Values.redis "kind" "startupProbe" "script" "redis_readiness.sh") }}
          resources: {{- include "redis-ha.yaml" (.Values.redis.resources | default dict) | nindent 12 }}
          securityContext: {{- include "redis-ha.yaml" $pods.containerSecurityContext | nindent 12 }}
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
          {{- include "redis-ha.lib.image" (dict "of" .Values.image) }}
          command: {{- include "redis-ha.yaml"
              (.Values.sentinel.customCommand | default (ternary (list "sh") (list "redis-sentinel") .derived.mendsSentinelConfig))
              | nindent 12 }}
          args: {{- include "redis-ha.yaml" (.Values.sentinel.customArgs | default (list
              (ternary "/health/sentinel_start.sh" "/data/conf/sentinel.conf" .derived.mendsSentinelConfig))) | nindent 12 }}
          {{- if .derived.hasPasswords }}
          env:
            {{- include "redis-ha.lib.passwords" . }}
          {{- end }}
          {{- include "redis-ha.lib.probe" (dict "of" .Values.sentinel "kind" "livenessProbe" "script" "sentinel_liveness.sh") }}
          {{- include "redis-ha.lib.probe" (dict "of" .Values.sentinel "kind" "readinessProbe" "script" "sentinel_liveness.sh") }}
          {{- include "redis-ha.lib.probe" (dict "of" .Values.sentinel "kind" "startupProbe" "script" "sentinel_liveness.sh") }}
          resources: {{- include "redis-ha.yaml" (.Values.sentinel.resources | default dict) | nindent 12 }}
          securityContext: {{- include "redis-ha.yaml" $pods.containerSecurityContext | nindent 12 }}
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
          {{- include "redis-ha.lib.image" (dict "of" .Values.image) }}
          command: [sh]
          args: [/readonly-config/fix-split-brain.sh]
          env:
            {{- include "redis-ha.lib.sentinelIds" . }}
            {{- include "redis-ha.lib.passwords" . }}
          {{- if .Values.splitBrainDetection.livenessProbe }}
          livenessProbe: {{- include "redis-ha.yaml" .Values.splitBrainDetection.livenessProbe | nindent 12 }}
          {{- end }}
          {{- if .Values.splitBrainDetection.readinessProbe }}
          readinessProbe: {{- include "redis-ha.yaml" .Values.splitBrainDetection.readinessProbe | nindent 12 }}
          {{- end }}
          resources: {{- include "redis-ha.yaml" (.Values.splitBrainDetection.resources | default dict) | nindent 12 }}
          securityContext: {{- include "redis-ha.yaml" $pods.containerSecurityContext | nindent 12 }}
          volumeMounts:
            {{- include "redis-ha.statefulset.config" . }}
            {{- include "redis-ha.statefulset.data" . }}
            {{- include "redis-ha.statefulset.secrets" . }}
        {{- if .derived.hasExporter }}
        {{- $exporter := .derived.exporter }}
        - name: redis-exporter
          image: {{ printf "%v:%v" .Values.exporter.image .Values.exporter.tag | quote }}
          imagePullPolicy: {{ .Values.exporter.pullPolicy | quote }}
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
          securityContext: {{- include "redis-ha.yaml" $pods.containerSecurityContext | nindent 12 }}
          ports:
            - name: {{ .Values.exporter.portName | quote }}
              containerPort: {{ .Values.exporter.port }}
          {{- if or .derived.exporter.script $exporter.ssl $exporter.hasAccount }}
          volumeMounts:
            {{- if $exporter.hasAccount }}
            - name: redisha-state
              mountPath: /run/redisha/state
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
            defaultMode: 0755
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
