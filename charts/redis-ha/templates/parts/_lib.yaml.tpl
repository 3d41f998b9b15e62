{{/* The metadata of an object. */}}
{{- define "redis-ha.lib.metadata" }}
metadata:
  name: {{ .name | quote }}
  {{- if .namespace }}
  namespace: {{ .namespace | quote }}
  {{- end }}
  labels: {{- include "redis-ha.yaml" .labels | nindent 4 }}
  {{- if .annotations }}
  annotations: {{- include "redis-ha.yaml" (.annotations | default dict) | nindent 4 }}
  {{- end }}
{{- end }}

{{/* The ports on which the Redis pods listen, as a policy names them. */}}
{{- define "redis-ha.lib.policyPorts" }}
        {{- range $port := .release.memberPorts }}
        - port: {{ $port }}
          protocol: TCP
        {{- end }}
{{- end }}

{{/* Lets everybody read the metrics; where Prometheus runs is not known here. */}}
{{- define "redis-ha.lib.policyMonitoring" }}
    - from:
        - namespaceSelector: {}
      ports:
        - port: {{ .port }}
          protocol: TCP
{{- end }}

{{/* The ports of the Services that lead to the Redis pods. */}}
{{- define "redis-ha.lib.memberPorts" }}
  ports:
    {{- if .release.redis.ports.hasPlain }}
    - name: tcp-server
      port: {{ .release.redis.ports.plain }}
      protocol: TCP
      targetPort: redis
    {{- end }}
    {{- if .release.redis.ports.hasTls }}
    - name: server-tls
      port: {{ .release.redis.ports.tls }}
      protocol: TCP
      targetPort: redis-tls
    {{- end }}
    {{- if .release.sentinel.ports.hasPlain }}
    - name: tcp-sentinel
      port: {{ .release.sentinel.ports.plain }}
      protocol: TCP
      targetPort: sentinel
    {{- end }}
    {{- if .release.sentinel.ports.hasTls }}
    - name: sentinel-tls
      port: {{ .release.sentinel.ports.tls }}
      protocol: TCP
      targetPort: sentinel-tls
    {{- end }}
    {{- if .release.hasExporter }}
    - name: {{ .exporterPort | quote }}
      port: {{ .Values.exporter.port }}
      protocol: TCP
      targetPort: {{ .Values.exporter.portName | quote }}
    {{- end }}
{{- end }}

{{/* On which nodes pods may and should run. */}}
{{- define "redis-ha.lib.placement" }}
      {{- if .of.nodeSelector }}
      nodeSelector: {{- include "redis-ha.yaml" .of.nodeSelector | nindent 8 }}
      {{- end }}
      {{- if .of.tolerations }}
      tolerations: {{- include "redis-ha.yaml" .of.tolerations | nindent 8 }}
      {{- end }}
      {{- if .of.affinity }}
      affinity: {{- include "redis-ha.yaml" .of.affinity | nindent 8 }}
      {{- end }}
      {{- if .of.spread }}
      topologySpreadConstraints: {{- include "redis-ha.yaml" .of.spread | nindent 8 }}
      {{- end }}
      {{- if .of.priorityClassName }}
      priorityClassName: {{ .of.priorityClassName | quote }}
      {{- end }}
{{- end }}

{{/* An image as the kubelet pulls it. */}}
{{- define "redis-ha.lib.image" }}
          image: {{ printf "%v:%v" .of.repository .of.tag | quote }}
          imagePullPolicy: {{ .of.pullPolicy | quote }}
{{- end }}

{{- define "redis-ha.lib.passwordMount" }}
            {{- if .release.hasPasswords }}
            - name: redisha-passwords
              mountPath: /run/redisha/passwords
              readOnly: true
            {{- end }}
{{- end }}

{{/* An environment variable from a Secret. */}}
{{- define "redis-ha.lib.secretVariable" }}
            - name: {{ .name | quote }}
              valueFrom:
                secretKeyRef:
                  name: {{ .password.secret | quote }}
                  key: {{ .password.key | quote }}
{{- end }}

{{/* The passwords that scripts and checks need. */}}
{{- define "redis-ha.lib.passwords" }}
            {{- if .release.redis.hasPassword }}
            {{- include "redis-ha.lib.secretVariable" (dict "name" "AUTH" "password" .release.redis.password) }}
            {{- end }}
            {{- if not .release.hasDefaultUser }}
            - name: AUTH_USER
              value: redisha
            {{- end }}
            {{- if .release.sentinel.hasPassword }}
            {{- include "redis-ha.lib.secretVariable" (dict "name" "SENTINELAUTH" "password" .release.sentinel.password) }}
            {{- end }}
{{- end }}

{{- define "redis-ha.lib.passwordFile" }}
              - secret: {name: {{ .secret | quote }}, items: [{key: {{ .key | quote }}, path: {{ .path | quote }}}]}
{{- end }}

{{/* The same as files, which follow their Secrets. */}}
{{- define "redis-ha.lib.passwordVolume" }}
        {{- if .release.hasPasswords }}
        - name: redisha-passwords
          projected:
            sources:
              {{- if .release.redis.hasPassword }}
              {{- include "redis-ha.lib.passwordFile" (dict "secret" .release.redis.password.secret "key" .release.redis.password.key "path" "redis") }}
              {{- end }}
              {{- if .release.sentinel.hasPassword }}
              {{- include "redis-ha.lib.passwordFile" (dict "secret" .release.sentinel.password.secret "key" .release.sentinel.password.key "path" "sentinel") }}
              {{- end }}
              {{- if .users }}
              {{- range $user := .Values.acl.users | default list }}
              {{- include "redis-ha.lib.passwordFile" (dict "secret" $user.existingSecret "key" (ternary "password" $user.key (kindIs "invalid" $user.key)) "path" (printf "user-%v" $user.name)) }}
              {{- end }}
              {{- end }}
        {{- end }}
{{- end }}

{{/* The id that each Sentinel keeps for life. */}}
{{- define "redis-ha.lib.sentinelIds" }}
            {{- range $idIndex, $id := .release.sentinel.ids }}
            - name: {{ printf "SENTINEL_ID_%v" (toString $idIndex) | quote }}
              value: {{ $id | quote }}
            {{- end }}
{{- end }}

{{/* An image as the kubelet pulls it. */}}
{{- define "redis-ha.lib.image2" }}
          image: {{ printf "%v:%v" .of.repository .of.tag | quote }}
          imagePullPolicy: {{ include "redis-ha.json" .of.pullPolicy }}
{{- end }}

{{/* A probe that runs a script of the health ConfigMap. */}}
{{- define "redis-ha.lib.probe" }}
          {{- if (index .of .kind).enabled }}
          {{ .kind | quote }}:
            initialDelaySeconds: {{ include "redis-ha.json" (index .of .kind).initialDelaySeconds }}
            periodSeconds: {{ include "redis-ha.json" (index .of .kind).periodSeconds }}
            timeoutSeconds: {{ include "redis-ha.json" (index .of .kind).timeoutSeconds }}
            successThreshold: {{ include "redis-ha.json" (index .of .kind).successThreshold }}
            failureThreshold: {{ include "redis-ha.json" (index .of .kind).failureThreshold }}
            exec:
              command: [sh, {{ printf "/health/%v" .script | quote }}]
          {{- end }}
{{- end }}

{{/* A ServiceMonitor of the Prometheus operator. */}}
{{- define "redis-ha.lib.serviceMonitor" }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
{{- include "redis-ha.lib.metadata" (dict "name" .name "labels" (include "redis-ha.merge" (list .release.labels.object (.monitor.labels | default dict)) | fromJson) "annotations" dict "namespace" (.monitor.namespace | default .release.names.namespace)) }}
spec:
  jobLabel: {{ .name | quote }}
  namespaceSelector:
    matchNames: [ {{ .release.names.namespace | quote }} ]
  selector:
    matchLabels: {{- include "redis-ha.yaml" .selector | nindent 6 }}
  endpoints:
    - {{- include "redis-ha.yaml" (include "redis-ha.merge" (list (dict "targetPort" .port) (ternary (dict "interval" (.monitor.interval | default "")) dict (not (empty (.monitor.interval | default "")))) (ternary (dict "path" (.monitor.telemetryPath | default "")) dict (not (empty (.monitor.telemetryPath | default "")))) (ternary (dict "scrapeTimeout" (.monitor.timeout | default "")) dict (not (empty (.monitor.timeout | default "")))) (.monitor.endpointAdditionalProperties | default dict) (ternary (dict "metricRelabelings" (.monitor.metricRelabelings | default "")) dict (not (empty (.monitor.metricRelabelings | default "")))) (ternary (dict "relabelings" (.monitor.relabelings | default "")) dict (not (empty (.monitor.relabelings | default ""))))) | fromJson) | nindent 6 }}
{{- end }}
