{{/* The HAProxy pods, which lead clients to the master. */}}
{{- include "redis-ha.prepare" . }}
{{- if .derived.hasHaproxy }}
{{- $haproxy := .derived.haproxy }}
{{- $pods := $haproxy.pods }}
{{- $given := .Values.haproxy }}
apiVersion: apps/v1
kind: {{ $given.kind | quote }}
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.names.haproxy
    "labels" .derived.labels.haproxyObject
    "annotations" ($given.deploymentAnnotations | default dict)
    "namespace" .derived.names.namespace) }}
spec:
  {{- if eq $given.kind "DaemonSet" }}
  {{- /* Rounded up. Meanwhile the clients of a node use the proxies of the others. */}}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 10%}}
  {{- else if $pods.updateStrategy }}
  strategy: {{- include "redis-ha.yaml" $pods.updateStrategy | nindent 4 }}
  {{- end }}
  revisionHistoryLimit: 1
  {{- if eq $given.kind "Deployment" }}
  replicas: {{ $given.replicas }}
  {{- end }}
  selector:
    matchLabels: {{- include "redis-ha.yaml" .derived.labels.haproxySelector | nindent 6 }}
  template:
    metadata:
      name: {{ .derived.names.haproxy | quote }}
      labels: {{- include "redis-ha.yaml" .derived.labels.haproxyPods | nindent 8 }}
      {{- $annotations := dict "checksum/config" .proxyChecksum }}
      {{- if and $haproxy.hasMetrics (not $given.metrics.serviceMonitor.enabled) }}
      {{- $annotations = include "redis-ha.merge" (list
          $annotations
          (dict
            "prometheus.io/port" (toString $haproxy.metricsPort)
            "prometheus.io/scrape" "true"
            "prometheus.io/path" $given.metrics.scrapePath)) | fromJson }}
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
            "config.linkerd.io/opaque-ports" (ternary (toString .derived.haproxy.readOnlyPort) (ternary (toString $haproxy.port)
              (printf "%v,%v" (toString $haproxy.port) (toString .derived.haproxy.readOnlyPort)) (eq .derived.haproxy.readOnlyPort 0))
              (eq $haproxy.port 0))) dict
            (eq .Values.serviceMesh "linkerd"))
          ($given.podAnnotations | default dict)) | fromJson) | nindent 8 }}
    spec:
      serviceAccountName: {{ .derived.names.haproxyServiceAccount | quote }}
      automountServiceAccountToken: {{ $given.serviceAccount.automountToken }}
      {{- if ne ($given.terminationGracePeriodSeconds | default 0) 0 }}
      terminationGracePeriodSeconds: {{ $given.terminationGracePeriodSeconds }}
      {{- end }}
      securityContext: {{- include "redis-ha.yaml" $pods.securityContext | nindent 8 }}
      {{- include "redis-ha.lib.placement" (dict "of" $pods) }}
      {{- include "redis-ha.lib.podSettings" (dict "pullSecrets" ($given.imagePullSecrets | default list) "withoutServiceLinks" false "Values" .Values) }}
      initContainers:
        - name: config-init
          {{- include "redis-ha.lib.image" (dict "of" $given.image "Values" .Values) }}
          command: [sh]
          args: [/readonly/haproxy_init.sh]
          env:
            {{- include "redis-ha.lib.podNamespace" . }}
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          resources: {{- include "redis-ha.yaml" ($given.init.resources | default dict) | nindent 12 }}
          {{- include "redis-ha.lib.securityContext" (dict "of" $pods "custom" false "Values" .Values) }}
          volumeMounts:
            - name: config-volume
              mountPath: /readonly
              readOnly: true
            - name: data
              mountPath: /data
            {{- include "redis-ha.haproxy-deployment.certificates" . }}
            {{- include "redis-ha.lib.passwordMount" . }}
      containers:
        - name: haproxy
          {{- include "redis-ha.lib.image" (dict "of" $given.image "Values" .Values) }}
          env:
            {{- include "redis-ha.lib.podNamespace" . }}
            {{- include "redis-ha.lib.passwords" . }}
          {{- if not (kindIs "invalid" $given.livenessProbe) }}
          livenessProbe: {{- include "redis-ha.yaml"
              (include "redis-ha.merge" (list (dict "httpGet" (dict "path" "/healthz" "port" "probe")) $given.livenessProbe) | fromJson)
              | nindent 12 }}
          {{- end }}
          readinessProbe:
            httpGet:
              path: {{ $haproxy.readinessPath | quote }}
              port: probe
            initialDelaySeconds: 5
            periodSeconds: 3
{{- if and (ne .Values.haproxy.holdSeconds 0) (not $haproxy.hasCustomConfig) }}
{{- /* A proxy can hold new connections only while its Service routes to it. */}}
            failureThreshold: {{ add 3 (div .Values.haproxy.holdSeconds 3) }}
{{- end }}
          ports:
            - name: probe
              containerPort: {{ $haproxy.healthPort }}
            - name: redis
              containerPort: {{ $haproxy.port }}
            {{- if $haproxy.hasReadOnly }}
            - name: readonlyport
              containerPort: {{ $haproxy.readOnlyPort }}
            {{- end }}
            {{- if $haproxy.hasMetrics }}
            - name: metrics-port
              containerPort: {{ $haproxy.metricsPort }}
            {{- end }}
            {{- range $port := $given.additionalPorts | default list }}
            - name: {{ $port.name | quote }}
              containerPort: {{ $port.containerPort }}
            {{- end }}
          resources: {{- include "redis-ha.yaml" ($given.resources | default dict) | nindent 12 }}
          {{- $customConfig := not (empty (or $haproxy.hasCustomConfig $given.extraConfig (not (hasSuffix "haproxy" $given.image.repository)))) }}
          {{- include "redis-ha.lib.securityContext" (dict
              "of" $pods
              "custom" (or
                $customConfig
                (or
                  (not (kindIs "invalid" ($given.lifecycle | default dict).postStart))
                  (not (contains "kill -USR1 1; while kill -0 1" (join " " (ternary (list "kill -USR1 1; while kill -0 1")
                    ((($given.lifecycle | default dict).preStop | default dict).exec | default dict).command
                    (kindIs "invalid" ((($given.lifecycle | default dict).preStop | default dict).exec | default dict).command)))))))
              "Values" .Values) }}
          volumeMounts:
            {{- include "redis-ha.haproxy-deployment.volumeMounts" (dict "haproxy" $haproxy "given" $given) }}
            {{- include "redis-ha.haproxy-deployment.certificates" . }}
            {{- include "redis-ha.lib.passwordMount" . }}
          {{- if $given.lifecycle }}
          lifecycle: {{- include "redis-ha.yaml" $given.lifecycle | nindent 12 }}
          {{- end }}
      volumes:
        {{- if $haproxy.hasTls }}
        - name: pemfile
          secret:
            secretName: {{ $haproxy.tls.secretName | quote }}
        {{- end }}
        {{- include "redis-ha.lib.passwordVolume" (dict "users" false "derived" .derived "Values" .Values) }}
        - name: config-volume
          configMap:
            name: {{ .derived.names.configMap | quote }}
        - name: shared-socket
          emptyDir: {{- include "redis-ha.yaml" ($given.emptyDir | default dict) | nindent 12 }}
        - name: data
          emptyDir: {{- include "redis-ha.yaml" ($given.emptyDir | default dict) | nindent 12 }}
        {{- if .derived.proxyHasMemberCertificates }}
        - name: tls-certs
          secret:
            secretName: {{ .derived.tls.secretName | quote }}
        {{- end }}
{{- end }}
