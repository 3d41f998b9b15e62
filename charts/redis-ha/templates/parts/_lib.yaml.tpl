{{/* What several objects share. */}}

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
        {{- range $port := .derived.memberPorts }}
        - port: {{ $port }}
          protocol: TCP
        {{- end }}
        {{- if eq .Values.serviceMesh "linkerd" }}
        {{- /* Connections to opaque ports arrive at the port of Linkerd's proxy. */}}
        - port: 4143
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

{{/* Istio reads the protocol of a port from the start of its name, or from this. */}}
{{- define "redis-ha.lib.meshProtocol" }}
      {{- if eq .Values.serviceMesh "istio" }}
      appProtocol: tcp
      {{- end }}
{{- end }}

{{/* The ports of the Services that lead to the Redis pods. */}}
{{- define "redis-ha.lib.memberPorts" }}
  ports:
    {{- if .derived.redis.ports.hasPlain }}
    - name: tcp-server
      port: {{ .derived.redis.ports.plain }}
      protocol: TCP
      targetPort: redis
    {{- end }}
    {{- if .derived.redis.ports.hasTls }}
    - name: server-tls
      port: {{ .derived.redis.ports.tls }}
      protocol: TCP
      targetPort: redis-tls
      {{- include "redis-ha.lib.meshProtocol" . }}
    {{- end }}
    {{- if .derived.sentinel.ports.hasPlain }}
    - name: tcp-sentinel
      port: {{ .derived.sentinel.ports.plain }}
      protocol: TCP
      targetPort: sentinel
    {{- end }}
    {{- if .derived.sentinel.ports.hasTls }}
    - name: sentinel-tls
      port: {{ .derived.sentinel.ports.tls }}
      protocol: TCP
      targetPort: sentinel-tls
      {{- include "redis-ha.lib.meshProtocol" . }}
    {{- end }}
    {{- if .derived.hasExporter }}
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

{{/* What the values say about every pod of a release. */}}
{{- define "redis-ha.lib.podSettings" }}
      {{- if .pullSecrets }}
      imagePullSecrets: {{- include "redis-ha.yaml" .pullSecrets | nindent 8 }}
      {{- else if and .Values.global.imagePullSecrets (kindIs "slice" .Values.global.imagePullSecrets) }}
      imagePullSecrets:
        {{- range $secret := .Values.global.imagePullSecrets }}
        - {{- include "redis-ha.yaml" (ternary (dict "name" $secret) $secret (kindIs "string" $secret)) | nindent 10 }}
        {{- end }}
      {{- end }}
      {{- if or .withoutServiceLinks (not .Values.enableServiceLinks) }}
      enableServiceLinks: false
      {{- end }}
      {{- if .Values.runtimeClassName }}
      runtimeClassName: {{ .Values.runtimeClassName | quote }}
      {{- end }}
      {{- if .Values.dnsPolicy }}
      dnsPolicy: {{ .Values.dnsPolicy | quote }}
      {{- end }}
      {{- if .Values.dnsConfig }}
      dnsConfig: {{- include "redis-ha.yaml" .Values.dnsConfig | nindent 8 }}
      {{- end }}
{{- end }}

{{/* An image as the kubelet pulls it. The first part of its name is a registry if it looks like a host. */}}
{{- define "redis-ha.lib.image" }}
          {{- $first := index (splitList "/" .of.repository) 0 }}
          {{- if .Values.imageRegistry }}
          {{- $isHost := and (ne $first .of.repository) (or (contains "." $first) (contains ":" $first) (eq $first "localhost")) }}
          {{- $path := ternary (replace (printf " %v/" $first) "" (printf " %v" .of.repository)) .of.repository $isHost }}
          image: {{ printf "%v:%v" (replace "//" "/" (printf "%v/%v" .Values.imageRegistry $path)) .of.tag | quote }}
          {{- else }}
          image: {{ printf "%v:%v" .of.repository .of.tag | quote }}
          {{- end }}
          {{- if not (kindIs "invalid" .of.pullPolicy) }}
          imagePullPolicy: {{ .of.pullPolicy | quote }}
          {{- end }}
{{- end }}

{{/* Scripts ask the pod for its namespace, since kustomize and others may move the objects after they were rendered. */}}
{{- define "redis-ha.lib.podNamespace" }}
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
{{- end }}

{{/* The security settings of a container. Its root stays writable if the values give it something to run or a path of their own. */}}
{{- define "redis-ha.lib.securityContext" }}
          securityContext: {{- include "redis-ha.yaml" (include "redis-ha.merge" (list
              (ternary (dict "readOnlyRootFilesystem" true) dict (and .Values.readOnlyRoot (not .custom)))
              .of.containerSecurityContext) | fromJson) | nindent 12 }}
{{- end }}

{{- define "redis-ha.lib.passwordMount" }}
            {{- if .derived.hasPasswords }}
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
            {{- if .derived.redis.hasPassword }}
            {{- include "redis-ha.lib.secretVariable" (dict "name" "AUTH" "password" .derived.redis.password) }}
            {{- end }}
            {{- if not .derived.hasDefaultUser }}
            - name: AUTH_USER
              value: redisha
            {{- end }}
            {{- if .derived.sentinel.hasPassword }}
            {{- include "redis-ha.lib.secretVariable" (dict "name" "SENTINELAUTH" "password" .derived.sentinel.password) }}
            {{- end }}
{{- end }}

{{- define "redis-ha.lib.passwordFile" }}
              - secret: {name: {{ .secret | quote }}, items: [{key: {{ .key | quote }}, path: {{ .path | quote }}}]}
{{- end }}

{{/* The same as files, which follow their Secrets. */}}
{{- define "redis-ha.lib.passwordVolume" }}
        {{- if .derived.hasPasswords }}
        - name: redisha-passwords
          projected:
            sources:
              {{- if .derived.redis.hasPassword }}
              {{- include "redis-ha.lib.passwordFile" (dict "secret" .derived.redis.password.secret "key" .derived.redis.password.key "path" "redis") }}
              {{- end }}
              {{- if .derived.sentinel.hasPassword }}
              {{- include "redis-ha.lib.passwordFile" (dict
                  "secret" .derived.sentinel.password.secret
                  "key" .derived.sentinel.password.key
                  "path" "sentinel") }}
              {{- end }}
              {{- if .users }}
              {{- range $user := .Values.acl.users | default list }}
              {{- include "redis-ha.lib.passwordFile" (dict
                  "secret" $user.existingSecret
                  "key" (ternary "password" $user.key (kindIs "invalid" $user.key))
                  "path" (printf "user-%v" $user.name)) }}
              {{- end }}
              {{- end }}
        {{- end }}
{{- end }}

{{/* An image as the kubelet pulls it. The first part of its name is a registry if it looks like a host. */}}
{{- define "redis-ha.lib.image.in.statefulset" }}
          {{- $first := index (splitList "/" .of.repository) 0 }}
          {{- if .Values.imageRegistry }}
          {{- $isHost := and (ne $first .of.repository) (or (contains "." $first) (contains ":" $first) (eq $first "localhost")) }}
          {{- $path := ternary (replace (printf " %v/" $first) "" (printf " %v" .of.repository)) .of.repository $isHost }}
          image: {{ printf "%v:%v" (replace "//" "/" (printf "%v/%v" .Values.imageRegistry $path)) .of.tag | quote }}
          {{- else }}
          image: {{ printf "%v:%v" .of.repository .of.tag | quote }}
          {{- end }}
          {{- if not (kindIs "invalid" .of.pullPolicy) }}
          imagePullPolicy: {{ include "redis-ha.json" .of.pullPolicy }}
          {{- end }}
{{- end }}

{{/* The id that each Sentinel keeps for life. */}}
{{- define "redis-ha.lib.sentinelIds" }}
            {{- range $idIndex, $id := .derived.sentinel.ids }}
            - name: {{ printf "SENTINEL_ID_%v" (toString $idIndex) | quote }}
              value: {{ $id | quote }}
            {{- end }}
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

{{/* An image as the kubelet pulls it. The first part of its name is a registry if it looks like a host. */}}
{{- define "redis-ha.lib.image.in.backup" }}
          {{- $first := index (splitList "/" .of.repository) 0 }}
          {{- if .Values.imageRegistry }}
          {{- $isHost := and (ne $first .of.repository) (or (contains "." $first) (contains ":" $first) (eq $first "localhost")) }}
          {{- $path := ternary (replace (printf " %v/" $first) "" (printf " %v" .of.repository)) .of.repository $isHost }}
          image: {{ printf "%v:%v" (replace "//" "/" (printf "%v/%v" .Values.imageRegistry $path)) .of.tag | quote }}
          {{- else }}
          image: {{ printf "%v:%v" .of.repository .of.tag | quote }}
          {{- end }}
          {{- if not (kindIs "invalid" .of.pullPolicy) }}
          imagePullPolicy: {{ include "redis-ha.json" .of.pullPolicy }}
          {{- end }}
{{- end }}

{{/* A ServiceMonitor of the Prometheus operator. */}}
{{- define "redis-ha.lib.serviceMonitor" }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
{{- include "redis-ha.lib.metadata" (dict
    "name" .name
    "labels" (include "redis-ha.merge" (list .derived.labels.object (.monitor.labels | default dict)) | fromJson)
    "annotations" dict
    "namespace" (.monitor.namespace | default .derived.names.namespace)) }}
spec:
  jobLabel: {{ .name | quote }}
  {{- /* Without a selector a monitor looks into its own namespace, wherever it is applied. */}}
  {{- if or .Values.pinMonitorNamespace (ne (.monitor.namespace | default .derived.names.namespace) .derived.names.namespace) }}
  namespaceSelector:
    matchNames: [ {{ .derived.names.namespace | quote }} ]
  {{- end }}
  selector:
    matchLabels: {{- include "redis-ha.yaml" .selector | nindent 6 }}
  endpoints:
    - {{- include "redis-ha.yaml" (include "redis-ha.merge" (list
        (dict "targetPort" .port)
        (ternary (dict "interval" (.monitor.interval | default "")) dict (not (empty (.monitor.interval | default ""))))
        (ternary (dict "path" (.monitor.telemetryPath | default "")) dict (not (empty (.monitor.telemetryPath | default ""))))
        (ternary (dict "scrapeTimeout" (.monitor.timeout | default "")) dict (not (empty (.monitor.timeout | default ""))))
        (.monitor.endpointAdditionalProperties | default dict)
        (ternary (dict "metricRelabelings" (.monitor.metricRelabelings | default "")) dict
          (not (empty (.monitor.metricRelabelings | default ""))))
        (ternary (dict "relabelings" (.monitor.relabelings | default "")) dict (not (empty (.monitor.relabelings | default "")))))
        | fromJson) | nindent 6 }}
{{- end }}

{{/* An image as the kubelet pulls it. The first part of its name is a registry if it looks like a host. */}}
{{- define "redis-ha.lib.image.in.test-service" }}
          {{- $first := index (splitList "/" .of.repository) 0 }}
          {{- if .Values.imageRegistry }}
          {{- $isHost := and (ne $first .of.repository) (or (contains "." $first) (contains ":" $first) (eq $first "localhost")) }}
          {{- $path := ternary (replace (printf " %v/" $first) "" (printf " %v" .of.repository)) .of.repository $isHost }}
          image: {{ printf "%v:%v" (replace "//" "/" (printf "%v/%v" .Values.imageRegistry $path)) .of.tag | quote }}
          {{- else }}
          image: {{ printf "%v:%v" .of.repository .of.tag | quote }}
          {{- end }}
          {{- if not (kindIs "invalid" .of.pullPolicy) }}
          imagePullPolicy: {{ include "redis-ha.json" .of.pullPolicy }}
          {{- end }}
{{- end }}
